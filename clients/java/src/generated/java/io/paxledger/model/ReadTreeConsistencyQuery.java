// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readTreeConsistency</code>. */
public final class ReadTreeConsistencyQuery extends RequestObject {
  /** Required. */
  public ReadTreeConsistencyQuery shard(long value) {
    set("shard", value);
    return this;
  }

  /** The <code>tree_size</code> of the older head. Required. */
  public ReadTreeConsistencyQuery from(long value) {
    set("from", value);
    return this;
  }

  /** The size of the newer tree. Defaults to that of the head in the response. */
  public ReadTreeConsistencyQuery to(long value) {
    set("to", value);
    return this;
  }
}
