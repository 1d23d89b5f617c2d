// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * Part of a response.
 * @param version The number of changes of the annotations so far. It is also their <code>ETag</code>.
 * @param annotations Your own JSON object of up to 3,000 bytes, which can change after the booking. May be null.
 * @param author Who made the last change. Absent at version 0. May be null.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 */
public record TransactionAnnotations(
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("version") long version,
    @JsonProperty("annotations") Map<String, Object> annotations,
    @JsonProperty("author") Author author,
    @JsonProperty("dry_run") Boolean dryRun) {
}
