// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param status One of: active, expired, revoked.
 * @param scopes Scopes and roles. <code>*</code> grants all.
 * @param ledgers Ledger ids, prefixes such as <code>shop-*</code>, or <code>*</code> for all ledgers.
 * @param expiresAt May be null.
 * @param rate May be null.
 * @param burst May be null.
 * @param revokedAt May be null.
 * @param proofs The key's credentials, newest first.
 */
public record Key(
    @JsonProperty("name") String name,
    @JsonProperty("person") String person,
    @JsonProperty("status") String status,
    @JsonProperty("scopes") List<String> scopes,
    @JsonProperty("ledgers") List<String> ledgers,
    @JsonProperty("test") boolean test,
    @JsonProperty("expires_at") Instant expiresAt,
    @JsonProperty("rate") Long rate,
    @JsonProperty("burst") Long burst,
    @JsonProperty("made_at") Instant madeAt,
    @JsonProperty("made_by") String madeBy,
    @JsonProperty("revoked_at") Instant revokedAt,
    @JsonProperty("proofs") List<KeyProof> proofs) {
}
