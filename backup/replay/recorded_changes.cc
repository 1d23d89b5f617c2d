#include "backup/replay/recorded_changes.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "absl/container/flat_hash_set.h"
#include "absl/strings/str_cat.h"
#include "backup/replay/control_changes.h"
#include "backup/replay/replayed_ledgers.h"
#include "base/text/fields.h"
#include "ledger/formats/request_fields.h"
#include "txn/shard/annotation_record.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/ledger_entry.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/entry_row.h"

namespace paxledger::backup {

namespace {

constexpr std::string_view kErasureLedger = "!forgotten";

std::string ChartJson(const Chart& chart) {
  std::string json;
  {
    JsonFields to(&json);
    AddChartFields(to, chart);
  }
  return json;
}

class ChangeCollector {
 public:
  using Kind = RecordedChange::Kind;

  ChangeCollector(Replayer& replayed, std::optional<int64_t> after_us,
                  absl::FunctionRef<void(RecordedChange)> take)
      : replayed_(replayed), after_us_(after_us), take_(take), controls_(after_us) {}
  /// See `ForEachChangeToCopy`.
  ChangeCollector(Replayer& replayed, const std::string& copied, absl::FunctionRef<void(RecordedChange)> take)
      : replayed_(replayed),
        after_us_(0),
        copied_(copied),
        take_(take),
        controls_(ControlHistory::InForce(copied)) {}

  absl::Status Run() {
    for (ShardId shard; shard.value < replayed_.shards(); ++shard.value) {
      if (absl::Status added = AddShard(shard); !added.ok()) return added;
    }
    std::ranges::for_each(controls_.Take(), take_);
    return absl::OkStatus();
  }

 private:
  bool IsLeftOut(std::string_view stored_ledger) const {
    return !copied_.empty() && !IsSystemLedger(stored_ledger) && ClientsName(stored_ledger) != copied_;
  }

  absl::Status AddShard(ShardId shard) {
    shard_ = shard;
    at_ = {};
    for (index_ = LogIndex{1}; index_ <= replayed_.machine(shard).applied(); index_ = Next(index_)) {
      const absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(replayed_.ReadValue(shard, index_));
      if (!entry.ok()) return entry.status();
      const absl::StatusOr<std::string> bytes = replayed_.machine(shard).ReadEntryRow(index_);
      if (!bytes.ok()) return bytes.status();
      const absl::StatusOr<EntryRow> row = bytes->empty() ? EntryRow() : DecodeEntryRow(index_, *bytes);
      if (!row.ok()) return row.status();
      AddEntry(*entry, *row);
    }
    return absl::OkStatus();
  }

  void AddEntry(const DecodedEntry& entry, const EntryRow& row) {
    absl::flat_hash_set<uint32_t> committed;
    for (const PostedTransaction& posted : row.transactions) {
      if (posted.body_at == index_) committed.insert(posted.command);
    }
    std::vector<uint32_t> positions;
    at_ = entry.ForEachCommand(
        [&](const CommandView& command) {
          if (IsChange(command) || (MayEndId(command) && !committed.contains(command.position)))
            positions.push_back(command.position);
        },
        at_);
    ids_of_entry_.clear();
    const absl::flat_hash_set<uint32_t> listed(row.changes.begin(), row.changes.end());
    CommandView command;
    for (const uint32_t position : positions) {
      if (!entry.Read(position, &command) || IsLeftOut(command.ledger) ||
          IsEmptied(replayed_, command.ledger))
        continue;
      // The row lists the changes that took effect, and the openings that did not.
      if (!IsChange(command)) {
        AddUnbookedId(command);
      } else if (command.kind == CommandKind::kSetRules) {
        AddRules(command);
      } else if (command.kind == CommandKind::kChangeAccount
                     ? listed.contains(position)
                     : !listed.contains(position) && IsFirstOpening(command)) {
        AddWrite(command);
      }
    }
  }

  static bool IsChange(const CommandView& command) {
    return command.kind >= CommandKind::kOpenAccount && command.kind <= CommandKind::kSetRules;
  }

  static bool MayEndId(const CommandView& command) {
    if (command.kind == CommandKind::kResolve) return command.attempt == kCancellationAttempt;
    return command.kind == CommandKind::kExecute ||
           (command.kind == CommandKind::kFinish && command.decision.kind == DecisionKind::kRefused);
  }

  bool IsFirstOpening(const CommandView& command) {
    LedgerKey key{std::string(command.ledger), std::string(command.id)};
    const Account* account = replayed_.machine(shard_).FindAccount(key);
    return account != nullptr && account->opened_at == at_ &&
           ids_of_entry_.emplace(KeyKind::kAccount, std::move(key)).second;
  }

