// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class NewWebhook extends RequestObject {
  /** Required. */
  public NewWebhook id(String value) {
    set("id", value);
    return this;
  }

  /**
   * An HTTPS URL with a host name. <code>docs/guides/webhooks.md</code> lists the allowed destinations. The URL is stored in the
   * journal, so do not put a secret in it. Required.
   */
  public NewWebhook url(String value) {
    set("url", value);
    return this;
  }

  /** The event types to deliver. Defaults to all except <code>annotated</code> and those of approvals. */
  public NewWebhook types(List<String> value) {
    set("types", value);
    return this;
  }

  /** Includes only events that involve this account. */
  public NewWebhook account(String value) {
    set("account", value);
    return this;
  }

  /** <code>false</code> leaves out transactions that other ledgers own. True by default. */
  public NewWebhook crossLedger(Boolean value) {
    set("cross_ledger", value);
    return this;
  }

  /** Accounts whose events can be delivered out of order, such as a fee account. */
  public NewWebhook unordered(List<String> value) {
    set("unordered", value);
    return this;
  }

  /** The maximum number of events in one message. Defaults to 1. */
  public NewWebhook maxEvents(long value) {
    set("max_events", value);
    return this;
  }

  /** Seconds for which a rejected event delays later events of the same accounts. Defaults to 3600. */
  public NewWebhook holdForSeconds(long value) {
    set("hold_for_seconds", value);
    return this;
  }

  /**
   * Delivers the events of these ledgers instead of this one's, including ledgers that are created later. Your key must cover
   * them.
   */
  public NewWebhook ledgers(List<String> value) {
    set("ledgers", value);
    return this;
  }
}
