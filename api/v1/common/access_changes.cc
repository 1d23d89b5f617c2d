#include "api/v1/common/access_changes.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "api/v1/common/access_rows.h"
#include "api/v1/common/ask_service.h"
#include "base/json/json_fields.h"
#include "base/level.h"
#include "base/log.h"
#include "base/text/fields.h"
#include "cluster/settings.h"
#include "services/auth/keyring.h"
#include "txn/shard/limits.h"

namespace paxledger {

/// What `FollowAccess` keeps between its rounds.
struct AccessWatch {
  int64_t read_at_us = 0;  // when the last reading that succeeded was begun
};

namespace {

constexpr char kHead[] = "head";
constexpr char kRowsOfUses[] = "used:";
constexpr char kQuestion[] = "A";  // other questions to a door begin with a small number
constexpr int64_t kRoundUs = 1'000'000;
constexpr int64_t kEndingUs = int64_t{14} * 86'400'000'000;

/// The last change, and a list that has it.
struct Head {
  uint64_t version = 0;  // of the row
  std::optional<AccessChange> change{};
  std::shared_ptr<const AccessList> list{};

  uint64_t number() const { return change.has_value() ? change->number : 0; }
};

absl::Status NotUnderstood(const AccessRow& row) {
  return absl::DataLossError("the row " + row.id + " of the access list cannot be decoded");
}

Task<absl::StatusOr<std::vector<AccessRow>>> ListAll(ApiContext& context, std::string prefix,
                                                     Deadline deadline) {
  std::vector<AccessRow> rows;
  while (true) {
    const std::string after = rows.empty() ? "" : rows.back().id;
    absl::StatusOr<AccessRowPage> page =
        co_await ListAccessRows(context, prefix, after, limits::kPageItemsMax, deadline);
    if (!page.ok()) co_return page.status();
    std::ranges::move(page->rows, std::back_inserter(rows));
    if (!page->has_more) co_return rows;
  }
}

Task<absl::Status> TakeRows(ApiContext& context, AccessList* list, Deadline deadline) {
  for (const std::string_view prefix : {kRowsOfKeys, kRowsOfRefusals}) {
    const absl::StatusOr<std::vector<AccessRow>> rows =
        co_await ListAll(context, std::string(prefix), deadline);
    if (!rows.ok()) co_return rows.status();
    for (const AccessRow& row : *rows) {
      std::optional<AccessChange> change = DecodeAccessChange(row.json);
      if (!change.has_value()) co_return NotUnderstood(row);
      list->Take(*std::move(change));
    }
  }
  co_return absl::OkStatus();
}

/// `list` lacks nothing before `change`.
void InstallWith(Keyring& keyring, AccessList list, const std::optional<AccessChange>& change) {
  if (change.has_value()) {
    list.Take(*change);
    list.complete_through = change->number;
  }
  keyring.Install(std::make_shared<const AccessList>(std::move(list)));
}

Task<absl::StatusOr<Head>> ReadHead(ApiContext& context, Deadline deadline) {
  if (context.authenticator == nullptr) co_return absl::UnavailableError("this server has no access list");
  Keyring& keyring = context.authenticator->keyring();
  const int64_t asked_at_us = context.clock.MonotonicMicros();
  const absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, kHead, deadline);
  if (!row.ok()) co_return row.status();
  Head head{row->version};
  if (row->version != 0) {
    head.change = DecodeAccessChange(row->json);
    if (!head.change.has_value()) co_return NotUnderstood(*row);
  }
  const std::shared_ptr<const AccessList> had = keyring.list();
  if (had == nullptr || had->complete_through < head.number()) {
    AccessList list = had == nullptr ? AccessList() : *had;
    if (list.complete_through + 1 < head.number()) {
      absl::Status taken = co_await TakeRows(context, &list, deadline);
      if (!taken.ok()) co_return taken;
    }
    InstallWith(keyring, std::move(list), head.change);
  }
  keyring.Confirm(asked_at_us);
  head.list = keyring.list();
  co_return head;
}

/// Makes `next` the head. False: somebody else was first.
Task<absl::StatusOr<bool>> Succeed(ApiContext& context, Head head, AccessChange next, Deadline deadline) {
  if (head.change.has_value()) {
    const AccessChange last = *head.change;
    absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, last.row_id(), deadline);
    if (!row.ok()) co_return row.status();
    if (DecodeAccessChange(row->json).value_or(AccessChange()).number < last.number) {
      row->json = EncodeAccessChange(last);
      absl::StatusOr<bool> copied = co_await WriteAccessRow(context, *std::move(row), deadline);
      if (!copied.ok() || !*copied) co_return copied;
    }
  }
  AccessRow row{kHead, head.version, EncodeAccessChange(next)};
  absl::StatusOr<bool> written = co_await WriteAccessRow(context, std::move(row), deadline);
  if (written.ok() && *written) InstallWith(context.authenticator->keyring(), *head.list, next);
  co_return written;
}

