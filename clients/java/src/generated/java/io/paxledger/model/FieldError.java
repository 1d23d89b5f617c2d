// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An error in one field. <code>pointer</code>, <code>parameter</code> or <code>header</code> identifies the field.
 * @param pointer JSON Pointer into the request's body. May be null.
 * @param parameter May be null.
 * @param header May be null.
 * @param code <code>invalid_field</code>, <code>unknown_field</code>, or the reason why a transfer was declined.
 * @param transferId The id of the declined transfer. May be null.
 */
public record FieldError(
    @JsonProperty("pointer") String pointer,
    @JsonProperty("parameter") String parameter,
    @JsonProperty("header") String header,
    @JsonProperty("code") String code,
    @JsonProperty("reason") String reason,
    @JsonProperty("transfer_id") String transferId) {
}
