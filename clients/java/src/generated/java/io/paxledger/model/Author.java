// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request,
 * <code>author</code> is the maker and <code>approved_by</code> the checker. Other ledgers see neither.
 * @param caller The name of the API key, token or certificate.
 * @param person May be null.
 */
public record Author(
    @JsonProperty("caller") String caller,
    @JsonProperty("person") String person) {
}
