// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Part of a request. */
public final class NewTransaction extends RequestObject {
  /** The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one. */
  public NewTransaction id(String value) {
    set("id", value);
    return this;
  }

  public NewTransaction reference(String value) {
    set("reference", value);
    return this;
  }

  public NewTransaction code(String value) {
    set("code", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public NewTransaction metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  public NewTransaction effectiveAt(Instant value) {
    set("effective_at", value);
    return this;
  }

  public NewTransaction effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. That day can be closed. */
  public NewTransaction concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  /** Holds all legs as one. */
  public NewTransaction pending(boolean value) {
    set("pending", value);
    return this;
  }

  /**
   * Declares which legs the customer pays and receives, by name. Every <code>amount</code> and total of the order is then exactly
   * the customer's net, and a refund applies the share rules. A leg with an <code>amount</code> is an item, and must be in
   * <code>pays</code>. Every other leg must be a share.
   */
  public NewTransaction customer(Customer value) {
    set("customer", value);
    return this;
  }

  /** Seconds until its holds expire. */
  public NewTransaction timeoutSeconds(long value) {
    set("timeout_seconds", value);
    return this;
  }

  /** Required. */
  public NewTransaction transfers(List<NewLeg> value) {
    set("transfers", value);
    return this;
  }
}
