// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Omitted fields keep their values. */
public final class WebhookChange extends RequestObject {
  /**
   * An HTTPS URL with a host name. <code>docs/guides/webhooks.md</code> lists the allowed destinations. The URL is stored in the
   * journal, so do not put a secret in it.
   */
  public WebhookChange url(String value) {
    set("url", value);
    return this;
  }

  /** One of: active, paused. */
  public WebhookChange status(String value) {
    set("status", value);
    return this;
  }

  /** Accounts whose events can be delivered out of order, such as a fee account. */
  public WebhookChange unordered(List<String> value) {
    set("unordered", value);
    return this;
  }

  /** The maximum number of events in one message. */
  public WebhookChange maxEvents(long value) {
    set("max_events", value);
    return this;
  }

  /** Seconds for which a rejected event delays later events of the same accounts. */
  public WebhookChange holdForSeconds(long value) {
    set("hold_for_seconds", value);
    return this;
  }
}
