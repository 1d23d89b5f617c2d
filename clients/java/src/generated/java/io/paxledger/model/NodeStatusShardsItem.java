// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param hosted True if this node has a replica that has caught up.
 * @param applied The index of the last applied journal entry. May be null.
 * @param inDoubt The number of transactions that have no outcome yet. May be null.
 * @param archive How much of a shard's history is in the archive, as one node sees it. May be null.
 */
public record NodeStatusShardsItem(
    @JsonProperty("shard") long shard,
    @JsonProperty("hosted") boolean hosted,
    @JsonProperty("applied") Long applied,
    @JsonProperty("in_doubt") Long inDoubt,
    @JsonProperty("archive") ShardArchive archive) {
}
