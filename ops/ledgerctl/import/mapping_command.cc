// What is kept of reading files: mappings, and the reports of imports.
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/json/exact_json.h"
#include "base/json/json_fields.h"
#include "files/cells/text.h"
#include "files/profiles/profile.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/mappings.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl mapping";
constexpr char kHelp[] = R"(Manage saved settings for reading files.

Usage: ledgerctl mapping COMMAND [flags]

A mapping holds the flags that say how to read a file, as lines such as `amount = {Total}`.
The flag --save-mapping of `import` and `audit reconcile` writes one to ~/.config/paxledger/mappings.
The built-in mappings are profiles of payment providers: see docs/reference/provider-profiles.md.
)";
constexpr char kImportsHelp[] = R"(List past imports, newest first.

Usage: ledgerctl imports [flags]

With --json, each import includes its mapping and the first rows that were not booked.

Examples:
  ledgerctl imports --max 5
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected
  2  the command line is wrong
  3  the outcome is not known
  4  no node could process the request
)";

ExitCode Show(const Arguments& arguments, std::string_view name, const absl::Status& status,
              const boost::json::array& data, const TextTable& table) {
  if (!status.ok()) return ReportFailure(name, status);
  arguments.Given("json") ? WriteJson(ExactJsonText(boost::json::object{{"data", data}})) : WriteTable(table);
  return ExitCode::kOk;
}

ExitCode List(const Arguments& arguments, Client& client) {
  std::map<std::string, std::string> places;
  std::error_code none;
  for (const auto& entry : std::filesystem::directory_iterator(MappingFolder(), none))
    places.emplace(entry.path().filename(), "yours");
  const absl::Status listed =
      ForEachListed(client, "/v1/mappings?limit=100", [&](const boost::json::object& kept) {
        places.emplace(JsonText(JsonObject(kept, "record"), "name"), "shared by " + JsonText(kept, "who"));
        return true;
      });
  for (const auto& [name, text] : files::BuiltInProfiles())
    places.emplace(name, files::Cat("ready:", text.substr(1, text.find('\n') - 1)));
  TextTable table({"name", "from"});
  boost::json::array data;
  for (const auto& [name, place] : places) {
    table.Add({name, place});
    data.push_back({{"name", name}, {"from", place}});
  }
  return Show(arguments, kName, listed, data, table);
}

/// `client`: null to show the mapping without sharing it.
ExitCode ShowOrShare(const Arguments& arguments, Client* client) {
  const std::string& name = arguments.positional()[1];
  const absl::StatusOr<files::Mapping> mapping = FindMapping(arguments, name);
  if (!mapping.ok()) return ReportReading(kName, mapping.status());
  std::string record;
  JsonFields(&record).Text("name", name.substr(name.rfind('/') + 1)).Text("text", mapping->Text());
  const absl::Status shared =
      client != nullptr ? PostRecord(*client, "/v1/mappings", record) : absl::OkStatus();
  if (!shared.ok()) return ReportFailure(kName, shared);
  if (arguments.Given("json")) {
    WriteJson(record);
  } else {
    for (const auto& [option, value] : mapping->values()) Say("%s = %s\n", option, value);
    for (const std::string_view line : files::Split(mapping->sections(), "\n")) Say("%s\n", line);
  }
  return ExitCode::kOk;
}

ExitCode ListImports(const Arguments& arguments) {
  constexpr std::string_view kImports = "ledgerctl imports";
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kImports, client.status());
  TextTable table(
      {"at", "by", "file", "rows", "accepted", "already there", "refused", "in doubt", "unknown"});
  const ListAddress list{.path = LedgerPath(arguments) + "/imports", .page_items_max = 25};
  return ShowList(
      kImports, arguments, **client, list, &table, [&](const boost::json::object& kept, const auto&) {
        const boost::json::object& record = JsonObject(kept, "record");
        Words row = {JsonText(kept, "kept_at"), JsonText(kept, "who"), JsonText(record, "file")};
        for (const char* count : {"rows", "accepted", "already_there", "refused", "in_doubt", "failed"})
          row.push_back(Grouped(static_cast<uint64_t>(JsonInteger(record, count))));
        table.Add(std::move(row));
      });
}

}  // namespace

CliCommand MappingCommand() {
  return {kName,
          kHelp,
          WithConnectionFlags({}),
          kExitCodes,
          {
              {"list", "", List},
              {"get|show NAME|FILE", "",
               [](const Arguments& arguments) { return ShowOrShare(arguments, nullptr); }},
              {"create|share NAME|FILE", "",
               [](const Arguments& arguments, Client& client) { return ShowOrShare(arguments, &client); }},
          }};
}

CliCommand ImportsCommand() {
  return {"ledgerctl imports",
          kImportsHelp,
          WithConnectionFlags({{"max", "N", "20", "show at most this many; 0 shows all"}, kAllFlag}),
          kExitCodes,
          {{"", kEveryFlag, ListImports, {kAllOrMax}}}};
}

}  // namespace paxledger
