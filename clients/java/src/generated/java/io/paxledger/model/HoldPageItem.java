// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;

/**
 * Part of a response.
 * @param ledger Present if another ledger owns the hold. May be null.
 * @param side One of: debit, credit.
 * @param counterpartLedger Present if that account is in another ledger. May be null.
 * @param amount A whole number of minor units from 0 to 2^128-1.
 * @param remainingAmount A whole number of minor units from 0 to 2^128-1.
 * @param expiresAt May be null.
 */
public record HoldPageItem(
    @JsonProperty("id") String id,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("side") String side,
    @JsonProperty("counterpart") String counterpart,
    @JsonProperty("counterpart_ledger") String counterpartLedger,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("remaining_amount") BigInteger remainingAmount,
    @JsonProperty("expires_at") Instant expiresAt) {
}
