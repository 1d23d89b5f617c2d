// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;

/**
 * Part of a response.
 * @param metadata Your own JSON object of up to 4 KiB. It is stored as you sent it.
 * @param status A ledger that is <code>suspended</code> rejects writes. One that is <code>deleted</code> appears only in the
 * list. One of: active, suspended, deleted. May be null.
 * @param placement One of: together, spread. May be null.
 * @param shard The shard that stores the ledger, counted from 0. Absent if the ledger is <code>spread</code>. May be null.
 * @param shards The number of shards in the cluster. May be null.
 * @param sandbox Present only for a sandbox, which holds no real money. May be null.
 * @param generation Increases by one each time that a sandbox is emptied. May be null.
 * @param createdAt Null for <code>main</code>. May be null.
 * @param timeZone An IANA time zone name. May be null.
 * @param dayEnds The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date,
 * and an earlier time on the next date. 00:00 is midnight. May be null.
 * @param search The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables
 * these searches. May be null.
 * @param closedThrough The last closed day. May be null.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 */
public record LedgerInfo(
    @JsonProperty("id") String id,
    @JsonProperty("metadata") Map<String, Object> metadata,
    @JsonProperty("status") String status,
    @JsonProperty("placement") String placement,
    @JsonProperty("shard") Long shard,
    @JsonProperty("shards") Long shards,
    @JsonProperty("sandbox") Boolean sandbox,
    @JsonProperty("generation") Long generation,
    @JsonProperty("created_at") Instant createdAt,
    @JsonProperty("time_zone") String timeZone,
    @JsonProperty("day_ends") String dayEnds,
    @JsonProperty("search") SearchRules search,
    @JsonProperty("closed_through") LocalDate closedThrough,
    @JsonProperty("dry_run") Boolean dryRun) {
  /** Leaves the newer fields null. */
  public LedgerInfo(
      String id,
      Map<String, Object> metadata,
      String placement,
      Long shard,
      Long shards,
      Boolean sandbox,
      Long generation,
      Instant createdAt,
      String timeZone,
      String dayEnds,
      SearchRules search,
      LocalDate closedThrough,
      Boolean dryRun) {
    this(id, metadata, null, placement, shard, shards, sandbox, generation, createdAt, timeZone, dayEnds, search, closedThrough,
    dryRun);
  }
}
