// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class BackupReport extends RequestObject {
  /** Required. */
  public BackupReport ageSeconds(long value) {
    set("age_seconds", value);
    return this;
  }

  public BackupReport trouble(String value) {
    set("trouble", value);
    return this;
  }

  /** True if the cluster no longer has entries that the writer has copied. */
  public BackupReport historyChanged(boolean value) {
    set("history_changed", value);
    return this;
  }
}
