// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param transfer The content of the leaf.
 * @param path The hashes of a Merkle path, from the leaf to the root.
 * @param publicKey The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the
 * key from the operator and not from this response. May be null.
 */
public record TransferProof(
    @JsonProperty("transfer") TransferProofTransfer transfer,
    @JsonProperty("leaf_index") long leafIndex,
    @JsonProperty("path") List<String> path,
    @JsonProperty("head") TreeHead head,
    @JsonProperty("public_key") String publicKey) {
}
