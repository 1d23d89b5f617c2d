// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class DeclineRequest extends RequestObject {
  /** SHA-256 in hexadecimal. */
  public DeclineRequest digest(String value) {
    set("digest", value);
    return this;
  }

  /** Free text of up to 255 bytes, which the requester sees. */
  public DeclineRequest remark(String value) {
    set("remark", value);
    return this;
  }
}
