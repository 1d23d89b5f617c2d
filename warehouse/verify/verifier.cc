#include "warehouse/verify/verifier.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/json_objects.h"
#include "base/merkle.h"
#include "warehouse/destinations/daily_files.h"
#include "warehouse/destinations/export_files.h"
#include "warehouse/verify/row_checker.h"

namespace paxledger::warehouse {
namespace {

class Verifier {
 public:
  Verifier(ObjectStore& store, HeadCheck check_head) : store_(store), check_head_(check_head) {}

  absl::StatusOr<VerifiedExport> Run() {
    // Before the manifests, so that a running exporter cannot add a day whose windows are not seen.
    absl::StatusOr<std::vector<DayIndex>> days = ReadDayIndexes(store_);
    if (!days.ok()) return days.status();
    days_ = *std::move(days);
    const absl::StatusOr<uint64_t> last = LastManifestNumber(store_);
    if (!last.ok()) return last.status();
    if (*last == 0)
      return absl::NotFoundError("there is no export: the folder manifests/ is missing or empty");
    result_.windows = std::max(*last, days_.empty() ? 0 : days_.back().last_window);
    const absl::StatusOr<std::vector<Link>> links = ReadChain();
    if (!links.ok()) return links.status();
    checker_ = RowChecker(result_.ledger);
    for (const Link& link : *links) {
      if (absl::Status checked = CheckDaysBefore(link.number); !checked.ok()) return checked;
      if (absl::Status checked = CheckWindow(link); !checked.ok()) return checked;
    }
    if (absl::Status checked = CheckDaysBefore(*last + 1); !checked.ok()) return checked;
    if (!checker_.LinesMatchTransfers())
      return absl::DataLossError("the statement lines do not match the posted transfers");
    result_.undone_windows = *last - links->size();
    result_.proven_transfers = checker_.own_leaves();
    result_.unproven_transfers = checker_.posted() - checker_.own_leaves();
    result_.other_transfers = checker_.other_leaves();
    return result_;
  }

 private:
  struct Link {
    uint64_t number = 0;
    Digest sha256;
  };

  /// Returns the windows that no restore has undone.
  absl::StatusOr<std::vector<Link>> ReadChain() {
    std::vector<Link> links;
    for (uint64_t number = 1; number <= result_.windows; ++number) {
      const std::string name = ManifestName(number);
      const absl::StatusOr<std::string> text = store_.Get(name);
      if (!text.ok()) return InFile(name, text.status());
      const absl::StatusOr<WindowHead> head = ParseWindowHead(*text);
      if (!head.ok()) return InFile(name, head.status());
      const boost::json::object manifest = ParseManifest(*text).value_or(boost::json::object{});
      if (head->number != number || JsonText(manifest, "previous_sha256") != result_.last_manifest_sha256)
        return absl::DataLossError(
            absl::StrCat(name, " does not follow the manifest before it: one of the two was changed"));
      while (!links.empty() && links.back().number > head->keeps_through.value_or(number)) links.pop_back();
      // Readers ignore the days that a window after all days undoes.
      while (!days_.empty() && days_.back().last_window < number &&
             days_.back().last_window > head->keeps_through.value_or(number))
        days_.pop_back();
      links.push_back({number, Sha256(*text)});
      result_.last_manifest_sha256 = links.back().sha256.hex();
      result_.ledger = JsonText(manifest, "ledger");
      result_.until = head->position.until;
    }
    return links;
  }

