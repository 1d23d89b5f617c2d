// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param name The key's name, or <code>{issuer}/{sub}</code> for a JWT.
 * @param source One of: file, key, issuer.
 * @param proof One of: secret, certificate, jwt, short_token.
 * @param scopes Scopes and roles. <code>*</code> grants all.
 * @param ledgers Ledger ids, prefixes such as <code>shop-*</code>, or <code>*</code> for all ledgers.
 * @param expiresAt May be null.
 * @param rate May be null.
 * @param burst May be null.
 */
public record Caller(
    @JsonProperty("name") String name,
    @JsonProperty("person") String person,
    @JsonProperty("source") String source,
    @JsonProperty("proof") String proof,
    @JsonProperty("scopes") List<String> scopes,
    @JsonProperty("ledgers") List<String> ledgers,
    @JsonProperty("expires_at") Instant expiresAt,
    @JsonProperty("rate") Long rate,
    @JsonProperty("burst") Long burst) {
}
