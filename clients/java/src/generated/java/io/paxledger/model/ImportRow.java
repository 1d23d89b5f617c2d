// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
 * @param row The value of <code>{row}</code> for this row.
 * @param standing Create transfers only for rows marked <code>payment</code>. One of: payment, skipped, refused, in_doubt.
 * @param code The reason code, if the row is not a payment. May be null.
 * @param why May be null.
 * @param day May be null.
 * @param payment May be null.
 * @param fee Create this transfer after the payment has succeeded. May be null.
 * @param reject The row's line for the rejects file, as CSV fields that are quoted and safe for spreadsheets. Absent for skipped
 * rows. May be null.
 */
public record ImportRow(
    @JsonProperty("row") long row,
    @JsonProperty("line") long line,
    @JsonProperty("standing") String standing,
    @JsonProperty("code") String code,
    @JsonProperty("why") String why,
    @JsonProperty("day") LocalDate day,
    @JsonProperty("payment") ImportedTransfer payment,
    @JsonProperty("fee") ImportedTransfer fee,
    @JsonProperty("reject") List<String> reject) {
}
