#include "api/v1/requests/cluster_wish.h"

#include <map>
#include <optional>
#include <span>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "cluster/limits.h"
#include "cluster/setting_words.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

/// The members of a body, each of which is asked for once; what nobody asked for is unknown.
class Body {
 public:
  Body(JsonValue value, std::vector<FieldError>* errors) : errors_(errors) {
    if (!value.is_object()) {
      errors_->push_back({ApiCode::kInvalidField, FieldPlace::kBody, "", "must be an object"});
      return;
    }
    std::optional<std::string_view> name;
    for (JsonValue part : value) {
      if (name.has_value()) {
        members_.emplace(*name, part);
        name.reset();
      } else {
        name = part.text();
      }
    }
  }

  bool Has(std::string_view name) const { return members_.contains(name); }
  std::string Text(std::string_view name) {
    auto at = members_.find(name);
    if (at == members_.end()) return "";
    JsonValue value = at->second;
    members_.erase(at);
    if (!value.is_string() || value.text().size() > kTextBytesMax) {
      Wrong(name, "must be a string of at most 255 bytes");
      return "";
    }
    return std::string(value.text());
  }
  uint64_t Number(std::string_view name) {
    auto at = members_.find(name);
    if (at == members_.end()) return 0;
    std::optional<uint64_t> number = ParseUint64(at->second.raw());
    members_.erase(at);
    if (!number.has_value()) Wrong(name, "must be a whole number");
    return number.value_or(0);
  }
  bool True(std::string_view name) {
    auto at = members_.find(name);
    if (at == members_.end()) return false;
    JsonKind kind = at->second.kind();
    members_.erase(at);
    if (kind != JsonKind::kTrue && kind != JsonKind::kFalse) Wrong(name, "must be true or false");
    return kind == JsonKind::kTrue;
  }
  std::vector<std::string> Names(std::string_view name) {
    std::vector<std::string> names;
    auto at = members_.find(name);
    if (at == members_.end()) return names;
    JsonValue value = at->second;
    members_.erase(at);
    bool sound = value.is_array();
    for (JsonValue part : value) {
      sound = sound && part.is_string() && IsNodeName(part.text()) && names.size() < limits::kNodesMax;
      if (!sound) break;
      names.emplace_back(part.text());
    }
    if (!sound) Wrong(name, "must be a list of node names");
    return names;
  }
  std::vector<uint64_t> Numbers(std::string_view name) {
    std::vector<uint64_t> numbers;
    const auto member = members_.extract(name);
    if (member.empty()) return numbers;
    if (!member.mapped().is_array()) Wrong(name, "must be a list of whole numbers");
    for (JsonValue part : member.mapped()) numbers.push_back(ParseUint64(part.raw()).value_or(0));
    return numbers;
  }
  std::vector<JsonValue> Items(std::string_view name, size_t most) {
    std::vector<JsonValue> items;
    const auto member = members_.extract(name);
    if (member.empty()) return items;
    for (JsonValue item : member.mapped()) items.push_back(item);
    if (member.mapped().is_array() && items.size() <= most) return items;
    Wrong(name, absl::StrCat("must be a list of at most ", most, " items"));
    return {};
  }
  void Need(std::string_view name) {
    if (!Has(name)) Wrong(name, "is missing");
  }
  void Wrong(std::string_view name, std::string_view why) { Add(ApiCode::kInvalidField, name, why); }
  /// What is left over is not known.
  void End() {
    for (const auto& [name, value] : members_)
      Add(ApiCode::kUnknownField, name, "is not a field of this request");
  }

 private:
  static constexpr size_t kTextBytesMax = 255;
  void Add(ApiCode code, std::string_view name, std::string_view why) {
    if (errors_->size() >= limits::kFieldErrorsMax) return;
    errors_->push_back({code, FieldPlace::kBody, "/" + std::string(name), std::string(why)});
  }

  std::map<std::string_view, JsonValue> members_;
  std::vector<FieldError>* errors_;
};

/// The members that every wish may have.
void ReadCommon(Body& body, DirectoryCommand* command, std::vector<FieldError>* errors) {
  bool named = body.Has("request");
  command->request = body.Text("request");
  if (named && !IsId(command->request) && errors->empty()) body.Wrong("request", "must be an id");
  command->if_version = body.Number("if_version");
}

std::string Address(Body& body, std::string_view name) {
  bool given = body.Has(name);
  std::string address = body.Text(name);
  if (given && !IsHostPort(address)) body.Wrong(name, "must be host:port");
  return address;
}

}  // namespace

ParsedWish ParseNodeWish(JsonValue value, std::string_view name) {
  ParsedWish wish;
  Body body(value, &wish.errors);
  ReadCommon(body, &wish.command, &wish.errors);
  if (body.Has("state")) {
    SetNodeState set{.name = std::string(name)};
    std::string state = body.Text("state");
    bool known = false;
    for (NodeState each : {NodeState::kActive, NodeState::kDraining, NodeState::kGone}) {
      if (state != NodeStateName(each)) continue;
      set.state = each;
      known = true;
    }
    if (!known) body.Wrong("state", "must be active, draining or gone");
    if (body.True("give_up_data_centre")) set.last = LastOfDataCentre::kAllow;
    wish.command.change = std::move(set);
  } else if (body.Has("data_centre")) {
    AddNode add{.name = std::string(name), .data_centre = body.Text("data_centre"), .peer_address = {}};
    if (!IsNodeName(add.data_centre)) body.Wrong("data_centre", "must be 1..32 letters, digits, '-' or '_'");
    if (!body.Has("peer_address")) body.Wrong("peer_address", "is missing");
    add.peer_address = Address(body, "peer_address");
    add.https_address = Address(body, "https_address");
    wish.command.change = std::move(add);
  } else {
    SetNodeAddresses set{.name = std::string(name)};
    set.peer_address = Address(body, "peer_address");
    set.https_address = Address(body, "https_address");
    if (set.peer_address.empty() && set.https_address.empty()) {
      body.Wrong("", "must have a data_centre, a state or an address");
    }
    wish.command.change = std::move(set);
  }
  body.End();
  return wish;
}

