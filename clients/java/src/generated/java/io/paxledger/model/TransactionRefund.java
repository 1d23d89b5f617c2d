// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Part of a request. */
public final class TransactionRefund extends RequestObject {
  /** The id of the new transfer. If you supply no id, the server generates one. */
  public TransactionRefund id(String value) {
    set("id", value);
    return this;
  }

  public TransactionRefund code(String value) {
    set("code", value);
    return this;
  }

  public TransactionRefund reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public TransactionRefund metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  public TransactionRefund effectiveAt(Instant value) {
    set("effective_at", value);
    return this;
  }

  /** The business day for accounting purposes. Cannot be combined with <code>effective_at</code>. */
  public TransactionRefund effectiveDate(LocalDate value) {
    set("effective_date", value);
    return this;
  }

  /** For a correction, the day that it corrects. That day can be closed. */
  public TransactionRefund concerns(LocalDate value) {
    set("concerns", value);
    return this;
  }

  /** The amount of a partial refund. Requires an id. */
  public TransactionRefund amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** The amount of a partial refund. Requires an id. */
  public TransactionRefund amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /**
   * If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with <code>amount</code>.
   * Defaults to false.
   */
  public TransactionRefund rest(boolean value) {
    set("rest", value);
    return this;
  }

  /** Makes the refund a hold. Requires an id. */
  public TransactionRefund pending(boolean value) {
    set("pending", value);
    return this;
  }

  /** Seconds until a pending refund expires. */
  public TransactionRefund timeoutSeconds(long value) {
    set("timeout_seconds", value);
    return this;
  }

  /**
   * Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope
   * <code>transfers:force</code>, and may need approval. In a batch, an item that needs approval is <code>invalid</code> with
   * <code>approval_needed</code>.
   */
  public TransactionRefund force(boolean value) {
    set("force", value);
    return this;
  }

  /**
   * Like <code>force</code>, but also passes freezes and never counts as spending. Requires the scope
   * <code>transfers:advice</code>, and so does changing a hold that has it. A capture then needs an id and an amount, and also
   * works on a hold that has ended.
   */
  public TransactionRefund advice(boolean value) {
    set("advice", value);
    return this;
  }

  /**
   * The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed follows its rule.
   * Cannot be combined with <code>amount</code>.
   */
  public TransactionRefund transfers(Map<String, BigInteger> value) {
    set("transfers", value);
    return this;
  }

  /**
   * What the legs that <code>transfers</code> does not list get. Defaults to <code>all</code>. In an order with
   * <code>customer</code>, omitting it means <code>none</code>. One of: all, none.
   */
  public TransactionRefund others(String value) {
    set("others", value);
    return this;
  }

  /**
   * The items that the request acts on, in an order with <code>customer</code>. Their shares follow. Cannot be combined with
   * <code>transfers</code>.
   */
  public TransactionRefund only(List<String> value) {
    set("only", value);
    return this;
  }

  /**
   * The names or ids of legs that are not refunded. The other legs pay the whole <code>amount</code>. Only an order with
   * <code>customer</code> takes it together with <code>transfers</code>.
   */
  public TransactionRefund keep(List<String> value) {
    set("keep", value);
    return this;
  }

  /**
   * By leg name or id, the account that pays the leg's part in place of its credit account. The account's class in the chart of
   * accounts must have <code>pays_refunds</code>. In a declared order, it replaces that credit account in every leg of the
   * refund.
   */
  public TransactionRefund paidBy(Map<String, String> value) {
    set("paid_by", value);
    return this;
  }

  /**
   * Lets a chargeback exceed what is refundable. Requires <code>force</code>, and cannot be combined with <code>rest</code> or
   * <code>pending</code>.
   */
  public TransactionRefund overRefund(boolean value) {
    set("over_refund", value);
    return this;
  }

  /**
   * Books the amounts in <code>transfers</code> without the order's share rules and guards, as after a restore. Requires the
   * scope <code>transfers:force</code>.
   */
  public TransactionRefund recorded(boolean value) {
    set("recorded", value);
    return this;
  }
}
