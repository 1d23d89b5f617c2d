// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

/** The query parameters of <code>reconcileAgain</code>. */
public final class ReconcileAgainQuery extends RequestObject {
  /** By how many days the dates of a match may differ. Without settings, it is 3. */
  public ReconcileAgainQuery daysApartMax(long value) {
    set("days_apart_max", value);
    return this;
  }

  /** By how much the amounts of a match may differ, in major units such as <code>0.05</code>. */
  public ReconcileAgainQuery tolerance(String value) {
    set("tolerance", value);
    return this;
  }

  /** A metadata field. Transfers with the same value are matched together, such as those of a payout. */
  public ReconcileAgainQuery groupBy(String value) {
    set("group_by", value);
    return this;
  }

  /** An open transfer is in transit, and not missing, until it is this many days old. */
  public ReconcileAgainQuery transitDays(long value) {
    set("transit_days", value);
    return this;
  }

  /** If true, a missing balance proof and other doubts are failed checks too. */
  public ReconcileAgainQuery strict(boolean value) {
    set("strict", value);
    return this;
  }

  /** The check <code>current</code> fails unless a closing balance reaches this day. */
  public ReconcileAgainQuery through(LocalDate value) {
    set("through", value);
    return this;
  }

  /** For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones. */
  public ReconcileAgainQuery settings(String value) {
    set("settings", value);
    return this;
  }
}
