// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;

/** The query parameters of <code>readTrialBalance</code>. */
public final class ReadTrialBalanceQuery extends RequestObject {
  /** The time of the snapshot. It must not be in the future. */
  public ReadTrialBalanceQuery at(Instant value) {
    set("at", value);
    return this;
  }

  /** A business day. Cannot be combined with <code>at</code>. */
  public ReadTrialBalanceQuery on(LocalDate value) {
    set("on", value);
    return this;
  }

  /** Sums only the accounts whose id starts with this prefix. Debits and credits can then differ. */
  public ReadTrialBalanceQuery prefix(String value) {
    set("prefix", value);
    return this;
  }
}
