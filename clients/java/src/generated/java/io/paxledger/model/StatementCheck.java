// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A check of what a statement says about itself.
 * @param name <code>account</code>, <code>complete</code>, <code>continuous</code> or <code>consistent</code>. A reconciliation
 * also has <code>proof</code> and <code>current</code>.
 * @param status One of: passed, failed, not_possible.
 * @param reason Why the check failed or was not possible. May be null.
 */
public record StatementCheck(
    @JsonProperty("name") String name,
    @JsonProperty("status") String status,
    @JsonProperty("reason") String reason) {
}
