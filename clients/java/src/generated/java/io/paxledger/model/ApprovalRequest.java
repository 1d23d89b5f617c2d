// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * The original request. Present only when you read a single approval.
 * @param partlyHidden Present if <code>body</code> leaves out parts that belong to ledgers that you cannot access. May be null.
 * @param idempotencyKey May be null.
 * @param ifMatch The versions that the request's <code>If-Match</code> accepts. May be null.
 */
public record ApprovalRequest(
    @JsonProperty("body") Map<String, Object> body,
    @JsonProperty("partly_hidden") Boolean partlyHidden,
    @JsonProperty("idempotency_key") String idempotencyKey,
    @JsonProperty("if_match") List<Long> ifMatch) {
  /** Leaves the newer fields null. */
  public ApprovalRequest(
      Map<String, Object> body,
      String idempotencyKey,
      List<Long> ifMatch) {
    this(body, null, idempotencyKey, ifMatch);
  }
}
