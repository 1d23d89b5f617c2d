// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Part of a response.
 * @param openItems Open items and findings. For the newest, they include later decisions. Can be absent. May be null.
 */
public record ReconciliationSummary(
    @JsonProperty("id") String id,
    @JsonProperty("created_at") Instant createdAt,
    @JsonProperty("first_day") LocalDate firstDay,
    @JsonProperty("last_day") LocalDate lastDay,
    @JsonProperty("open_items") Long openItems) {
}
