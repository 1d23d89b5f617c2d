// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;

/** Part of a request. */
public final class TransactionCapture extends RequestObject {
  /** The id of the new transfer. */
  public TransactionCapture id(String value) {
    set("id", value);
    return this;
  }

  public TransactionCapture code(String value) {
    set("code", value);
    return this;
  }

  public TransactionCapture reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public TransactionCapture metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  public TransactionCapture effectiveAt(Instant value) {
    set("effective_at", value);
    return this;
  }

  /** The business day for accounting purposes. */
  public TransactionCapture effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. */
  public TransactionCapture concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  /** The amount to capture. */
  public TransactionCapture amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** The amount to capture. */
  public TransactionCapture amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /** True (the default) releases the rest of the hold. */
  public TransactionCapture isFinal(boolean value) {
    set("final", value);
    return this;
  }

  /** Lets the amount exceed the hold. */
  public TransactionCapture overCapture(boolean value) {
    set("over_capture", value);
    return this;
  }

  /** Skips balance and spending limits, but not frozen or closed accounts or a closed period. */
  public TransactionCapture force(boolean value) {
    set("force", value);
    return this;
  }

  /** The amount for each transfer id. */
  public TransactionCapture transfers(Map<String, BigInteger> value) {
    set("transfers", value);
    return this;
  }

  /** What the legs that <code>transfers</code> does not list get. One of: all, none. */
  public TransactionCapture others(String value) {
    set("others", value);
    return this;
  }
}
