// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param issuer The <code>iss</code> value of an issuer in the node's configuration file.
 * @param claim One of: sub, client_id, jti.
 * @param until When the block ends. Null means never. May be null.
 */
public record BlockedTokens(
    @JsonProperty("issuer") String issuer,
    @JsonProperty("claim") String claim,
    @JsonProperty("value") String value,
    @JsonProperty("until") Instant until) {
}
