// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;

/** Part of a request. */
public final class Refund extends RequestObject {
  /** The id of the new transfer. If you supply no id, the server generates one. */
  public Refund id(String value) {
    set("id", value);
    return this;
  }

  public Refund code(String value) {
    set("code", value);
    return this;
  }

  public Refund reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public Refund metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  public Refund effectiveAt(Instant value) {
    set("effective_at", value);
    return this;
  }

  /** The business day for accounting purposes. Cannot be combined with <code>effective_at</code>. */
  public Refund effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. That day can be closed. */
  public Refund concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  /** The amount of a partial refund. Requires an id. */
  public Refund amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** The amount of a partial refund. Requires an id. */
  public Refund amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /**
   * If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with <code>amount</code>.
   * Defaults to false.
   */
  public Refund rest(boolean value) {
    set("rest", value);
    return this;
  }

  /** Makes the refund a hold. Requires an id. */
  public Refund pending(boolean value) {
    set("pending", value);
    return this;
  }

  /** Seconds until a pending refund expires. */
  public Refund timeoutSeconds(long value) {
    set("timeout_seconds", value);
    return this;
  }

  /**
   * Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
   * <code>transfers:force</code>, and may need approval. In a batch, an item that needs approval is <code>invalid</code> with
   * <code>approval_needed</code>.
   */
  public Refund force(boolean value) {
    set("force", value);
    return this;
  }

  /**
   * Like <code>force</code>, but also passes freezes and never counts as spending. Requires the scope
   * <code>transfers:advice</code>, and so does changing a hold that has it. A capture then needs an id and an amount, and also
   * works on a hold that has ended.
   */
  public Refund advice(boolean value) {
    set("advice", value);
    return this;
  }
}
