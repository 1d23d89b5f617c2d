// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/** Part of a response. */
public record JournalEnds(
    @JsonProperty("data") List<JournalEnd> data) {
}