  void Emit(std::string_view stored_ledger, RecordedChange change) {
    if (at_.value <= after_us_.value_or(0) || IsSystemLedger(stored_ledger) || IsLeftOut(stored_ledger))
      return;
    change.ledger = ClientsName(stored_ledger);
    change.at_us = at_.value;
    take_(std::move(change));
  }

  void AddUnbookedId(const CommandView& command) {
    const LedgerKey key{std::string(command.ledger), std::string(command.id)};
    // The cluster must stay free to try a scheduled transfer again.
    if (at_.value <= after_us_.value_or(0) || !IsLongId(key.id) || IsIdOfScheduledPayment(key.id) ||
        shard_ != ShardOfTransaction(key.ledger, key.id, replayed_.shards()))
      return;
    const std::vector<TransactionRecord> records = replayed_.machine(shard_).FindTransaction(key);
    if (records.empty() || records.front().conflict || records.front().of.digest != command.digest) return;
    const TransactionRecord& record = records.front();
    const bool is_cancelled = command.kind == CommandKind::kResolve;
    const bool is_declined = record.decision.value_or(Decision{}).kind == DecisionKind::kRefused &&
                             (command.kind == CommandKind::kFinish || record.body_at == index_);
    if ((!is_cancelled && !is_declined) || !ids_of_entry_.emplace(KeyKind::kTransaction, key).second) return;
    Emit(key.ledger, {.kind = is_cancelled ? Kind::kCancelledId : Kind::kDeclinedId,
                      .subject = key.id,
                      .effect = is_cancelled ? "a late request can be booked: cancel the id" : ""});
  }

  void AddWrite(const CommandView& command) {
    const bool is_opening = command.kind == CommandKind::kOpenAccount;
    if (const std::optional<AnnotationRecord> record = AnnotationWrittenBy(command))
      return AddAnnotations(*record);
    if (command.ledger == kBookOfLedgers && is_opening) return AddCreation(command);
    if (!IsSystemLedger(command.ledger)) {
      if (copied_.empty()) is_opening ? AddOpening(command) : AddAccountChange(command);
      return;
    }
    LedgerKey row{std::string(ClientsName(command.ledger)), std::string(command.id)};
    const std::string& value = is_opening ? command.spec.metadata : command.settings.metadata;
    if (copied_.empty() || row.ledger != kErasureLedger)
      return controls_.Add(std::move(row), at_.value, value);
    // An erasure is final, so it need not wait for the end.
    ControlHistory erasure = ControlHistory::InForce(copied_);
    erasure.Add(std::move(row), at_.value, value);
    std::ranges::for_each(erasure.Take(), take_);
  }

  void AddCreation(const CommandView& command) {
    const bool is_sandbox = GenerationOfSandbox(replayed_, command.id) != 0;
    RecordedChange change{Kind::kLedger};
    {
      JsonFields to(&change.after);
      to.Text("id", command.id).Flag("sandbox", is_sandbox);
      if (!is_sandbox)
        to.Text("placement", PlacementOf(command.spec) == LedgerPlacement::kSpread ? "spread" : "together");
      // An order with sources can span ledgers only if they share a shard.
      if (const auto shard = ShardOfLedger(command.id, command.spec, replayed_.shards());
          shard && !is_sandbox)
        to.Number("shard", shard->value);
      if (!command.spec.metadata.empty()) to.Json("metadata", command.spec.metadata);
    }
    change.effect = "the ledger is missing: resend it";
    Emit(command.id, std::move(change));
  }

  void AddAnnotations(const AnnotationRecord& record) {
    if (IsEmptied(replayed_, record.transaction.ledger)) return;
    const std::string after = absl::StrCat(R"({"annotations":)", record.annotations, "}");
    std::string before;
    if (copied_.empty())
      before = std::exchange(
          annotations_.try_emplace(record.transaction, R"({"annotations":{}})").first->second, after);
    Emit(record.transaction.ledger, {.kind = Kind::kAnnotations,
                                     .subject = record.transaction.id,
                                     .version = record.version,
                                     .before = std::move(before),
                                     .after = after});
  }

  void AddOpening(const CommandView& command) {
    const LedgerKey key{std::string(command.ledger), std::string(command.id)};
    Account opened;
    opened.spec = command.spec;
    if (replayed_.machine(shard_).FindAccount(key)->version > 1) accounts_[key] = SettingsOf(opened);
    Emit(key.ledger, {.kind = Kind::kOpening, .subject = key.id, .spec = command.spec});
  }

