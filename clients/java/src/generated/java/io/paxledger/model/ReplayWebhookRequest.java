// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.util.List;

/** Part of a request. */
public final class ReplayWebhookRequest extends RequestObject {
  public ReplayWebhookRequest from(Instant value) {
    set("from", value);
    return this;
  }

  /** The ids of the dead letters to retry. */
  public ReplayWebhookRequest deadLetters(List<String> value) {
    set("dead_letters", value);
    return this;
  }
}
