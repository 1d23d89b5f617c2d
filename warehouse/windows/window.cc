#include "warehouse/windows/window.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/json_objects.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "txn/shard/placement.h"

namespace paxledger::warehouse {
namespace {

constexpr int64_t kManifestFormat = 1;

boost::json::object PositionJson(const Position& position) {
  boost::json::array shards;
  for (const ShardPosition& one : position.shards) {
    shards.push_back(boost::json::object{{"shard", one.shard.value},
                                         {"through", one.through.value},
                                         {"through_sha256", one.through_sha256},
                                         {"resume", one.resume.value},
                                         {"clock_us", one.clock.value},
                                         {"strict_since_us", one.strict_since.value},
                                         {"rules_entry", one.rules_entry.value},
                                         {"rules_command", one.rules_command},
                                         {"tree_size", one.tree_size}});
  }
  return {{"books_id", position.books_id},
          {"generation", position.generation},
          {"stored_ledger", position.stored_ledger},
          {"until_us", position.until.value},
          {"transfers", position.transfers},
          {"statement_lines", position.lines},
          {"calendar_sha256", position.calendar_sha256},
          {"shards", std::move(shards)}};
}

uint64_t Unsigned(const boost::json::object& object, std::string_view name) {
  return static_cast<uint64_t>(JsonInteger(object, name));
}

Position ReadPosition(const boost::json::object& from) {
  Position position{JsonText(from, "books_id"),
                    static_cast<uint32_t>(Unsigned(from, "generation")),
                    JsonText(from, "stored_ledger"),
                    LogTime{JsonInteger(from, "until_us")},
                    Unsigned(from, "transfers"),
                    Unsigned(from, "statement_lines"),
                    {},
                    JsonText(from, "calendar_sha256")};
  for (const boost::json::object& one : JsonObjects(from, "shards")) {
    position.shards.push_back(
        {ShardId{static_cast<uint32_t>(Unsigned(one, "shard"))}, LogIndex{Unsigned(one, "through")},
         JsonText(one, "through_sha256"), LogIndex{Unsigned(one, "resume")},
         LogTime{JsonInteger(one, "clock_us")}, LogTime{JsonInteger(one, "strict_since_us")},
         LogIndex{Unsigned(one, "rules_entry")}, static_cast<uint32_t>(Unsigned(one, "rules_command")),
         Unsigned(one, "tree_size")});
  }
  return position;
}

}  // namespace

Window::Window(RowFormat format)
    : rows{RowWriter(kTransfers, format),      RowWriter(kStatementLines, format),
           RowWriter(kAccountChanges, format), RowWriter(kTreeHashes, format),
           RowWriter(kCalendars, format),      RowWriter(kAnnotationChanges, format)} {}

void Window::Clear() {
  for (RowWriter& table : rows) table.Clear();
  head.keeps_through.reset();
  day.clear();
  sums.clear();
  trees.clear();
}

std::string TimeText(LogTime time) {
  std::string text;
  AppendTime(&text, time.value);
  return text;
}

boost::json::array SumsJson(const Sums& sums) {
  boost::json::array list;
  for (const auto& [asset, sum] : sums)
    list.push_back(boost::json::object{
        {"asset", asset}, {"debits", sum.debits.Text()}, {"credits", sum.credits.Text()}});
  return list;
}

boost::json::object ManifestOf(const Window& window) {
  const Position& position = window.head.position;
  boost::json::object counts;
  for (const TableNumber table : {kTransfers, kStatementLines, kAccountChanges})
    counts[Tables()[table].name] = window.rows[table].rows();
  if (const uint64_t rows = window.rows[kAnnotationChanges].rows(); rows > 0)
    counts[Tables()[kAnnotationChanges].name] = rows;
  boost::json::object manifest{{"format", kManifestFormat},
                               {"window_number", window.head.number},
                               {"ledger", ClientsName(position.stored_ledger)},
                               {"day", nullptr},
                               {"after", TimeText(window.after)},
                               {"until", TimeText(position.until)},
                               {"keeps_through", nullptr},
                               {"counts", std::move(counts)},
                               {"sums", SumsJson(window.sums)},
                               {"position", PositionJson(position)}};
  if (!window.day.empty()) manifest["day"] = window.day;
  if (window.head.keeps_through.has_value()) manifest["keeps_through"] = *window.head.keeps_through;
  return manifest;
}

absl::StatusOr<boost::json::object> ParseManifest(std::string_view text) {
  absl::StatusOr<boost::json::object> manifest = ParseJsonObject(text);
  if (!manifest.ok() || JsonInteger(*manifest, "format") < 1)
    return absl::DataLossError("the manifest is damaged");
  if (const int64_t format = JsonInteger(*manifest, "format"); format > kManifestFormat) {
    return absl::FailedPreconditionError(
        absl::StrCat("the export has format ", format, ", which needs a newer release of ledgerctl"));
  }
  return manifest;
}

absl::StatusOr<WindowHead> ParseWindowHead(std::string_view manifest) {
  const absl::StatusOr<boost::json::object> json = ParseManifest(manifest);
  if (!json.ok()) return json.status();
  WindowHead head{Unsigned(*json, "window_number"), ReadPosition(JsonObject(*json, "position")),
                  std::nullopt};
  if (const boost::json::value* keeps = json->if_contains("keeps_through");
      keeps != nullptr && !keeps->is_null())
    head.keeps_through = Unsigned(*json, "keeps_through");
  bool fits = head.keeps_through.value_or(0) < head.number && !head.position.shards.empty() &&
              head.position.until >= LogTime{};
  for (const ShardPosition& shard : head.position.shards) {
    fits = fits && shard.shard.value < limits::kShardsMax && shard.resume != LogIndex{} &&
           shard.resume <= Next(shard.through);
  }
  if (!fits) return absl::DataLossError("the position in the manifest is damaged");
  return head;
}

}  // namespace paxledger::warehouse
