// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param number Increases with each rotation.
 * @param kind One of: sha256, certificate_sha256, certificate_name.
 * @param hint The first 8 digits of the digest, or the certificate's name.
 * @param endsAt The end of the overlap after a rotation. May be null.
 * @param lastUsedHour The hour of the last use. Always null in the response to a write. May be null.
 */
public record KeyProof(
    @JsonProperty("number") long number,
    @JsonProperty("kind") String kind,
    @JsonProperty("hint") String hint,
    @JsonProperty("made_at") Instant madeAt,
    @JsonProperty("ends_at") Instant endsAt,
    @JsonProperty("last_used_hour") Instant lastUsedHour) {
}