  void AddAccountChange(const CommandView& command) {
    const LedgerKey key{std::string(command.ledger), std::string(command.id)};
    // The limit of an account that the chart opened is not known here.
    std::string before = accounts_.contains(key) ? AccountSettingsJson(accounts_[key])
                                                 : R"({"frozen":"none","status":"open"})";
    const std::string& sealed = command.settings.extras->personal.sealed;
    Emit(key.ledger,
         {.kind = Kind::kAccount,
          .subject = key.id,
          .version = command.version + 1,
          .before = std::move(before),
          .after = AccountSettingsJson(command.settings),
          .has_personal_data = !sealed.empty() && sealed != accounts_[key].extras->personal.sealed,
          .is_forced = command.new_limit == NewLimit::kForced});
    accounts_[key] = command.settings;
  }

  void AddRules(const CommandView& command) {
    if (shard_ != ShardOfRules(command.ledger, replayed_.shards())) return;
    const LedgerRules& rules = *command.rules;
    LedgerRules& before = rules_[std::string(command.ledger)];
    if (!RulesTakeEffect(before, rules, at_, shard_, shard_)) return;
    if (LedgerSettingsJson(rules) != LedgerSettingsJson(before)) {
      Emit(command.ledger, {.kind = Kind::kSettings,
                            .version = rules.version,
                            .before = LedgerSettingsJson(before),
                            .after = LedgerSettingsJson(rules)});
    }
    if (rules.chart_version != before.chart_version) {
      Emit(command.ledger, {.kind = Kind::kChart,
                            .version = rules.chart_version,
                            .before = before.chart_version == 0 ? "" : ChartJson(before.chart),
                            .after = ChartJson(rules.chart)});
    }
    if (rules.closed_through.has_value() && rules.closed_through != before.closed_through) {
      RecordedChange change{.kind = Kind::kPeriod, .subject = DateText(*rules.closed_through)};
      JsonFields(&change.after).Text("through", change.subject);
      Emit(command.ledger, std::move(change));
    }
    before = rules;
  }

  Replayer& replayed_;
  const std::optional<int64_t> after_us_;
  const std::string copied_;  // empty: all changes of all ledgers are wanted
  const absl::FunctionRef<void(RecordedChange)> take_;
  ControlHistory controls_;
  // Of the entry that is being read.
  ShardId shard_;
  LogIndex index_;
  LogTime at_;
  std::set<std::pair<KeyKind, LedgerKey>> ids_of_entry_;  // an entry can have a command twice
  // The latest states, by stored names.
  std::map<std::string, LedgerRules> rules_;
  std::map<LedgerKey, AccountSettings> accounts_;  // only those that change
  std::map<LedgerKey, std::string> annotations_;
};

}  // namespace

std::string LedgerSettingsJson(const LedgerRules& rules) {
  std::string json;
  {
    JsonFields to(&json);
    AddLedgerSettings(to, rules);
  }
  return json;
}

std::string AccountSettingsJson(const AccountSettings& settings) {
  constexpr std::string_view kFrozen[] = {"none", "debits", "credits", "both"};
  std::string json;
  {
    JsonFields to(&json);
    to.Text("limit", NameOfLimitRule(settings.limit)).Amount("overdraft", settings.overdraft);
    to.Text("frozen", kFrozen[static_cast<size_t>(settings.frozen)])
        .Text("status", settings.closed ? "closed" : "open");
    if (!settings.metadata.empty()) to.Json("metadata", settings.metadata);
    AddRequestedExtras(to, *settings.extras);
  }
  return json;
}

absl::Status ForEachChange(Replayer& replayed, std::optional<int64_t> after_us,
                           absl::FunctionRef<void(RecordedChange)> take) {
  return ChangeCollector(replayed, after_us, take).Run();
}

absl::Status ForEachChangeToCopy(Replayer& replayed, const std::string& ledger,
                                 absl::FunctionRef<void(RecordedChange)> take) {
  return ChangeCollector(replayed, ledger, take).Run();
}

absl::StatusOr<std::vector<RecordedChange>> ChangesOf(
    Replayer& replayed, std::optional<int64_t> after_us,
    absl::FunctionRef<bool(const RecordedChange&)> is_wanted) {
  std::vector<RecordedChange> changes;
  std::set<LedgerKey> ended_ids;  // several nodes can finish one transaction, in different entries
  absl::Status read = ForEachChange(replayed, after_us, [&](RecordedChange change) {
    const bool ends_id =
        change.kind == RecordedChange::Kind::kDeclinedId || change.kind == RecordedChange::Kind::kCancelledId;
    if (is_wanted(change) && (!ends_id || ended_ids.insert({change.ledger, change.subject}).second))
      changes.push_back(std::move(change));
  });
  if (!read.ok()) return read;
  std::ranges::sort(changes, {}, [](const RecordedChange& one) {
    return std::tie(one.at_us, one.kind, one.ledger, one.subject, one.version);
  });
  return changes;
}

}  // namespace paxledger::backup
