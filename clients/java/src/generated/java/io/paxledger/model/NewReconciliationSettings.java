// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Up to 32 KiB. A parameter of a run overrides the field with its name. */
public final class NewReconciliationSettings extends RequestObject {
  /** The bank accounts whose statements belong to this account. */
  public NewReconciliationSettings bankAccounts(List<String> value) {
    set("bank_accounts", value);
    return this;
  }

  public NewReconciliationSettings strict(boolean value) {
    set("strict", value);
    return this;
  }

  /** The name of a shared or built-in mapping. */
  public NewReconciliationSettings mapping(String value) {
    set("mapping", value);
    return this;
  }

  /** One of: same, opposite. */
  public NewReconciliationSettings perspective(String value) {
    set("perspective", value);
    return this;
  }

  public NewReconciliationSettings transitDays(long value) {
    set("transit_days", value);
    return this;
  }

  public NewReconciliationSettings daysApartMax(long value) {
    set("days_apart_max", value);
    return this;
  }

  /** In major units, such as <code>0.05</code>. */
  public NewReconciliationSettings tolerance(String value) {
    set("tolerance", value);
    return this;
  }

  public NewReconciliationSettings groupBy(String value) {
    set("group_by", value);
    return this;
  }

  /**
   * Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the
   * text is kept permanently. Needs a key store. See <code>docs/guides/reconciliation.md</code>.
   */
  public NewReconciliationSettings retentionSeconds(long value) {
    set("retention_seconds", value);
    return this;
  }

  /** They run in this order. */
  public NewReconciliationSettings rules(List<MatchingRuleParams> value) {
    set("rules", value);
    return this;
  }

  /** Ignored. */
  public NewReconciliationSettings ledger(Object value) {
    setJson("ledger", value);
    return this;
  }

  /** Ignored. */
  public NewReconciliationSettings account(Object value) {
    setJson("account", value);
    return this;
  }

  /** Ignored. */
  public NewReconciliationSettings version(Object value) {
    setJson("version", value);
    return this;
  }

  /** Ignored. */
  public NewReconciliationSettings changedBy(Object value) {
    setJson("changed_by", value);
    return this;
  }

  /** Ignored. */
  public NewReconciliationSettings changedAt(Object value) {
    setJson("changed_at", value);
    return this;
  }
}
