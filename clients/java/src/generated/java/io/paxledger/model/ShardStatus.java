// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The status of one shard. If the responding node does not host the shard or is replacing its state, you get only
 * <code>shard</code>, <code>hosted</code>, the last known <code>owner</code> and <code>members</code>, and the comparison of its
 * replicas.
 * @param hosted True if the responding node has a replica that has caught up.
 * @param members The replicas that vote.
 * @param agreement Whether the replicas have the same state at the same index. <code>split</code> means that no majority agrees.
 * <code>journals_differ</code> means that even the journal entries differ, which copying another replica's state cannot fix. One
 * of: unknown, agree, others_differ, here_differs, split, journals_differ.
 * @param agreedAt The newest index at which all responding replicas had the same state.
 * @param replicas The other replicas.
 * @param divergence The latest divergence since the node started. May be null.
 * @param applied May be null.
 * @param highestSeen May be null.
 * @param owner The replica that can write the next entry without a prepare round.
 * @param voting May be null.
 * @param clock May be null.
 * @param journalHash May be null.
 * @param stateDigest May be null.
 * @param digestsAt May be null.
 * @param totals May be null.
 * @param clearing May be null.
 * @param inDoubt May be null.
 */
public record ShardStatus(
    @JsonProperty("shard") long shard,
    @JsonProperty("hosted") boolean hosted,
    @JsonProperty("members") List<Long> members,
    @JsonProperty("agreement") String agreement,
    @JsonProperty("agreed_at") long agreedAt,
    @JsonProperty("replicas") List<ReplicaComparison> replicas,
    @JsonProperty("divergence") Divergence divergence,
    @JsonProperty("applied") Long applied,
    @JsonProperty("highest_seen") Long highestSeen,
    @JsonProperty("owner") long owner,
    @JsonProperty("voting") Boolean voting,
    @JsonProperty("clock") Instant clock,
    @JsonProperty("journal_hash") String journalHash,
    @JsonProperty("state_digest") String stateDigest,
    @JsonProperty("digests_at") DigestsAt digestsAt,
    @JsonProperty("totals") List<Totals> totals,
    @JsonProperty("clearing") List<Totals> clearing,
    @JsonProperty("in_doubt") Long inDoubt) {
}
