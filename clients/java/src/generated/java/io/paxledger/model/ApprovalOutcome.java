// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The response to the request, once the approval is <code>done</code> or <code>failed</code>.
 * @param code A stable error code for programs. May be null.
 */
public record ApprovalOutcome(
    @JsonProperty("status") long status,
    @JsonProperty("code") String code) {
}
