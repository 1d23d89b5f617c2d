// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readChart</code>. */
public final class ReadChartQuery extends RequestObject {
  /** An earlier version. The default is the current one. */
  public ReadChartQuery version(long value) {
    set("version", value);
    return this;
  }
}