LastUses UsesOf(const AccessRow& row) {
  LastUses uses;
  JsonDocument document;
  if (!document.Parse(row.json).ok() || !document.root().is_object()) return uses;
  const JsonValue root = document.root();
  for (auto at = root.begin(); at != root.end(); ++at) {
    const auto number = static_cast<uint32_t>(ParseUint64((*at).text()).value_or(0));
    uses[number] = static_cast<int64_t>(ParseUint64((*++at).raw()).value_or(0));
  }
  return uses;
}

/// One write for a proof and an hour in which it is used, whichever door is first.
Task<void> NoteUses(ApiContext& context, Deadline deadline) {
  const std::vector<std::shared_ptr<ProofUse>> unnoted = context.authenticator->keyring().UnnotedUses();
  for (const std::shared_ptr<ProofUse>& use : unnoted) {
    if (deadline.Passed(context.clock.MonotonicMicros())) co_return;
    const int64_t hour_us = use->hour_us;
    absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, RowOfUses(use->key), deadline);
    if (!row.ok()) co_return;
    LastUses uses = UsesOf(*row);
    if (uses[use->number] < hour_us) {
      uses[use->number] = hour_us;
      if (uses.size() > 2) uses.erase(uses.begin());
      row->json.clear();
      {
        JsonFields to(&row->json);
        for (const auto& [number, at_us] : uses) to.Number(std::to_string(number), at_us);
      }
      const absl::StatusOr<bool> written = co_await WriteAccessRow(context, *std::move(row), deadline);
      if (!written.ok() || !*written) continue;
    }
    use->noted_hour_us = hour_us;
  }
}

/// One shard without a majority must not stop the payments of all others.
Task<void> ConfirmByDoors(ApiContext& context) {
  Keyring& keyring = context.authenticator->keyring();
  const std::shared_ptr<const AccessList> list = keyring.list();
  if (list == nullptr) co_return;
  const int64_t asked_at_us = context.clock.MonotonicMicros();
  const absl::StatusOr<std::vector<NeighbourAnswer>> answers =
      co_await Ask(context, &LedgerService::AskNeighbours, std::string(kQuestion), std::optional<ReplicaId>(),
                   Deadline{asked_at_us + kRoundUs});
  if (!answers.ok()) co_return;
  const std::shared_ptr<const FleetView> fleet = FleetOf(context);
  std::vector<HeardAccess> doors{{fleet->self.data_centre, list->complete_through}};
  for (const NodeEntry& node : fleet->directory.nodes) {
    if (node.state != NodeState::kGone) doors.push_back({node.data_centre, std::nullopt});
  }
  for (const NeighbourAnswer& answer : *answers)
    doors.push_back({answer.data_centre, ParseUint64(answer.said.value_or(""))});
  if (DoorsConfirm(list->complete_through, doors)) keyring.Confirm(asked_at_us);
}

void SetGauges(ApiContext& context) {
  const int64_t now_us = context.clock.WallMicros();
  const std::vector<int64_t> ends = context.authenticator->keyring().Ends(now_us);
  context.metrics.gauge("paxledger_api_key_next_end_seconds")
      .Set(ends.empty() ? 0 : std::ranges::min(ends) / 1'000'000);
  context.metrics.gauge("paxledger_api_keys_ending")
      .Set(std::ranges::count_if(ends, [now_us](int64_t end_us) { return end_us - now_us <= kEndingUs; }));
  context.metrics.gauge("paxledger_access_unread_seconds")
      .Set((context.clock.MonotonicMicros() - context.access->read_at_us) / 1'000'000);
}

}  // namespace

