// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param configured True if this node's configuration names an archive.
 * @param lastError Why the work that is due failed last. Otherwise, why a read failed in the last 10 minutes, or null. May be
 * null.
 */
public record NodeStatusArchive(
    @JsonProperty("configured") boolean configured,
    @JsonProperty("last_error") String lastError) {
}
