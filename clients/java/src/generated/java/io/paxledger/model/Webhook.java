// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param url An HTTPS URL with a host name. <code>docs/guides/webhooks.md</code> lists the allowed destinations. The URL is
 * stored in the journal, so do not put a secret in it.
 * @param account May be null.
 * @param crossLedger Whether the webhook includes transactions that other ledgers own. May be null.
 * @param unordered Accounts whose events can be delivered out of order, such as a fee account.
 * @param maxEvents The maximum number of events in one message.
 * @param holdForSeconds Seconds for which a rejected event delays later events of the same accounts.
 * @param status <code>gone</code> means that the receiver returned 410. <code>expired</code> means that events were removed
 * before they were delivered. In both cases, the webhook has ended. One of: active, paused, ended, gone, expired.
 * @param secret The signing secret, <code>whsec_…</code>. Returned only on creation and rotation. May be null.
 * @param oldSecretUntil Messages are also signed with the previous secret until this time. May be null.
 * @param eventsGoneUntil If the webhook has expired, events between <code>delivered_until</code> and this time may be missing.
 * May be null.
 * @param ledgers The ledgers whose events it delivers, if you named any. May be null.
 */
public record Webhook(
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("id") String id,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("url") String url,
    @JsonProperty("types") List<String> types,
    @JsonProperty("account") String account,
    @JsonProperty("cross_ledger") Boolean crossLedger,
    @JsonProperty("unordered") List<String> unordered,
    @JsonProperty("max_events") long maxEvents,
    @JsonProperty("hold_for_seconds") long holdForSeconds,
    @JsonProperty("status") String status,
    @JsonProperty("created_at") Instant createdAt,
    @JsonProperty("secret") String secret,
    @JsonProperty("old_secret_until") Instant oldSecretUntil,
    @JsonProperty("events_gone_until") Instant eventsGoneUntil,
    @JsonProperty("delivery") WebhookDelivery delivery,
    @JsonProperty("ledgers") List<String> ledgers) {
  /** Leaves the newer fields null. */
  public Webhook(
      Boolean dryRun,
      String id,
      String ledger,
      String url,
      List<String> types,
      String account,
      Boolean crossLedger,
      List<String> unordered,
      long maxEvents,
      long holdForSeconds,
      String status,
      Instant createdAt,
      String secret,
      Instant oldSecretUntil,
      Instant eventsGoneUntil,
      WebhookDelivery delivery) {
    this(dryRun, id, ledger, url, types, account, crossLedger, unordered, maxEvents, holdForSeconds, status, createdAt, secret,
    oldSecretUntil, eventsGoneUntil, delivery, null);
  }
  /** Leaves out the fields, because one is a secret. */
  @Override
  public String toString() {
    return "Webhook[...]";
  }
}
