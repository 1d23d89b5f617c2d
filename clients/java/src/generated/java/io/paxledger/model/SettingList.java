// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param node The responding node.
 * @param ignored Settings that this node ignores because they are unknown to it or out of range.
 */
public record SettingList(
    @JsonProperty("node") String node,
    @JsonProperty("version") long version,
    @JsonProperty("ignored") List<String> ignored,
    @JsonProperty("values") List<SettingValue> values,
    @JsonProperty("data") List<Setting> data) {
}
