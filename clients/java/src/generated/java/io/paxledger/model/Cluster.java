// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param clockOffsetUs How far the clock of the machine is ahead of the time of most nodes.
 * @param clockWithheldUs Only in the audit status. A forward step of the machine's clock that this node does not follow. May be
 * null.
 * @param node The name of the responding node.
 * @param version The version of the cluster's list of nodes and settings.
 * @param level The format level. <code>PUT /v1/cluster/format-level</code> raises it.
 * @param queuedMoves The number of planned moves that have not started. Absent if there are none. May be null.
 * @param trustedDisks Each use of <code>trust-disk</code>, in which an operator declared a disk current. If that was wrong,
 * payments confirmed earlier were lost. Absent if it was never used. May be null.
 */
public record Cluster(
    @JsonProperty("cluster_id") String clusterId,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("replica") long replica,
    @JsonProperty("has_quorum") boolean hasQuorum,
    @JsonProperty("clock_offset_us") long clockOffsetUs,
    @JsonProperty("clock_withheld_us") Long clockWithheldUs,
    @JsonProperty("peers_up") List<Long> peersUp,
    @JsonProperty("node") String node,
    @JsonProperty("version") long version,
    @JsonProperty("level") long level,
    @JsonProperty("nodes") List<ClusterNode> nodes,
    @JsonProperty("pins") List<ClusterPinsItem> pins,
    @JsonProperty("shards") List<ShardPlace> shards,
    @JsonProperty("queued_moves") Long queuedMoves,
    @JsonProperty("trusted_disks") List<TrustedDisksItem> trustedDisks) {
}
