// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.util.Map;

/** Part of a request. */
public final class ApprovalRulesRequest extends RequestObject {
  /**
   * A threshold for each asset. A refund or a new limit of at least this amount needs approval. Assets that are not listed need
   * none.
   */
  public ApprovalRulesRequest amounts(Map<String, BigInteger> value) {
    set("amounts", value);
    return this;
  }

  /** Whether closing a period needs approval. */
  public ApprovalRulesRequest periods(boolean value) {
    set("periods", value);
    return this;
  }

  /** Whether changing the chart of accounts needs approval. */
  public ApprovalRulesRequest chart(boolean value) {
    set("chart", value);
    return this;
  }

  /** Whether changing an account's reconciliation settings needs approval. */
  public ApprovalRulesRequest reconciliation(boolean value) {
    set("reconciliation", value);
    return this;
  }

  /**
   * Whether the checkers of this ledger, instead of those of the ledgers concerned, approve API keys for several ledgers. Turning
   * it on needs a key for all ledgers, and the same approval as a new key for all ledgers.
   */
  public ApprovalRulesRequest platformKeys(boolean value) {
    set("platform_keys", value);
    return this;
  }
}
