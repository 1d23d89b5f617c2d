// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;

/** Part of a request. */
public final class BlockedTokensParams extends RequestObject {
  /** The <code>iss</code> value of an issuer in the node's configuration file. Required. */
  public BlockedTokensParams issuer(String value) {
    set("issuer", value);
    return this;
  }

  /** One of: sub, client_id, jti. Required. */
  public BlockedTokensParams claim(String value) {
    set("claim", value);
    return this;
  }

  /** Required. */
  public BlockedTokensParams value(String value) {
    set("value", value);
    return this;
  }

  /** When the block ends. Null means never. */
  public BlockedTokensParams until(Instant value) {
    set("until", value);
    return this;
  }
}
