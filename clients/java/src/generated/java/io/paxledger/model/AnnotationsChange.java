// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.Map;

/** Part of a request. */
public final class AnnotationsChange extends RequestObject {
  /**
   * Merged into the existing annotations (RFC 7396). The result can have up to 3,000 bytes. Null removes all annotations.
   * Required. Null removes the value.
   */
  public AnnotationsChange annotations(Map<String, ?> value) {
    setJson("annotations", value);
    return this;
  }
}
