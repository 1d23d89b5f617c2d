#include "ops/ledgerctl/cluster/settings_command.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "absl/time/clock.h"
#include "base/json/json_fields.h"
#include "cluster/setting_log.h"
#include "cluster/setting_words.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cluster/cluster_view.h"

namespace paxledger {
namespace {

using Json = boost::json::object;

constexpr std::string_view kName = "ledgerctl cluster";
constexpr absl::Duration kLook = absl::Milliseconds(250);

ExitCode Usage(const char* text) { return ReportUsage(kName, absl::InvalidArgumentError(text)); }

/// "everywhere", "ledger shop, dc2".
std::string PlaceOf(const Json& keyed) {
  std::string place = JsonText(keyed, "data_centre") + JsonText(keyed, "node");
  if (keyed.contains("ledger"))
    place = absl::StrCat("ledger ", JsonText(keyed, "ledger"), place.empty() ? "" : ", ", place);
  return place.empty() ? "everywhere" : place;
}

std::string ValueOf(const Json& change, std::string_view member) {
  const std::string text = JsonText(change, member);
  return text.empty() ? "(not set)" : text;
}

bool IsOver(const Json& change) { return JsonText(change, "state") != "under_way"; }
bool IsRelease(const Json& change) { return !JsonArray(change, "steps").empty(); }

std::string Describe(const Json& change) {
  absl::Time decided;
  absl::ParseTime(absl::RFC3339_full, JsonText(change, "decided_at"), &decided, nullptr);
  const auto after = [&](size_t steps) {
    return absl::FormatTime(
        "%H:%M:%S UTC",
        decided + absl::Seconds(JsonInteger(change, "step_seconds")) * static_cast<int64_t>(steps),
        absl::UTCTimeZone());
  };
  const std::string head =
      absl::StrCat("version ", JsonInteger(change, "version"), ": ", JsonText(change, "name"), "=",
                   ValueOf(change, "value"), " (", PlaceOf(change), ") ");
  const std::string verdict = JsonText(change, "verdict");
  if (JsonText(change, "state") == "taken_back")
    return absl::StrCat(head, "was rolled back at ", after(0), ": ", verdict);
  if (IsOver(change)) return absl::StrCat(head, "has been in effect since ", after(0));
  if (!verdict.empty()) return absl::StrCat(head, "is waiting: ", verdict);
  const boost::json::array& steps = JsonArray(change, "steps");
  const auto step = static_cast<size_t>(JsonInteger(change, "step"));
  const boost::json::value* named = steps.if_contains(step == 0 ? 0 : step - 1);
  const std::string group = named != nullptr && named->is_string() ? std::string(named->get_string()) : "?";
  return absl::StrCat(
      head, step == 0 ? absl::StrCat("starts at ", after(1), " with ") : "is being monitored in ", group,
      "; the rollout ends at ", after(steps.size() + 1 - step), " at the earliest, if nothing gets worse");
}

class SettingsCommand {
 public:
  SettingsCommand(const Arguments& arguments, Client& client) : arguments_(arguments), client_(client) {}

  ExitCode List();
  ExitCode History();
  ExitCode Set();
  ExitCode Cordon();
  ExitCode Undo();
  ExitCode Release();
  ExitCode UpgradeNext();
  ExitCode UpgradeWatch();

 private:
  using Test = absl::FunctionRef<bool(const Json&)>;

  const std::string& word(size_t i) const { return arguments_.positional()[i]; }
  /// Of the node that answered last, which knows what was just changed.
  absl::StatusOr<Json> Read(std::string target) {
    return ReadObject(client_.Call({.target = std::move(target), .prefer = door_}));
  }
  /// The newest change that is `wanted`.
  /// Errors: kNotFound
  absl::StatusOr<Json> Find(Test wanted);
  /// Returns the version of the cluster after it.
  absl::StatusOr<int64_t> Change(HttpMethod method, std::string target, Json body);
  absl::StatusOr<int64_t> Put(std::string_view name, Json body);
  /// Says how the change goes on, until it has `reached` a state or is over.
  absl::StatusOr<Json> Await(Test wanted, Test reached);
  ExitCode TakeBack(Test wanted);
  /// Whether each active node was watched with it.
  absl::StatusOr<bool> AllHave(const std::string& program);
  ExitCode Show(const absl::StatusOr<Json>& change);
  /// As `Show`, of one that was waited for.
  ExitCode ShowEnd(const absl::StatusOr<Json>& change);

