// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param number The node's number, which also identifies its replicas. It is never reused.
 * @param state One of: active, draining.
 * @param peerAddress Empty if the address is only in the genesis file.
 * @param httpsAddress Empty if unknown.
 * @param machine The label that the nodes of one machine share. Absent if the node has a machine of its own. May be null.
 * @param up True if the responding node can reach this node.
 * @param replicas The number of shards for which the node is a member.
 * @param levelMax The highest format level that the node's release supports. Absent if the node has been silent for a minute. May
 * be null.
 */
public record ClusterNode(
    @JsonProperty("name") String name,
    @JsonProperty("number") long number,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("state") String state,
    @JsonProperty("peer_address") String peerAddress,
    @JsonProperty("https_address") String httpsAddress,
    @JsonProperty("machine") String machine,
    @JsonProperty("up") boolean up,
    @JsonProperty("replicas") long replicas,
    @JsonProperty("level_max") Long levelMax) {
}
