// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readAuditStatus</code>. */
public final class ReadAuditStatusQuery extends RequestObject {
  /**
   * One journal index for each shard, separated by commas. <code>digests_at</code> has the digests at that index if the node
   * still has them.
   */
  public ReadAuditStatusQuery indexes(String value) {
    set("indexes", value);
    return this;
  }
}