  const Arguments& arguments_;
  Client& client_;
  size_t door_ = 0;
  bool changed_ = false;  // the cluster accepted a change from this command
};

absl::StatusOr<Json> SettingsCommand::Find(Test wanted) {
  const absl::StatusOr<Json> changes = Read("/v1/cluster/changes");
  if (!changes.ok()) return changed_ ? UnreadAfterWrite(changes.status()) : changes.status();
  for (const Json& change : JsonObjects(*changes, "data")) {
    if (wanted(change)) return change;
  }
  return absl::NotFoundError("no matching change was found among the last 100 changes");
}

absl::StatusOr<int64_t> SettingsCommand::Change(HttpMethod method, std::string target, Json body) {
  body["why"] = arguments_.Get("why");
  body["request"] = absl::StrCat("ledgerctl-", absl::GetCurrentTimeNanos());
  const ClientAnswer answer = client_.Call(
      {.method = method, .target = std::move(target), .body = ExactJsonText(body), .prefer = door_});
  door_ = answer.endpoint;
  const absl::StatusOr<Json> result = ReadObject(answer);
  if (!result.ok()) return result.status();
  changed_ = true;
  return JsonInteger(*result, "version");
}

absl::StatusOr<int64_t> SettingsCommand::Put(std::string_view name, Json body) {
  const absl::StatusOr<absl::Duration> step = arguments_.GetDuration("step");
  if (!step.ok()) return step.status();
  body["step_seconds"] = absl::ToInt64Seconds(*step);
  body["at_once"] = arguments_.Given("at-once");
  return Change(HttpMethod::kPut, "/v1/cluster/settings/" + UrlEncode(name), std::move(body));
}

absl::StatusOr<Json> SettingsCommand::Await(Test wanted, Test reached) {
  const absl::StatusOr<absl::Duration> timeout = arguments_.GetDuration("timeout");
  if (!timeout.ok()) return timeout.status();
  const absl::Time give_up = arguments_.Given("timeout") ? absl::Now() + *timeout : absl::InfiniteFuture();
  std::string said;
  while (true) {
    absl::StatusOr<Json> change = Find(wanted);
    if (!change.ok() || IsOver(*change) || reached(*change) || absl::Now() > give_up) return change;
    if (const std::string now = Describe(*change); std::exchange(said, now) != now) Complain("%s\n", now);
    client_.After(kLook, [this] { client_.Stop(); });
    client_.Run();
  }
}

ExitCode SettingsCommand::Show(const absl::StatusOr<Json>& change) {
  if (!change.ok()) return ReportFailure(kName, change.status());
  if (arguments_.Given("json")) {
    WriteJson(ExactJsonText(*change));
  } else {
    Say("%s\n",
        change->empty() ? "nothing was changed: the setting is already as requested" : Describe(*change));
  }
  return ExitCode::kOk;
}

ExitCode SettingsCommand::ShowEnd(const absl::StatusOr<Json>& change) {
  if (const ExitCode shown = Show(change); shown != ExitCode::kOk) return shown;
  if (!IsOver(*change)) return ExitCode::kUnfinished;
  return JsonText(*change, "state") == "done" ? ExitCode::kOk : ExitCode::kDifference;
}

ExitCode SettingsCommand::List() {
  const absl::StatusOr<Json> settings = Read("/v1/cluster/settings");
  if (!settings.ok() || arguments_.Given("json")) return Show(settings);
  TextTable table({"setting", "value", "default", "min", "max", "unit", "description"});
  for (const Json& spec : JsonObjects(*settings, "data")) {
    std::string values;
    for (const Json& value : JsonObjects(*settings, "values")) {
      if (JsonText(value, "name") == JsonText(spec, "name"))
        absl::StrAppend(&values, values.empty() ? "" : "; ", JsonText(value, "value"), " (", PlaceOf(value),
                        ")");
    }
    const auto number = [&](std::string_view name) { return absl::StrCat(JsonInteger(spec, name)); };
    table.Add({JsonText(spec, "name"), values, number("default"), number("least"), number("most"),
               JsonText(spec, "unit"), JsonText(spec, "help")});
  }
  WriteTable(table);
  for (size_t i = 0; i < client_.endpoints(); ++i) {
    const absl::StatusOr<Json> there =
        ReadObject(client_.Call({.target = "/v1/cluster/settings", .timeout = absl::Seconds(2), .only = i}));
    if (there.ok() && !JsonArray(*there, "ignored").empty())
      Say("%s ignores %s: its release does not support these settings or values\n", JsonText(*there, "node"),
          ExactJsonText(JsonArray(*there, "ignored")));
  }
  const absl::StatusOr<Json> release = Find(IsRelease);
  return release.ok() && !IsOver(*release) ? Show(release) : ExitCode::kOk;
}

ExitCode SettingsCommand::History() {
  const absl::StatusOr<Json> changes = Read("/v1/cluster/changes");
  if (!changes.ok() || arguments_.Given("json")) return Show(changes);
  TextTable table(
      {"version", "at (UTC)", "by", "setting", "scope", "from", "to", "state", "reason", "result"});
  for (const Json& change : JsonObjects(*changes, "data")) {
    table.Add({absl::StrCat(JsonInteger(change, "version")), JsonText(change, "at").substr(0, 19),
               JsonText(change, "by"), JsonText(change, "name"), PlaceOf(change),
               ValueOf(change, "old_value"), ValueOf(change, "value"), JsonText(change, "state"),
               JsonText(change, "why"), JsonText(change, "verdict")});
  }
  WriteTable(table);
  return ExitCode::kOk;
}

ExitCode SettingsCommand::Set() {
  const size_t equals = word(1).find('=');
  if (equals == std::string::npos || equals == 0)
    return Usage("the argument of `set` must have the form NAME=VALUE");
  const std::string name(StoredSettingName(word(1).substr(0, equals)));
  if (name == kProgramOfNode)
    return Usage("node.program cannot be set directly: `ledgerctl cluster upgrade next` records it");
  Json body{{"value", word(1).substr(equals + 1)},
            {"data_centre", arguments_.Get("dc")},
            {"node", arguments_.Get("node")}};
  if (arguments_.Given("ledger")) body["ledger"] = arguments_.Get("ledger");
  if (arguments_.Given("shares")) {
    boost::json::array& shares = body["shares"].emplace_array();
    for (const absl::string_view text : absl::StrSplit(arguments_.Get("shares"), ',')) {
      uint32_t share = 0;
      if (!absl::SimpleAtoi(text, &share))
        return Usage("--shares must be a list of percentages, such as 1,10,50");
      shares.emplace_back(share);
    }
  }
  const absl::StatusOr<int64_t> version = Put(name, body);
  if (!version.ok()) return ReportFailure(kName, version.status());
  const absl::StatusOr<Json> change = Find([&](const Json& one) {
    return JsonText(one, "name") == name && PlaceOf(one) == PlaceOf(body) &&
           (JsonInteger(one, "version") == *version || !IsOver(one));
  });
  return Show(absl::IsNotFound(change.status()) ? Json() : change);
}

ExitCode SettingsCommand::Cordon() {
  const bool cordons = word(0) == "cordon";
  const absl::StatusOr<std::string> name = NodeOrMachine(arguments_);
  if (!name.ok()) return ReportUsage(kName, name.status());
  const ClientAnswer answer = client_.Call({.target = "/v1/cluster"});
  if (const absl::Status read = AnswerStatus(answer); !read.ok()) return ReportFailure(kName, read);
  const absl::StatusOr<ClusterView> view = ParseClusterView(answer.body);
  if (!view.ok()) return ReportFailure(kName, view.status());
  const absl::StatusOr<std::vector<std::string>> nodes = SelectNodes(*view, *name, arguments_.Get("machine"));
  if (!nodes.ok()) return ReportFailure(kName, nodes.status());
  for (const std::string& node : *nodes) {
    if (cordons && view->FindNode(node)->data_centre != view->FindNode(nodes->front())->data_centre)
      return ReportFailure(
          kName, absl::FailedPreconditionError(absl::StrCat(
                     "machine ", *name, " has nodes in several data centres: ", absl::StrJoin(*nodes, ", "),
                     ". Nothing was changed. Give each machine its own label, or cordon the nodes by name")));
  }
  for (const std::string& node : *nodes) {
    const absl::StatusOr<int64_t> version =
        Put(kRestOfNode, {{"value", cordons ? "1" : "0"}, {"node", node}});
    if (!version.ok()) return ReportFailure(kName, version.status());
    if (!arguments_.Given("json")) Say("%s is %s\n", node, cordons ? "cordoned" : "not cordoned");
  }
  if (arguments_.Given("json")) {
    std::string result;
    JsonFields(&result).TextList("nodes", *nodes).Flag("cordoned", cordons);
    WriteJson(result);
  }
  return ExitCode::kOk;
}

ExitCode SettingsCommand::Undo() {
  // So the same command again changes nothing.
  const auto of_an_operator = [](const Json& one) {
    return JsonText(one, "by") != kTheCluster && !JsonText(one, "why").starts_with(kUndoes);
  };
  return TakeBack([&](const Json& one) {
    return word(1) == "last" ? of_an_operator(one) : word(1) == absl::StrCat(JsonInteger(one, "version"));
  });
}

ExitCode SettingsCommand::TakeBack(Test wanted) {
  const absl::StatusOr<Json> change = Find(wanted);
  if (!change.ok()) return ReportFailure(kName, change.status());
  const absl::StatusOr<int64_t> version = Change(
      HttpMethod::kPost, absl::StrCat("/v1/cluster/changes/", JsonInteger(*change, "version"), "/undo"), {});
  if (!version.ok()) return ReportFailure(kName, version.status());
  return Show(Find([&](const Json& one) {
    return JsonText(one, "name") == JsonText(*change, "name") && PlaceOf(one) == PlaceOf(*change);
  }));
}

ExitCode SettingsCommand::Release() {
  const absl::StatusOr<Json> release = Find(IsRelease);
  if (absl::IsNotFound(release.status()) && !arguments_.Given("json")) {
    Say("no rollout is in progress, and there is none among the last 100 changes\n");
    return ExitCode::kOk;
  }
  if (word(1) == "wait") return ShowEnd(Await(IsRelease, IsOver));
  return word(1) == "undo" ? TakeBack(IsRelease) : Show(release);
}

absl::StatusOr<bool> SettingsCommand::AllHave(const std::string& program) {
  const absl::StatusOr<Json> settings = Read("/v1/cluster/settings");
  const absl::StatusOr<Json> doors = settings.ok() ? Read("/v1/doors") : settings;
  if (!doors.ok()) return doors.status();
  const std::vector<Json> values = JsonObjects(*settings, "values");
  return std::ranges::all_of(JsonObjects(*doors, "data"), [&](const Json& door) {
    return JsonText(door, "state") == "draining" || std::ranges::any_of(values, [&](const Json& value) {
             return JsonText(value, "name") == kProgramOfNode &&
                    JsonText(value, "node") == JsonText(door, "node") && JsonText(value, "value") == program;
           });
  });
}

ExitCode SettingsCommand::UpgradeNext() {
  const absl::StatusOr<bool> done = AllHave(arguments_.Get("program"));
  if (!done.ok()) return ReportFailure(kName, done.status());
  if (*done) {
    Complain("no node is left to upgrade to %s\n", arguments_.Get("program"));
    if (arguments_.Given("json")) WriteJson("{}");
    return ExitCode::kOk;
  }
  const absl::StatusOr<int64_t> version = Put(kProgramOfNode, {{"value", arguments_.Get("program")}});
  if (!version.ok()) return ReportFailure(kName, version.status());
  const auto measured = [](const Json& one) {
    return JsonText(one, "state") == "done" || (!IsOver(one) && JsonInteger(one, "step") > 0);
  };
  const absl::StatusOr<Json> change =
      Await([](const Json& one) { return JsonText(one, "name") == kProgramOfNode; }, measured);
  if (!change.ok() || !measured(*change)) return ShowEnd(change);
  if (arguments_.Given("json")) return Show(change);
  Say("%s\n", JsonText(*change, "node"));
  return ExitCode::kOk;
}

ExitCode SettingsCommand::UpgradeWatch() {
  const auto its = [&](const Json& one) {
    return JsonText(one, "name") == kProgramOfNode && JsonText(one, "node") == word(2);
  };
  const ExitCode end = ShowEnd(Await(its, IsOver));
  if (end == ExitCode::kDifference)
    Complain("Reinstall the previous release, then run: ledgerctl cluster set node.cordon=0 --node %s\n",
             word(2));
  return end;
}

template <ExitCode (SettingsCommand::*kRun)()>
ExitCode RunSettings(const Arguments& arguments, Client& client) {
  if (const absl::Status durations = CheckClusterDurations(arguments); !durations.ok())
    return ReportUsage(kName, durations);
  return (SettingsCommand(arguments, client).*kRun)();
}

}  // namespace

absl::Status CheckClusterDurations(const Arguments& arguments) {
  absl::Status status = arguments.GetDuration("timeout").status();
  status.Update(arguments.GetDuration("step").status());
  return status;
}

absl::StatusOr<std::string> NodeOrMachine(const Arguments& arguments) {
  const Words& words = arguments.positional();
  const std::string& machine = arguments.Get("machine");
  if ((words.size() > 1) == machine.empty()) return machine.empty() ? words[1] : machine;
  return absl::InvalidArgumentError(absl::StrCat(words[0], " needs either the NAME of a node or --machine"));
}

std::vector<Subcommand> SettingsSubcommands() {
  // A change is undone wherever it applies, so --ledger would not narrow it.
  return {
      {"settings", "", RunSettings<&SettingsCommand::List>},
      {"history", "", RunSettings<&SettingsCommand::History>},
      {"set NAME=VALUE",
       "why dc node step shares at-once",
       RunSettings<&SettingsCommand::Set>,
       {Excludes("at-once", "step shares")}},
      {"cordon [NAME]", "machine why", RunSettings<&SettingsCommand::Cordon>, {}, "ledger"},
      {"uncordon [NAME]", "machine why", RunSettings<&SettingsCommand::Cordon>, {}, "ledger"},
      {"undo VERSION", "why", RunSettings<&SettingsCommand::Undo>, {}, "ledger"},
      {"release status", "", RunSettings<&SettingsCommand::Release>},
      {"release wait", "timeout", RunSettings<&SettingsCommand::Release>},
      {"release undo", "why", RunSettings<&SettingsCommand::Release>, {}, "ledger"},
      {"upgrade next",
       "program step at-once why timeout",
       RunSettings<&SettingsCommand::UpgradeNext>,
       {Excludes("at-once", "step")}},
      {"upgrade watch NAME", "timeout", RunSettings<&SettingsCommand::UpgradeWatch>},
  };
}

}  // namespace paxledger
