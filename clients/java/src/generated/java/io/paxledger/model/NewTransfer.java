// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Part of a request. */
public final class NewTransfer extends RequestObject {
  /** Required. */
  public NewTransfer creditAccount(String value) {
    set("credit_account", value);
    return this;
  }

  /** A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero. Required. */
  public NewTransfer amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero. Required. */
  public NewTransfer amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /**
   * Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
   * <code>transfers:force</code>, and may need approval. In a batch, an item that needs approval is <code>invalid</code> with
   * <code>approval_needed</code>.
   */
  public NewTransfer force(boolean value) {
    set("force", value);
    return this;
  }

  /**
   * Like <code>force</code>, but also passes freezes and never counts as spending. Requires the scope
   * <code>transfers:advice</code>, and so does changing a hold that has it. A capture then needs an id and an amount, and also
   * works on a hold that has ended.
   */
  public NewTransfer advice(boolean value) {
    set("advice", value);
    return this;
  }

  /** Must match the asset of both accounts. Defaults to their asset. */
  public NewTransfer asset(String value) {
    set("asset", value);
    return this;
  }

  /** The time for accounting purposes. The money still moves immediately. */
  public NewTransfer effectiveAt(Instant value) {
    set("effective_at", value);
    return this;
  }

  /** The business day for accounting purposes. Cannot be combined with <code>effective_at</code>. */
  public NewTransfer effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. That day can be closed. */
  public NewTransfer concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  public NewTransfer code(String value) {
    set("code", value);
    return this;
  }

  /** Your own reference. */
  public NewTransfer reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public NewTransfer metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  /**
   * The id of the person that <code>personal</code> belongs to. The id itself can never be erased, so use a number and not a
   * name.
   */
  public NewTransfer subject(String value) {
    set("subject", value);
    return this;
  }

  /**
   * Personal data of up to 2,048 bytes. Requires <code>subject</code>. It is encrypted with the subject's key before it is
   * stored. A node without a key store returns 409 <code>no_key_store</code>.
   */
  public NewTransfer personal(Map<String, ?> value) {
    setJson("personal", value);
    return this;
  }

  /** If true, holds the amount until it is captured, is voided or expires. Defaults to false. */
  public NewTransfer pending(boolean value) {
    set("pending", value);
    return this;
  }

  /** Seconds until the hold expires. If 0 or omitted, it never expires. */
  public NewTransfer timeoutSeconds(long value) {
    set("timeout_seconds", value);
    return this;
  }

  /**
   * Emits a <code>hold_expiring</code> event this many seconds before the hold expires. Must be less than
   * <code>timeout_seconds</code>.
   */
  public NewTransfer noticeSeconds(long value) {
    set("notice_seconds", value);
    return this;
  }

  /**
   * Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with
   * <code>condition_failed</code>.
   */
  public NewTransfer conditions(List<ConditionParams> value) {
    set("conditions", value);
    return this;
  }

  /** The debit account's ledger, if it is not the ledger in the path. */
  public NewTransfer debitLedger(String value) {
    set("debit_ledger", value);
    return this;
  }

  /** The credit account's ledger, if it is not the ledger in the path. */
  public NewTransfer creditLedger(String value) {
    set("credit_ledger", value);
    return this;
  }

  /** The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one. */
  public NewTransfer id(String value) {
    set("id", value);
    return this;
  }

  /** Required. */
  public NewTransfer debitAccount(String value) {
    set("debit_account", value);
    return this;
  }

  /**
   * <code>up_to</code> moves or holds as much of <code>amount</code> as both accounts allow. <code>settle</code> pays what the
   * debit account earned. Defaults to <code>exact</code>. One of: exact, up_to, settle.
   */
  public NewTransfer amountMode(String value) {
    set("amount_mode", value);
    return this;
  }

  /**
   * The cut-off of a settlement, which covers the lines committed up to this time. Required with <code>settle</code>, and must be
   * in the past.
   */
  public NewTransfer until(Instant value) {
    set("until", value);
    return this;
  }

  /**
   * A rolling reserve. The settlement withholds <code>rate</code> of the credits in the <code>days</code> before
   * <code>until</code>, rounded down. Returned payouts do not count.
   */
  public NewTransfer reserve(ReserveParams value) {
    set("reserve", value);
    return this;
  }

  /** If a settlement would pay less than this after its fee, it pays 0 and carries everything forward. */
  public NewTransfer minAmount(BigInteger value) {
    set("min_amount", value);
    return this;
  }

  /** If a settlement would pay less than this after its fee, it pays 0 and carries everything forward. */
  public NewTransfer minAmount(long value) {
    set("min_amount", BigInteger.valueOf(value));
    return this;
  }

  /**
   * A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is
   * a transaction of two legs that are held as one: the payout <code>{id}~0</code>, and the leg <code>fee</code>. A void or a
   * refund returns both, unless the refund keeps <code>fee</code>.
   */
  public NewTransfer fee(PayoutFeeParams value) {
    set("fee", value);
    return this;
  }

  /** The fee that goes with <code>recorded_amount</code>. */
  public NewTransfer recordedFee(BigInteger value) {
    set("recorded_fee", value);
    return this;
  }

  /** The fee that goes with <code>recorded_amount</code>. */
  public NewTransfer recordedFee(long value) {
    set("recorded_fee", BigInteger.valueOf(value));
    return this;
  }

  /**
   * Records a settlement that was already paid, as after a restore. It pays exactly this much, and carries the difference
   * forward. Not compared in a retry.
   */
  public NewTransfer recordedAmount(BigInteger value) {
    set("recorded_amount", value);
    return this;
  }

  /**
   * Records a settlement that was already paid, as after a restore. It pays exactly this much, and carries the difference
   * forward. Not compared in a retry.
   */
  public NewTransfer recordedAmount(long value) {
    set("recorded_amount", BigInteger.valueOf(value));
    return this;
  }

  /** With <code>up_to</code>, the debit account keeps at least this much available, whatever its limit. */
  public NewTransfer minBalance(BigInteger value) {
    set("min_balance", value);
    return this;
  }

  /** With <code>up_to</code>, the debit account keeps at least this much available, whatever its limit. */
  public NewTransfer minBalance(long value) {
    set("min_balance", BigInteger.valueOf(value));
    return this;
  }

  /**
   * Schedules the transfer for this business day. Cannot be combined with <code>pending</code>, <code>up_to</code>, conditions or
   * an effective date.
   */
  public NewTransfer executeOn(LocalDate value) {
    set("execute_on", value);
    return this;
  }

  /** The last day on which a scheduled transfer is tried, up to 366 days after <code>execute_on</code>. */
  public NewTransfer retryUntil(LocalDate value) {
    set("retry_until", value);
    return this;
  }
}
