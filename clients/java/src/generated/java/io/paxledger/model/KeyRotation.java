// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;

/**
 * Send exactly one of <code>sha256</code>, <code>certificate_sha256</code> and <code>certificate_name</code>. If you omit
 * <code>expires_at</code>, the key's expiry is unchanged.
 */
public final class KeyRotation extends RequestObject {
  public KeyRotation sha256(String value) {
    set("sha256", value);
    return this;
  }

  public KeyRotation certificateSha256(String value) {
    set("certificate_sha256", value);
    return this;
  }

  public KeyRotation certificateName(String value) {
    set("certificate_name", value);
    return this;
  }

  /** How long the previous credential stays valid. Defaults to 86400. */
  public KeyRotation overlapSeconds(long value) {
    set("overlap_seconds", value);
    return this;
  }

  public KeyRotation expiresAt(Instant value) {
    set("expires_at", value);
    return this;
  }
}
