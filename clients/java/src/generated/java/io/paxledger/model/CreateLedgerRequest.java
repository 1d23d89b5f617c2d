// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.Map;

/** Part of a request. */
public final class CreateLedgerRequest extends RequestObject {
  /** Required unless the <code>Idempotency-Key</code> header gives it. */
  public CreateLedgerRequest id(String value) {
    set("id", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public CreateLedgerRequest metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  /**
   * Cannot be changed later. <code>together</code> (the default) keeps the ledger on one shard, so a transfer within it needs one
   * journal entry. <code>spread</code> uses all shards, so several nodes of a data centre share the work, but each transfer costs
   * about twice as much. If you omit it in a retry, the ledger's existing placement matches. One of: together, spread.
   */
  public CreateLedgerRequest placement(String value) {
    set("placement", value);
    return this;
  }

  /**
   * The shard of a <code>together</code> ledger or a sandbox, counted from 0. Cannot be changed later. Defaults to the least
   * loaded shard. If you omit it in a retry, the ledger's existing shard matches.
   */
  public CreateLedgerRequest shard(Long value) {
    set("shard", value);
    return this;
  }

  /**
   * Creates a test ledger without real money. Its id must start with <code>sandbox-</code> and have at most 56 characters. It
   * cannot be <code>spread</code>.
   */
  public CreateLedgerRequest sandbox(boolean value) {
    set("sandbox", value);
    return this;
  }

  /** An IANA time zone name. */
  public CreateLedgerRequest timeZone(String value) {
    set("time_zone", value);
    return this;
  }

  /**
   * The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an
   * earlier time on the next date. 00:00 is midnight.
   */
  public CreateLedgerRequest dayEnds(String value) {
    set("day_ends", value);
    return this;
  }

  /** The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches. */
  public CreateLedgerRequest search(SearchRulesParams value) {
    set("search", value);
    return this;
  }
}
