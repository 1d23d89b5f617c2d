// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;

/** The query parameters of <code>reconcileLedgerFile</code>. */
public final class ReconcileLedgerFileQuery extends RequestObject {
  /** Required. */
  public ReconcileLedgerFileQuery account(String value) {
    set("account", value);
    return this;
  }

  public ReconcileLedgerFileQuery from(Instant value) {
    set("from", value);
    return this;
  }

  public ReconcileLedgerFileQuery until(Instant value) {
    set("until", value);
    return this;
  }

  /** By how many days the dates of a match may differ. Without settings, it is 3. */
  public ReconcileLedgerFileQuery daysApartMax(long value) {
    set("days_apart_max", value);
    return this;
  }

  /**
   * <code>opposite</code> if a credit on the statement is a debit of the account. Without settings, it is <code>same</code>. One
   * of: same, opposite.
   */
  public ReconcileLedgerFileQuery perspective(String value) {
    set("perspective", value);
    return this;
  }

  /** If true, open lines are not carried over from earlier statements or to later ones. */
  public ReconcileLedgerFileQuery alone(boolean value) {
    set("alone", value);
    return this;
  }

  /** Mapping lines such as <code>amount = {Betrag}</code>. Anything that you omit is detected from the file. */
  public ReconcileLedgerFileQuery mapping(String value) {
    set("mapping", value);
    return this;
  }

  public ReconcileLedgerFileQuery retentionSeconds(long value) {
    set("retention_seconds", value);
    return this;
  }

  /** By how much the amounts of a match may differ, in major units such as <code>0.05</code>. */
  public ReconcileLedgerFileQuery tolerance(String value) {
    set("tolerance", value);
    return this;
  }

  /** A metadata field. Transfers with the same value are matched together, such as those of a payout. */
  public ReconcileLedgerFileQuery groupBy(String value) {
    set("group_by", value);
    return this;
  }

  /** An open transfer is in transit, and not missing, until it is this many days old. */
  public ReconcileLedgerFileQuery transitDays(long value) {
    set("transit_days", value);
    return this;
  }

  /** If false, <code>mapping</code> replaces the mapping of the account's settings. Otherwise its lines are added to that. */
  public ReconcileLedgerFileQuery storedMapping(boolean value) {
    set("stored_mapping", value);
    return this;
  }

  /** If true, a missing balance proof and other doubts are failed checks too. */
  public ReconcileLedgerFileQuery strict(boolean value) {
    set("strict", value);
    return this;
  }

  /** The check <code>current</code> fails unless a closing balance reaches this day. */
  public ReconcileLedgerFileQuery through(LocalDate value) {
    set("through", value);
    return this;
  }

  /** The id of a reconciliation whose file this one corrects. That file is withdrawn. */
  public ReconcileLedgerFileQuery replaces(String value) {
    set("replaces", value);
    return this;
  }

  /** For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones. */
  public ReconcileLedgerFileQuery settings(String value) {
    set("settings", value);
    return this;
  }
}
