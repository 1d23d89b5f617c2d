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
 * @param settingsVersion For a stored rule, the version of the settings that had it. May be null.
 * @param ambiguous True if other transfers fit the stored rule as well. May be null.
 * @param transfer Post it as it is. Its id depends on the line, so it is booked only once. May be null.
 */
public record ReconciledGroup(
    @JsonProperty("rule") String rule,
    @JsonProperty("there") List<TheirLine> there,
    @JsonProperty("here") List<OurLine> here,
    @JsonProperty("who") String who,
    @JsonProperty("why") String why,
    @JsonProperty("decided_at") Instant decidedAt,
    @JsonProperty("difference") String difference,
    @JsonProperty("settings_version") Long settingsVersion,
    @JsonProperty("ambiguous") Boolean ambiguous,
    @JsonProperty("transfer") SuggestedTransfer transfer) {
  /** Leaves the newer fields null. */
  public ReconciledGroup(
      String rule,
      List<TheirLine> there,
      List<OurLine> here,
      String who,
      String why,
      Instant decidedAt,
      String difference) {
    this(rule, there, here, who, why, decidedAt, difference, null, null, null);
  }

  /** Leaves the newer fields null. */
  public ReconciledGroup(
      String rule,
      List<TheirLine> there,
      List<OurLine> here,
      String who,
      String why,
      Instant decidedAt) {
    this(rule, there, here, who, why, decidedAt, null, null, null, null);
  }
}
