// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param sender The node that delivers the webhook. May be null.
 * @param deliveredUntil Every event up to this time was delivered or is a dead letter. May be null.
 * @param trouble The last delivery error: an HTTP status such as <code>503</code>, or <code>not_allowed</code>,
 * <code>no_address</code>, <code>connection</code>, <code>tls</code>, <code>timeout</code>, <code>busy</code> or
 * <code>other_door_key</code> (the node has a different signing secret). May be null.
 * @param troubleSince May be null.
 */
public record WebhookDelivery(
    @JsonProperty("sender") String sender,
    @JsonProperty("delivered_until") Instant deliveredUntil,
    @JsonProperty("dead_letters") long deadLetters,
    @JsonProperty("trouble") String trouble,
    @JsonProperty("trouble_since") Instant troubleSince) {
}
