// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param againId The id for a retry. If the ledger records a decline under the transfer's id, put this in <code>_id</code> or
 * <code>_fee_id</code> of the rejects file.
 */
public record ImportedTransfer(
    @JsonProperty("transfer") ProposedTransfer transfer,
    @JsonProperty("again_id") String againId) {
}