  absl::Status CheckWindow(const Link& link) {
    const std::string name = ManifestName(link.number);
    const absl::StatusOr<std::string> text = store_.Get(name);
    if (!text.ok()) return InFile(name, text.status());
    const absl::StatusOr<WindowHead> head = ParseWindowHead(*text);
    if (!head.ok() || Sha256(*text) != link.sha256)
      return absl::DataLossError(absl::StrCat(name, " changed during the check"));
    const boost::json::object manifest = ParseManifest(*text).value_or(boost::json::object{});
    for (const TableNumber table :
         {kAccountChanges, kTransfers, kStatementLines, kTreeHashes, kCalendars, kAnnotationChanges}) {
      const uint64_t before = result_.rows[table];
      absl::Status read = ReadRows(store_, manifest, Tables()[table].name, [&](std::string_view row) {
        ++result_.rows[table];
        if (result_.days < days_.size()) day_rows_[table] = Sha256(day_rows_[table].view(), row);
        return checker_.Add(table, row);
      });
      if (!read.ok()) return read;
      const auto stated =
          static_cast<uint64_t>(JsonInteger(JsonObject(manifest, "counts"), Tables()[table].name));
      if (table != kTreeHashes && table != kCalendars && result_.rows[table] - before != stated) {
        return absl::DataLossError(absl::StrCat(name, " counts ", stated, " rows in ",
                                                ToAbsl(Tables()[table].name), ", but its files have ",
                                                result_.rows[table] - before));
      }
    }
    if (!head->keeps_through.has_value()) {
      if (absl::Status checked = CheckTrees(head->position, JsonObjects(manifest, "trees")); !checked.ok())
        return InFile(name, checked);
    }
    const Sums sums = checker_.EndWindow();
    if (SumsJson(sums) != JsonArray(manifest, "sums"))
      return absl::DataLossError(absl::StrCat(name, ": its sums are not those of its statement lines"));
    for (const auto& [asset, sum] : sums) {
      result_.sums[asset].debits.Add(sum.debits);
      result_.sums[asset].credits.Add(sum.credits);
    }
    return absl::OkStatus();
  }

  /// Compares the files of each day that ends before window `next` with the rows of its windows.
  absl::Status CheckDaysBefore(uint64_t next) {
    for (; result_.days < days_.size() && days_[result_.days].last_window < next; ++result_.days) {
      const DayIndex& day = days_[result_.days];
      for (const TableNumber table : kDataTables) {
        Digest found;
        absl::Status read = ReadRows(store_, day.json, Tables()[table].name, [&found](std::string_view row) {
          found = Sha256(found.view(), row);
          return absl::OkStatus();
        });
        if (!read.ok()) return read;
        if (found != std::exchange(day_rows_[table], {}))
          return absl::DataLossError(absl::StrCat(DayIndexName(day.first_window), ": its ",
                                                  ToAbsl(Tables()[table].name), " are not those of windows ",
                                                  day.first_window, " to ", day.last_window));
      }
    }
    return absl::OkStatus();
  }

  absl::Status CheckTrees(const Position& position, const std::vector<boost::json::object>& trees) {
    if (trees.size() != position.shards.size())
      return absl::DataLossError("it lacks the tree head of a shard");
    for (size_t i = 0; i < trees.size(); ++i) {
      const ShardPosition& shard = position.shards[i];
      const boost::json::object& head = JsonObject(trees[i], "head");
      if (JsonText(head, "signature").empty()) result_.is_signed = false;
      if (const absl::Status checked = check_head_(head, JsonText(trees[i], "public_key")); !checked.ok())
        return absl::DataLossError(checked.message());
      const absl::StatusOr<Digest> root = checker_.Root(shard.shard.value, shard.tree_size);
      if (!root.ok()) return root.status();
      merkle::Path path;
      for (const boost::json::value& hash : JsonArray(trees[i], "path"))
        path.push_back(hash.is_string() ? DigestFromHex(hash.get_string()) : Digest{});
      const merkle::Tree signed_tree{static_cast<uint64_t>(JsonInteger(head, "tree_size")),
                                     DigestFromHex(JsonText(head, "root"))};
      if (JsonInteger(head, "shard") != shard.shard.value ||
          (shard.tree_size != 0 && !merkle::IsConsistent({shard.tree_size, *root}, signed_tree, path)))
        return absl::DataLossError(
            absl::StrCat("the transfers of shard ", shard.shard.value, " are not those in its tree head"));
    }
    return absl::OkStatus();
  }

  ObjectStore& store_;
  HeadCheck check_head_;
  RowChecker checker_{""};
  std::vector<DayIndex> days_;
  std::array<Digest, kTableCount> day_rows_{};  // a hash chain of the rows since the last day
  VerifiedExport result_;
};

}  // namespace

absl::StatusOr<VerifiedExport> VerifyExport(ObjectStore& store, HeadCheck check_head) {
  return Verifier(store, check_head).Run();
}

}  // namespace paxledger::warehouse
