// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class SettingRequest extends RequestObject {
  /** The new value. An empty string removes the value. Required. */
  public SettingRequest value(String value) {
    set("value", value);
    return this;
  }

  public SettingRequest why(String value) {
    set("why", value);
    return this;
  }

  /** Restricts the value to this ledger. */
  public SettingRequest ledger(String value) {
    set("ledger", value);
    return this;
  }

  /** Restricts the value to this data centre. */
  public SettingRequest dataCentre(String value) {
    set("data_centre", value);
    return this;
  }

  /** Restricts the value to this node. */
  public SettingRequest node(String value) {
    set("node", value);
    return this;
  }

  /** Applies the value immediately, without a staged rollout or automatic rollback. */
  public SettingRequest atOnce(boolean value) {
    set("at_once", value);
    return this;
  }

  /** The minimum duration of each step, from 1 to 86400. Defaults to 240. */
  public SettingRequest stepSeconds(long value) {
    set("step_seconds", value);
    return this;
  }

  /** The percentage of accounts in each step, increasing and at most 50. Defaults to 1, 10, 50. */
  public SettingRequest shares(List<Long> value) {
    set("shares", value);
    return this;
  }

  /** An idempotency key. Repeating the request has no further effect. */
  public SettingRequest request(String value) {
    set("request", value);
    return this;
  }

  /** Returns 412 unless the cluster's <code>version</code> has this value. */
  public SettingRequest ifVersion(long value) {
    set("if_version", value);
    return this;
  }
}
