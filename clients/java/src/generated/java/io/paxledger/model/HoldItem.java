// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;

/** Part of a request. */
public final class HoldItem extends RequestObject {
  /** Required. */
  public HoldItem id(String value) {
    set("id", value);
    return this;
  }

  public HoldItem code(String value) {
    set("code", value);
    return this;
  }

  public HoldItem reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public HoldItem metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  public HoldItem effectiveAt(Instant value) {
    set("effective_at", value);
    return this;
  }

  /** The business day for accounting purposes. Cannot be combined with <code>effective_at</code>. */
  public HoldItem effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. That day can be closed. */
  public HoldItem concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  /** The amount to capture. Defaults to everything that is held. */
  public HoldItem amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** The amount to capture. Defaults to everything that is held. */
  public HoldItem amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /** True (the default) releases the rest of the hold. False keeps it on hold, and requires <code>amount</code> and an id. */
  public HoldItem isFinal(boolean value) {
    set("final", value);
    return this;
  }

  /** Lets the amount exceed the hold. The excess is checked like a new payment. */
  public HoldItem overCapture(boolean value) {
    set("over_capture", value);
    return this;
  }

  /**
   * Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
   * <code>transfers:force</code>, and may need approval. In a batch, an item that needs approval is <code>invalid</code> with
   * <code>approval_needed</code>.
   */
  public HoldItem force(boolean value) {
    set("force", value);
    return this;
  }

  /**
   * Like <code>force</code>, but also passes freezes and never counts as spending. Requires the scope
   * <code>transfers:advice</code>, and so does changing a hold that has it. A capture then needs an id and an amount, and also
   * works on a hold that has ended.
   */
  public HoldItem advice(boolean value) {
    set("advice", value);
    return this;
  }

  /** The id of the hold or held transaction to capture. */
  public HoldItem capture(String value) {
    set("capture", value);
    return this;
  }

  /** Another name for <code>capture</code>. */
  public HoldItem post(String value) {
    set("post", value);
    return this;
  }

  /** The id of the hold or held transaction to void. The item then takes no amount or date. */
  public HoldItem voidHold(String value) {
    set("void", value);
    return this;
  }
}
