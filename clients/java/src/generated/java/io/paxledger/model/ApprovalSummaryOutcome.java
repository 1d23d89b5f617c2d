// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param code A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403
 * concern the credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if
 * <code>retryable</code> is true, the attempt had no effect. See <code>docs/reference/errors.md</code>. May be null.
 */
public record ApprovalSummaryOutcome(
    @JsonProperty("status") long status,
    @JsonProperty("code") String code) {
}
