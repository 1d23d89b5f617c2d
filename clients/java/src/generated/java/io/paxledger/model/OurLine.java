// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.LocalDate;

/**
 * Part of a response.
 * @param carried May be null.
 * @param reference May be null.
 * @param side One of: debit, credit.
 * @param amount A whole number of minor units from 0 to 2^128-1.
 */
public record OurLine(
    @JsonProperty("carried") Boolean carried,
    @JsonProperty("transfer_id") String transferId,
    @JsonProperty("reference") String reference,
    @JsonProperty("date") LocalDate date,
    @JsonProperty("side") String side,
    @JsonProperty("amount") BigInteger amount) {
}
