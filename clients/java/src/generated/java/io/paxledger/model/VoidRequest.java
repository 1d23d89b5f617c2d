// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.Map;

/** Part of a request. */
public final class VoidRequest extends RequestObject {
  /** The id of the new transfer. If you supply no id, the server generates one. */
  public VoidRequest id(String value) {
    set("id", value);
    return this;
  }

  public VoidRequest code(String value) {
    set("code", value);
    return this;
  }

  public VoidRequest reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public VoidRequest metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }
}
