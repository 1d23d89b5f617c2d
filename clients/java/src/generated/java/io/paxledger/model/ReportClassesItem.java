// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param type One of: asset, liability, equity, revenue, expense.
 * @param match Segments that are separated by <code>:</code>.
 * @param name May be null.
 * @param amount On the normal side of the type.
 */
public record ReportClassesItem(
    @JsonProperty("type") String type,
    @JsonProperty("match") String match,
    @JsonProperty("name") String name,
    @JsonProperty("amount") BigInteger amount) {
}
