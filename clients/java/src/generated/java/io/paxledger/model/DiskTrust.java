// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param diskStanding Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this
 * is <code>good</code>. <code>set_back</code> means that the disk is an older copy. One of: good, in_doubt, set_back.
 */
public record DiskTrust(
    @JsonProperty("node") String node,
    @JsonProperty("disk_standing") String diskStanding) {
}