Task<absl::StatusOr<std::shared_ptr<const AccessList>>> ReadAccessList(ApiContext& context,
                                                                       Deadline deadline) {
  absl::StatusOr<Head> head = co_await ReadHead(context, deadline);
  if (!head.ok()) co_return head.status();
  co_return std::move(head->list);
}

Task<HttpResponse> ChangeAccess(ApiContext& context, Call call,
                                std::function<AccessDecision(const AccessList&)> decide) {
  do {
    absl::StatusOr<Head> head = co_await ReadHead(context, call.deadline);
    if (!head.ok()) co_return ReadProblem(head.status(), ApiCode::kKeyNotFound, call.path);
    AccessDecision decision = decide(*head->list);
    if (!decision.record.has_value()) co_return std::move(decision.answer);
    const AccessChange next{head->number() + 1, *std::move(decision.record)};
    const absl::StatusOr<bool> written = co_await Succeed(context, *std::move(head), next, call.deadline);
    if (!written.ok()) co_return UnknownOutcome(call.path);
    if (!*written) continue;
    const KeyRecord* key = std::get_if<KeyRecord>(&next.record);
    Log(LogLevel::kInfo, "access", decision.deed)
        .With("of", key != nullptr ? key->name : std::get<TokenRefusal>(next.record).value)
        .With("key", call.permit.key_name)
        .With("request_id", call.request_id);
    co_return std::move(decision.answer);
  } while (!call.deadline.Passed(context.clock.MonotonicMicros()));
  co_return ProblemAt(
      ApiCode::kContended, call.path,
      "other requests changed keys at the same time; this attempt had no effect. Retry the same request");
}

std::string RowOfUses(std::string_view key) { return HashedRowId(kRowsOfUses, key); }

Task<absl::StatusOr<LastUses>> ReadLastUses(ApiContext& context, std::string key, Deadline deadline) {
  const absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, RowOfUses(key), deadline);
  if (!row.ok()) co_return row.status();
  co_return UsesOf(*row);
}

Task<absl::StatusOr<std::map<std::string, LastUses>>> ListLastUses(ApiContext& context, Deadline deadline) {
  const absl::StatusOr<std::vector<AccessRow>> rows = co_await ListAll(context, kRowsOfUses, deadline);
  if (!rows.ok()) co_return rows.status();
  std::map<std::string, LastUses> uses;
  for (const AccessRow& row : *rows) uses[row.id] = UsesOf(row);
  co_return uses;
}

std::optional<std::string> AnswerAboutAccess(const ApiContext& context, std::string_view question) {
  if (question != kQuestion) return std::nullopt;
  if (context.authenticator == nullptr) return "";
  const std::shared_ptr<const AccessList> list = context.authenticator->keyring().list();
  return list == nullptr ? "" : std::to_string(list->complete_through);
}

Task<int64_t> FollowAccess(ApiContext& context) {
  if (context.authenticator == nullptr) co_return kRoundUs;
  Keyring& keyring = context.authenticator->keyring();
  const int64_t began_us = context.clock.MonotonicMicros();
  if (context.access == nullptr) context.access = std::make_shared<AccessWatch>(AccessWatch{began_us});
  const std::shared_ptr<const FleetView> fleet = context.service.fleet();
  // A node that starts does not know the level yet.
  if (fleet != nullptr && fleet->directory.nodes.empty()) co_return kRoundUs / 20;
  if (fleet == nullptr || fleet->directory.level < kLevelOfAccess) {
    // No other door can have changed anything.
    keyring.Confirm(began_us);
    context.access->read_at_us = began_us;
  } else {
    if (keyring.list() == nullptr) keyring.WithdrawConfirmation();
    const absl::StatusOr<Head> head = co_await ReadHead(context, Deadline{began_us + 3 * kRoundUs});
    if (head.ok()) {
      context.access->read_at_us = began_us;
      if (!context.origin.drill) co_await NoteUses(context, Deadline{began_us + kRoundUs});
    } else if (!absl::IsCancelled(head.status()) && !absl::IsDataLoss(head.status())) {
      co_await ConfirmByDoors(context);
    }
  }
  SetGauges(context);
  co_return std::max(kRoundUs / 20, began_us + kRoundUs - context.clock.MonotonicMicros());
}

}  // namespace paxledger
