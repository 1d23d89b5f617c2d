// An export in a folder or an S3 store. A window exists once its manifest does, and only one writer can create a manifest.
#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "base/json/json_objects.h"
#include "warehouse/destinations/daily_files.h"
#include "warehouse/destinations/destination.h"
#include "warehouse/destinations/export_files.h"

namespace paxledger::warehouse {
namespace {

class FileDestination : public Destination {
 public:
  FileDestination(std::unique_ptr<ObjectStore> store, Compression compression)
      : store_(std::move(store)), compression_(compression), merger_(*store_, compression) {}

  RowFormat row_format() const override { return RowFormat::kNdjson; }
  bool keeps_proofs() const override { return true; }

  absl::StatusOr<std::optional<WindowHead>> ReadLast() override {
    const absl::StatusOr<uint64_t> number = LastManifestNumber(*store_);
    if (!number.ok()) return number.status();
    if (*number == 0) return std::nullopt;
    const absl::StatusOr<std::string> text = store_->Get(ManifestName(*number));
    if (!text.ok()) return text.status();
    absl::StatusOr<WindowHead> head = Parse(*number, *text);
    if (!head.ok()) return head.status();
    previous_sha256_ = Sha256(*text).hex();
    last_window_ = *number;
    Tidy(*head, "");
    return *std::move(head);
  }

  absl::StatusOr<WindowHead> Read(uint64_t number) override {
    const absl::StatusOr<std::string> text = store_->Get(ManifestName(number));
    if (!text.ok()) return text.status();
    return Parse(number, *text);
  }

  absl::Status Commit(const Window& window) override {
    boost::json::array files;
    for (size_t table = 0; table < kTableCount; ++table) {
      absl::Status put = PutRows(window, table, &files);
      if (put.ok()) continue;
      // The winner of a race removes the loser's files, even while they are written.
      if (!store_->Get(ManifestName(window.head.number)).ok()) return put;
      Tidy({window.head.number, {}, std::nullopt}, window.day);
      return absl::AlreadyExistsError("another process has written the window");
    }
    boost::json::object manifest = ManifestOf(window);
    manifest["previous_sha256"] =
        previous_sha256_.empty() ? boost::json::value() : boost::json::value(previous_sha256_);
    manifest["files"] = std::move(files);
    manifest["trees"] = window.trees;
    const std::string text = boost::json::serialize(manifest) + "\n";
    const absl::Status created = store_->Create(ManifestName(window.head.number), text);
    if (created.ok()) {
      previous_sha256_ = Sha256(text).hex();
      last_window_ = window.head.number;
    }
    // A killed process, or the loser of a race, has left files for this number.
    const bool is_first = !std::exchange(has_committed_, true);
    if (absl::IsAlreadyExists(created)) Tidy({window.head.number, {}, std::nullopt}, window.day);
    if (created.ok() && (is_first || window.head.keeps_through.has_value())) Tidy(window.head, window.day);
    return created;
  }

  absl::StatusOr<bool> MergeDay(const std::string& today) override {
    absl::Status done;
    if (std::exchange(planned_on_, today) != today) done = merger_.Plan(last_window_, today);
    if (merger_.has_work()) done = merger_.MergeNext();
    if (!done.ok()) return done;
    return merger_.has_work();
  }

 private:
  static absl::StatusOr<WindowHead> Parse(uint64_t number, std::string_view text) {
    absl::StatusOr<WindowHead> head = ParseWindowHead(text);
    if (head.ok() && head->number != number)
      head = absl::DataLossError("it has the number of another window");
    if (head.ok()) return head;
    return absl::Status(head.status().code(),
                        absl::StrCat(ManifestName(number), ": ", head.status().message()));
  }

  absl::Status PutRows(const Window& window, size_t table, boost::json::array* files) {
    const RowWriter& rows = window.rows[table];
    if (rows.rows() == 0) return absl::OkStatus();
    const std::string_view name = Tables()[table].name;
    return PutRowFile(
        *store_, {name, FilePrefix(name, window.day, window.head.number), rows.text(), compression_}, files);
  }

  boost::json::object ManifestOrEmpty(uint64_t number) {
    const absl::StatusOr<std::string> text = store_->Get(ManifestName(number));
    return text.ok() ? ParseManifest(*text).value_or(boost::json::object{}) : boost::json::object{};
  }

  /// Takes the files that do not count out of the tables' folders. Only manifests say what counts, so a failure, as in a locked bucket,
  /// does no harm.
  void Tidy(const WindowHead& head, const std::string& day) {
    if (head.keeps_through.has_value()) merger_.NoteRestore();
    for (uint64_t undone = head.keeps_through.value_or(head.number) + 1; undone < head.number; ++undone) {
      for (const boost::json::object& file : JsonObjects(ManifestOrEmpty(undone), "files")) {
        const std::string name = JsonText(file, "name");
        if (name.find("..") != std::string::npos) continue;
        const absl::StatusOr<std::string> bytes = store_->Get(name);
        if (bytes.ok() && store_->Put("undone/" + name, *bytes).ok()) store_->Remove(name).IgnoreError();
      }
    }
    const boost::json::object manifest = ManifestOrEmpty(head.number);
    if (manifest.empty()) return;
    for (const TableSchema& table : Tables()) {
      const std::string prefix =
          FilePrefix(table.name, day.empty() ? JsonText(manifest, "day") : day, head.number);
      RemoveUnlisted(*store_, prefix, prefix, manifest);
    }
  }

  std::unique_ptr<ObjectStore> store_;
  Compression compression_;
  DayMerger merger_;
  std::string planned_on_;  // the day on which `merger_` last looked for work
  uint64_t last_window_ = 0;
  std::string previous_sha256_;
  bool has_committed_ = false;
};

}  // namespace

absl::StatusOr<std::unique_ptr<Destination>> OpenFileDestination(std::string_view url,
                                                                 Compression compression) {
  if (const std::string folder = FolderOfUrl(url); !folder.empty()) {
    std::error_code error;
    std::filesystem::create_directory(folder, error);
    if (error == std::errc::no_such_file_or_directory)
      return absl::FailedPreconditionError(
          absl::StrCat("cannot create the folder ", folder, ", because its parent does not exist"));
    if (error)
      return absl::FailedPreconditionError(
          absl::StrCat("cannot create the folder ", folder, ": ", error.message()));
  }
  absl::StatusOr<std::unique_ptr<ObjectStore>> store = OpenExportStore(url);
  if (!store.ok()) return store.status();
  return std::make_unique<FileDestination>(*std::move(store), compression);
}

}  // namespace paxledger::warehouse
