// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param dataCentre The data centre whose key signed the head.
 * @param treeSize The number of transfers in the tree.
 * @param root SHA-256 in hexadecimal.
 * @param logIndex The index of the newest journal entry in the tree.
 * @param time The shard's time at that entry.
 * @param signature The Ed25519 signature in hexadecimal, or null if the data centre has no signing key. May be null.
 * @param restores Every restore from a backup, oldest first. Absent if there was none. See
 * <code>docs/reference/proof-formats.md</code>. May be null.
 */
public record TreeHead(
    @JsonProperty("cluster_id") String clusterId,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("shard") long shard,
    @JsonProperty("tree_size") long treeSize,
    @JsonProperty("root") String root,
    @JsonProperty("log_index") long logIndex,
    @JsonProperty("time") Instant time,
    @JsonProperty("signature") String signature,
    @JsonProperty("restores") List<TreeHeadRestoresItem> restores) {
}
