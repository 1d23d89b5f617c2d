// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;

/**
 * How the amount of a settlement was calculated. The amount is <code>brought_forward</code> + <code>credits</code> -
 * <code>debits</code> - <code>reserved</code> - <code>fee</code> - <code>carried_forward</code>. You see it only in the ledger of
 * the settled account, and with the scope <code>accounts:read</code> or <code>transfers:read</code>.
 * @param previous The id of the account's previous settlement. May be null.
 * @param after The cut-off of the previous settlement. May be null.
 * @param broughtForward What was earned up to <code>after</code>, less all settlements that were pending or paid.
 * @param credits The credits after <code>after</code> and up to <code>until</code>, without those that returned a settlement.
 * @param debits The debits in that range, without those that paid a settlement.
 * @param reserved What the reserve withheld. Never more than was due.
 * @param carriedForward What was due but not available or above <code>amount</code>. Negative if the account is in debt.
 * @param failed The first 20 settlements that were voided or refunded since the previous one. Their amounts are part of
 * <code>brought_forward</code>.
 * @param fee What the settlement's <code>fee</code> took. May be null.
 */
public record Settlement(
    @JsonProperty("previous") String previous,
    @JsonProperty("after") Instant after,
    @JsonProperty("until") Instant until,
    @JsonProperty("brought_forward") BigInteger broughtForward,
    @JsonProperty("credits") BigInteger credits,
    @JsonProperty("debits") BigInteger debits,
    @JsonProperty("reserved") BigInteger reserved,
    @JsonProperty("carried_forward") BigInteger carriedForward,
    @JsonProperty("failed") List<FailedSettlement> failed,
    @JsonProperty("fee") BigInteger fee) {
  /** Leaves the newer fields null. */
  public Settlement(
      String previous,
      Instant after,
      Instant until,
      BigInteger broughtForward,
      BigInteger credits,
      BigInteger debits,
      BigInteger reserved,
      BigInteger carriedForward,
      List<FailedSettlement> failed) {
    this(previous, after, until, broughtForward, credits, debits, reserved, carriedForward, failed, null);
  }
}
