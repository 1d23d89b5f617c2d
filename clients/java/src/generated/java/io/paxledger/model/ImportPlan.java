// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param series The <code>id</code> to use with the <code>import-marks</code> route.
 * @param marks Store these under <code>import-marks</code> before you create the first transfer.
 * @param idsCountRows True if the ids use <code>{row}</code>, which can shift between downloads. If any id belongs to a different
 * payment, import nothing.
 * @param givenBack True if the file is the rejects file of an earlier import.
 * @param rejectColumns The header of the rejects file, as CSV fields.
 */
public record ImportPlan(
    @JsonProperty("asset") String asset,
    @JsonProperty("series") String series,
    @JsonProperty("marks") List<MarksRecord> marks,
    @JsonProperty("ids_count_rows") boolean idsCountRows,
    @JsonProperty("given_back") boolean givenBack,
    @JsonProperty("reject_columns") List<String> rejectColumns,
    @JsonProperty("rows") List<ImportRow> rows) {
}
