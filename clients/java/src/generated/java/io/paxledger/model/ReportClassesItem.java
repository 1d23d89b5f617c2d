// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param type One of: asset, liability, equity, revenue, expense.
 * @param match Segments that are separated by <code>:</code>. <code>*</code> matches one whole segment, and a final <code></code>
 * any number of them, also none. <code>user:1</code> never matches <code>user:10</code>.
 * @param name May be null.
 * @param amount On the normal side of the type.
 * @param overdrawn True for the overdrawn accounts of a class that has <code>overdrawn_as</code>. May be null.
 */
public record ReportClassesItem(
    @JsonProperty("type") String type,
    @JsonProperty("match") String match,
    @JsonProperty("name") String name,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("overdrawn") Boolean overdrawn) {
  /** Leaves the newer fields null. */
  public ReportClassesItem(
      String type,
      String match,
      String name,
      BigInteger amount) {
    this(type, match, name, amount, null);
  }
}
