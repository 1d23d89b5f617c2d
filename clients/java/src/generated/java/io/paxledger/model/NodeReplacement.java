// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class NodeReplacement extends RequestObject {
  /** An address as <code>host:port</code>. Unchanged if omitted. */
  public NodeReplacement peerAddress(String value) {
    set("peer_address", value);
    return this;
  }

  /** An address as <code>host:port</code>. Unchanged if omitted. */
  public NodeReplacement httpsAddress(String value) {
    set("https_address", value);
    return this;
  }

  public NodeReplacement ifVersion(long value) {
    set("if_version", value);
    return this;
  }

  public NodeReplacement request(String value) {
    set("request", value);
    return this;
  }
}
