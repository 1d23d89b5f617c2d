#include "backup/replay/recorded_changes.h"

#include <algorithm>
#include <map>

#include "absl/strings/str_cat.h"
#include "backup/replay/replayed_ledgers.h"
#include "ledger/formats/request_fields.h"
#include "txn/shard/annotation_record.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/entry_row.h"

namespace paxledger::backup {

namespace {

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

std::string LedgerSettingsJson(const LedgerRules& rules) {
  std::string json;
  {
    JsonFields to(&json);
    AddLedgerSettings(to, rules);
  }
  return json;
}

class ChangeCollector {
 public:
  using Kind = RecordedChange::Kind;

  ChangeCollector(Replayer& replayed, const std::string& ledger) : replayed_(replayed), ledger_(ledger) {}

  void AddCreation() {
    const bool is_sandbox = GenerationOfSandbox(replayed_, ledger_) != 0;
    const Account* entry = replayed_.FindAccount({std::string(kBookOfLedgers), ledger_});
    if (entry == nullptr) return;
    JsonFields to(&changes_.emplace_back(RecordedChange{Kind::kLedger, entry->opened_at.value}).after);
    to.Text("id", ledger_).Flag("sandbox", is_sandbox);
    if (is_sandbox) return;
    to.Text("placement", PlacementOf(entry->spec) == LedgerPlacement::kSpread ? "spread" : "together");
    if (!entry->spec.metadata.empty()) to.Json("metadata", entry->spec.metadata);
  }

  absl::Status AddShard(ShardId shard) {
    LogTime at;
    for (LogIndex index{1}; index <= replayed_.machine(shard).applied(); index = Next(index)) {
      const absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(replayed_.ReadValue(shard, index));
      if (!entry.ok()) return entry.status();
      bool has_change = false;
      at = entry->ForEachCommand(
          [&](const CommandView& command) { has_change = has_change || IsChange(command); }, at);
      if (!has_change) continue;
      const absl::StatusOr<std::string> bytes = replayed_.machine(shard).ReadEntryRow(index);
      if (!bytes.ok()) return bytes.status();
      const absl::StatusOr<EntryRow> row = bytes->empty() ? EntryRow() : DecodeEntryRow(index, *bytes);
      if (!row.ok()) return row.status();
      entry->ForEachCommand([&](const CommandView& command) {
        if (!IsChange(command)) return;
        const bool is_listed = std::ranges::count(row->changes, command.position) > 0;
        if (const std::optional<AnnotationRecord> record = AnnotationWrittenBy(command)) {
          // The first opening takes effect, and the row lists the changes that do.
          if (record->version == 1 ? !annotations_.contains(record->transaction.id) : is_listed)
            AddAnnotations(*record, at);
          return;
        }
        if (command.kind == CommandKind::kSetRules) AddRules(shard, command, at);
        if (command.kind == CommandKind::kOpenAccount && !is_listed) AddOpening(command, at);
        if (command.kind == CommandKind::kChangeAccount && is_listed) AddAccountChange(command, at);
      });
    }
    return absl::OkStatus();
  }

  std::vector<RecordedChange> Take() {
    std::ranges::sort(changes_, {}, [](const RecordedChange& one) {
      return std::tie(one.at_us, one.kind, one.subject, one.version);
    });
    return std::move(changes_);
  }

 private:
  bool IsChange(const CommandView& command) {
    if (command.kind < CommandKind::kOpenAccount || command.kind > CommandKind::kSetRules) return false;
    const std::optional<AnnotationRecord> record = AnnotationWrittenBy(command);
    const std::string_view stored = record.has_value() ? record->transaction.ledger : command.ledger;
    return ClientsName(stored) == ledger_ && !IsEmptied(replayed_, stored);
  }

  void AddAnnotations(const AnnotationRecord& record, LogTime at) {
    std::string& latest =
        annotations_.try_emplace(record.transaction.id, R"({"annotations":{}})").first->second;
    const std::string after = absl::StrCat(R"({"annotations":)", record.annotations, "}");
    changes_.push_back({Kind::kAnnotations, at.value, record.transaction.id, record.version, latest, after});
    latest = after;
  }

  void AddOpening(const CommandView& command, LogTime at) {
    const std::string id(command.id);
    const Account* account = replayed_.FindAccount({std::string(command.ledger), id});
    if (account == nullptr || account->opened_at != at || accounts_.contains(id)) return;
    Account opened;
    opened.spec = command.spec;
    accounts_[id] = SettingsOf(opened);
    changes_.push_back({.kind = Kind::kOpening, .at_us = at.value, .subject = id, .spec = command.spec});
  }

  void AddAccountChange(const CommandView& command, LogTime at) {
    const std::string id(command.id);
    // The limit of an account that the chart opened is not known here.
    const std::string before =
        accounts_.contains(id) ? AccountSettingsJson(accounts_[id]) : R"({"frozen":"none","status":"open"})";
    const std::string& sealed = command.settings.extras->personal.sealed;
    changes_.push_back({Kind::kAccount,
                        at.value,
                        id,
                        command.version + 1,
                        before,
                        AccountSettingsJson(command.settings),
                        {},
                        !sealed.empty() && sealed != accounts_[id].extras->personal.sealed});
    accounts_[id] = command.settings;
  }

  void AddRules(ShardId shard, const CommandView& command, LogTime at) {
    const LedgerRules& rules = *command.rules;
    if (shard != ShardOfRules(command.ledger, replayed_.shards()) ||
        !RulesTakeEffect(rules_, rules, at, shard, shard))
      return;
    if (LedgerSettingsJson(rules) != LedgerSettingsJson(rules_))
      changes_.push_back({Kind::kSettings, at.value, "", rules.version, LedgerSettingsJson(rules_),
                          LedgerSettingsJson(rules)});
    if (rules.chart_version != rules_.chart_version) {
      changes_.push_back({Kind::kChart, at.value, "", rules.chart_version});
      JsonFields chart(&changes_.back().after);
      AddChartFields(chart, rules.chart);
    }
    if (rules.closed_through.has_value() && rules.closed_through != rules_.closed_through) {
      changes_.push_back({Kind::kPeriod, at.value, DateText(*rules.closed_through)});
      JsonFields(&changes_.back().after).Text("through", changes_.back().subject);
    }
    rules_ = rules;
  }

  Replayer& replayed_;
  const std::string& ledger_;
  LedgerRules rules_;
  std::map<std::string, AccountSettings> accounts_;
  std::map<std::string, std::string> annotations_;  // by transaction: `after` of its last change
  std::vector<RecordedChange> changes_;
};

}  // namespace

std::string_view RecordedChange::kind_name() const {
  constexpr std::string_view kNames[] = {"create_ledger",  "change_ledger", "set_chart", "open_account",
                                         "change_account", "close_period",  "annotate"};
  return kNames[static_cast<size_t>(kind)];
}

std::string RecordedChange::id() const {
  return absl::StrCat("!/", ToAbsl(kind_name()), subject.empty() ? "" : "/", subject,
                      version == 0 ? "" : absl::StrCat("/", version));
}

absl::StatusOr<std::vector<RecordedChange>> ChangesOf(Replayer& replayed, const std::string& ledger) {
  ChangeCollector collector(replayed, ledger);
  collector.AddCreation();
  for (ShardId shard; shard.value < replayed.shards(); ++shard.value) {
    if (absl::Status added = collector.AddShard(shard); !added.ok()) return added;
  }
  return collector.Take();
}

}  // namespace paxledger::backup
