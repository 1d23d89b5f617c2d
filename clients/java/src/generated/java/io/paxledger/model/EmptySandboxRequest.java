// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class EmptySandboxRequest extends RequestObject {
  /** The generation to end, from the ledger's <code>generation</code> field. */
  public EmptySandboxRequest generation(long value) {
    set("generation", value);
    return this;
  }
}
