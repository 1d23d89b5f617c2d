// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Who sent a capture, void, adjustment, refund or annotation. For an approved request, this is the maker. Other ledgers do not
 * see it.
 * @param caller The name of the API key, token or certificate.
 * @param person May be null.
 */
public record Author(
    @JsonProperty("caller") String caller,
    @JsonProperty("person") String person) {
}
