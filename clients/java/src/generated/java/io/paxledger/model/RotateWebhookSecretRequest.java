// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class RotateWebhookSecretRequest extends RequestObject {
  /** How long the previous credential stays valid. Defaults to 86400. */
  public RotateWebhookSecretRequest overlapSeconds(long value) {
    set("overlap_seconds", value);
    return this;
  }
}
