// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class LedgerStatusChange extends RequestObject {
  /** One of: active, suspended. Required. */
  public LedgerStatusChange status(String value) {
    set("status", value);
    return this;
  }

  /** One line for other operators. The ledger's own keys cannot read it. */
  public LedgerStatusChange reason(String value) {
    set("reason", value);
    return this;
  }

  /**
   * With <code>suspended</code>, the credential of this request may still write, until a later request omits this. Scheduled
   * transfers stay unpaid.
   */
  public LedgerStatusChange allowCaller(boolean value) {
    set("allow_caller", value);
    return this;
  }

  /** With <code>suspended</code>, the ledger that this one is a copy of. If omitted, it keeps its value. */
  public LedgerStatusChange copyOf(String value) {
    set("copy_of", value);
    return this;
  }

  /** With <code>suspended</code>, undo a deletion. Revoked keys and ended webhooks do not return. */
  public LedgerStatusChange undelete(boolean value) {
    set("undelete", value);
    return this;
  }

  /** With <code>active</code>, resume the ledger although it is an unfinished copy, or its source or a copy is active. */
  public LedgerStatusChange force(boolean value) {
    set("force", value);
    return this;
  }
}
