// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Present when the job is done.
 * @param report The id of the report.
 */
public record AuditJobResult(
    @JsonProperty("report") String report) {
}
