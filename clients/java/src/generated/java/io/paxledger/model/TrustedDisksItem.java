// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param write The number of the disk's last write at that time.
 */
public record TrustedDisksItem(
    @JsonProperty("node") String node,
    @JsonProperty("number") long number,
    @JsonProperty("write") long write,
    @JsonProperty("at") Instant at) {
}
