// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Bounds on an account's <code>available</code>, <code>balance</code> or both. The account must be in the ledger in the path.
 * @param available May be null.
 * @param balance May be null.
 */
public record Condition(
    @JsonProperty("account") String account,
    @JsonProperty("available") Bounds available,
    @JsonProperty("balance") Bounds balance) {
}
