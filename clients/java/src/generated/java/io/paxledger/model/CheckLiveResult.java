// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param status One of: alive, ready.
 */
public record CheckLiveResult(
    @JsonProperty("status") String status) {
}
