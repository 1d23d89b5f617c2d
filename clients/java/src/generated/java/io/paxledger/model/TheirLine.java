// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.LocalDate;

/**
 * Part of a response.
 * @param line The line number in the file.
 * @param name The name to use in a decision, if it differs from the line number. May be null.
 * @param text May be null.
 * @param carried True if the line was carried over from an earlier statement. May be null.
 * @param textErased True if that statement has expired, so that the line has no reference and no text. May be null.
 * @param reference May be null.
 * @param side The side of the account in this ledger. One of: debit, credit.
 * @param amount A whole number of minor units from 0 to 2^128-1.
 */
public record TheirLine(
    @JsonProperty("line") long line,
    @JsonProperty("name") String name,
    @JsonProperty("text") String text,
    @JsonProperty("carried") Boolean carried,
    @JsonProperty("text_erased") Boolean textErased,
    @JsonProperty("reference") String reference,
    @JsonProperty("date") LocalDate date,
    @JsonProperty("side") String side,
    @JsonProperty("amount") BigInteger amount) {
}
