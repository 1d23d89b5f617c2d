// An export in a folder or an S3 store. A window exists once its manifest does, and only one writer can create a manifest.
#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/warehouse/destination.h"
#include "ops/ledgerctl/warehouse/export_files.h"

namespace paxledger::warehouse {
namespace {

class FileDestination : public Destination {
 public:
  explicit FileDestination(std::unique_ptr<backup::Store> store) : store_(std::move(store)) {}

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
    if (created.ok()) previous_sha256_ = Sha256(text).hex();
    // A killed process, or the loser of a race, has left files for this number.
    const bool is_first = !std::exchange(has_committed_, true);
    if (absl::IsAlreadyExists(created)) Tidy({window.head.number, {}, std::nullopt}, window.day);
    if (created.ok() && (is_first || window.head.keeps_through.has_value())) Tidy(window.head, window.day);
    return created;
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
    const absl::StatusOr<std::string> bytes = Compress(rows.text());
    if (!bytes.ok()) return bytes.status();
    const std::string sha256 = Sha256(*bytes).hex();
    // Two writers never give one name to different contents.
    const std::string name = absl::StrCat(FilePrefix(Tables()[table].name, window.day, window.head.number),
                                          sha256.substr(0, 16), ".ndjson.zst");
    files->push_back(boost::json::object{{"table", Tables()[table].name},
                                         {"name", name},
                                         {"rows", rows.rows()},
                                         {"bytes", bytes->size()},
                                         {"sha256", sha256}});
    return store_->Put(name, *bytes);
  }

  boost::json::object ManifestOrEmpty(uint64_t number) {
    const absl::StatusOr<std::string> text = store_->Get(ManifestName(number));
    return text.ok() ? ParseManifest(*text).value_or(boost::json::object{}) : boost::json::object{};
  }

  /// Takes the files that do not count out of the tables' folders. Only manifests say what counts, so a failure, as in a locked bucket,
  /// does no harm.
  void Tidy(const WindowHead& head, const std::string& day) {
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
    const std::vector<boost::json::object> files = JsonObjects(manifest, "files");
    for (const TableSchema& table : Tables()) {
      const std::string prefix =
          FilePrefix(table.name, day.empty() ? JsonText(manifest, "day") : day, head.number);
      for (const backup::StoredObject& object :
           store_->List(prefix).value_or(std::vector<backup::StoredObject>{})) {
        const auto names_it = [&](const boost::json::object& file) {
          return JsonText(file, "name") == object.name;
        };
        if (std::ranges::none_of(files, names_it)) store_->Remove(object.name).IgnoreError();
      }
    }
  }

  std::unique_ptr<backup::Store> store_;
  std::string previous_sha256_;
  bool has_committed_ = false;
};

}  // namespace

absl::StatusOr<std::unique_ptr<Destination>> OpenFileDestination(std::string_view url) {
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
  absl::StatusOr<std::unique_ptr<backup::Store>> store = OpenExportStore(url);
  if (!store.ok()) return store.status();
  return std::make_unique<FileDestination>(*std::move(store));
}

}  // namespace paxledger::warehouse
