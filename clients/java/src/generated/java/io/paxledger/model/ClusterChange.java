// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param number The node's number, or 0 if the change is not about a node.
 * @param version The cluster's <code>version</code> after the change.
 */
public record ClusterChange(
    @JsonProperty("number") long number,
    @JsonProperty("version") long version) {
}
