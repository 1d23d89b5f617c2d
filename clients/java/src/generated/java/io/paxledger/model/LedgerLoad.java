// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The recent requests for one ledger at one node.
 * @param ledger The ledger that the requests named.
 * @param requests The number of responses. A batch counts once, and so does each part of a combined request.
 * @param rejected How many of these requests were rejected because of overload, a quota or a capacity limit.
 */
public record LedgerLoad(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("requests") long requests,
    @JsonProperty("rejected") long rejected) {
}
