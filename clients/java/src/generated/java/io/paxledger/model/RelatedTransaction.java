// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;

/**
 * Part of a response.
 * @param kind <code>post</code> is a capture, <code>reverse</code> is a refund, and <code>move</code> is the payment of a
 * scheduled transfer. One of: post, void, adjust, reverse, move.
 * @param type What a transfer or a transaction did. <code>payment</code>, <code>capture</code>, <code>refund</code> and
 * <code>refund_reversal</code> move money. A pending refund is a <code>hold</code>, and its capture is a <code>refund</code>. A
 * <code>refund_reversal</code> undoes a refund. A transaction has the first type in this list that any of its legs has. One of:
 * refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled, scheduled_void. May be null.
 * @param follows The id of the transaction that this one captures, voids, adjusts or refunds. May be null.
 * @param status One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled.
 * @param amount Its part of the order's total, or the new total of an adjustment. If that is 0, as for a fee alone, its own
 * total. May be null.
 * @param asset May be null.
 * @param warning It was booked although it breaks a guard of its order, so it may have moved the wrong money. Present when you
 * read the order itself. One of: exceeds_amount, exceeds_payment, paid_by_gain, keep_changed_other_item. May be null.
 */
public record RelatedTransaction(
    @JsonProperty("id") String id,
    @JsonProperty("kind") String kind,
    @JsonProperty("type") String type,
    @JsonProperty("follows") String follows,
    @JsonProperty("status") String status,
    @JsonProperty("committed_at") Instant committedAt,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("asset") String asset,
    @JsonProperty("warning") String warning) {
  /** Leaves the newer fields null. */
  public RelatedTransaction(
      String id,
      String kind,
      String type,
      String follows,
      String status,
      Instant committedAt,
      BigInteger amount,
      String asset) {
    this(id, kind, type, follows, status, committedAt, amount, asset, null);
  }

  /** Leaves the newer fields null. */
  public RelatedTransaction(
      String id,
      String kind,
      String follows,
      String status,
      Instant committedAt,
      BigInteger amount,
      String asset) {
    this(id, kind, null, follows, status, committedAt, amount, asset, null);
  }
}
