#include "services/approvals/approval_store.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

constexpr char kRules[] = "eyes:";
constexpr char kDue[] = "ask:due";
constexpr size_t kDueMax = 24;  // of one ledger, and in one row

std::string DueRow(size_t number) { return number == 0 ? kDue : absl::StrCat(kDue, ":", number); }
std::string ApprovalsOf(std::string_view ledger) { return HashedRowId("ask:a:", ledger) + ":"; }
std::string LatestOf(std::string_view digest) { return HashedRowId("ask:r:", digest); }
std::string PartsOf(const Approval& approval) { return absl::StrCat("ask:b:", approval.document, ":"); }

absl::StatusOr<Approval> ApprovalOf(SystemRow<Approval> row) {
  if (row.version == 0) return absl::NotFoundError("no such approval");
  if (row.is_damaged()) return DamagedRowError(row.id);
  row.value->version = row.version;
  return *std::move(row.value);
}

std::optional<std::vector<DueApproval>> DecodeDue(std::string_view json) {
  std::vector<DueApproval> all;
  JsonDocument document;
  if (!document.Parse(json).ok()) return all;
  const std::optional<JsonValue> list = JsonMember(document.root(), "due");
  if (!list.has_value()) return all;
  for (const JsonValue due : *list) {
    all.push_back({{std::string(JsonMemberText(due, "l")), std::string(JsonMemberText(due, "id"))},
                   ParseUint64(JsonMemberText(due, "v")).value_or(0),
                   static_cast<int64_t>(ParseUint64(JsonMemberText(due, "at")).value_or(0))});
  }
  return all;
}

std::string EncodeDue(const std::vector<DueApproval>& all) {
  std::string json;
  JsonFields(&json).List("due", all, [](const DueApproval& due, std::string* out) {
    JsonFields(out)
        .Text("l", due.key.ledger)
        .Text("id", due.key.id)
        .Number("v", due.version)
        .Number("at", due.since_us);
  });
  return json;
}

}  // namespace

ApprovalStore::ApprovalStore(NodeClient& node, SystemRows& rows)
    : node_(node),
      rows_(rows),
      rules_(rows, EncodeFourEyes, DecodeFourEyes),
      refunds_(
          rows, [](const SmallRefunds& refunds) { return refunds.Encode(); }, SmallRefunds::Decode),
      approvals_(
          rows, [](const Approval& approval) { return approval.Encode(); }, Approval::Decode),
      due_(rows, EncodeDue, DecodeDue) {}

Task<absl::StatusOr<KeptFourEyes>> ApprovalStore::ReadRules(std::string ledger, Deadline deadline) {
  const absl::StatusOr<SystemRow<FourEyes>> row = co_await rules_.Get(HashedRowId(kRules, ledger), deadline);
  if (!row.ok()) co_return row.status();
  if (row->is_damaged()) co_return DamagedRowError(row->id);
  co_return KeptFourEyes{row->value.value_or(FourEyes{std::move(ledger)}), row->version};
}

Task<absl::StatusOr<bool>> ApprovalStore::WriteRules(const KeptFourEyes& kept, Deadline deadline) {
  return rules_.Put(HashedRowId(kRules, kept.rules.ledger), kept.version, kept.rules, deadline);
}

Task<absl::StatusOr<bool>> ApprovalStore::HasRules(Deadline deadline) {
  const absl::StatusOr<SystemPage<FourEyes>> page = co_await rules_.List(kRules, "", 1, deadline);
  if (!page.ok()) co_return page.status();
  co_return !page->rows.empty();
}

Task<absl::StatusOr<std::vector<FourEyes>>> ApprovalStore::ListRules(Deadline deadline) {
  absl::StatusOr<std::vector<SystemRow<FourEyes>>> rows = co_await rules_.ListAll(kRules, deadline);
  if (!rows.ok()) co_return rows.status();
  std::vector<FourEyes> all;
  for (SystemRow<FourEyes>& row : *rows) {
    if (row.is_damaged()) co_return DamagedRowError(row.id);
    if (row.value->any()) all.push_back(*std::move(row.value));
  }
  co_return all;
}

Task<absl::StatusOr<bool>> ApprovalStore::CountRefund(SmallRefund refund, Deadline deadline) {
  SmallRefunds::Verdict verdict = SmallRefunds::Verdict::kWaits;
  const auto add = [&](SmallRefunds& refunds) {
    verdict = refunds.Add(refund.name, refund.amount, refund.from);
    return verdict == SmallRefunds::Verdict::kCounted && !refund.is_trial;
  };
  const absl::Status updated = co_await refunds_.Update(HashedRowId("ask:s:", refund.payment), add, deadline);
  if (!updated.ok()) co_return updated;
  co_return verdict != SmallRefunds::Verdict::kWaits;
}

