// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param verdict One of: pass, fail, incomplete.
 */
public record AuditReportName(
    @JsonProperty("id") String id,
    @JsonProperty("made_at") Instant madeAt,
    @JsonProperty("verdict") String verdict) {
}
