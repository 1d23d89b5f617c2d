// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Part of a request. */
public final class TransactionCapture extends RequestObject {
  /** The id of the new transfer. If you supply no id, the server generates one. */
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

  /** The business day for accounting purposes. Cannot be combined with <code>effective_at</code>. */
  public TransactionCapture effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. That day can be closed. */
  public TransactionCapture concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  /** The amount to capture. Defaults to everything that is held. */
  public TransactionCapture amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** The amount to capture. Defaults to everything that is held. */
  public TransactionCapture amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /** True (the default) releases the rest of the hold. False keeps it on hold, and requires <code>amount</code> and an id. */
  public TransactionCapture isFinal(boolean value) {
    set("final", value);
    return this;
  }

  /** Lets the amount exceed the hold. The excess is checked like a new payment. */
  public TransactionCapture overCapture(boolean value) {
    set("over_capture", value);
    return this;
  }

  /**
   * Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
   * <code>transfers:force</code>, and may need approval. In a batch, an item that needs approval is <code>invalid</code> with
   * <code>approval_needed</code>.
   */
  public TransactionCapture force(boolean value) {
    set("force", value);
    return this;
  }

  /**
   * Like <code>force</code>, but also passes freezes and never counts as spending. Requires the scope
   * <code>transfers:advice</code>, and so does changing a hold that has it. A capture then needs an id and an amount, and also
   * works on a hold that has ended.
   */
  public TransactionCapture advice(boolean value) {
    set("advice", value);
    return this;
  }

  /**
   * The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed follows its rule.
   * Cannot be combined with <code>amount</code>.
   */
  public TransactionCapture transfers(Map<String, BigInteger> value) {
    set("transfers", value);
    return this;
  }

  /**
   * What the legs that <code>transfers</code> does not list get. Defaults to <code>all</code>. In an order with
   * <code>customer</code>, omitting it means <code>none</code>. One of: all, none.
   */
  public TransactionCapture others(String value) {
    set("others", value);
    return this;
  }

  /**
   * The items that the request acts on, in an order with <code>customer</code>. Their shares follow. Cannot be combined with
   * <code>transfers</code>.
   */
  public TransactionCapture only(List<String> value) {
    set("only", value);
    return this;
  }
}
