// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param normalSide One of: debit, credit.
 * @param limit One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits.
 * @param overdraft A whole number of minor units from 0 to 2^128-1.
 * @param metadata Your own JSON object of up to 4 KiB. It is stored as you sent it.
 * @param frozen One of: none, debits, credits, both.
 * @param status One of: open, closed.
 * @param balances <code>balance</code> is the posted balance on the account's normal side. <code>available</code> subtracts
 * outgoing amounts that are on hold or whose outcome is unknown. It does not add incoming amounts whose outcome is unknown.
 * @param createdAt May be null.
 * @param spending Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the
 * ledger's calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the
 * allowance. A limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values,
 * and null in place of the object removes all three. May be null.
 * @param lowBalance The ledger emits a <code>balance_low</code> event when the balance falls below this amount. May be null.
 * @param spent The amounts that currently count against the spending limits. Present when you read a single account that has such
 * limits. May be null.
 * @param subject The id of the person that <code>personal</code> belongs to. The id itself can never be erased, so use a number
 * and not a name. May be null.
 * @param personalSealed The encrypted form of <code>personal</code>, in base64url. May be null.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param approvalNeeded Present in the result of a dry run if the request would wait for approval. May be null.
 */
public record Account(
    @JsonProperty("id") String id,
    @JsonProperty("asset") String asset,
    @JsonProperty("normal_side") String normalSide,
    @JsonProperty("limit") String limit,
    @JsonProperty("overdraft") BigInteger overdraft,
    @JsonProperty("metadata") Map<String, Object> metadata,
    @JsonProperty("frozen") String frozen,
    @JsonProperty("status") String status,
    @JsonProperty("balances") Balances balances,
    @JsonProperty("version") long version,
    @JsonProperty("created_at") Instant createdAt,
    @JsonProperty("spending") Spending spending,
    @JsonProperty("low_balance") BigInteger lowBalance,
    @JsonProperty("spent") AccountSpent spent,
    @JsonProperty("subject") String subject,
    @JsonProperty("personal_sealed") String personalSealed,
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("approval_needed") ApprovalNeeded approvalNeeded) {
  /** Leaves the newer fields null. */
  public Account(
      String id,
      String asset,
      String normalSide,
      String limit,
      BigInteger overdraft,
      Map<String, Object> metadata,
      String frozen,
      String status,
      Balances balances,
      long version,
      Instant createdAt,
      Spending spending,
      BigInteger lowBalance,
      AccountSpent spent,
      String subject,
      String personalSealed,
      Boolean dryRun) {
    this(id, asset, normalSide, limit, overdraft, metadata, frozen, status, balances, version, createdAt, spending, lowBalance,
    spent, subject, personalSealed, dryRun, null);
  }
}
