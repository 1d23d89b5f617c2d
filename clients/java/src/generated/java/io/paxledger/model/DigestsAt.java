// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Part of a response. */
public record DigestsAt(
    @JsonProperty("index") long index,
    @JsonProperty("journal_hash") String journalHash,
    @JsonProperty("state_digest") String stateDigest) {
}
