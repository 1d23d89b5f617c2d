// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Present when you read a single period from a data centre that has a signing key.
 * @param text The signed text, with the lines <code>paxledger period 1</code>, <code>cluster ID</code>, <code>ledger L</code>,
 * <code>through D</code> and <code>report SHA</code>.
 * @param value The Ed25519 signature in hexadecimal.
 * @param publicKey The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the
 * key from the operator and not from this response. May be null.
 */
public record PeriodSignature(
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("text") String text,
    @JsonProperty("value") String value,
    @JsonProperty("public_key") String publicKey) {
}
