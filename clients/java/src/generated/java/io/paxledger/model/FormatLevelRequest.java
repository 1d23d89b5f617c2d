// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class FormatLevelRequest extends RequestObject {
  /** Required. */
  public FormatLevelRequest level(long value) {
    set("level", value);
    return this;
  }

  /** Nodes to skip because they are down. They will need the newer release to rejoin. */
  public FormatLevelRequest without(List<String> value) {
    set("without", value);
    return this;
  }

  public FormatLevelRequest ifVersion(long value) {
    set("if_version", value);
    return this;
  }

  public FormatLevelRequest request(String value) {
    set("request", value);
    return this;
  }
}
