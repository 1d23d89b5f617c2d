// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param object Its name in the store.
 * @param record The segment's record in the journal, in base64.
 * @param error Why the object cannot be read. Without <code>verify</code>, only damage that the node has already found. May be
 * null.
 */
public record ArchiveSegment(
    @JsonProperty("first_entry") long firstEntry,
    @JsonProperty("last_entry") long lastEntry,
    @JsonProperty("object") String object,
    @JsonProperty("bytes") long bytes,
    @JsonProperty("record") String record,
    @JsonProperty("error") String error) {
}
