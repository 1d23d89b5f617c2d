// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * Part of a response.
 * @param subject May be null.
 * @param personal Null if there is no personal data, or if it was erased. May be null.
 */
public record PersonalData(
    @JsonProperty("id") String id,
    @JsonProperty("subject") String subject,
    @JsonProperty("personal") Map<String, Object> personal,
    @JsonProperty("forgotten") boolean forgotten) {
}
