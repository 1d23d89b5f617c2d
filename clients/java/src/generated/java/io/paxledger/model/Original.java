// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * The payment or hold that began a chain of captures, voids, adjustments and refunds.
 * @param reference May be null.
 * @param code May be null.
 * @param metadata Your own JSON object of up to 4 KiB. It is stored as you sent it.
 */
public record Original(
    @JsonProperty("id") String id,
    @JsonProperty("reference") String reference,
    @JsonProperty("code") String code,
    @JsonProperty("metadata") Map<String, Object> metadata) {
}
