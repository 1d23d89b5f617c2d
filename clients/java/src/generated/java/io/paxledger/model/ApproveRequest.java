// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class ApproveRequest extends RequestObject {
  /** The <code>digest</code> of the approval that you reviewed. Required. */
  public ApproveRequest digest(String value) {
    set("digest", value);
    return this;
  }

  /** Free text of up to 255 bytes. */
  public ApproveRequest remark(String value) {
    set("remark", value);
    return this;
  }
}
