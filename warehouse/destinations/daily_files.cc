#include "warehouse/destinations/daily_files.h"

#include <algorithm>
#include <array>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/json/json_objects.h"
#include "base/text/fields.h"
#include "warehouse/destinations/export_files.h"
#include "warehouse/windows/window.h"

namespace paxledger::warehouse {
namespace {

constexpr char kIndexFolder[] = "days/";
constexpr size_t kFileTextBytes = 32 << 20;

std::string DailyPrefix(TableNumber table, std::string_view date, uint64_t first_window) {
  return "daily/" + FilePrefix(Tables()[table].name, date, first_window);
}

}  // namespace

std::string DayIndexName(uint64_t first_window) {
  return absl::StrFormat("%s%012d.json", kIndexFolder, first_window);
}

absl::StatusOr<DayIndex> ParseDayIndex(std::string_view text) {
  absl::StatusOr<boost::json::object> json = ParseManifest(text);
  if (!json.ok()) return json.status();
  const int64_t first = JsonInteger(*json, "first_window");
  const int64_t last = JsonInteger(*json, "last_window");
  if (first < 1 || last < first) return absl::DataLossError("its range of windows is damaged");
  return DayIndex{static_cast<uint64_t>(first), static_cast<uint64_t>(last), *std::move(json)};
}

absl::StatusOr<std::vector<DayIndex>> ReadDayIndexes(ObjectStore& store) {
  const absl::StatusOr<std::vector<StoredObject>> objects = store.List(kIndexFolder);
  if (!objects.ok()) return objects.status();
  std::vector<DayIndex> indexes;
  for (const StoredObject& object : *objects) {
    const uint64_t next = indexes.empty() ? 1 : indexes.back().last_window + 1;
    if (object.name.size() != DayIndexName(next).size()) continue;  // such as a copy that someone made
    const absl::StatusOr<std::string> text = store.Get(DayIndexName(next));
    absl::StatusOr<DayIndex> index = text.ok() ? ParseDayIndex(*text) : text.status();
    if (!index.ok()) return InFile(DayIndexName(next), index.status());
    if (object.name != DayIndexName(next) || index->first_window != next)
      return absl::DataLossError(absl::StrCat(object.name, " does not follow the day before it"));
    indexes.push_back(*std::move(index));
  }
  return indexes;
}

absl::StatusOr<boost::json::object> DayMerger::ReadManifest(uint64_t window) {
  const absl::StatusOr<std::string> text = store_.Get(ManifestName(window));
  absl::StatusOr<boost::json::object> manifest = text.ok() ? ParseManifest(*text) : text.status();
  if (!manifest.ok()) return InFile(ManifestName(window), manifest.status());
  return manifest;
}

absl::StatusOr<uint64_t> DayMerger::Scan() {
  planned_.clear();
  uint64_t kept = planned_through_;
  for (uint64_t window = planned_through_; window > merged_through_; --window) {
    absl::StatusOr<boost::json::object> manifest = ReadManifest(window);
    if (!manifest.ok()) return manifest.status();
    if (!(*manifest)["keeps_through"].is_null())
      kept = std::min(kept, static_cast<uint64_t>(JsonInteger(*manifest, "keeps_through")));
    if (window > kept) continue;
    const std::string date = JsonText(*manifest, "day");
    if (date.find_first_not_of("0123456789-") != std::string::npos)
      return absl::DataLossError(ManifestName(window) + " has no valid day");
    if (planned_.empty() || planned_.front().date != date) planned_.push_front({date, {}});
    planned_.front().windows.push_back(window);
  }
  for (Day& day : planned_) std::ranges::reverse(day.windows);
  return std::min(kept, merged_through_);
}

absl::Status DayMerger::Remove(const DayIndex& index) {
  if (absl::Status removed = store_.Remove(DayIndexName(index.first_window)); !removed.ok()) return removed;
  for (const boost::json::object& file : JsonObjects(index.json, "files")) {
    const std::string name = JsonText(file, "name");
    if (name.starts_with("daily/") && name.find("..") == std::string::npos) store_.Remove(name).IgnoreError();
  }
  return absl::OkStatus();
}

absl::Status DayMerger::Plan(uint64_t last_window, const std::string& today) {
  planned_.clear();
  absl::StatusOr<std::vector<DayIndex>> indexes = ReadDayIndexes(store_);
  if (!indexes.ok()) return indexes.status();
  // An exporter starts again after each lost race, so the usual case must not read all of today's manifests.
  const absl::StatusOr<boost::json::object> oldest =
      ReadManifest(indexes->empty() ? 1 : indexes->back().last_window + 1);
  if (!was_restored_ && oldest.ok() && JsonText(*oldest, "day") >= today) return absl::OkStatus();
  planned_through_ = last_window;
  for (;; indexes->pop_back()) {
    merged_through_ = indexes->empty() ? 0 : indexes->back().last_window;
    const absl::StatusOr<uint64_t> kept = Scan();
    if (kept.ok() && (*kept == merged_through_ || last_window <= merged_through_)) break;
    planned_.clear();
    if (absl::Status removed = kept.ok() ? Remove(indexes->back()) : kept.status(); !removed.ok())
      return removed;
  }
  // Only the last day can get more windows.
  if (!planned_.empty() && planned_.back().date >= today) {
    planned_through_ = planned_.back().windows.front() - 1;
    planned_.pop_back();
  }
  return absl::OkStatus();
}

absl::Status DayMerger::Merge(const Day& day, uint64_t last_window) {
  const uint64_t first_window = merged_through_ + 1;
  boost::json::array files;
  std::array<std::string, kTableCount> texts;
  const auto put = [&](TableNumber table) {
    const std::string text = std::exchange(texts[table], {});
    return text.empty() ? absl::OkStatus()
                        : PutRowFile(store_,
                                     {Tables()[table].name, DailyPrefix(table, day.date, first_window), text,
                                      compression_},
                                     &files);
  };
  for (const uint64_t window : day.windows) {
    const absl::StatusOr<boost::json::object> manifest = ReadManifest(window);
    if (!manifest.ok()) return manifest.status();
    for (const TableNumber table : kDataTables) {
      absl::Status done = ReadRows(store_, *manifest, Tables()[table].name, [&](std::string_view row) {
        texts[table].append(row).push_back('\n');
        return texts[table].size() < kFileTextBytes ? absl::OkStatus() : put(table);
      });
      if (done.ok() && window == day.windows.back()) done = put(table);
      if (!done.ok()) return done;
    }
  }
  const boost::json::object index{{"format", 1},
                                  {"day", day.date},
                                  {"first_window", first_window},
                                  {"last_window", last_window},
                                  {"files", std::move(files)}};
  return store_.Create(DayIndexName(first_window), boost::json::serialize(index) + "\n");
}

absl::Status DayMerger::MergeNext() {
  const Day day = std::move(planned_.front());
  planned_.pop_front();
  // The range also covers undone windows, and the window that undid them.
  const uint64_t last_window = planned_.empty() ? planned_through_ : planned_.front().windows.front() - 1;
  absl::Status merged = Merge(day, last_window);
  // Whoever wrote the index, a killed process or the loser of a race may have left other files.
  const absl::StatusOr<std::string> text = store_.Get(DayIndexName(merged_through_ + 1));
  const absl::StatusOr<DayIndex> index = text.ok() ? ParseDayIndex(*text) : text.status();
  if (!index.ok() || index->last_window != last_window) planned_.clear();
  if (!index.ok()) return merged.ok() ? index.status() : merged;
  for (const TableNumber table : kDataTables)
    RemoveUnlisted(store_, DailyPrefix(table, day.date, index->first_window),
                   DailyPrefix(table, day.date, index->last_window), index->json);
  merged_through_ = last_window;
  return absl::OkStatus();
}

}  // namespace paxledger::warehouse
