// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param wasMatchedWith The ids of transfers whose match has ended.
 */
public record DroppedLine(
    @JsonProperty("there") TheirLine there,
    @JsonProperty("was_matched_with") List<String> wasMatchedWith) {
}
