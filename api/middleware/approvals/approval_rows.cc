#include "api/middleware/approvals/approval_rows.h"

#include <algorithm>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "api/v1/common/access_rows.h"
#include "api/v1/common/ask_service.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr char kRules[] = "eyes:";
constexpr char kDue[] = "ask:due";
constexpr int kTries = 16;           // against others who write the same row
constexpr size_t kDueMax = 24;       // so many fit a row
constexpr size_t kPartBytes = 3000;  // likewise, in base 64

absl::Status Damaged() {
  return absl::DataLossError("an approval record is damaged or was written by a newer release");
}
absl::Status Contended() { return absl::UnavailableError("other requests kept writing the same record"); }

std::string ApprovalsOf(std::string_view ledger) { return HashedRowId("ask:a:", ledger) + ":"; }
std::string LatestOf(std::string_view digest) { return HashedRowId("ask:r:", digest); }
std::string PartsOf(const Approval& approval) { return absl::StrCat("ask:b:", approval.document, ":"); }
std::string NameOfDocument(std::string_view bytes) { return HashedRowId("", bytes); }

absl::StatusOr<Approval> ApprovalOf(const AccessRow& row) {
  if (row.version == 0) return absl::NotFoundError("no such approval");
  std::optional<Approval> approval = Approval::Decode(row.json);
  if (!approval.has_value()) return Damaged();
  approval->version = row.version;
  return *std::move(approval);
}

Task<absl::Status> StoreParts(ApiContext& context, std::string prefix, std::string bytes, Deadline deadline) {
  std::vector<OpenAccountRequest> parts;
  for (size_t at = 0; at < bytes.size(); at += kPartBytes) {
    OpenAccountRequest part{
        {std::string(kBookOfAccess), absl::StrCat(prefix, absl::Dec(parts.size(), absl::kZeroPad3))}, {}};
    part.spec.asset = EntryAsset(LedgerPlacement::kSpread);
    JsonFields(&part.spec.metadata).Text("part", absl::Base64Escape(bytes.substr(at, kPartBytes)));
    parts.push_back(std::move(part));
  }
  const absl::StatusOr<std::vector<OpenAccountResult>> results =
      co_await Ask(context, &LedgerService::OpenAccounts, std::move(parts), deadline);
  if (!results.ok()) co_return results.status();
  absl::Status status;
  for (const OpenAccountResult& result : *results) status.Update(result.failure);
  co_return status;
}

