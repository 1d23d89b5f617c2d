// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param notedAt When the entry was committed.
 * @param kind One of: request, refusals.
 * @param at When the request arrived. An entry of the kind <code>refusals</code> counts denied requests, and this is the start of
 * their minute.
 * @param caller Absent for denied requests if the caller is unknown, or if the entry combines several callers. May be null.
 * @param person May be null.
 * @param method May be null.
 * @param route The path template, as written in this document. May be null.
 * @param ledger May be null.
 * @param target The id in the path. May be null.
 * @param query May be null.
 * @param requestId May be null.
 * @param clientAddress The client's IP address. Present if the node has <code>https.trusted_proxies</code>. May be null.
 * @param transactionId The id that the request gave to its refund or forced transfer. Absent if it gave none. May be null.
 * @param bodySha256 Absent if there was no body, or if the body contained personal data. May be null.
 * @param status The HTTP status of the denied requests. Absent if the entry combines several statuses. May be null.
 * @param count The number of denied requests. May be null.
 */
public record AccessNote(
    @JsonProperty("id") String id,
    @JsonProperty("noted_at") Instant notedAt,
    @JsonProperty("kind") String kind,
    @JsonProperty("at") Instant at,
    @JsonProperty("node") String node,
    @JsonProperty("caller") String caller,
    @JsonProperty("person") String person,
    @JsonProperty("method") String method,
    @JsonProperty("route") String route,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("target") String target,
    @JsonProperty("query") String query,
    @JsonProperty("request_id") String requestId,
    @JsonProperty("client_address") String clientAddress,
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("body_sha256") String bodySha256,
    @JsonProperty("status") Long status,
    @JsonProperty("count") Long count) {
  /** Leaves the newer fields null. */
  public AccessNote(
      String id,
      Instant notedAt,
      String kind,
      Instant at,
      String node,
      String caller,
      String person,
      String method,
      String route,
      String ledger,
      String target,
      String query,
      String requestId,
      String transactionId,
      String bodySha256,
      Long status,
      Long count) {
    this(id, notedAt, kind, at, node, caller, person, method, route, ledger, target, query, requestId, null, transactionId,
    bodySha256, status, count);
  }
}
