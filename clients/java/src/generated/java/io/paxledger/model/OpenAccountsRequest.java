// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class OpenAccountsRequest extends RequestObject {
  /** Required. */
  public OpenAccountsRequest accounts(List<NewAccount> value) {
    set("accounts", value);
    return this;
  }
}