std::vector<DueApproval> DecodeDue(std::string_view json) {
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

Task<absl::StatusOr<KeptFourEyes>> ReadFourEyes(ApiContext& context, std::string ledger, Deadline deadline) {
  const absl::StatusOr<AccessRow> row =
      co_await ReadAccessRow(context, HashedRowId(kRules, ledger), deadline);
  if (!row.ok()) co_return row.status();
  std::optional<FourEyes> rules = row->version == 0 ? FourEyes{std::move(ledger)} : DecodeFourEyes(row->json);
  if (!rules.has_value()) co_return Damaged();
  co_return KeptFourEyes{*std::move(rules), row->version};
}

Task<absl::StatusOr<bool>> WriteFourEyes(ApiContext& context, KeptFourEyes kept, Deadline deadline) {
  return WriteAccessRow(
      context, {HashedRowId(kRules, kept.rules.ledger), kept.version, EncodeFourEyes(kept.rules)}, deadline);
}

Task<absl::StatusOr<bool>> KnowsFourEyes(ApiContext& context, Deadline deadline) {
  const absl::StatusOr<AccessRowPage> page = co_await ListAccessRows(context, kRules, "", 1, deadline);
  if (!page.ok()) co_return page.status();
  co_return !page->rows.empty();
}

Task<absl::StatusOr<std::vector<FourEyes>>> ListFourEyes(ApiContext& context, Deadline deadline) {
  std::vector<FourEyes> all;
  for (std::string after;;) {
    const absl::StatusOr<AccessRowPage> page =
        co_await ListAccessRows(context, kRules, after, limits::kPageItemsMax, deadline);
    if (!page.ok()) co_return page.status();
    for (const AccessRow& row : page->rows) {
      std::optional<FourEyes> rules = DecodeFourEyes(row.json);
      if (!rules.has_value()) co_return Damaged();
      if (rules->any()) all.push_back(*std::move(rules));
      after = row.id;
    }
    if (!page->has_more) co_return all;
  }
}

Task<absl::StatusOr<bool>> CountRefund(ApiContext& context, SmallRefund refund, Deadline deadline) {
  for (int i = 0; i < kTries; ++i) {
    absl::StatusOr<AccessRow> row =
        co_await ReadAccessRow(context, HashedRowId("ask:s:", refund.payment), deadline);
    if (!row.ok()) co_return row.status();
    std::optional<SmallRefunds> refunds = SmallRefunds::Decode(row->json);
    if (!refunds.has_value()) co_return Damaged();
    const SmallRefunds::Verdict verdict = refunds->Add(refund.name, refund.amount, refund.from);
    if (verdict != SmallRefunds::Verdict::kCounted)
      co_return verdict == SmallRefunds::Verdict::kCountedBefore;
    row->json = refunds->Encode();
    absl::StatusOr<bool> written = co_await WriteAccessRow(context, *std::move(row), deadline);
    if (!written.ok() || *written) co_return written;
  }
  co_return Contended();
}

Task<absl::StatusOr<Approval>> ReadApproval(ApiContext& context, LedgerKey key, Deadline deadline) {
  std::string id = ApprovalsOf(key.ledger) + key.id;
  if (!IsId(id)) co_return absl::NotFoundError("no such approval");
  const absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, std::move(id), deadline);
  if (!row.ok()) co_return row.status();
  co_return ApprovalOf(*row);
}

Task<absl::StatusOr<bool>> WriteApproval(ApiContext& context, Approval* approval, Deadline deadline) {
  AccessRow row{ApprovalsOf(approval->ledger) + approval->id, approval->version, approval->Encode()};
  absl::StatusOr<bool> written = co_await WriteAccessRow(context, std::move(row), deadline);
  if (written.value_or(false)) ++approval->version;
  co_return written;
}

Task<absl::StatusOr<ApprovalPage>> ListApprovals(ApiContext& context, LedgerKey after, size_t limit,
                                                 Deadline deadline) {
  const std::string prefix = ApprovalsOf(after.ledger);
  const absl::StatusOr<AccessRowPage> rows =
      co_await ListAccessRows(context, prefix, prefix + after.id, limit, deadline);
  if (!rows.ok()) co_return rows.status();
  ApprovalPage page{{}, rows->has_more};
  for (const AccessRow& row : rows->rows) {
    absl::StatusOr<Approval> approval = ApprovalOf(row);
    if (!approval.ok()) co_return approval.status();
    page.approvals.push_back(*std::move(approval));
  }
  co_return page;
}

// The row of a digest holds its approval as that began. So whoever finds it can make the approval's own row, where a crash came between.
Task<absl::StatusOr<LatestApproval>> FindLatestApproval(ApiContext& context, std::string digest,
                                                        Deadline deadline) {
  const absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, LatestOf(digest), deadline);
  if (!row.ok()) co_return row.status();
  if (row->version == 0) co_return LatestApproval{};
  absl::StatusOr<Approval> begun = ApprovalOf(*row);
  if (!begun.ok()) co_return begun.status();
  const LedgerKey key{begun->ledger, begun->id};
  absl::StatusOr<Approval> approval = co_await ReadApproval(context, key, deadline);
  if (absl::IsNotFound(approval.status())) {
    begun->version = 0;
    const absl::StatusOr<bool> written = co_await WriteApproval(context, &*begun, deadline);
    if (!written.ok()) co_return written.status();
    if (*written) co_return LatestApproval{*std::move(begun), row->version};
    approval = co_await ReadApproval(context, key, deadline);
  }
  if (!approval.ok()) co_return approval.status();
  co_return LatestApproval{*std::move(approval), row->version};
}