ParsedWish ParseReplacement(JsonValue value, std::string_view name) {
  ParsedWish wish;
  Body body(value, &wish.errors);
  ReadCommon(body, &wish.command, &wish.errors);
  ReplaceNode replace{.name = std::string(name)};
  replace.peer_address = Address(body, "peer_address");
  replace.https_address = Address(body, "https_address");
  wish.command.change = std::move(replace);
  body.End();
  return wish;
}

ParsedWish ParseRebalance(JsonValue value) {
  ParsedWish parsed;
  Body body(value, &parsed.errors);
  ReadCommon(body, &parsed.command, &parsed.errors);
  body.Need("moves");
  Rebalance rebalance;
  for (JsonValue item : body.Items("moves", limits::kShardsMax * limits::kReplicasMax)) {
    const size_t earlier_errors = parsed.errors.size();
    Body move(item, &parsed.errors);
    move.Need("shard");
    const uint64_t shard = move.Number("shard");
    if (shard >= limits::kShardsMax) move.Wrong("shard", "must be the number of a shard");
    std::string to = move.Text("to");
    if (!IsNodeName(to)) move.Wrong("to", "must be the name of a node");
    move.Text("from");  // so that the moves of a plan can be sent as they are
    move.End();
    for (FieldError& error : std::span(parsed.errors).subspan(earlier_errors))
      error.name = absl::StrCat("/moves/", rebalance.moves.size(), error.name);
    if (!parsed.errors.empty()) break;
    rebalance.moves.push_back({ShardId{static_cast<uint32_t>(shard)}, std::move(to)});
  }
  parsed.command.change = std::move(rebalance);
  body.End();
  return parsed;
}

std::vector<FieldError> ParseNothing(JsonValue value) {
  std::vector<FieldError> errors;
  Body(value, &errors).End();
  return errors;
}

ParsedWish ParseLevelWish(JsonValue value) {
  ParsedWish wish;
  Body body(value, &wish.errors);
  ReadCommon(body, &wish.command, &wish.errors);
  const uint64_t level = body.Number("level");
  if (wish.errors.empty() && (level == 0 || level > UINT16_MAX))
    body.Wrong("level", "must be a format level");
  RaiseLevel raise{.level = static_cast<uint32_t>(level)};
  raise.without = body.Names("without");
  wish.command.change = std::move(raise);
  body.End();
  return wish;
}

ParsedWish ParseShardWish(JsonValue value, ShardId shard) {
  ParsedWish wish;
  Body body(value, &wish.errors);
  ReadCommon(body, &wish.command, &wish.errors);
  if (body.Has("pin")) {
    wish.command.change = PinShard{shard, body.Text("pin")};
  } else if (body.Has("unpin")) {
    wish.command.change = UnpinShard{shard, body.Text("unpin")};
  } else if (wish.errors.empty()) {
    body.Wrong("", "must have pin or unpin");
  }
  body.End();
  return wish;
}

ParsedWish ParseSettingWish(JsonValue value, SettingWish* setting) {
  ParsedWish wish;
  Body body(value, &wish.errors);
  ReadCommon(body, &wish.command, &wish.errors);
  body.Need("value");
  setting->value = body.Text("value");
  setting->by.why = body.Text("why");
  setting->key.ledger = body.Text("ledger");
  if (!setting->key.ledger.empty() && !IsId(setting->key.ledger))
    body.Wrong("ledger", "must be the id of a ledger");
  setting->key.data_centre = body.Text("data_centre");
  setting->key.node = body.Text("node");
  setting->at_once = body.True("at_once");
  if (body.Has("step_seconds")) setting->step_s = body.Number("step_seconds");
  setting->shares = body.Numbers("shares");
  body.End();
  return wish;
}

ParsedWish ParseUndo(JsonValue value, UndoChange undo) {
  ParsedWish wish;
  Body body(value, &wish.errors);
  ReadCommon(body, &wish.command, &wish.errors);
  const std::string why = body.Text("why");
  undo.by.why = std::string(kUndoes) + std::to_string(undo.version) + (why.empty() ? "" : ": " + why);
  if (undo.by.why.size() > limits::kRemarkBytesMax)
    body.Wrong("why", "is too long to store together with the version number: use at most 200 bytes");
  wish.command.change = std::move(undo);
  body.End();
  return wish;
}

ParsedWish ParseDrill(JsonValue value, Authorship by) {
  ParsedWish wish;
  Body body(value, &wish.errors);
  ReadCommon(body, &wish.command, &wish.errors);
  body.Need("passed");
  by.why = body.Text("summary");
  wish.command.change = DrillRecord{std::move(by), body.True("passed")};
  body.End();
  return wish;
}

std::vector<FieldError> ParseBackupReport(JsonValue value, int64_t* age_s, std::string* trouble,
                                          bool* history_changed) {
  constexpr uint64_t kAgeMax = 1'000'000'000;
  std::vector<FieldError> errors;
  Body body(value, &errors);
  body.Need("age_seconds");
  *age_s = static_cast<int64_t>(std::min(body.Number("age_seconds"), kAgeMax));
  *trouble = body.Text("trouble");
  if (history_changed != nullptr) *history_changed = body.True("history_changed");
  body.End();
  return errors;
}

}  // namespace paxledger
