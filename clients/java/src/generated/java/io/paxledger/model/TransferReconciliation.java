// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param status One of: matched, explained, open, in_transit, not_compared.
 * @param reconciled True if it is matched or explained.
 * @param rule May be null.
 */
public record TransferReconciliation(
    @JsonProperty("transfer_id") String transferId,
    @JsonProperty("status") String status,
    @JsonProperty("reconciled") boolean reconciled,
    @JsonProperty("rule") String rule,
    @JsonProperty("there") List<TheirLine> there) {
}
