// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;

/**
 * The content of the leaf.
 * @param number The transfer's position in its transaction.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param amount A whole number of minor units from 0 to 2^128-1.
 * @param transactionDigest SHA-256 in hexadecimal.
 */
public record TransferProofTransfer(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("number") long number,
    @JsonProperty("debit_ledger") String debitLedger,
    @JsonProperty("debit_account") String debitAccount,
    @JsonProperty("credit_ledger") String creditLedger,
    @JsonProperty("credit_account") String creditAccount,
    @JsonProperty("asset") String asset,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("committed_at") Instant committedAt,
    @JsonProperty("transaction_digest") String transactionDigest) {
}
