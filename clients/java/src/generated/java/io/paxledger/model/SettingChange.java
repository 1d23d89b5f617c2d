// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param ledger Restricts the value to this ledger. May be null.
 * @param dataCentre Restricts the value to this data centre. May be null.
 * @param node Restricts the value to this node. May be null.
 * @param by The name of the API key.
 * @param state One of: under_way, done, taken_back.
 * @param verdict Why the change was rolled back, or what the rollout is waiting for.
 * @param step The number of steps in effect. 0 while the baseline is being measured.
 */
public record SettingChange(
    @JsonProperty("version") long version,
    @JsonProperty("name") String name,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("node") String node,
    @JsonProperty("old_value") String oldValue,
    @JsonProperty("value") String value,
    @JsonProperty("by") String by,
    @JsonProperty("why") String why,
    @JsonProperty("at") Instant at,
    @JsonProperty("state") String state,
    @JsonProperty("verdict") String verdict,
    @JsonProperty("steps") List<String> steps,
    @JsonProperty("step") long step,
    @JsonProperty("step_seconds") long stepSeconds,
    @JsonProperty("decided_at") Instant decidedAt) {
}
