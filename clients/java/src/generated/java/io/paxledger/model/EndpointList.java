// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param node The responding node.
 * @param books The value to send in the <code>Books-Id</code> header.
 * @param version The same value as the <code>Doors-Version</code> header.
 */
public record EndpointList(
    @JsonProperty("node") String node,
    @JsonProperty("books") String books,
    @JsonProperty("version") long version,
    @JsonProperty("data") List<Endpoint> data) {
}
