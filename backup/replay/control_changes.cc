#include "backup/replay/control_changes.h"

#include <algorithm>
#include <boost/json/object.hpp>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "base/json/json_objects.h"
#include "base/json/json_time.h"
#include "ledger/formats/shard_names.h"
#include "services/approvals/approval.h"
#include "services/approvals/four_eyes.h"
#include "services/auth/access_list.h"
#include "services/ledgers/ledger_status.h"
#include "services/settings/settings_saver.h"
#include "services/webhooks/records.h"

namespace paxledger::backup {

namespace {

using ControlKind = RecordedChange::Kind;
using Controls = std::vector<RecordedChange>;

struct RowStates {
  const LedgerKey& row;
  std::string_view before;  // empty: the row did not exist
  std::string_view after;
};

RecordedChange ByHand(std::string_view name, std::string_view ledger, std::string subject,
                      std::string effect) {
  return {.kind = ControlKind::kByHand,
          .ledger = std::string(ClientsName(ledger)),
          .subject = std::move(subject),
          .name = name,
          .effect = std::move(effect)};
}

/// `fields`: what the resend needs to repeat it.
RecordedChange Repeated(ControlKind kind, std::string_view ledger, std::string subject, std::string effect,
                        std::string fields = "") {
  return {.kind = kind,
          .ledger = std::string(ClientsName(ledger)),
          .subject = std::move(subject),
          .after = std::move(fields),
          .effect = std::move(effect)};
}

Controls UnknownRow(const RowStates& states) {
  return {ByHand("unknown_row", "", absl::StrCat(states.row.ledger, "/", states.row.id),
                 "this release cannot read the row: use the release that wrote it")};
}

boost::json::object MembersOf(std::string_view json) {
  return ParseJsonObject(json).value_or(boost::json::object());
}

std::string TimeJson(std::string_view name, int64_t at_us) {
  std::string json;
  {
    JsonFields to(&json);
    AddTime(to, name, at_us);
  }
  return json;
}

template <class Record>
std::optional<Record> AccessRecordOf(std::string_view json) {
  const std::optional<AccessChange> change = DecodeAccessChange(json);
  const Record* record = change.has_value() ? std::get_if<Record>(&change->record) : nullptr;
  return record == nullptr ? std::nullopt : std::optional(*record);
}

std::string LedgerOf(const KeyRecord& key) {
  return key.ledgers.size() == 1 && !key.ledgers.front().ends_with('*') ? key.ledgers.front() : "";
}

Controls CompareKey(const RowStates& states) {
  const std::optional<KeyRecord> key = AccessRecordOf<KeyRecord>(states.after);
  if (!key.has_value()) return UnknownRow(states);
  std::optional<KeyRecord> earlier = AccessRecordOf<KeyRecord>(states.before);
  if (earlier.has_value() && earlier->revoked_at_us != 0) earlier.reset();
  const bool is_new = !earlier.has_value() || earlier->made_at_us != key->made_at_us;
  Controls found;
  if (earlier.has_value() && (is_new || key->revoked_at_us != 0)) {
    found.push_back(Repeated(ControlKind::kKeyRevoked, LedgerOf(*earlier), key->name,
                             "the key works again: revoke it", TimeJson("made_at", earlier->made_at_us)));
  }
  if (key->revoked_at_us != 0) return found;
  if (is_new) {
    found.push_back(ByHand("create_key", LedgerOf(*key), key->name, "the key is missing: create it again"));
  } else if (*key != *earlier) {
    found.push_back(
        ByHand("rotate_key", LedgerOf(*key), key->name, "only the old secret works: rotate the key"));
  }
  return found;
}

Controls CompareTokenBlock(const RowStates& states) {
  const std::optional<TokenRefusal> block = AccessRecordOf<TokenRefusal>(states.after);
  if (!block.has_value()) return UnknownRow(states);
  const std::optional<TokenRefusal> earlier = AccessRecordOf<TokenRefusal>(states.before);
  if (earlier == block) return {};
  std::string tokens = absl::StrCat(block->issuer, " ", block->claim, "=", block->value);
  const auto end_of = [](const TokenRefusal& one) { return one.until_us == 0 ? INT64_MAX : one.until_us; };
  if (earlier.has_value() && end_of(*block) < end_of(*earlier))
    return {
        ByHand("unblock_token", "", std::move(tokens), "the block lasts longer: shorten or lift it again")};
  std::string body;
  {
    JsonFields to(&body);
    to.Text("issuer", block->issuer).Text("claim", block->claim).Text("value", block->value);
    AddTime(to, "until", block->until_us);
  }
  return {
      Repeated(ControlKind::kTokenBlock, "", std::move(tokens), "the tokens work again: block them", body)};
}

Controls CompareApprovalRules(const RowStates& states) {
  const std::optional<FourEyes> rules = DecodeFourEyes(states.after);
  if (!rules.has_value()) return UnknownRow(states);
  const FourEyes earlier = DecodeFourEyes(states.before).value_or(FourEyes{rules->ledger});
  if (earlier == *rules) return {};
  if (!earlier.any()) {
    return {Repeated(ControlKind::kApprovalRules, rules->ledger, "", "nothing needs approval: set the rules",
                     std::string(states.after))};
  }
  // Rules that exist change only with a second person's approval.
  if (!rules->any())
    return {
        ByHand("remove_approval_rules", rules->ledger, "", "the approval rules apply again: remove them")};
  return {ByHand("change_approval_rules", rules->ledger, "",
                 absl::StrCat("the earlier approval rules apply: change them to ", ToAbsl(states.after)))};
}

Controls CompareApproval(const RowStates& states) {
  const std::optional<Approval> approval = Approval::Decode(states.after);
  if (!approval.has_value()) return UnknownRow(states);
  const std::optional<Approval> earlier = Approval::Decode(states.before);
  if (earlier.has_value() &&
      (earlier->status != ApprovalStatus::kPending || approval->status == ApprovalStatus::kPending))
    return {};
  const std::string request = absl::StrCat(approval->method, " ", approval->path);
  const bool has_no_effect =
      approval->status == ApprovalStatus::kDeclined || approval->status == ApprovalStatus::kFailed;
  if (has_no_effect && !earlier.has_value()) return {};
  if (has_no_effect) {
    std::string body;
    JsonFields(&body).Text("digest", approval->digest).TextIfAny("remark", approval->decided.remark);
    return {Repeated(ControlKind::kApprovalDeclined, approval->ledger, approval->id,
                     absl::StrCat("the approval of ", request, " is pending again: decline it"), body)};
  }
  if (approval->status == ApprovalStatus::kPending) {
    return {ByHand("request_approval", approval->ledger, approval->id,
                   absl::StrCat("the pending approval of ", request, " is missing: ask again"))};
  }
  return {ByHand("approve", approval->ledger, approval->id,
                 absl::StrCat("the approval of ", request,
                              earlier.has_value() ? " is pending again: approve it"
                                                  : " is missing: unless it was resent, ask again"))};
}

Controls CompareWebhook(const RowStates& states) {
  const std::optional<Subscription> hook = DecodeSubscription(states.after);
  if (!hook.has_value()) return UnknownRow(states);
  std::optional<Subscription> earlier = DecodeSubscription(states.before);
  if (earlier.has_value() && earlier->has_ended()) earlier.reset();
  const bool is_new = !earlier.has_value() || earlier->created_us != hook->created_us;
  Controls found;
  if (earlier.has_value() && (is_new || hook->has_ended())) {
    found.push_back(Repeated(ControlKind::kWebhookEnded, hook->ledger, hook->id,
                             "the webhook delivers again: end it",
                             TimeJson("created_at", earlier->created_us)));
  }
  if (hook->has_ended()) return found;
  const auto settings = [](const Subscription& one) {
    return std::tie(one.url, one.status, one.unordered, one.max_events, one.hold_for_s, one.generation);
  };
  if (is_new) {
    found.push_back(
        ByHand("create_webhook", hook->ledger, hook->id, "the webhook is missing: create it again"));
  } else if (settings(*hook) != settings(*earlier)) {
    found.push_back(
        ByHand("change_webhook", hook->ledger, hook->id,
               absl::StrCat("the webhook has its earlier settings or secret: it was ",
                            ToAbsl(NameOf(hook->status)), " at the end, so change or rotate it again")));
  }
  return found;
}

Controls CompareStatus(const RowStates& states) {
  using enum LedgerState;
  const std::optional<LedgerStatus> last = DecodeLedgerStatus(states.after);
  if (!last.has_value()) return UnknownRow(states);
  const LedgerStatus before = DecodeLedgerStatus(states.before).value_or(LedgerStatus{});
  const LedgerState earlier = before.state;
  Controls found;
  if (last->copy_of != before.copy_of && last->copy_of != last->ledger &&
      (earlier != kActive || last->state == kActive)) {
    found.push_back(ByHand("link_copy", last->ledger, "",
                           absl::StrCat("the ledger is a copy of ", last->copy_of,
                                        ", and nothing stops both from running: suspend it with `copy_of` in "
                                        "the body of PUT /v1/ledgers/",
                                        last->ledger, "/status")));
  }
  if (earlier == last->state) return found;
  if (earlier == kActive) {
    std::string body;
    JsonFields(&body)
        .Text("status", "suspended")
        .TextIfAny("reason", last->reason)
        .TextIfAny("copy_of", last->copy_of);
    found.push_back(
        Repeated(ControlKind::kSuspension, last->ledger, "", "the ledger is active: suspend it", body));
  }
  if (last->state == kDeleted) {
    found.push_back(ByHand("delete_ledger", last->ledger, "", "the ledger is not deleted: delete it again"));
  } else if (earlier != kActive) {
    found.push_back(ByHand("resume_ledger", last->ledger, "",
                           absl::StrCat("the ledger was ", ToAbsl(LedgerStateName(earlier)),
                                        " at the restore point, and ", ToAbsl(LedgerStateName(last->state)),
                                        " at the end: if you have not changed that, do so and resend")));
  }
  return found;
}

Controls CompareSetting(const RowStates& states) {
  const std::optional<SavedSetting> setting = DecodeSavedSetting(states.after);
  if (!setting.has_value()) return UnknownRow(states);
  if (setting->value == DecodeSavedSetting(states.before).value_or(SavedSetting{}).value) return {};
  const SettingKey& key = setting->key;
  const std::string& place = key.node.empty() ? key.data_centre : key.node;
  return {ByHand("change_setting", key.ledger, place.empty() ? key.name : absl::StrCat(key.name, "@", place),
                 absl::StrCat("the setting has its earlier value: ",
                              setting->value.empty() ? "reset it" : "set it to ", setting->value))};
}

Controls CompareReconciliationSettings(const RowStates& states) {
  const boost::json::object last = MembersOf(states.after);
  if (JsonText(last, "document") == JsonText(MembersOf(states.before), "document")) return {};
  return {ByHand("set_reconciliation_settings", JsonText(last, "ledger"), JsonText(last, "account"),
                 "the account has its earlier reconciliation settings, or none: set them again")};
}

Controls CompareErasure(const RowStates& states) {
  const boost::json::object remark = MembersOf(states.after);
  // Without a subject, the cluster destroyed the key because a retention time was over. It does that again.
  if (!states.before.empty() || JsonText(remark, "subject").empty()) return {};
  return {Repeated(ControlKind::kErasure, JsonText(remark, "ledger"), JsonText(remark, "subject"),
                   "an older copy of the subject's key would work: erase it")};
}

Controls CompareSandbox(const RowStates& states) {
  return {ByHand("empty_sandbox", states.row.id, "",
                 "the sandbox has its earlier data: empty it before you resend")};
}

/// The rows name their collections only by a hash, so all of them make one line.
Controls CompareRecords(const RowStates& /*states*/) {
  return {ByHand("store_records", "", "",
                 "later reconciliations, decisions, import reports and mappings are missing: repeat them")};
}

struct RowKind {
  std::string_view ledger;
  std::string_view prefix;
  Controls (*compare)(const RowStates&);  // null: a restore loses nothing that anybody has to repeat
};

constexpr std::string_view kAccessRows = "!access";
constexpr std::string_view kRecordRows = "!records";

/// The first that fits a row applies.
constexpr RowKind kRowKinds[] = {
    {kAccessRows, "key:", CompareKey},
    {kAccessRows, "refused:", CompareTokenBlock},
    {kAccessRows, "eyes:", CompareApprovalRules},
    {kAccessRows, "ask:a:", CompareApproval},
    {kAccessRows, "hook:", CompareWebhook},
    {kAccessRows, "status:", CompareStatus},
    {kAccessRows, "setting:", CompareSetting},
    {kAccessRows, "rec:s:", CompareReconciliationSettings},
    {"!forgotten", "key:", CompareErasure},
    {"!ledgers", "", CompareSandbox},
    {kRecordRows, "", CompareRecords},
    // Parts and indexes of the rows above.
    {kAccessRows, "ask:b:", nullptr},
    {kAccessRows, "ask:r:", nullptr},
    {kAccessRows, "ask:due", nullptr},
    {kAccessRows, "rec:b:", nullptr},
    {kAccessRows, "expiry:", nullptr},
    {"!forgotten", "done:", nullptr},
    // The restored cluster writes these again, as it delivers events and books what is resent.
    {kAccessRows, "lease:", nullptr},
    {kAccessRows, "dead:", nullptr},
    {kAccessRows, "ask:s:", nullptr},
    {kAccessRows, "tzdata", nullptr},
    {"!periods", "", nullptr},
    {"!subjects", "", nullptr},
    {"!annotations", "", nullptr},
    // What happened in the old cluster. It forbids and grants nothing.
    {kAccessRows, "used:", nullptr},
    {"!notes", "", nullptr},
};

auto ComparisonOf(const LedgerKey& row) {
  const RowKind* kind = std::ranges::find_if(kRowKinds, [&](const RowKind& one) {
    return one.ledger == row.ledger && row.id.starts_with(one.prefix);
  });
  return kind == std::end(kRowKinds) ? UnknownRow : kind->compare;
}

}  // namespace

ControlHistory ControlHistory::InForce(std::string ledger) {
  ControlHistory history(0);
  history.only_ledger_ = std::move(ledger);
  return history;
}

void ControlHistory::Add(LedgerKey row, int64_t at_us, std::string_view value) {
  // A change of a key or a block is written to the row `head` first, and later copied to its own.
  const bool may_be_access_change =
      row.ledger == kAccessRows &&
      (row.id == "head" || row.id.starts_with(kRowsOfKeys) || row.id.starts_with(kRowsOfRefusals));
  const std::optional<AccessChange> access = may_be_access_change ? DecodeAccessChange(value) : std::nullopt;
  if (access.has_value()) row.id = access->row_id();
  if (row.ledger == kRecordRows) row.id.clear();
  if (ComparisonOf(row) == nullptr) return;
  const auto is_in_force = [this](const RecordedChange& change) {
    return change.ledger == only_ledger_ && change.name != "approve";
  };
  // The row of a key or a block stays, because only its number tells a late copy from a new change.
  if (!only_ledger_.empty() && !access.has_value() &&
      std::ranges::none_of(ComparisonOf(row)({row, "", value}), is_in_force)) {
    rows_.erase(row);
    return;
  }
  const bool keeps_all = !after_us_.has_value() && row.ledger != kRecordRows;
  Row& kept = rows_[std::move(row)];
  if (access.has_value() && access->number <= kept.access_change) return;
  if (access.has_value()) kept.access_change = access->number;
  ++kept.writes;
  const bool is_first = at_us > after_us_.value_or(0) && kept.replaced.empty();
  if (is_first || keeps_all) kept.replaced.push_back({kept.value, at_us, kept.writes});
  kept.value = value;
  kept.written_us = at_us;
}

std::vector<RecordedChange> ControlHistory::Take() {
  Controls all;
  for (const auto& [key, row] : std::exchange(rows_, {})) {
    for (const Replaced& replaced : row.replaced) {
      for (RecordedChange& change : ComparisonOf(key)({key, replaced.value, row.value})) {
        // A ledger can be resumed and used before it gets its last status.
        change.at_us = ComparisonOf(key) == CompareStatus ? row.written_us : replaced.at_us;
        change.version = key.ledger == kRecordRows ? 0 : replaced.by_write;
        all.push_back(std::move(change));
      }
    }
  }
  return all;
}

}  // namespace paxledger::backup
