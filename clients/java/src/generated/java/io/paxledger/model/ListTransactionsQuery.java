// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.time.LocalDate;
import java.util.Map;

/** The query parameters of <code>listTransactions</code>. */
public final class ListTransactionsQuery extends RequestObject {
  /**
   * Adds the captures, voids, adjustments and refunds of each result at the end of its page, so a page can be longer than
   * <code>limit</code>. Each is listed once.
   */
  public ListTransactionsQuery related(boolean value) {
    set("related", value);
    return this;
  }

  /** Matches the debit or the credit account. An unknown account returns 404. */
  public ListTransactionsQuery account(String value) {
    set("account", value);
    return this;
  }

  /** One of: pending, posted, voided, expired, refused, planned, executed, lapsed. */
  public ListTransactionsQuery status(String value) {
    set("status", value);
    return this;
  }

  /**
   * Lists scheduled transfers instead of booked ones. The status <code>planned</code>, <code>executed</code> or
   * <code>lapsed</code> implies it.
   */
  public ListTransactionsQuery scheduled(boolean value) {
    set("scheduled", value);
    return this;
  }

  public ListTransactionsQuery code(String value) {
    set("code", value);
    return this;
  }

  public ListTransactionsQuery reference(String value) {
    set("reference", value);
    return this;
  }

  /**
   * Filters by a metadata field, as in <code>metadata[order]=77</code> or <code>metadata.order=77</code>. The field must be
   * listed in the ledger's <code>search</code>.
   */
  public ListTransactionsQuery metadata(Map<String, String> value) {
    set("metadata", value);
    return this;
  }

  /**
   * Filters by the current value of an annotation, as in <code>annotations[invoice]=77</code> or
   * <code>annotations.invoice=77</code>. It needs no <code>search</code> setting, and implies <code>with_annotations</code>. The
   * transaction that was annotated last comes first. <code>limit</code> counts transactions, so a page can have more transfers.
   */
  public ListTransactionsQuery annotations(Map<String, String> value) {
    set("annotations", value);
    return this;
  }

  /**
   * Adds the current <code>annotations</code> and <code>annotations_version</code> of each booked transaction that this ledger
   * owns. A leg shows those of its transaction.
   */
  public ListTransactionsQuery withAnnotations(boolean value) {
    set("with_annotations", value);
    return this;
  }

  /**
   * Each word must match the start of a word in the reference. Case is ignored. Any character other than a letter or digit
   * separates words.
   */
  public ListTransactionsQuery referencePrefix(String value) {
    set("reference_prefix", value);
    return this;
  }

  public ListTransactionsQuery amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  public ListTransactionsQuery amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /** An inclusive bound, in minor units. */
  public ListTransactionsQuery amountMin(BigInteger value) {
    set("amount_min", value);
    return this;
  }

  /** An inclusive bound, in minor units. */
  public ListTransactionsQuery amountMin(long value) {
    set("amount_min", BigInteger.valueOf(value));
    return this;
  }

  /** An inclusive bound, in minor units. */
  public ListTransactionsQuery amountMax(BigInteger value) {
    set("amount_max", value);
    return this;
  }

  /** An inclusive bound, in minor units. */
  public ListTransactionsQuery amountMax(long value) {
    set("amount_max", BigInteger.valueOf(value));
    return this;
  }

  /** A business day. Cannot be combined with <code>at</code>. */
  public ListTransactionsQuery on(LocalDate value) {
    set("on", value);
    return this;
  }

  /** The first business day to include. */
  public ListTransactionsQuery fromDate(LocalDate value) {
    set("from_date", value);
    return this;
  }

  /** The last business day to include. */
  public ListTransactionsQuery untilDate(LocalDate value) {
    set("until_date", value);
    return this;
  }

  /**
   * The id of a transfer that this ledger owns. Finds its captures, voids and refunds, and the payment of a scheduled transfer.
   * For a transfer that another ledger owns, ask that ledger.
   */
  public ListTransactionsQuery follows(String value) {
    set("follows", value);
    return this;
  }

  /** Returns only items that belong to this data subject. */
  public ListTransactionsQuery subject(String value) {
    set("subject", value);
    return this;
  }

  public ListTransactionsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListTransactionsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
