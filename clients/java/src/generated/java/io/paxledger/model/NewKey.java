// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.util.List;

/**
 * Send exactly one of <code>sha256</code>, <code>certificate_sha256</code> and <code>certificate_name</code>.
 * <code>ledgers</code> defaults to all ledgers, or to <code>sandbox-*</code> for a test key.
 */
public final class NewKey extends RequestObject {
  /** Required. */
  public NewKey name(String value) {
    set("name", value);
    return this;
  }

  /** The key's owner, which approvals use to tell people apart. Defaults to the key's name. */
  public NewKey person(String value) {
    set("person", value);
    return this;
  }

  /** Scopes and roles. <code>*</code> grants all. Required. */
  public NewKey scopes(List<String> value) {
    set("scopes", value);
    return this;
  }

  /** Ledger ids, prefixes such as <code>shop-*</code>, or <code>*</code> for all ledgers. */
  public NewKey ledgers(List<String> value) {
    set("ledgers", value);
    return this;
  }

  /**
   * Restricts the key to sandboxes. A secret that starts with <code>pxl_test_</code> works only for a test key. Defaults to
   * false.
   */
  public NewKey test(boolean value) {
    set("test", value);
    return this;
  }

  public NewKey expiresAt(Instant value) {
    set("expires_at", value);
    return this;
  }

  /** The rate limit, in requests or batch items per second. */
  public NewKey rate(long value) {
    set("rate", value);
    return this;
  }

  /** The number of items allowed at once. Requires <code>rate</code>. */
  public NewKey burst(long value) {
    set("burst", value);
    return this;
  }

  /** The SHA-256 of the secret. */
  public NewKey sha256(String value) {
    set("sha256", value);
    return this;
  }

  /** The SHA-256 of a client certificate in DER format. */
  public NewKey certificateSha256(String value) {
    set("certificate_sha256", value);
    return this;
  }

  /** A subject alternative name of a certificate from the client CA, without a prefix such as <code>DNS:</code>. */
  public NewKey certificateName(String value) {
    set("certificate_name", value);
    return this;
  }
}
