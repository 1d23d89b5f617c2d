// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;

/**
 * One transfer on the account. <code>debits_posted</code>, <code>credits_posted</code> and <code>balance</code> are running
 * totals that include this line. <code>balance</code> is on the account's normal side.
 * @param ledger The ledger that owns these ids. May be null.
 * @param side One of: debit, credit.
 * @param amount A whole number of minor units from 0 to 2^128-1.
 * @param counterpart The transfer's other account.
 * @param counterpartLedger Present if that account is in another ledger. May be null.
 * @param settlement The settlement that covers this line. Absent until there is one. May be null.
 * @param ofSettlement The settlement of this account that the line pays or returns. No settlement covers such a line. May be
 * null.
 * @param effectiveAt May be null.
 * @param effectiveDate A business day. May be null.
 * @param date The line's business day, in a statement by business day. May be null.
 * @param concerns For a correction, the day that it corrects. May be null.
 * @param code May be null.
 * @param reference May be null.
 * @param name The name of the order's leg. May be null.
 * @param type What a transfer or a transaction did. <code>payment</code>, <code>capture</code>, <code>refund</code> and
 * <code>refund_reversal</code> move money. A pending refund is a <code>hold</code>, and its capture is a <code>refund</code>. A
 * <code>refund_reversal</code> undoes a refund. A transaction has the first type in this list that any of its legs has. One of:
 * refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled, scheduled_void. May be null.
 * @param original The payment or hold that began a chain of captures, voids, adjustments and refunds. May be null.
 * @param debitsPosted A whole number of minor units from 0 to 2^128-1.
 * @param creditsPosted A whole number of minor units from 0 to 2^128-1.
 */
public record StatementLine(
    @JsonProperty("transfer_id") String transferId,
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("side") String side,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("counterpart") String counterpart,
    @JsonProperty("counterpart_ledger") String counterpartLedger,
    @JsonProperty("settlement") String settlement,
    @JsonProperty("of_settlement") String ofSettlement,
    @JsonProperty("committed_at") Instant committedAt,
    @JsonProperty("effective_at") Instant effectiveAt,
    @JsonProperty("effective_date") LocalDate effectiveDate,
    @JsonProperty("date") LocalDate date,
    @JsonProperty("concerns") LocalDate concerns,
    @JsonProperty("code") String code,
    @JsonProperty("reference") String reference,
    @JsonProperty("name") String name,
    @JsonProperty("type") String type,
    @JsonProperty("original") Original original,
    @JsonProperty("debits_posted") BigInteger debitsPosted,
    @JsonProperty("credits_posted") BigInteger creditsPosted,
    @JsonProperty("balance") BigInteger balance) {
  /** Leaves the newer fields null. */
  public StatementLine(
      String transferId,
      String transactionId,
      String ledger,
      String side,
      BigInteger amount,
      String counterpart,
      String counterpartLedger,
      Instant committedAt,
      Instant effectiveAt,
      LocalDate effectiveDate,
      LocalDate date,
      LocalDate concerns,
      String code,
      String reference,
      String type,
      Original original,
      BigInteger debitsPosted,
      BigInteger creditsPosted,
      BigInteger balance) {
    this(transferId, transactionId, ledger, side, amount, counterpart, counterpartLedger, null, null, committedAt, effectiveAt,
    effectiveDate, date, concerns, code, reference, null, type, original, debitsPosted, creditsPosted, balance);
  }

  /** Leaves the newer fields null. */
  public StatementLine(
      String transferId,
      String transactionId,
      String ledger,
      String side,
      BigInteger amount,
      String counterpart,
      String counterpartLedger,
      Instant committedAt,
      Instant effectiveAt,
      LocalDate effectiveDate,
      LocalDate date,
      LocalDate concerns,
      String code,
      String reference,
      Original original,
      BigInteger debitsPosted,
      BigInteger creditsPosted,
      BigInteger balance) {
    this(transferId, transactionId, ledger, side, amount, counterpart, counterpartLedger, null, null, committedAt, effectiveAt,
    effectiveDate, date, concerns, code, reference, null, null, original, debitsPosted, creditsPosted, balance);
  }
}
