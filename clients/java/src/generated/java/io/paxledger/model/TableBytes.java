// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param rows Bytes in sorted files.
 * @param blobs Bytes in files of large values.
 */
public record TableBytes(
    @JsonProperty("rows") long rows,
    @JsonProperty("blobs") long blobs) {
}
