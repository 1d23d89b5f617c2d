#include "services/ledgers/status_store.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/text/fields.h"
#include "services/runtime/peer_call.h"

namespace paxledger {
namespace {

std::string EncodeStatusQuestion(const StoredStatus& stored) {
  return absl::StrCat(ToAbsl(StatusStore::kQuestion), stored.version, " ", stored.status.ledger);
}

std::optional<NodeProgress::Step> DecodeStep(std::string_view reply) {
  if (reply == "writing") return NodeProgress::Step::kWriting;
  if (reply == "drained") return NodeProgress::Step::kDrained;
  return std::nullopt;
}

constexpr PeerCall<StoredStatus, NodeProgress::Step> kStatusCall{EncodeStatusQuestion, DecodeStep};

WriteGate::Change GateChangeOf(const StoredStatus& stored) {
  return {stored.status.ledger, stored.version, stored.status.access()};
}

}  // namespace

bool IsKnownToMajority(std::span<const NodeProgress> nodes) {
  std::set<std::string_view> all;
  std::set<std::string_view> incomplete;
  for (const NodeProgress& node : nodes) {
    all.insert(node.data_centre);
    if (node.step == NodeProgress::Step::kSilent) incomplete.insert(node.data_centre);
  }
  return 2 * incomplete.size() < all.size();
}

StatusStore::StatusStore(NodeClient& node, SystemRows& rows, WriteGate& gate)
    : node_(node), gate_(gate), table_(rows, EncodeLedgerStatus, DecodeLedgerStatus) {}

Task<absl::StatusOr<StoredStatus>> StatusStore::Read(std::string ledger, Deadline deadline) {
  absl::StatusOr<SystemRow<LedgerStatus>> row = co_await table_.Get(StatusRowId(ledger), deadline);
  if (!row.ok()) co_return row.status();
  if (row->is_damaged()) co_return DamagedRowError(row->id);
  StoredStatus stored{std::move(row->value).value_or(LedgerStatus{std::move(ledger)}), row->version};
  if (stored.version != 0) gate_.Install({GateChangeOf(stored)});
  co_return stored;
}

Task<absl::StatusOr<std::vector<StoredStatus>>> StatusStore::ReadAll(Deadline deadline) {
  absl::StatusOr<std::vector<SystemRow<LedgerStatus>>> rows =
      co_await table_.ListAll(std::string(kStatusRows), deadline);
  if (!rows.ok()) co_return rows.status();
  std::vector<StoredStatus> all;
  for (SystemRow<LedgerStatus>& row : *rows) {
    if (!row.value.has_value()) co_return DamagedRowError(row.id);
    all.push_back({*std::move(row.value), row.version});
  }
  co_return all;
}

Task<absl::StatusOr<bool>> StatusStore::Write(StoredStatus* stored, Deadline deadline) {
  stored->status.revision = stored->version + 1;
  const absl::StatusOr<bool> written =
      co_await table_.Put(StatusRowId(stored->status.ledger), stored->version, stored->status, deadline);
  if (!written.value_or(false)) co_return written;
  ++stored->version;
  gate_.Install({GateChangeOf(*stored)});
  co_return true;
}

Task<absl::Status> StatusStore::Refresh(Deadline deadline) {
  const int64_t began_us = node_.clock().MonotonicMicros();
  std::vector<WriteGate::Change> changes;
  const auto take = [&](SystemRow<LedgerStatus> row) {
    // A row that cannot be decoded names no ledger, and must not stop the payments of all.
    if (!row.value.has_value()) return;
    const StoredStatus stored{*std::move(row.value), row.version};
    const LedgerStatus& status = stored.status;
    changes.push_back(GateChangeOf(stored));
    if (!status.is_suspending() &&
        (status.state != LedgerState::kDeleted || status.cleanup == LedgerStatus::Cleanup::kErased)) {
      unfinished_.erase(status.ledger);
    } else if (gate_.VersionOf(status.ledger) <= stored.version) {
      unfinished_[status.ledger] = stored;
    }
  };
  const absl::StatusOr<LogIndex> next =
      co_await table_.Follow(std::string(kStatusRows), read_until_, take, deadline);
  if (!next.ok()) co_return next.status();
  gate_.Install(std::move(changes));
  gate_.Renew(began_us);
  read_until_ = *next;
  co_return absl::OkStatus();
}

NodeProgress::Step StatusStore::StepHere(std::string_view ledger, uint64_t version) const {
  using enum NodeProgress::Step;
  if (gate_.VersionOf(ledger) < version) return kSilent;
  return gate_.IsDrained(ledger, node_.clock().MonotonicMicros()) ? kDrained : kWriting;
}

Task<absl::StatusOr<std::vector<NodeProgress>>> StatusStore::AskNodes(StoredStatus stored,
                                                                      Deadline deadline) {
  const absl::StatusOr<PeerReplies<NodeProgress::Step>> replies =
      co_await CallPeers(node_, kStatusCall, stored, std::nullopt, deadline);
  if (!replies.ok()) co_return replies.status();
  const std::shared_ptr<const FleetView> fleet = node_.fleet();
  std::vector<NodeProgress> nodes{
      {fleet->self.name, fleet->self.data_centre, StepHere(stored.status.ledger, stored.version)}};
  for (const PeerReply<NodeProgress::Step>& reply : *replies) {
    const NodeEntry* entry = fleet->directory.Find(reply.node);
    nodes.push_back({entry == nullptr ? reply.data_centre : entry->name, reply.data_centre,
                     reply.response.value_or(NodeProgress::Step::kSilent)});
  }
  co_return nodes;
}

Task<std::string> StatusStore::Reply(std::string question) {
  const size_t space = question.find(' ');
  if (space == std::string::npos) co_return "";
  const std::optional<uint64_t> version =
      ParseUint64(question.substr(kQuestion.size(), space - kQuestion.size()));
  const std::string ledger = question.substr(space + 1);
  if (!version.has_value() || !IsId(ledger)) co_return "";
  if (gate_.VersionOf(ledger) < *version) {
    const absl::StatusOr<StoredStatus> read = co_await Read(ledger, node_.DefaultDeadline());
    read.IgnoreError();  // the step says whether it has the change
  }
  const NodeProgress::Step step = StepHere(ledger, *version);
  if (step == NodeProgress::Step::kSilent) co_return "";
  co_return step == NodeProgress::Step::kDrained ? "drained" : "writing";
}

Task<absl::StatusOr<bool>> StatusStore::Confirm(StoredStatus* stored, Deadline deadline) {
  // This writes an entry in each shard of the ledger, which takes the place of any value that only a lost node has accepted. It also waits for
  // the outcome of every transaction that has a vote there.
  const std::optional<LogTime> now = LogTime{node_.clock().WallMicros()};
  const absl::StatusOr<TrialBalance> closed =
      co_await node_.Ask(&HistoryService::ReadMoment, stored->status.ledger, now, deadline);
  if (!closed.ok()) co_return closed.status();
  StoredStatus confirmed = *stored;
  confirmed.status.is_confirmed = true;
  const absl::StatusOr<bool> written = co_await Write(&confirmed, deadline);
  if (written.value_or(false)) *stored = std::move(confirmed);
  co_return written;
}

}  // namespace paxledger
