// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;

/** The query parameters of <code>reconcileFile</code>. */
public final class ReconcileFileQuery extends RequestObject {
  /** Required. */
  public ReconcileFileQuery account(String value) {
    set("account", value);
    return this;
  }

  /** Defaults to <code>main</code>. */
  public ReconcileFileQuery ledger(String value) {
    set("ledger", value);
    return this;
  }

  public ReconcileFileQuery from(Instant value) {
    set("from", value);
    return this;
  }

  public ReconcileFileQuery until(Instant value) {
    set("until", value);
    return this;
  }

  public ReconcileFileQuery daysApartMax(long value) {
    set("days_apart_max", value);
    return this;
  }

  /** One of: same, opposite. */
  public ReconcileFileQuery perspective(String value) {
    set("perspective", value);
    return this;
  }

  /** If true, open lines are not carried over from earlier statements or to later ones. */
  public ReconcileFileQuery alone(boolean value) {
    set("alone", value);
    return this;
  }

  /** Mapping lines such as <code>amount = {Betrag}</code>. Anything that you omit is detected from the file. */
  public ReconcileFileQuery mapping(String value) {
    set("mapping", value);
    return this;
  }

  public ReconcileFileQuery retentionSeconds(long value) {
    set("retention_seconds", value);
    return this;
  }

  /** By how much the amounts of a match may differ, in major units such as <code>0.05</code>. */
  public ReconcileFileQuery tolerance(String value) {
    set("tolerance", value);
    return this;
  }

  /** A metadata field. Transfers with the same value are matched together, such as those of a payout. */
  public ReconcileFileQuery groupBy(String value) {
    set("group_by", value);
    return this;
  }

  /** An open transfer is in transit, and not missing, until it is this many days old. */
  public ReconcileFileQuery transitDays(long value) {
    set("transit_days", value);
    return this;
  }
}
