// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/** The query parameters of <code>readBalances</code>. */
public final class ReadBalancesQuery extends RequestObject {
  /** Sums only the accounts that match this pattern. */
  public ReadBalancesQuery match(String value) {
    set("match", value);
    return this;
  }

  /** A number N returns a row for each distinct first N segments of the id. <code>class</code> returns a row for each class. */
  public ReadBalancesQuery groupBy(String value) {
    set("group_by", value);
    return this;
  }

  /** Sums only the accounts that have no class. */
  public ReadBalancesQuery unclassified(boolean value) {
    set("unclassified", value);
    return this;
  }

  /** Returns each of these accounts instead of sums. Repeat the parameter for up to 1,000 accounts. */
  public ReadBalancesQuery account(List<String> value) {
    set("account", value);
    return this;
  }

  /** The time of the snapshot. It must not be in the future. */
  public ReadBalancesQuery at(Instant value) {
    set("at", value);
    return this;
  }

  /** A business day. Cannot be combined with <code>at</code>. */
  public ReadBalancesQuery on(LocalDate value) {
    set("on", value);
    return this;
  }

  public ReadBalancesQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ReadBalancesQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
