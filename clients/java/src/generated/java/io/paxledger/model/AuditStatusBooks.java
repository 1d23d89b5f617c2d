// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Identifies the cluster's data. A restored cluster inherits the id from the backup.
 * @param id The id of the cluster in which the data originated.
 * @param generation 0 if the data was never restored. Each restore increases it.
 * @param drill True for a read-only test restore. May be null.
 * @param restores May be null.
 */
public record AuditStatusBooks(
    @JsonProperty("id") String id,
    @JsonProperty("generation") long generation,
    @JsonProperty("drill") Boolean drill,
    @JsonProperty("restores") List<AuditStatusBooksRestoresItem> restores) {
}
