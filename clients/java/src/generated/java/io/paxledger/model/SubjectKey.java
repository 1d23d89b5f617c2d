// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param status One of: active, forgetting, forgotten.
 * @param waitingFor Nodes that may still have the key. May be null.
 */
public record SubjectKey(
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("subject") String subject,
    @JsonProperty("status") String status,
    @JsonProperty("waiting_for") List<String> waitingFor) {
}
