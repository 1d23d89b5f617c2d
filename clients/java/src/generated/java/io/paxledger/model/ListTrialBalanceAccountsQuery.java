// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;

/** The query parameters of <code>listTrialBalanceAccounts</code>. */
public final class ListTrialBalanceAccountsQuery extends RequestObject {
  /** A time that is not in the future. The default includes everything that was acknowledged before the first page. */
  public ListTrialBalanceAccountsQuery at(Instant value) {
    set("at", value);
    return this;
  }

  /** A business day. Cannot be combined with <code>at</code>. */
  public ListTrialBalanceAccountsQuery on(LocalDate value) {
    set("on", value);
    return this;
  }

  /** Returns only accounts whose id starts with this prefix. */
  public ListTrialBalanceAccountsQuery prefix(String value) {
    set("prefix", value);
    return this;
  }

  public ListTrialBalanceAccountsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListTrialBalanceAccountsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
