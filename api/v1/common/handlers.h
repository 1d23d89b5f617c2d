#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "api/middleware/authentication/admission.h"
#include "api/v1/common/context.h"
#include "api/v1/requests/parse.h"

namespace paxledger {

/// Does what the call asks for: parses, awaits once, maps. An answer for every call, whatever the body holds.
Task<HttpResponse> Handle(ApiContext& context, Call call);

/// The call's handler, behind the access journal and four eyes where they are about it.
Task<HttpResponse> Supervise(ApiContext& context, Call call);
/// `Supervise`, with the outcome that a test asks for where the ledger is a sandbox. For calls of which `MayBeOfSandbox` holds.
Task<HttpResponse> InSandbox(ApiContext& context, Call call);
bool MayBeOfSandbox(const Call& call);
/// False: `Supervise` would only call the handler.
bool IsSupervised(const Call& call);

// By resource.
Task<HttpResponse> OpenAccount(ApiContext& context, Call call);
Task<HttpResponse> OpenAccounts(ApiContext& context, Call call);
Task<HttpResponse> GetAccount(ApiContext& context, Call call);
Task<HttpResponse> PatchAccount(ApiContext& context, Call call);
Task<HttpResponse> GetBalance(ApiContext& context, Call call);
Task<HttpResponse> GetTrialBalance(ApiContext& context, Call call);
Task<HttpResponse> GetTrialBalanceAccounts(ApiContext& context, Call call);
Task<HttpResponse> GetAccounts(ApiContext& context, Call call);
Task<HttpResponse> PostTransfer(ApiContext& context, Call call);
Task<HttpResponse> PostTransfers(ApiContext& context, Call call);
Task<HttpResponse> PostTransaction(ApiContext& context, Call call);
/// Posts or voids a hold, or reverses a transfer.
Task<HttpResponse> PostFollowUp(ApiContext& context, Call call);
Task<HttpResponse> GetTransfer(ApiContext& context, Call call);
Task<HttpResponse> GetTransfers(ApiContext& context, Call call);
Task<HttpResponse> GetTransaction(ApiContext& context, Call call);
Task<HttpResponse> CancelId(ApiContext& context, Call call);
Task<HttpResponse> GetPostings(ApiContext& context, Call call);
Task<HttpResponse> GetEvents(ApiContext& context, Call call);
Task<HttpResponse> GetExport(ApiContext& context, Call call);
Task<HttpResponse> PostReconciliation(ApiContext& context, Call call);
Task<HttpResponse> GetReconciliations(ApiContext& context, Call call);
Task<HttpResponse> GetReconciliation(ApiContext& context, Call call);
Task<HttpResponse> PostStatement(ApiContext& context, Call call);
Task<HttpResponse> PostDecisions(ApiContext& context, Call call);
/// Of imports, their marks, or mappings.
Task<HttpResponse> GetShelf(ApiContext& context, Call call);
Task<HttpResponse> PostToShelf(ApiContext& context, Call call);
Task<HttpResponse> GetAuditStatus(ApiContext& context, Call call);
Task<HttpResponse> PostAuditReport(ApiContext& context, Call call);
Task<HttpResponse> GetAuditReports(ApiContext& context, Call call);
/// Of a report, or of the job that makes one.
Task<HttpResponse> GetAuditReport(ApiContext& context, Call call);
/// Of a shard's journal, or of its accounts.
Task<HttpResponse> GetAuditPage(ApiContext& context, Call call);
Task<HttpResponse> GetTreeHeads(ApiContext& context, Call call);
Task<HttpResponse> GetTreeConsistency(ApiContext& context, Call call);
Task<HttpResponse> GetTransferProof(ApiContext& context, Call call);
Task<HttpResponse> GetCluster(ApiContext& context, Call call);
Task<HttpResponse> GetClusterNodes(ApiContext& context, Call call);
Task<HttpResponse> PutClusterNode(ApiContext& context, Call call);
Task<HttpResponse> ReplaceClusterNode(ApiContext& context, Call call);
Task<HttpResponse> TrustDisk(ApiContext& context, Call call);
Task<HttpResponse> AcceptClock(ApiContext& context, Call call);
Task<HttpResponse> PutClusterLevel(ApiContext& context, Call call);
Task<HttpResponse> PutClusterShard(ApiContext& context, Call call);
Task<HttpResponse> GetDoors(ApiContext& context, Call call);
Task<HttpResponse> GetSettings(ApiContext& context, Call call);
Task<HttpResponse> PutSetting(ApiContext& context, Call call);
Task<HttpResponse> GetChanges(ApiContext& context, Call call);
Task<HttpResponse> PostUndo(ApiContext& context, Call call);
Task<HttpResponse> GetNodeStatus(ApiContext& context, Call call);
Task<HttpResponse> GetAlerts(ApiContext& context, Call call);
Task<HttpResponse> GetFigures(ApiContext& context, Call call);
Task<HttpResponse> GetInDoubt(ApiContext& context, Call call);
Task<HttpResponse> GetDrills(ApiContext& context, Call call);
Task<HttpResponse> PostDrill(ApiContext& context, Call call);
Task<HttpResponse> GetBackups(ApiContext& context, Call call);
Task<HttpResponse> PutBackup(ApiContext& context, Call call);
Task<HttpResponse> GetReady(ApiContext& context, Call call);
Task<HttpResponse> PostLedger(ApiContext& context, Call call);
Task<HttpResponse> GetLedgers(ApiContext& context, Call call);
Task<HttpResponse> GetLedger(ApiContext& context, Call call);
Task<HttpResponse> PatchLedger(ApiContext& context, Call call);
Task<HttpResponse> PostPeriod(ApiContext& context, Call call);
Task<HttpResponse> GetPeriods(ApiContext& context, Call call);
/// Of a period, or of its report.
Task<HttpResponse> GetPeriod(ApiContext& context, Call call);
Task<HttpResponse> GetHolds(ApiContext& context, Call call);
/// Of an account or a transfer.
Task<HttpResponse> GetPersonal(ApiContext& context, Call call);
Task<HttpResponse> GetSubjectKey(ApiContext& context, Call call);
Task<HttpResponse> DeleteSubjectKey(ApiContext& context, Call call);
Task<HttpResponse> GetKeys(ApiContext& context, Call call);
Task<HttpResponse> PostKey(ApiContext& context, Call call);
Task<HttpResponse> GetKey(ApiContext& context, Call call);
Task<HttpResponse> RotateKey(ApiContext& context, Call call);
Task<HttpResponse> RevokeKey(ApiContext& context, Call call);
Task<HttpResponse> GetRefusedTokens(ApiContext& context, Call call);
Task<HttpResponse> PostRefusedTokens(ApiContext& context, Call call);
Task<HttpResponse> GetSelf(ApiContext& context, Call call);
Task<HttpResponse> PostToken(ApiContext& context, Call call);
Task<HttpResponse> GetAccessJournal(ApiContext& context, Call call);
Task<HttpResponse> GetFourEyes(ApiContext& context, Call call);
Task<HttpResponse> PutFourEyes(ApiContext& context, Call call);
Task<HttpResponse> GetApprovals(ApiContext& context, Call call);
Task<HttpResponse> GetApproval(ApiContext& context, Call call);
Task<HttpResponse> DecideApproval(ApiContext& context, Call call);
Task<HttpResponse> GetWebhooks(ApiContext& context, Call call);
Task<HttpResponse> PostWebhook(ApiContext& context, Call call);
Task<HttpResponse> GetWebhook(ApiContext& context, Call call);
Task<HttpResponse> ChangeWebhook(ApiContext& context, Call call);
Task<HttpResponse> ReplayWebhook(ApiContext& context, Call call);
Task<HttpResponse> GetDeadLetters(ApiContext& context, Call call);
Task<HttpResponse> EmptySandbox(ApiContext& context, Call call);
Task<HttpResponse> GetDocs(ApiContext& context, Call call);
Task<HttpResponse> GetMetrics(ApiContext& context, Call call);
Task<HttpResponse> GetFrontPage(ApiContext& context, Call call);
Task<HttpResponse> GetOpenApi(ApiContext& context, Call call);
Task<HttpResponse> GetLive(ApiContext& context, Call call);

// What handlers have in common.

/// Of a request that only level 5 can hold (corrections.md); nullopt: the cluster is there.
std::optional<HttpResponse> RefuseBelowLevel5(const ApiContext& context, const Call& call);
std::optional<HttpResponse> RefuseBelowLevel(uint32_t level, const ApiContext& context, const Call& call);
/// Also where there is no cluster behind the service.
bool IsAtLevel(uint32_t level, const ApiContext& context);
/// Gives a call that named no time limit the one of the cluster's settings. `account`: who pays, where that is known.
void LimitTime(const FleetView& fleet, std::string_view account, Call& call);

/// One account; nullopt: the server stops.
Task<std::optional<OpenAccountResult>> OpenOne(ApiContext& context, OpenAccountRequest request,
                                               Deadline deadline);
/// The same as a dry run: what it would come to.
Task<std::optional<OpenAccountResult>> TryToOpen(ApiContext& context, OpenAccountRequest request,
                                                 Deadline deadline);

/// A batch as its body has it, or why it has none.
template <class Item>
struct ReadBatch {
  absl::Status malformed;
  ParsedBatch<Item> batch;
};
/// A long body is read on `context.aside`, and others are served here meanwhile. nullopt: the server stops.
Task<std::optional<ReadBatch<Transaction>>> ReadTransfers(ApiContext& context, std::string body,
                                                          std::string ledger);
Task<std::optional<ReadBatch<OpenAccountRequest>>> ReadAccounts(ApiContext& context, std::string body,
                                                                std::string ledger);

/// Parses the body into `context.json`; an answer says why it cannot.
std::optional<HttpResponse> ReadJson(ApiContext& context, const Call& call);
/// For a request that takes no fields: returns the problem unless the body is empty or `{}`.
std::optional<HttpResponse> RejectFields(ApiContext& context, const Call& call);
/// Of the id that a body has and the Idempotency-Key: either will do, two must be the same. It stays empty where there is none.
std::optional<HttpResponse> SettleId(const Call& call, std::string* id);
std::string AccountPath(const LedgerKey& key);
std::string TransferPath(std::string_view ledger, std::string_view id);
/// A transfer that named no asset is shown with that of its accounts.
void NameAssets(const TransactionResult& result, Transaction* transaction);
/// Adds the token of the latest commit among the results.
void AddToken(std::span<const TransactionResult> results, HttpResponse* response);
void AddStaleness(ReadMode mode, int64_t staleness_us, HttpResponse* response);
/// "{transaction}" or "{transaction}~{n}": the transaction's id; nullopt: no transfer is called so.
std::optional<std::string> TransactionOfTransfer(std::string_view transfer_id);

/// Of a failed read: nothing happened, so it may be tried again.
HttpResponse ReadProblem(const absl::Status& status, ApiCode not_found, std::string_view path);
/// For a write that may have taken effect: a 503 that is not `retryable`. `advice` says how to find out.
HttpResponse UnknownOutcome(std::string_view path, std::string_view advice = "Send the same request again");
/// A 202 for a write whose outcome is unknown. The client finds out at `location`.
HttpResponse InDoubtAt(std::string_view id, std::string_view location);
/// Of a call whose answer will not come, since the server stops.
HttpResponse AbandonedProblem(std::string_view path);

/// `api/openapi.yaml` as JSON; made at build time.
std::string_view OpenApiJson();

}  // namespace paxledger
