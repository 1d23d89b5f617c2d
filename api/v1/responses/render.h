#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "api/http/wire/message.h"
#include "api/v1/requests/parse.h"
#include "audit/proof/proof.h"
#include "audit/proof/signing.h"
#include "base/json/json_fields.h"
#include "base/json/json_time.h"
#include "cluster/cluster_report.h"
#include "cluster/directory_command.h"
#include "ledger/account.h"
#include "ledger/transfer.h"
#include "services/auth/auth.h"
#include "txn/context/event_requests.h"
#include "txn/context/node_report.h"
#include "txn/context/read_requests.h"
#include "txn/context/write_requests.h"

namespace paxledger {

// `Add…` adds members to an object that is being written, `Append…` a whole value.

/// As it was written.
void AddMetadata(JsonFields& to, std::string_view metadata);
/// Left out where there are none.
void AddTrustedDisks(JsonFields& to, const std::vector<TrustedDisk>& disks);
void AddTotals(JsonFields& to, const Totals& totals);

/// `{"id":…}`: the schema Account of openapi.yaml.
/// `now`: where it is given, an account with limits on spending says what it has spent.
void AppendAccount(std::string* out, std::string_view id, const Account& account, LogTime now = {});
/// An account to a key that may write accounts and not read them: id and version, and with `said` what the request said of it.
void AppendAccountReceipt(std::string* out, std::string_view id, const Account& account,
                          const AccountSpec* said);
/// `{"debits_posted":…,"available":…}`. The balance is on the account's normal side. `available` counts what
/// is in doubt and would lessen it as gone, and what would add to it as not there.
void AppendBalances(std::string* out, const Account& account);

/// Debits, credits and the balance on the account's normal side.
void AddPostedTotals(JsonFields& to, Side normal_side, Amount debits, Amount credits);

/// Adds `"dry_run":true` to the object that was written last.
void MarkDryRun(std::string* object);

/// How a transaction ended, on the wire: "posted", "refused", "in_doubt", "aborted".
std::string_view StatusName(TransactionState state);

/// Of all transfers together: pending while one is, else posted if one is; of holds that all came to nothing, expired only if all are.
std::string_view TransactionStatus(const TransferRead& record);
std::string_view KindName(TransferKind kind);

/// Transfer `n` of the transaction as a record with its outcome, and with what became of it since, where that was read. `may`: what the
/// reader's key allows. Who may not read transfers is not told by a follow-up what it followed up, but for the id, which he named.
void AppendTransfer(std::string* out, const TransferRead& record, size_t n, Scopes may = Scopes::All());
/// Of a transfer of `owner` that is shown in `ledger`: it has an account there, or that is the owner.
bool IsVisibleIn(std::string_view ledger, std::string_view owner, const Transfer& transfer);
/// Removes the transfers that are not visible in `ledger`.
void KeepVisible(std::string_view ledger, TransferRead* record);
/// Readies a transaction for a list or the events of `ledger`, which need not own it. Its transfers then name other ledgers relative to that
/// one, so that a reader who knows only one ledger books them rightly, and lose what means something only to the owner.
void ShowIn(std::string_view ledger, Transaction* transaction);
/// A transaction with all its transfers, where they are known.
void AppendTransaction(std::string* out, std::string_view id, const TransferRead& record,
                       Scopes may = Scopes::All());
/// Only how it ended, for a transfer whose body nobody knows.
void AppendOutcomeOf(std::string* out, std::string_view id, std::string_view transaction_id,
                     const TransactionResult& result, std::string_view ledger = {});

/// The answer to one transfer that was posted. `path`: of the transfer.
HttpResponse RenderPosted(const TransferRead& record, std::string_view path, Scopes may = Scopes::All());
/// The answer to a transaction of several; a refusal names the transfer. `path`: of the transaction.
HttpResponse RenderPostedTransaction(const TransferRead& record, std::string_view path,
                                     Scopes may = Scopes::All());
/// What `posted` would be in answer to a dry run: 200 where it would be done.
HttpResponse RenderTried(HttpResponse posted);
/// The answer to one account that was opened.
HttpResponse RenderOpened(const OpenAccountRequest& request, const OpenAccountResult& result,
                          std::string_view path, Scopes may = Scopes::All());

/// What was asked for by an item of a batch.
struct PostedItem {
  std::string_view id;
  TransferKind kind = TransferKind::kMove;
  std::vector<std::string>
      differs_at{};       // in conflict with what was recorded: where, as far as the client may know
  std::string figures{};  // of a refusal: see FiguresOf
  bool is_settlement = false;
};

/// `{"data":[…]}` in the order of the request. Where nothing happened to any item for want of capacity or of
/// a majority, the problem document that says so.
HttpResponse RenderPostedBatch(const std::vector<PostedItem>& items,
                               const std::vector<TransactionResult>& results,
                               const std::vector<InvalidItem>& invalid, std::string_view path);
HttpResponse RenderOpenedBatch(const std::vector<std::string>& ids,
                               const std::vector<OpenAccountResult>& results,
                               const std::vector<InvalidItem>& invalid, std::string_view path);

HttpResponse RenderAccountPage(const AccountPage& page, std::string_view next_cursor);

HttpResponse RenderTrialBalance(std::string_view ledger, const TrialBalance& balance);
/// The posted totals of the accounts are those at `at`.
HttpResponse RenderTrialBalanceAccounts(std::string_view ledger, LogTime at, const AccountPage& page,
                                        std::string_view next_cursor);

/// A page of `request`'s statement, with the cursor behind it.
HttpResponse RenderStatement(const StatementRequest& request, const StatementPage& page);
HttpResponse RenderStatement(std::string_view account, const StatementPage& page,
                             std::string_view next_cursor);

/// How events are shown: by their types where the filter names any, and of refusals what the reader's key may know.
struct EventsForm {
  EventFilter filter;
  Scopes may = Scopes::All();
  std::span<const BooksCut> restores{};  // see EventId
};
HttpResponse RenderEvents(const std::string& ledger, const EventsPage& page, const EventsForm& form = {});
/// The same as Server-Sent Events, each with the cursor behind it as its id; without an event, a comment and the cursor.
std::string RenderEventStream(const std::string& ledger, const EventsPage& page, const EventsForm& form = {});

/// `GET /v1/audit/status`.
HttpResponse RenderAuditStatus(const NodeReport& report);
/// Proofs, and what they are checked against. `key`: of the data centre; nullptr: it has none.
HttpResponse RenderTreeHeads(const std::vector<audit::TreeHead>& heads, const audit::PublicKey* key);
HttpResponse RenderTransferProof(const audit::TransferProof& proof, const audit::PublicKey* key);
/// That the tree of `from` transfers is the beginning of that of `to`. `head`: as it is now.
HttpResponse RenderConsistency(uint64_t from, uint64_t to, const merkle::Path& path,
                               const audit::TreeHead& head, const audit::PublicKey* key);

/// `GET /v1/cluster`, `GET /v1/cluster/nodes`, and what a change of the directory answers.
HttpResponse RenderCluster(const ClusterReport& report);
HttpResponse RenderClusterNodes(const ClusterReport& report);
struct RebalancePlan;
HttpResponse RenderRebalancePlan(const LoadReport& report, const RebalancePlan& plan);
HttpResponse RenderDirectoryResult(const DirectoryResult& result);

}  // namespace paxledger
