// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 */
public record StoredRecord(
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("status") String status) {
}
