// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.util.List;

/**
 * Part of a response.
 * @param id May be null.
 * @param status The item's outcome. <code>refused</code> means declined. If the code is <code>idempotency_conflict</code>, a
 * different request has the id, and that request may have been booked. One of: posted, pending, planned, refused, invalid,
 * in_doubt, aborted.
 * @param amount The amount moved or held, if the request did not fix it. May be null.
 * @param code A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403
 * concern the credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if
 * <code>retryable</code> is true, the attempt had no effect. See <code>docs/reference/errors.md</code>. May be null.
 * @param replayed True if this is the recorded outcome of an earlier request. May be null.
 * @param retryable True if this attempt had no effect and you can send the item again. May be null.
 * @param detail The cause, if the code is <code>archive_unavailable</code>. May be null.
 * @param refusalFigures The details of a decline. Every retry returns the same details. They are stored for
 * <code>refund_exceeds_payment</code>, <code>period_closed</code>, <code>spending_limit_exceeded</code>, <code>day_is_over</code>
 * and <code>dated_before_payment</code>, and for <code>already_reversed</code> after a partial refund. A ledger with
 * <code>search.refused</code> stores them for all declines. You see <code>limit</code> and <code>left</code> only with the scope
 * <code>accounts:read</code>. May be null.
 * @param recovery If the status is <code>in_doubt</code>, pass this token as <code>recovery</code> when you read the transfer.
 * May be null.
 * @param errors May be null.
 */
public record PostedItem(
    @JsonProperty("id") String id,
    @JsonProperty("status") String status,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("code") String code,
    @JsonProperty("replayed") Boolean replayed,
    @JsonProperty("retryable") Boolean retryable,
    @JsonProperty("detail") String detail,
    @JsonProperty("refusal_figures") DeclineDetails refusalFigures,
    @JsonProperty("recovery") String recovery,
    @JsonProperty("errors") List<FieldError> errors) {
}
