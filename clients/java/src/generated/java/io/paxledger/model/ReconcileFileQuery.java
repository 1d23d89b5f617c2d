// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;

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

  /** By how many days the dates of a match may differ. Without settings, it is 3. */
  public ReconcileFileQuery daysApartMax(long value) {
    set("days_apart_max", value);
    return this;
  }

  /**
   * <code>opposite</code> if a credit on the statement is a debit of the account. Without settings, it is <code>same</code>. One
   * of: same, opposite.
   */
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

  /** If false, <code>mapping</code> replaces the mapping of the account's settings. Otherwise its lines are added to that. */
  public ReconcileFileQuery storedMapping(boolean value) {
    set("stored_mapping", value);
    return this;
  }

  /** If true, a missing balance proof and other doubts are failed checks too. */
  public ReconcileFileQuery strict(boolean value) {
    set("strict", value);
    return this;
  }

  /** The check <code>current</code> fails unless a closing balance reaches this day. */
  public ReconcileFileQuery through(LocalDate value) {
    set("through", value);
    return this;
  }

  /** The id of a reconciliation whose file this one corrects. That file is withdrawn. */
  public ReconcileFileQuery replaces(String value) {
    set("replaces", value);
    return this;
  }

  /** For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones. */
  public ReconcileFileQuery settings(String value) {
    set("settings", value);
    return this;
  }
}
