// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readTreeHeads</code>. */
public final class ReadTreeHeadsQuery extends RequestObject {
  /** Returns only this shard's head. */
  public ReadTreeHeadsQuery shard(long value) {
    set("shard", value);
    return this;
  }
}
