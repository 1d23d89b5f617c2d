// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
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
 * @param code A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403
 * concern the credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if
 * <code>retryable</code> is true, the attempt had no effect. See <code>docs/reference/errors.md</code>.
 * @param docUrl A link to the explanation of <code>code</code>, relative to the endpoint. May be null.
 * @param retryable This attempt had no effect, and the same request may be sent again. It says nothing about an earlier attempt.
 * @param recorded Present, and true, if the ledger stores this decline under the id: no request with that id was or will be
 * booked. A capture, void or refund without an id has it only if no attempt can ever be booked. May be null.
 * @param nextCursor With <code>books_restored</code>, the cursor from which to continue. May be null.
 * @param approvalNeeded Present in the result of a dry run if the request would wait for approval. May be null.
 * @param approval Present with <code>approval_needed</code> and <code>approval_decided</code>, and if an approved request failed.
 * May be null.
 */
public record Problem(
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
    @JsonProperty("first_open") LocalDate firstOpen,
    @JsonProperty("type") String type,
    @JsonProperty("title") String title,
    @JsonProperty("status") long status,
    @JsonProperty("detail") String detail,
    @JsonProperty("instance") String instance,
    @JsonProperty("code") String code,
    @JsonProperty("doc_url") String docUrl,
    @JsonProperty("retryable") boolean retryable,
    @JsonProperty("recorded") Boolean recorded,
    @JsonProperty("errors") List<FieldError> errors,
    @JsonProperty("next_cursor") String nextCursor,
    @JsonProperty("approval_needed") ApprovalNeeded approvalNeeded,
    @JsonProperty("approval") ApprovalLink approval) {
  /** Leaves the newer fields null. */
  public Problem(
      Instant refusedAt,
      String account,
      String accountLedger,
      String rule,
      BigInteger limit,
      BigInteger left,
      Instant resetsAt,
      BigInteger paid,
      BigInteger refunded,
      BigInteger refundable,
      String postedBy,
      BigInteger held,
      LocalDate closedThrough,
      LocalDate firstOpen,
      String type,
      String title,
      long status,
      String detail,
      String instance,
      String code,
      String docUrl,
      boolean retryable,
      Boolean recorded,
      List<FieldError> errors,
      String nextCursor,
      ApprovalLink approval) {
    this(refusedAt, account, accountLedger, rule, limit, left, resetsAt, paid, refunded, refundable, postedBy, held,
    closedThrough, firstOpen, type, title, status, detail, instance, code, docUrl, retryable, recorded, errors, nextCursor, null,
    approval);
  }
}
