// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.LocalDate;

/**
 * Post it as it is. Its id depends on the line, so it is booked only once.
 * @param amount A whole number of minor units from 0 to 2^128-1.
 */
public record SuggestedTransfer(
    @JsonProperty("id") String id,
    @JsonProperty("debit_account") String debitAccount,
    @JsonProperty("credit_account") String creditAccount,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("effective_date") LocalDate effectiveDate) {
}
