// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Part of a request. */
public final class NewLeg extends RequestObject {
  /** Required. */
  public NewLeg creditAccount(String value) {
    set("credit_account", value);
    return this;
  }

  /**
   * Required unless the leg has <code>share</code>. A named leg other than the first can be 0. It is then not booked, but a held
   * order can raise it later.
   */
  public NewLeg amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /**
   * Required unless the leg has <code>share</code>. A named leg other than the first can be 0. It is then not booked, but a held
   * order can raise it later.
   */
  public NewLeg amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /**
   * Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
   * <code>transfers:force</code>, and may need approval. In a batch, an item that needs approval is <code>invalid</code> with
   * <code>approval_needed</code>.
   */
  public NewLeg force(boolean value) {
    set("force", value);
    return this;
  }

  /**
   * Like <code>force</code>, but also passes freezes and never counts as spending. Requires the scope
   * <code>transfers:advice</code>, and so does changing a hold that has it. A capture then needs an id and an amount, and also
   * works on a hold that has ended.
   */
  public NewLeg advice(boolean value) {
    set("advice", value);
    return this;
  }

  /** Must match the asset of both accounts. Defaults to their asset. */
  public NewLeg asset(String value) {
    set("asset", value);
    return this;
  }

  /** The time for accounting purposes. The money still moves immediately. */
  public NewLeg effectiveAt(Instant value) {
    set("effective_at", value);
    return this;
  }

  /** The business day for accounting purposes. Cannot be combined with <code>effective_at</code>. */
  public NewLeg effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. That day can be closed. */
  public NewLeg concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  public NewLeg code(String value) {
    set("code", value);
    return this;
  }

  /** Your own reference. */
  public NewLeg reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public NewLeg metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  /**
   * The id of the person that <code>personal</code> belongs to. The id itself can never be erased, so use a number and not a
   * name.
   */
  public NewLeg subject(String value) {
    set("subject", value);
    return this;
  }

  /**
   * Personal data of up to 2,048 bytes. Requires <code>subject</code>. It is encrypted with the subject's key before it is
   * stored. A node without a key store returns 409 <code>no_key_store</code>.
   */
  public NewLeg personal(Map<String, ?> value) {
    setJson("personal", value);
    return this;
  }

  /** If true, holds this leg. Defaults to the transaction's <code>pending</code>, and cannot be false if that is true. */
  public NewLeg pending(boolean value) {
    set("pending", value);
    return this;
  }

  /** Seconds until the hold expires, or 0 for never. Defaults to the transaction's <code>timeout_seconds</code>. */
  public NewLeg timeoutSeconds(long value) {
    set("timeout_seconds", value);
    return this;
  }

  /**
   * Emits a <code>hold_expiring</code> event this many seconds before the hold expires. Must be less than
   * <code>timeout_seconds</code>.
   */
  public NewLeg noticeSeconds(long value) {
    set("notice_seconds", value);
    return this;
  }

  /**
   * Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with
   * <code>condition_failed</code>.
   */
  public NewLeg conditions(List<ConditionParams> value) {
    set("conditions", value);
    return this;
  }

  /** The debit account's ledger, if it is not the ledger in the path. */
  public NewLeg debitLedger(String value) {
    set("debit_ledger", value);
    return this;
  }

  /** The credit account's ledger, if it is not the ledger in the path. */
  public NewLeg creditLedger(String value) {
    set("credit_ledger", value);
    return this;
  }

  /** Unique in the transaction. Shares, captures, adjustments and refunds refer to the leg by it. */
  public NewLeg name(String value) {
    set("name", value);
    return this;
  }

  /**
   * Computes the leg's amount from an earlier leg: <code>rate</code> times that leg's amount, less the legs in <code>less</code>,
   * rounded, plus <code>fixed</code>, within <code>min</code> and <code>max</code>. A share of a leg of 0 is 0. A held order
   * applies the rule again at each capture and adjustment, to everything that is captured so far.
   */
  public NewLeg share(Share value) {
    set("share", value);
    return this;
  }

  /** Required unless the leg has <code>sources</code>. */
  public NewLeg debitAccount(String value) {
    set("debit_account", value);
    return this;
  }

  /**
   * Accounts to draw from in order, each up to what it has available. The response has one leg for each source that pays. All
   * accounts of the transaction must be on one shard.
   */
  public NewLeg sources(List<Source> value) {
    set("sources", value);
    return this;
  }

  /** Only single transfers support <code>up_to</code> and <code>settle</code>. */
  public NewLeg amountMode(String value) {
    set("amount_mode", value);
    return this;
  }
}
