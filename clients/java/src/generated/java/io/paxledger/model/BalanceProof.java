// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Present if the statement has a balance. The other amounts add up to <code>ledger_balance</code>. All are in major units, with
 * the statement's signs.
 * @param date The day of the account's latest bank balance.
 * @param beforeLedger Takes off the first opening balance, if the account has no earlier transfer.
 * @param timing Matches whose other side is dated after this day.
 */
public record BalanceProof(
    @JsonProperty("date") LocalDate date,
    @JsonProperty("bank_balance") String bankBalance,
    @JsonProperty("before_ledger") String beforeLedger,
    @JsonProperty("open_in_ledger") String openInLedger,
    @JsonProperty("open_at_bank") String openAtBank,
    @JsonProperty("missing_statements") String missingStatements,
    @JsonProperty("explained") String explained,
    @JsonProperty("tolerated") String tolerated,
    @JsonProperty("timing") String timing,
    @JsonProperty("unexplained") String unexplained,
    @JsonProperty("ledger_balance") String ledgerBalance) {
}
