// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param status While it is <code>suspending</code>, a write that began earlier can still commit. One of: active, suspending,
 * suspended, deleted.
 * @param reason May be null.
 * @param waitingFor While it is <code>suspending</code>, the nodes that are silent or have a write in flight.
 * @param changedAt Null if the status was never set. May be null.
 * @param changedBy The name of the credential that set it. May be null.
 * @param copyOf May be null.
 * @param allowedCaller The name of the credential that may write to the suspended ledger. May be null.
 * @param eraseAt Until this time, the deletion can be undone. Then the keys of its personal data are destroyed. May be null.
 * @param erased Whether the keys of the deleted ledger's personal data have been destroyed. May be null.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 */
public record LedgerStatus(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("status") String status,
    @JsonProperty("reason") String reason,
    @JsonProperty("waiting_for") List<String> waitingFor,
    @JsonProperty("changed_at") Instant changedAt,
    @JsonProperty("changed_by") String changedBy,
    @JsonProperty("copy_of") String copyOf,
    @JsonProperty("allowed_caller") String allowedCaller,
    @JsonProperty("erase_at") Instant eraseAt,
    @JsonProperty("erased") Boolean erased,
    @JsonProperty("dry_run") Boolean dryRun) {
}
