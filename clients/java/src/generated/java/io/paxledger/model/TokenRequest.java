// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** <code>scopes</code> and <code>ledgers</code> default to those of the caller. */
public final class TokenRequest extends RequestObject {
  /** The token's lifetime. Defaults to 300. */
  public TokenRequest seconds(long value) {
    set("seconds", value);
    return this;
  }

  /** Scopes and roles. <code>*</code> grants all. */
  public TokenRequest scopes(List<String> value) {
    set("scopes", value);
    return this;
  }

  /** Ledger ids, prefixes such as <code>shop-*</code>, or <code>*</code> for all ledgers. */
  public TokenRequest ledgers(List<String> value) {
    set("ledgers", value);
    return this;
  }
}
