// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class NodeRequest extends RequestObject {
  public NodeRequest dataCentre(String value) {
    set("data_centre", value);
    return this;
  }

  /** An address as <code>host:port</code>. */
  public NodeRequest peerAddress(String value) {
    set("peer_address", value);
    return this;
  }

  /** An address as <code>host:port</code>. */
  public NodeRequest httpsAddress(String value) {
    set("https_address", value);
    return this;
  }

  /** One of: active, draining, gone. */
  public NodeRequest state(String value) {
    set("state", value);
    return this;
  }

  /** Drains the node even if it is the last one in its data centre. */
  public NodeRequest giveUpDataCentre(boolean value) {
    set("give_up_data_centre", value);
    return this;
  }

  /** Returns 412 unless the cluster's <code>version</code> has this value. */
  public NodeRequest ifVersion(long value) {
    set("if_version", value);
    return this;
  }

  public NodeRequest request(String value) {
    set("request", value);
    return this;
  }
}
