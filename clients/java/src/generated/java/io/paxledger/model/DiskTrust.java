// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param diskStanding Whether the disk has every write that the node ever acknowledged. One of: good, in_doubt, set_back.
 */
public record DiskTrust(
    @JsonProperty("node") String node,
    @JsonProperty("disk_standing") String diskStanding) {
}