Task<absl::StatusOr<bool>> BeginApproval(ApiContext& context, Approval approval,
                                         const WaitingRequest& request, const LatestApproval& latest,
                                         Deadline deadline) {
  std::string bytes = request.Encode();
  approval.document = NameOfDocument(bytes);
  absl::Status stored = co_await StoreParts(context, PartsOf(approval), std::move(bytes), deadline);
  if (!stored.ok()) co_return stored;
  AccessRow row{LatestOf(approval.digest), latest.version, approval.Encode()};
  absl::StatusOr<bool> written = co_await WriteAccessRow(context, std::move(row), deadline);
  co_return written;
}

Task<absl::StatusOr<WaitingRequest>> LoadRequest(ApiContext& context, const Approval& approval,
                                                 Deadline deadline) {
  const absl::StatusOr<AccessRowPage> parts =
      co_await ListAccessRows(context, PartsOf(approval), "", limits::kPageItemsMax, deadline);
  if (!parts.ok()) co_return parts.status();
  std::string bytes;
  JsonDocument document;
  for (const AccessRow& row : parts->rows) {
    std::string part;
    if (!document.Parse(row.json).ok() ||
        !absl::Base64Unescape(ToAbsl(JsonMemberText(document.root(), "part")), &part))
      co_return Damaged();
    bytes += part;
  }
  std::optional<WaitingRequest> request = WaitingRequest::Decode(bytes);
  if (!request.has_value() || request->Meaning().hex() != approval.digest) co_return Damaged();
  co_return *std::move(request);
}

Task<absl::StatusOr<bool>> AddDue(ApiContext& context, DueApproval due, Deadline deadline) {
  for (int i = 0; i < kTries; ++i) {
    absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, kDue, deadline);
    if (!row.ok()) co_return row.status();
    std::vector<DueApproval> all = DecodeDue(row->json);
    for (const DueApproval& one : all) {
      if (one.key == due.key && one.version == due.version) co_return true;
    }
    if (all.size() >= kDueMax) co_return false;
    all.push_back(due);
    row->json = EncodeDue(all);
    absl::StatusOr<bool> written = co_await WriteAccessRow(context, *std::move(row), deadline);
    if (!written.ok() || *written) co_return written;
  }
  co_return Contended();
}

Task<absl::Status> RemoveDue(ApiContext& context, const Approval& approval, Deadline deadline) {
  Check(approval.status != ApprovalStatus::kApproved, "what is approved stays due until it has ended");
  const LedgerKey key{approval.ledger, approval.id};
  const auto is_over = [&](const DueApproval& due) {
    return due.key == key && due.version < approval.version;
  };
  for (int i = 0; i < kTries; ++i) {
    absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, kDue, deadline);
    if (!row.ok()) co_return row.status();
    std::vector<DueApproval> all = DecodeDue(row->json);
    if (std::erase_if(all, is_over) == 0) co_return absl::OkStatus();
    row->json = EncodeDue(all);
    const absl::StatusOr<bool> written = co_await WriteAccessRow(context, *std::move(row), deadline);
    if (!written.ok() || *written) co_return written.status();
  }
  co_return Contended();
}

Task<absl::StatusOr<std::vector<DueApproval>>> PeekDue(ApiContext& context, Deadline deadline) {
  const LedgerKey key{std::string(kBookOfAccess), kDue};
  const absl::StatusOr<AccountRead> read =
      co_await Ask(context, &LedgerService::ReadAccount, key, ReadMode::kLocal, LogTime{}, deadline);
  if (!read.ok()) co_return read.status();
  const std::optional<Account>& row = read->account;
  co_return row.has_value() ? DecodeDue(row->spec.metadata) : std::vector<DueApproval>();
}

HttpResponse InDoubtAt(std::string_view id, std::string_view location) {
  HttpResponse response;
  response.status = 202;
  response.AddHeader("Location", location);
  JsonFields(&response.body).Text("id", id).Text("status", "in_doubt");
  return response;
}

}  // namespace paxledger
