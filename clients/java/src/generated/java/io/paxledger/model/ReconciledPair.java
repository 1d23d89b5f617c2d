// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param by One of: reference, amount.
 * @param rule May be null.
 */
public record ReconciledPair(
    @JsonProperty("by") String by,
    @JsonProperty("rule") String rule,
    @JsonProperty("there") TheirLine there,
    @JsonProperty("here") OurLine here) {
}
