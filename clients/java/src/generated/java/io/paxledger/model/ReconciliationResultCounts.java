// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param proposed May be null.
 * @param decided May be null.
 * @param suggested Present unless it is 0. May be null.
 */
public record ReconciliationResultCounts(
    @JsonProperty("matched") long matched,
    @JsonProperty("differing") long differing,
    @JsonProperty("missing_here") long missingHere,
    @JsonProperty("missing_there") long missingThere,
    @JsonProperty("proposed") Long proposed,
    @JsonProperty("decided") Long decided,
    @JsonProperty("suggested") Long suggested) {
  /** Leaves the newer fields null. */
  public ReconciliationResultCounts(
      long matched,
      long differing,
      long missingHere,
      long missingThere,
      Long proposed,
      Long decided) {
    this(matched, differing, missingHere, missingThere, proposed, decided, null);
  }
}
