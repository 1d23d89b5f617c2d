// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param scopes Scopes and roles. <code>*</code> grants all.
 * @param ledgers Ledger ids, prefixes such as <code>shop-*</code>, or <code>*</code> for all ledgers.
 */
public record ShortToken(
    @JsonProperty("access_token") String accessToken,
    @JsonProperty("token_type") String tokenType,
    @JsonProperty("expires_in") long expiresIn,
    @JsonProperty("expires_at") Instant expiresAt,
    @JsonProperty("scopes") List<String> scopes,
    @JsonProperty("ledgers") List<String> ledgers) {
  /** Leaves out the fields, because one is a secret. */
  @Override
  public String toString() {
    return "ShortToken[...]";
  }
}
