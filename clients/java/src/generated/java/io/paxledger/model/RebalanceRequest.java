// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class RebalanceRequest extends RequestObject {
  /** Required. */
  public RebalanceRequest moves(List<ShardMoveParams> value) {
    set("moves", value);
    return this;
  }

  /** Returns 412 unless the cluster's <code>version</code> has this value. */
  public RebalanceRequest ifVersion(long value) {
    set("if_version", value);
    return this;
  }

  public RebalanceRequest request(String value) {
    set("request", value);
    return this;
  }
}
