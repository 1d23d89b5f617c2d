// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;

/**
 * The fields depend on <code>type</code>.
 * @param id The event's id, made of its shard, journal index and position in that entry.
 * @param type <code>payment</code> is an immediate transfer or a capture. <code>refund</code> includes the capture of a pending
 * refund. <code>hold_released</code> is a void or an expiry. A capture or an adjustment keeps its type if it also voids a leg.
 * <code>refund_reversed</code> undoes a refund, and <code>refund</code> selects it too. A transaction with both posted and held
 * legs is a <code>payment</code>, unless your filter selects only its holds. The <code>plan</code> types concern scheduled
 * transfers. <code>refused</code> is a decline, and is emitted only if its details are stored (see <code>RefusalFigures</code>).
 * @param shard The shard that emitted the event.
 * @param transaction May be null.
 * @param account May be null.
 * @param accountLedger Present if that account is in another ledger. May be null.
 * @param asset May be null.
 * @param threshold A whole number of minor units from 0 to 2^128-1. May be null.
 * @param balance May be null.
 * @param transactionId May be null.
 * @param transferId May be null.
 * @param debitAccount May be null.
 * @param creditAccount May be null.
 * @param debitLedger Present if that account is in another ledger. May be null.
 * @param creditLedger Present if that account is in another ledger. May be null.
 * @param amount A whole number of minor units from 0 to 2^128-1. May be null.
 * @param expiresAt May be null.
 * @param refusal May be null.
 * @param period An accounting period. While it is <code>closing</code>, only its ledger and last day are known. May be null.
 * @param approval An approval as it was when its event was emitted. May be null.
 * @param annotations Your own JSON object of up to 3,000 bytes, which can change after the booking. May be null.
 * @param annotationsVersion The number of changes of the annotations so far. It is also their <code>ETag</code>. May be null.
 * @param author Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved
 * request, <code>author</code> is the maker and <code>approved_by</code> the checker. Other ledgers see neither. May be null.
 * @param ledger The ledger of the event. Only a webhook with <code>ledgers</code> includes it. May be null.
 */
public record TypedEvent(
    @JsonProperty("id") String id,
    @JsonProperty("type") String type,
    @JsonProperty("shard") long shard,
    @JsonProperty("at") Instant at,
    @JsonProperty("transaction") Transaction transaction,
    @JsonProperty("account") String account,
    @JsonProperty("account_ledger") String accountLedger,
    @JsonProperty("asset") String asset,
    @JsonProperty("threshold") BigInteger threshold,
    @JsonProperty("balance") BigInteger balance,
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("transfer_id") String transferId,
    @JsonProperty("debit_account") String debitAccount,
    @JsonProperty("credit_account") String creditAccount,
    @JsonProperty("debit_ledger") String debitLedger,
    @JsonProperty("credit_ledger") String creditLedger,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("expires_at") Instant expiresAt,
    @JsonProperty("refusal") String refusal,
    @JsonProperty("period") Period period,
    @JsonProperty("approval") ApprovalSummary approval,
    @JsonProperty("annotations") Map<String, Object> annotations,
    @JsonProperty("annotations_version") Long annotationsVersion,
    @JsonProperty("author") Author author,
    @JsonProperty("ledger") String ledger) {
  /** Leaves the newer fields null. */
  public TypedEvent(
      String id,
      String type,
      long shard,
      Instant at,
      Transaction transaction,
      String account,
      String accountLedger,
      String asset,
      BigInteger threshold,
      BigInteger balance,
      String transactionId,
      String transferId,
      String debitAccount,
      String creditAccount,
      String debitLedger,
      String creditLedger,
      BigInteger amount,
      Instant expiresAt,
      String refusal,
      Period period,
      ApprovalSummary approval,
      String ledger) {
    this(id, type, shard, at, transaction, account, accountLedger, asset, threshold, balance, transactionId, transferId,
    debitAccount, creditAccount, debitLedger, creditLedger, amount, expiresAt, refusal, period, approval, null, null, null,
    ledger);
  }

  /** Leaves the newer fields null. */
  public TypedEvent(
      String id,
      String type,
      long shard,
      Instant at,
      Transaction transaction,
      String account,
      String accountLedger,
      String asset,
      BigInteger threshold,
      BigInteger balance,
      String transactionId,
      String transferId,
      String debitAccount,
      String creditAccount,
      String debitLedger,
      String creditLedger,
      BigInteger amount,
      Instant expiresAt,
      String refusal,
      Period period) {
    this(id, type, shard, at, transaction, account, accountLedger, asset, threshold, balance, transactionId, transferId,
    debitAccount, creditAccount, debitLedger, creditLedger, amount, expiresAt, refusal, period, null, null, null, null, null);
  }
}
