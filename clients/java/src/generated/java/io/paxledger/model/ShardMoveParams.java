// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class ShardMoveParams extends RequestObject {
  /** Required. */
  public ShardMoveParams shard(long value) {
    set("shard", value);
    return this;
  }

  /** The node that gives up its replica. It is ignored in a request. */
  public ShardMoveParams from(String value) {
    set("from", value);
    return this;
  }

  /** The node that gets the replica of its data centre. Required. */
  public ShardMoveParams to(String value) {
    set("to", value);
    return this;
  }
}