Task<absl::StatusOr<Approval>> ApprovalStore::Read(LedgerKey key, Deadline deadline) {
  std::string id = ApprovalsOf(key.ledger) + key.id;
  if (!IsId(id)) co_return absl::NotFoundError("no such approval");
  absl::StatusOr<SystemRow<Approval>> row = co_await approvals_.Get(std::move(id), deadline);
  if (!row.ok()) co_return row.status();
  co_return ApprovalOf(*std::move(row));
}

Task<absl::StatusOr<std::optional<RowEvent>>> ApprovalStore::EventOf(const Approval& approval,
                                                                     Deadline deadline) {
  const bool ends = approval.status > ApprovalStatus::kApproved && !approval.reported;
  if ((approval.version != 0 && !ends) || !node_.IsActive(Feature::kOrderTerms)) co_return std::nullopt;
  // Reading its entry tells this node the ledger's stored name.
  const LedgerKey entry{std::string(kBookOfLedgers), approval.ledger};
  const absl::StatusOr<AccountRead> read =
      co_await node_.Ask(&AccountService::ReadAccount, entry, ReadMode::kStrong, LogTime{}, deadline);
  if (!read.ok()) co_return read.status();
  co_return RowEvent{node_.service().AsRecorded({approval.ledger, {}, {}}).ledger,
                     ends ? EventType::kApprovalFinished : EventType::kApprovalRequested};
}

Task<absl::StatusOr<bool>> ApprovalStore::Write(Approval* approval, Deadline deadline) {
  absl::StatusOr<std::optional<RowEvent>> event = co_await EventOf(*approval, deadline);
  if (!event.ok()) co_return event.status();
  Approval row = *approval;
  row.event = *std::move(event);
  absl::StatusOr<bool> written =
      co_await approvals_.Put(ApprovalsOf(row.ledger) + row.id, row.version, row, deadline);
  if (written.value_or(false)) ++approval->version;
  co_return written;
}

Task<absl::StatusOr<ApprovalPage>> ApprovalStore::List(LedgerKey after, size_t limit, Deadline deadline) {
  const std::string prefix = ApprovalsOf(after.ledger);
  absl::StatusOr<SystemPage<Approval>> rows =
      co_await approvals_.List(prefix, prefix + after.id, limit, deadline);
  if (!rows.ok()) co_return rows.status();
  ApprovalPage page{{}, rows->has_more};
  for (SystemRow<Approval>& row : rows->rows) {
    absl::StatusOr<Approval> approval = ApprovalOf(std::move(row));
    if (!approval.ok()) co_return approval.status();
    page.approvals.push_back(*std::move(approval));
  }
  co_return page;
}

Task<absl::StatusOr<size_t>> ApprovalStore::CountPending(const Approval& next, Deadline deadline) {
  constexpr size_t kPageItems = 100;
  size_t pending = 0;
  for (LedgerKey after{next.ledger, ""};;) {
    const absl::StatusOr<ApprovalPage> page = co_await List(after, kPageItems, deadline);
    if (!page.ok()) co_return page.status();
    for (const Approval& one : page->approvals) {
      if (one.expires_us() <= next.asked.at_us) co_return pending;
      if (one.status == ApprovalStatus::kPending && one.asked.person == next.asked.person) ++pending;
      after.id = one.id;
    }
    if (!page->has_more) co_return pending;
  }
}

// The row of a digest holds its approval as that began. So whoever finds it can make the approval's own row, where a crash came between.
Task<absl::StatusOr<LatestApproval>> ApprovalStore::FindLatest(std::string digest, Deadline deadline) {
  const absl::StatusOr<SystemRow<Approval>> row = co_await approvals_.Get(LatestOf(digest), deadline);
  if (!row.ok()) co_return row.status();
  if (row->version == 0) co_return LatestApproval{};
  absl::StatusOr<Approval> begun = ApprovalOf(*row);
  if (!begun.ok()) co_return begun.status();
  const LedgerKey key{begun->ledger, begun->id};
  absl::StatusOr<Approval> approval = co_await Read(key, deadline);
  if (absl::IsNotFound(approval.status())) {
    begun->version = 0;
    const absl::StatusOr<bool> written = co_await Write(&*begun, deadline);
    if (!written.ok()) co_return written.status();
    if (*written) co_return LatestApproval{*std::move(begun), row->version};
    approval = co_await Read(key, deadline);
  }
  if (!approval.ok()) co_return approval.status();
  co_return LatestApproval{*std::move(approval), row->version};
}

