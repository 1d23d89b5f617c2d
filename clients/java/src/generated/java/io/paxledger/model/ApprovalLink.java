// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param status <code>approved</code> means that the request is being carried out. <code>failed</code> means that it was
 * approved, but was then declined or rejected. One of: pending, approved, done, failed, declined, expired.
 * @param digest SHA-256 in hexadecimal.
 */
public record ApprovalLink(
    @JsonProperty("id") String id,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("status") String status,
    @JsonProperty("digest") String digest,
    @JsonProperty("expires_at") Instant expiresAt,
    @JsonProperty("url") String url) {
}
