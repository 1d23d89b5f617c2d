// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;

/**
 * The details of a decline. Every retry returns the same details. They are stored for <code>refund_exceeds_payment</code>,
 * <code>period_closed</code>, <code>spending_limit_exceeded</code>, <code>day_is_over</code> and
 * <code>dated_before_payment</code>, and for <code>already_reversed</code> after a partial refund. A ledger with
 * <code>search.refused</code> stores them for all declines. You see <code>limit</code> and <code>left</code> only with the scope
 * <code>accounts:read</code>.
 * @param refusedAt May be null.
 * @param account The account that caused the decline. May be null.
 * @param accountLedger Present if that account is in another ledger. May be null.
 * @param rule One of: payment, day, month, overdraft. May be null.
 * @param limit A whole number of minor units from 0 to 2^128-1. May be null.
 * @param left The largest amount that could have been accepted. May be null.
 * @param resetsAt When the daily or monthly limit resets. May be null.
 * @param paid A whole number of minor units from 0 to 2^128-1. May be null.
 * @param refunded It can exceed <code>paid</code>, for example after a refund with <code>over_refund</code>. May be null.
 * @param refundable A whole number of minor units from 0 to 2^128-1. May be null.
 * @param postedBy Only in the problem document of <code>not_posted</code>: the latest capture of the hold, which can be refunded.
 * May be null.
 * @param held Only in a problem document: the amount on hold, if a capture or adjustment did not fit it. May be null.
 * @param closedThrough A business day. May be null.
 * @param firstOpen A business day. May be null.
 */
public record DeclineDetails(
    @JsonProperty("refused_at") Instant refusedAt,
    @JsonProperty("account") String account,
    @JsonProperty("account_ledger") String accountLedger,
    @JsonProperty("rule") String rule,
    @JsonProperty("limit") BigInteger limit,
    @JsonProperty("left") BigInteger left,
    @JsonProperty("resets_at") Instant resetsAt,
    @JsonProperty("paid") BigInteger paid,
    @JsonProperty("refunded") BigInteger refunded,
    @JsonProperty("refundable") BigInteger refundable,
    @JsonProperty("posted_by") String postedBy,
    @JsonProperty("held") BigInteger held,
    @JsonProperty("closed_through") LocalDate closedThrough,
    @JsonProperty("first_open") LocalDate firstOpen) {
}
