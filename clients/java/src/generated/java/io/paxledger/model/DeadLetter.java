// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param id The dead letter's id.
 * @param type <code>payment</code> is an immediate transfer or a capture. <code>refund</code> includes the capture of a pending
 * refund. <code>hold_released</code> is a void or an expiry. A capture or an adjustment keeps its type if it also voids a leg.
 * <code>refund_reversed</code> undoes a refund, and <code>refund</code> selects it too. A transaction with both posted and held
 * legs is a <code>payment</code>, unless your filter selects only its holds. The <code>plan</code> types concern scheduled
 * transfers. <code>refused</code> is a decline, and is emitted only if its details are stored (see <code>RefusalFigures</code>).
 * @param transactionId May be null.
 * @param status One of: dead, replaying, received.
 * @param trouble The receiver's last response. May be null.
 * @param ledger The ledger of the event, if the webhook has <code>ledgers</code>. May be null.
 */
public record DeadLetter(
    @JsonProperty("id") String id,
    @JsonProperty("event_id") String eventId,
    @JsonProperty("type") String type,
    @JsonProperty("at") Instant at,
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("status") String status,
    @JsonProperty("trouble") String trouble,
    @JsonProperty("given_up_at") Instant givenUpAt,
    @JsonProperty("ledger") String ledger) {
  /** Leaves the newer fields null. */
  public DeadLetter(
      String id,
      String eventId,
      String type,
      Instant at,
      String transactionId,
      String status,
      String trouble,
      Instant givenUpAt) {
    this(id, eventId, type, at, transactionId, status, trouble, givenUpAt, null);
  }
}
