// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The line's field must contain the transfer's value as whole words, ignoring case and accents.
 * @param line One of: text, reference, end_to_end_id, bank_id, batch_id, code.
 * @param transfer <code>reference</code>, <code>id</code>, <code>code</code>, or a field such as <code>metadata.party</code>.
 */
public record SameFields(
    @JsonProperty("line") String line,
    @JsonProperty("transfer") String transfer) {
}