Task<absl::StatusOr<bool>> ApprovalStore::Begin(Approval approval, const WaitingRequest& request,
                                                const LatestApproval& latest, Deadline deadline) {
  std::string bytes = request.Encode();
  approval.document = HashedRowId("", bytes);
  absl::Status stored = co_await rows_.PutBlob(PartsOf(approval), std::move(bytes), deadline);
  if (!stored.ok()) co_return stored;
  absl::StatusOr<bool> written =
      co_await approvals_.Put(LatestOf(approval.digest), latest.version, approval, deadline);
  co_return written;
}

Task<absl::StatusOr<WaitingRequest>> ApprovalStore::LoadRequest(const Approval& approval, Deadline deadline) {
  const absl::StatusOr<std::string> bytes = co_await rows_.GetBlob(PartsOf(approval), deadline);
  if (!bytes.ok()) co_return bytes.status();
  std::optional<WaitingRequest> request = WaitingRequest::Decode(*bytes);
  if (!request.has_value() || request->Meaning().hex() != approval.digest)
    co_return DamagedRowError(PartsOf(approval));
  co_return *std::move(request);
}

Task<absl::Status> ApprovalStore::RecordEnding(Approval* approval, Approval::Ending ending,
                                               Deadline deadline) {
  Approval ended = *approval;
  ended.status = ending.status < 400 ? ApprovalStatus::kDone : ApprovalStatus::kFailed;
  ended.ending = std::move(ending);
  const absl::StatusOr<bool> written = co_await Write(&ended, deadline);
  if (!written.ok()) co_return written.status();
  if (!*written) {
    const LedgerKey key{ended.ledger, ended.id};
    absl::StatusOr<Approval> by_another = co_await Read(key, deadline);
    if (!by_another.ok()) co_return by_another.status();
    ended = *std::move(by_another);
  }
  *approval = std::move(ended);
  if (approval->status == ApprovalStatus::kApproved) co_return absl::OkStatus();
  absl::Status removed = co_await RemoveDue(*approval, deadline);
  co_return removed;
}

Task<absl::StatusOr<bool>> ApprovalStore::AddDue(DueApproval due, Deadline deadline) {
  const auto rows = co_await due_.ListAll(kDue, deadline);
  if (!rows.ok()) co_return rows.status();
  const auto is_same = [&due](const DueApproval& one) {
    return one.key == due.key && one.version == due.version;
  };
  size_t of_ledger = 0;
  for (const auto& row : *rows) {
    for (const DueApproval& one : row.value.value_or(std::vector<DueApproval>())) {
      if (is_same(one)) co_return true;
      if (one.key.ledger == due.key.ledger) ++of_ledger;
    }
  }
  if (of_ledger >= kDueMax) co_return false;
  bool is_listed = false;
  const auto add = [&](std::vector<DueApproval>& all) {
    is_listed = std::ranges::any_of(all, is_same);
    if (is_listed || all.size() >= kDueMax) return false;
    all.push_back(due);
    is_listed = true;
    return true;
  };
  // An older release reads only the first row.
  for (size_t row = 0; !is_listed && (row == 0 || node_.IsActive(Feature::kOrderTerms)); ++row) {
    const absl::Status updated = co_await due_.Update(DueRow(row), add, deadline);
    if (!updated.ok()) co_return updated;
  }
  co_return is_listed;
}

Task<absl::Status> ApprovalStore::RemoveDue(const Approval& approval, Deadline deadline) {
  Check(approval.status != ApprovalStatus::kApproved, "what is approved stays due until it has ended");
  const auto is_over = [key = LedgerKey{approval.ledger, approval.id}, version = approval.version](
                           const DueApproval& due) { return due.key == key && due.version < version; };
  const auto remove = [&is_over](std::vector<DueApproval>& all) { return std::erase_if(all, is_over) > 0; };
  const auto rows = co_await due_.ListAll(kDue, deadline);
  if (!rows.ok()) co_return rows.status();
  for (const auto& row : *rows) {
    if (!row.value.has_value() || std::ranges::none_of(*row.value, is_over)) continue;
    const absl::Status updated = co_await due_.Update(row.id, remove, deadline);
    if (!updated.ok()) co_return updated;
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<std::vector<DueApproval>>> ApprovalStore::PeekDue(Deadline deadline) {
  std::vector<DueApproval> all;
  for (size_t number = 0;; ++number) {
    const absl::StatusOr<SystemRow<std::vector<DueApproval>>> row =
        co_await due_.Get(DueRow(number), deadline, ReadMode::kLocal);
    if (!row.ok()) co_return row.status();
    const std::optional<std::vector<DueApproval>>& listed = row->value;
    if (!listed.has_value()) co_return all;
    all.insert(all.end(), listed->begin(), listed->end());
  }
}

}  // namespace paxledger
