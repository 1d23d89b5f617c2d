// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param id The dead letter's id.
 * @param type <code>payment</code> is an immediate transfer or a capture. <code>refund</code> includes the capture of a pending
 * refund. <code>hold_released</code> is a void or an expiry. The <code>plan</code> types concern scheduled transfers.
 * <code>refused</code> is a decline, and is emitted only if its details are stored (see <code>RefusalFigures</code>). A
 * transaction has the type of its first transfer that matches your filter. One of: payment, hold, hold_released, refund, plan,
 * plan_voided, refused, balance_low, hold_expiring, plan_lapsed, period_closed, hold_adjusted.
 * @param transactionId May be null.
 * @param status One of: dead, replaying, received.
 * @param trouble The receiver's last response. May be null.
 */
public record DeadLetter(
    @JsonProperty("id") String id,
    @JsonProperty("event_id") String eventId,
    @JsonProperty("type") String type,
    @JsonProperty("at") Instant at,
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("status") String status,
    @JsonProperty("trouble") String trouble,
    @JsonProperty("given_up_at") Instant givenUpAt) {
}
