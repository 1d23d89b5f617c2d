// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param status <code>ready</code>: <code>plan</code> lists the transfers. <code>asks</code>: you must set an option.
 * <code>unreadable</code>: the file cannot be used. One of: ready, asks, unreadable.
 * @param why Why the import is not ready. Options are named by their command-line flags, such as <code>--decimal</code>. May be
 * null.
 * @param reading What was detected about the file's format. May be null.
 * @param mapping Your mapping, completed with what was detected from the file's content or suggested by its header. May be null.
 * @param columns May be null.
 * @param lacking Options that you still have to set. May be null.
 * @param askedOptions The options that can resolve <code>why</code>, without their dashes. May be null.
 * @param findings Where the file's balances, totals or account differ from its rows or from earlier imports. May be null.
 * @param plan May be null.
 * @param checks Which checks passed, failed or were not possible. May be null.
 */
public record ImportPreview(
    @JsonProperty("status") String status,
    @JsonProperty("why") String why,
    @JsonProperty("reading") List<String> reading,
    @JsonProperty("mapping") String mapping,
    @JsonProperty("columns") List<String> columns,
    @JsonProperty("lacking") List<String> lacking,
    @JsonProperty("asked_options") List<String> askedOptions,
    @JsonProperty("findings") List<String> findings,
    @JsonProperty("plan") ImportPlan plan,
    @JsonProperty("checks") List<StatementCheck> checks) {
  /** Leaves the newer fields null. */
  public ImportPreview(
      String status,
      String why,
      List<String> reading,
      String mapping,
      List<String> columns,
      List<String> lacking,
      List<String> askedOptions,
      List<String> findings,
      ImportPlan plan) {
    this(status, why, reading, mapping, columns, lacking, askedOptions, findings, plan, null);
  }

  /** Leaves the newer fields null. */
  public ImportPreview(
      String status,
      String why,
      List<String> reading,
      String mapping,
      List<String> columns,
      List<String> lacking,
      List<String> findings,
      ImportPlan plan) {
    this(status, why, reading, mapping, columns, lacking, null, findings, plan, null);
  }
}
