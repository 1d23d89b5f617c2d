// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param by One of: reference, amount.
 * @param rule May be null.
 * @param difference The bank's amount less the ledger's in major units, if they differ. May be null.
 * @param settingsVersion For a stored rule, the version of the settings that had it. May be null.
 */
public record ReconciledPair(
    @JsonProperty("by") String by,
    @JsonProperty("rule") String rule,
    @JsonProperty("there") TheirLine there,
    @JsonProperty("here") OurLine here,
    @JsonProperty("difference") String difference,
    @JsonProperty("settings_version") Long settingsVersion) {
  /** Leaves the newer fields null. */
  public ReconciledPair(
      String by,
      String rule,
      TheirLine there,
      OurLine here,
      String difference) {
    this(by, rule, there, here, difference, null);
  }

  /** Leaves the newer fields null. */
  public ReconciledPair(
      String by,
      String rule,
      TheirLine there,
      OurLine here) {
    this(by, rule, there, here, null, null);
  }
}
