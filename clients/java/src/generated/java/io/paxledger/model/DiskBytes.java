// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The disk space that this node's data used a few seconds ago.
 * @param history May be null.
 */
public record DiskBytes(
    @JsonProperty("total") long total,
    @JsonProperty("write_ahead") long writeAhead,
    @JsonProperty("log") TableBytes log,
    @JsonProperty("meta") TableBytes meta,
    @JsonProperty("state") TableBytes state,
    @JsonProperty("queues") TableBytes queues,
    @JsonProperty("tables") TableBytes tables,
    @JsonProperty("history") TableBytes history) {
}
