// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param key <code>{ledger}/{id}</code>.
 * @param here May be null.
 * @param elsewhere May be null.
 */
public record DivergenceKeysItem(
    @JsonProperty("key") String key,
    @JsonProperty("here") String here,
    @JsonProperty("elsewhere") String elsewhere) {
}
