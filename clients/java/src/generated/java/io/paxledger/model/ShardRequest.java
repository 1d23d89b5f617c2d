// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class ShardRequest extends RequestObject {
  /** The node that should hold the shard in its data centre. */
  public ShardRequest pin(String value) {
    set("pin", value);
    return this;
  }

  /** The node whose pin to remove. An empty string removes all pins of the shard. */
  public ShardRequest unpin(String value) {
    set("unpin", value);
    return this;
  }

  public ShardRequest ifVersion(long value) {
    set("if_version", value);
    return this;
  }

  public ShardRequest request(String value) {
    set("request", value);
    return this;
  }
}
