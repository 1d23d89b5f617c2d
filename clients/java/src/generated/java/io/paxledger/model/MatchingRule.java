// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Pairs open lines and transfers whose amounts are equal, apart from a fee.
 * @param line Selects lines. A field must contain the given words, ignoring case and accents. May be null.
 * @param transfer Selects transfers. A field must equal the given value. May be null.
 * @param same May be null.
 * @param days The least and the most for the line's date less the transfer's. May be null.
 * @param groupBy Sums the transfers of one <code>date</code>, or with one value of a field such as <code>metadata.payout</code>.
 * May be null.
 * @param groupLinesBy One of: date, reference, end_to_end_id, bank_id, batch_id. May be null.
 * @param fee The most that the bank may keep of one match. Without <code>rate</code> and <code>fixed</code>, the whole line is
 * the fee. May be null.
 * @param result Defaults to <code>propose</code>. <code>match</code> needs <code>same</code>, or a condition on the line's text,
 * code or reference. One of: match, propose. May be null.
 */
public record MatchingRule(
    @JsonProperty("name") String name,
    @JsonProperty("line") LineCondition line,
    @JsonProperty("transfer") TransferCondition transfer,
    @JsonProperty("same") List<SameFields> same,
    @JsonProperty("days") List<Long> days,
    @JsonProperty("group_by") String groupBy,
    @JsonProperty("group_lines_by") String groupLinesBy,
    @JsonProperty("fee") FeeLimit fee,
    @JsonProperty("result") String result) {
}
