// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;

/** Part of a request. */
public final class HoldCapture extends RequestObject {
  /** The id of the new transfer. If you supply no id, the server generates one. */
  public HoldCapture id(String value) {
    set("id", value);
    return this;
  }

  public HoldCapture code(String value) {
    set("code", value);
    return this;
  }

  public HoldCapture reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public HoldCapture metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  public HoldCapture effectiveAt(Instant value) {
    set("effective_at", value);
    return this;
  }

  /** The business day for accounting purposes. Cannot be combined with <code>effective_at</code>. */
  public HoldCapture effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. That day can be closed. */
  public HoldCapture concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  /** The amount to capture. Defaults to everything that is held. */
  public HoldCapture amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** The amount to capture. Defaults to everything that is held. */
  public HoldCapture amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /** True (the default) releases the rest of the hold. False keeps it on hold, and requires <code>amount</code> and an id. */
  public HoldCapture isFinal(boolean value) {
    set("final", value);
    return this;
  }

  /** Lets the amount exceed the hold. The excess is checked like a new payment. */
  public HoldCapture overCapture(boolean value) {
    set("over_capture", value);
    return this;
  }

  /**
   * Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
   * <code>transfers:force</code>, and may need approval. In a batch, an item that needs approval is <code>invalid</code> with
   * <code>approval_needed</code>.
   */
  public HoldCapture force(boolean value) {
    set("force", value);
    return this;
  }

  /**
   * Like <code>force</code>, but also passes freezes and never counts as spending. Requires the scope
   * <code>transfers:advice</code>, and so does changing a hold that has it. A capture then needs an id and an amount, and also
   * works on a hold that has ended.
   */
  public HoldCapture advice(boolean value) {
    set("advice", value);
    return this;
  }
}
