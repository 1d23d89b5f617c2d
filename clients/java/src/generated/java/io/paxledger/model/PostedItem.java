// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.util.List;

/**
 * Part of a response.
 * @param id May be null.
 * @param status The item's outcome. One of: posted, pending, planned, refused, invalid, in_doubt, aborted.
 * @param amount The amount moved or held, if the request did not fix it. May be null.
 * @param code A stable error code for programs. May be null.
 * @param replayed True if this is the recorded outcome of an earlier request. May be null.
 * @param retryable True if this attempt had no effect and you can send the item again. May be null.
 * @param detail The cause, if the code is <code>archive_unavailable</code>. May be null.
 * @param refusalFigures The details of a decline. May be null.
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
