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

  /** Cannot be changed later. One of: together, spread. */
  public CreateLedgerRequest placement(String value) {
    set("placement", value);
    return this;
  }

  /** The shard of a <code>together</code> ledger or a sandbox, counted from 0. */
  public CreateLedgerRequest shard(Long value) {
    set("shard", value);
    return this;
  }

  /** Creates a test ledger without real money. */
  public CreateLedgerRequest sandbox(boolean value) {
    set("sandbox", value);
    return this;
  }

  /** An IANA time zone name. */
  public CreateLedgerRequest timeZone(String value) {
    set("time_zone", value);
    return this;
  }

  /** The cut-off: the local time at which a business day ends. */
  public CreateLedgerRequest dayEnds(String value) {
    set("day_ends", value);
    return this;
  }

  /** The fields by which you can search transfers and accounts. */
  public CreateLedgerRequest search(SearchRulesParams value) {
    set("search", value);
    return this;
  }
}
