// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;

/** Part of a request. */
public final class HoldCapture extends RequestObject {
  /** The id of the new transfer. */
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

  /** The business day for accounting purposes. */
  public HoldCapture effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. */
  public HoldCapture concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  /** The amount to capture. */
  public HoldCapture amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** The amount to capture. */
  public HoldCapture amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /** True (the default) releases the rest of the hold. */
  public HoldCapture isFinal(boolean value) {
    set("final", value);
    return this;
  }

  /** Lets the amount exceed the hold. */
  public HoldCapture overCapture(boolean value) {
    set("over_capture", value);
    return this;
  }

  /** Skips balance and spending limits, but not frozen or closed accounts or a closed period. */
  public HoldCapture force(boolean value) {
    set("force", value);
    return this;
  }
}
