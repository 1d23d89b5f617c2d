// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/**
 * Part of a response.
 * @param amount A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero.
 * @param force Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
 * <code>transfers:force</code>, and may need approval. In a batch, an item that needs approval is <code>invalid</code> with
 * <code>approval_needed</code>. May be null.
 * @param advice Like <code>force</code>, but also passes freezes and never counts as spending. Requires the scope
 * <code>transfers:advice</code>, and so does changing a hold that has it. A capture then needs an id and an amount, and also
 * works on a hold that has ended. May be null.
 * @param asset Must match the asset of both accounts. Defaults to their asset. May be null.
 * @param effectiveAt The time for accounting purposes. The money still moves immediately. May be null.
 * @param effectiveDate The business day for accounting purposes. Cannot be combined with <code>effective_at</code>. May be null.
 * @param concerns For a correction, the day that it corrects. That day can be closed. May be null.
 * @param code May be null.
 * @param reference Your own reference. May be null.
 * @param metadata Your own JSON object of up to 4 KiB. It is stored as you sent it. May be null.
 * @param subject The id of the person that <code>personal</code> belongs to. The id itself can never be erased, so use a number
 * and not a name. May be null.
 * @param personal Personal data of up to 2,048 bytes. Requires <code>subject</code>. It is encrypted with the subject's key
 * before it is stored. A node without a key store returns 409 <code>no_key_store</code>. May be null.
 * @param pending If true, holds the amount until it is captured, is voided or expires. Defaults to false. May be null.
 * @param timeoutSeconds Seconds until the hold expires. If 0 or omitted, it never expires. May be null.
 * @param noticeSeconds Emits a <code>hold_expiring</code> event this many seconds before the hold expires. Must be less than
 * <code>timeout_seconds</code>. May be null.
 * @param conditions Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined
 * with <code>condition_failed</code>. May be null.
 * @param debitLedger The debit account's ledger, if it is not the ledger in the path. May be null.
 * @param creditLedger The credit account's ledger, if it is not the ledger in the path. May be null.
 * @param id The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one. May be
 * null.
 * @param amountMode <code>up_to</code> moves or holds as much of <code>amount</code> as both accounts allow. <code>settle</code>
 * pays what the debit account earned. Defaults to <code>exact</code>. One of: exact, up_to, settle. May be null.
 * @param until The cut-off of a settlement, which covers the lines committed up to this time. Required with <code>settle</code>,
 * and must be in the past. May be null.
 * @param reserve A rolling reserve. The settlement withholds <code>rate</code> of the credits in the <code>days</code> before
 * <code>until</code>, rounded down. Returned payouts do not count. May be null.
 * @param minAmount If a settlement would pay less than this after its fee, it pays 0 and carries everything forward. May be null.
 * @param fee A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the
 * settlement is a transaction of two legs that are held as one: the payout <code>{id}~0</code>, and the leg <code>fee</code>. A
 * void or a refund returns both, unless the refund keeps <code>fee</code>. May be null.
 * @param recordedFee The fee that goes with <code>recorded_amount</code>. May be null.
 * @param recordedAmount Records a settlement that was already paid, as after a restore. It pays exactly this much, and carries
 * the difference forward. Not compared in a retry. May be null.
 * @param minBalance With <code>up_to</code>, the debit account keeps at least this much available, whatever its limit. May be
 * null.
 * @param executeOn Schedules the transfer for this business day. Cannot be combined with <code>pending</code>,
 * <code>up_to</code>, conditions or an effective date. May be null.
 * @param retryUntil The last day on which a scheduled transfer is tried, up to 366 days after <code>execute_on</code>. May be
 * null.
 */
public record ProposedTransfer(
    @JsonProperty("credit_account") String creditAccount,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("force") Boolean force,
    @JsonProperty("advice") Boolean advice,
    @JsonProperty("asset") String asset,
    @JsonProperty("effective_at") Instant effectiveAt,
    @JsonProperty("effective_date") LocalDate effectiveDate,
    @JsonProperty("concerns") LocalDate concerns,
    @JsonProperty("code") String code,
    @JsonProperty("reference") String reference,
    @JsonProperty("metadata") Map<String, Object> metadata,
    @JsonProperty("subject") String subject,
    @JsonProperty("personal") Map<String, Object> personal,
    @JsonProperty("pending") Boolean pending,
    @JsonProperty("timeout_seconds") Long timeoutSeconds,
    @JsonProperty("notice_seconds") Long noticeSeconds,
    @JsonProperty("conditions") List<Condition> conditions,
    @JsonProperty("debit_ledger") String debitLedger,
    @JsonProperty("credit_ledger") String creditLedger,
    @JsonProperty("id") String id,
    @JsonProperty("debit_account") String debitAccount,
    @JsonProperty("amount_mode") String amountMode,
    @JsonProperty("until") Instant until,
    @JsonProperty("reserve") Reserve reserve,
    @JsonProperty("min_amount") BigInteger minAmount,
    @JsonProperty("fee") PayoutFee fee,
    @JsonProperty("recorded_fee") BigInteger recordedFee,
    @JsonProperty("recorded_amount") BigInteger recordedAmount,
    @JsonProperty("min_balance") BigInteger minBalance,
    @JsonProperty("execute_on") LocalDate executeOn,
    @JsonProperty("retry_until") LocalDate retryUntil) {
  /** Leaves the newer fields null. */
  public ProposedTransfer(
      String creditAccount,
      BigInteger amount,
      Boolean force,
      String asset,
      Instant effectiveAt,
      LocalDate effectiveDate,
      LocalDate concerns,
      String code,
      String reference,
      Map<String, Object> metadata,
      String subject,
      Map<String, Object> personal,
      Boolean pending,
      Long timeoutSeconds,
      Long noticeSeconds,
      List<Condition> conditions,
      String debitLedger,
      String creditLedger,
      String id,
      String debitAccount,
      String amountMode,
      Instant until,
      Reserve reserve,
      BigInteger recordedAmount,
      BigInteger minBalance,
      LocalDate executeOn,
      LocalDate retryUntil) {
    this(creditAccount, amount, force, null, asset, effectiveAt, effectiveDate, concerns, code, reference, metadata, subject,
    personal, pending, timeoutSeconds, noticeSeconds, conditions, debitLedger, creditLedger, id, debitAccount, amountMode, until,
    reserve, null, null, null, recordedAmount, minBalance, executeOn, retryUntil);
  }

  /** Leaves the newer fields null. */
  public ProposedTransfer(
      String creditAccount,
      BigInteger amount,
      Boolean force,
      String asset,
      Instant effectiveAt,
      LocalDate effectiveDate,
      LocalDate concerns,
      String code,
      String reference,
      Map<String, Object> metadata,
      String subject,
      Map<String, Object> personal,
      Boolean pending,
      Long timeoutSeconds,
      Long noticeSeconds,
      List<Condition> conditions,
      String debitLedger,
      String creditLedger,
      String id,
      String debitAccount,
      String amountMode,
      BigInteger minBalance,
      LocalDate executeOn,
      LocalDate retryUntil) {
    this(creditAccount, amount, force, null, asset, effectiveAt, effectiveDate, concerns, code, reference, metadata, subject,
    personal, pending, timeoutSeconds, noticeSeconds, conditions, debitLedger, creditLedger, id, debitAccount, amountMode, null,
    null, null, null, null, null, minBalance, executeOn, retryUntil);
  }
}
