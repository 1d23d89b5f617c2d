// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * The payment or hold that began a chain of captures, voids, adjustments and refunds.
 * @param reference May be null.
 * @param code May be null.
 * @param metadata Your own JSON object of up to 4 KiB. It is stored as you sent it.
 * @param latestCode The code of the nearest capture or refund in the chain that has one, if any. A transfer without a code counts
 * under it in totals. May be null.
 */
public record Original(
    @JsonProperty("id") String id,
    @JsonProperty("reference") String reference,
    @JsonProperty("code") String code,
    @JsonProperty("metadata") Map<String, Object> metadata,
    @JsonProperty("latest_code") String latestCode) {
  /** Leaves the newer fields null. */
  public Original(
      String id,
      String reference,
      String code,
      Map<String, Object> metadata) {
    this(id, reference, code, metadata, null);
  }
}
