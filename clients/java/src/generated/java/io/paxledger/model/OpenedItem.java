// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param id May be null.
 * @param status One of: opened, exists, refused, invalid, in_doubt, aborted.
 * @param code A stable error code for programs. May be null.
 * @param retryable May be null.
 * @param errors May be null.
 */
public record OpenedItem(
    @JsonProperty("id") String id,
    @JsonProperty("status") String status,
    @JsonProperty("code") String code,
    @JsonProperty("retryable") Boolean retryable,
    @JsonProperty("errors") List<FieldError> errors) {
}
