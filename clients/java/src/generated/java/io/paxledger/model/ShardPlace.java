// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The current and desired placement of a shard.
 * @param owner The number of the node that can write the next entry without a prepare round.
 * @param applied The last index that the responding node has applied. 0 if it does not host the shard.
 * @param members Numbers of the nodes that vote.
 * @param membersSince The index of the journal entry that set the current members.
 * @param newest The highest index that any replica is known to have.
 * @param state One of: in_place, moving, waiting.
 * @param step A human-readable description of the next step.
 */
public record ShardPlace(
    @JsonProperty("shard") long shard,
    @JsonProperty("owner") long owner,
    @JsonProperty("applied") long applied,
    @JsonProperty("voting") boolean voting,
    @JsonProperty("members") List<Long> members,
    @JsonProperty("members_since") long membersSince,
    @JsonProperty("wanted") List<Long> wanted,
    @JsonProperty("replicas") List<ShardPlaceReplicasItem> replicas,
    @JsonProperty("newest") long newest,
    @JsonProperty("state") String state,
    @JsonProperty("step") String step) {
}
