// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param total The disk space that this node's data uses.
 */
public record NodeStatusDiskBytes(
    @JsonProperty("total") long total) {
}
