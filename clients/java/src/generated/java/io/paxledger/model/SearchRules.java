// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches.
 * @param metadata The names of the searchable metadata fields. May be null.
 * @param reference Enables search by word prefixes of the reference. May be null.
 * @param amount May be null.
 * @param refused Makes declined transfers searchable, stores their details, and emits events for them. May be null.
 */
public record SearchRules(
    @JsonProperty("metadata") List<String> metadata,
    @JsonProperty("reference") Boolean reference,
    @JsonProperty("amount") Boolean amount,
    @JsonProperty("refused") Boolean refused) {
}
