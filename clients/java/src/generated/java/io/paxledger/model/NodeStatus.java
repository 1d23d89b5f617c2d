// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param clockOffsetUs How far the clock of the machine is ahead of the time of most nodes.
 * @param clockWithheldUs Only in the audit status. A forward step of the machine's clock that this node does not follow. May be
 * null.
 * @param diskStanding Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this
 * is <code>good</code>. <code>set_back</code> means that the disk is an older copy. One of: good, in_doubt, set_back.
 * @param diskWaitsFor Nodes that must respond before this node can vote.
 * @param node The name of this node. May be null.
 * @param formatLevel The cluster's format level. May be null.
 * @param archive May be null.
 * @param busiestLedgers The 20 ledgers that got the most requests at this node in about the last minute, the busiest first. May
 * be null.
 */
public record NodeStatus(
    @JsonProperty("cluster_id") String clusterId,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("replica") long replica,
    @JsonProperty("has_quorum") boolean hasQuorum,
    @JsonProperty("clock_offset_us") long clockOffsetUs,
    @JsonProperty("clock_withheld_us") Long clockWithheldUs,
    @JsonProperty("peers_up") List<Long> peersUp,
    @JsonProperty("disk_standing") String diskStanding,
    @JsonProperty("disk_waits_for") List<String> diskWaitsFor,
    @JsonProperty("disk_bytes") NodeStatusDiskBytes diskBytes,
    @JsonProperty("node") String node,
    @JsonProperty("format_level") Long formatLevel,
    @JsonProperty("archive") NodeStatusArchive archive,
    @JsonProperty("shards") List<NodeStatusShardsItem> shards,
    @JsonProperty("busiest_ledgers") List<LedgerLoad> busiestLedgers) {
  /** Leaves the newer fields null. */
  public NodeStatus(
      String clusterId,
      String dataCentre,
      long replica,
      boolean hasQuorum,
      long clockOffsetUs,
      Long clockWithheldUs,
      List<Long> peersUp,
      String diskStanding,
      List<String> diskWaitsFor,
      NodeStatusDiskBytes diskBytes,
      String node,
      Long formatLevel,
      NodeStatusArchive archive,
      List<NodeStatusShardsItem> shards) {
    this(clusterId, dataCentre, replica, hasQuorum, clockOffsetUs, clockWithheldUs, peersUp, diskStanding, diskWaitsFor,
    diskBytes, node, formatLevel, archive, shards, null);
  }
}
