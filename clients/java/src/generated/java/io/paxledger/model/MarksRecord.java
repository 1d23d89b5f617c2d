// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/** Fingerprints of imported rows. See <code>docs/internals/formats.md#imported-ids</code>. */
public record MarksRecord(
    @JsonProperty("digest") String digest,
    @JsonProperty("first_day") LocalDate firstDay,
    @JsonProperty("last_day") LocalDate lastDay,
    @JsonProperty("marks") String marks) {
}
