// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param rule The matching rule or, for a decision, its action.
 * @param who The name of the API key that made the decision. May be null.
 * @param why May be null.
 * @param decidedAt May be null.
 * @param difference The bank's amount less the ledger's in major units, if they differ. May be null.
 */
public record ReconciledGroup(
    @JsonProperty("rule") String rule,
    @JsonProperty("there") List<TheirLine> there,
    @JsonProperty("here") List<OurLine> here,
    @JsonProperty("who") String who,
    @JsonProperty("why") String why,
    @JsonProperty("decided_at") Instant decidedAt,
    @JsonProperty("difference") String difference) {
  /** Leaves the newer fields null. */
  public ReconciledGroup(
      String rule,
      List<TheirLine> there,
      List<OurLine> here,
      String who,
      String why,
      Instant decidedAt) {
    this(rule, there, here, who, why, decidedAt, null);
  }
}
