#include "warehouse/destinations/export_files.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <system_error>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/json/json_objects.h"

namespace paxledger::warehouse {
namespace {

constexpr char kManifestFolder[] = "manifests/";

/// A mistyped PostgreSQL URL, or libpq's `keyword=value` form. Either may have a password.
bool IsMeantForPostgres(absl::string_view url) {
  constexpr std::array<absl::string_view, 9> kStarts = {
      "postgres:", "postgresql:", "host=", "hostaddr=", "port=", "dbname=", "user=", "password=", "service="};
  return std::ranges::any_of(kStarts,
                             [&](absl::string_view start) { return absl::StartsWithIgnoreCase(url, start); });
}

absl::Status ReadRowFile(ObjectStore& store, const boost::json::object& file, const LineVisitor& visit) {
  const std::string name = JsonText(file, "name");
  if (name.find("..") != std::string::npos) return absl::DataLossError("the name leads out of the export");
  const absl::StatusOr<std::string> bytes = store.Get(name);
  if (!bytes.ok()) return bytes.status();
  // The rows come first, because they say more exactly what is wrong.
  uint64_t rows = 0;
  absl::Status read = ForEachLine(*bytes, [&](std::string_view row) {
    ++rows;
    return visit(row);
  });
  if (!read.ok()) return read;
  if (const auto stated = static_cast<uint64_t>(JsonInteger(file, "rows")); rows != stated)
    return absl::DataLossError(absl::StrCat("it has ", rows, " rows, and its manifest says ", stated));
  if (Sha256(*bytes).hex() != JsonText(file, "sha256"))
    return absl::DataLossError("its SHA-256 is not the one in its manifest");
  return absl::OkStatus();
}

}  // namespace

std::string FolderOfUrl(std::string_view url) {
  absl::string_view path = ToAbsl(url);
  if (absl::ConsumePrefix(&path, "file:")) absl::ConsumePrefix(&path, "//");
  if (path.empty() || IsMeantForPostgres(ToAbsl(url)) || path.find("://") != absl::string_view::npos)
    return "";
  std::error_code ignored;  // the empty result says it
  return std::filesystem::absolute(std::string(path), ignored).string();
}

absl::StatusOr<std::unique_ptr<ObjectStore>> OpenExportStore(std::string_view url) {
  if (const std::string folder = FolderOfUrl(url); !folder.empty())
    return OpenStore(folder, StoreUse::kWriter);
  // The URL is not repeated, because it may have a password.
  if (!url.starts_with("s3://"))
    return absl::InvalidArgumentError(
        "the URL must be a folder, s3://BUCKET/PREFIX or postgresql://HOST/DATABASE");
  std::string full(url);
  if (url.find("versions=") == std::string_view::npos)
    absl::StrAppend(&full, url.find('?') == std::string_view::npos ? "?" : "&", "versions=current");
  return OpenStore(full, StoreUse::kWriter);
}

std::string ManifestName(uint64_t window) { return absl::StrFormat("%s%012d.json", kManifestFolder, window); }

absl::StatusOr<uint64_t> LastManifestNumber(ObjectStore& store) {
  const absl::StatusOr<std::vector<StoredObject>> objects = store.List(kManifestFolder);
  if (!objects.ok()) return objects.status();
  uint64_t last = 0;
  for (const StoredObject& object : *objects) {
    const absl::string_view digits =
        absl::StripSuffix(absl::StripPrefix(object.name, kManifestFolder), ".json");
    uint64_t number = 0;
    if (absl::SimpleAtoi(digits, &number) && ManifestName(number) == object.name)
      last = std::max(last, number);
  }
  return last;
}

std::string FilePrefix(std::string_view table, std::string_view day, uint64_t window) {
  return absl::StrFormat("%s/day=%s/%012d-", ToAbsl(table), ToAbsl(day), window);
}

absl::Status PutRowFile(ObjectStore& store, const RowFile& file, boost::json::array* files) {
  const absl::StatusOr<std::string> bytes = Compress(file.text, file.compression);
  if (!bytes.ok()) return bytes.status();
  const std::string sha256 = Sha256(*bytes).hex();
  // Two writers never give one name to different contents.
  const std::string name =
      absl::StrCat(file.prefix, sha256.substr(0, 16),
                   file.compression == Compression::kGzip ? ".ndjson.gz" : ".ndjson.zst");
  files->push_back(boost::json::object{{"table", file.table},
                                       {"name", name},
                                       {"rows", std::ranges::count(file.text, '\n')},
                                       {"bytes", bytes->size()},
                                       {"sha256", sha256}});
  return store.Put(name, *bytes);
}

absl::Status InFile(const std::string& name, const absl::Status& status) {
  if (absl::IsNotFound(status)) return absl::DataLossError(absl::StrCat(name, " is missing"));
  return absl::IsDataLoss(status) ? absl::DataLossError(absl::StrCat(name, ": ", status.message())) : status;
}

absl::Status ReadRows(ObjectStore& store, const boost::json::object& manifest, std::string_view table,
                      const LineVisitor& visit) {
  for (const boost::json::object& file : JsonObjects(manifest, "files")) {
    if (JsonText(file, "table") != table) continue;
    if (const absl::Status read = ReadRowFile(store, file, visit); !read.ok())
      return InFile(JsonText(file, "name"), read);
  }
  return absl::OkStatus();
}

void RemoveUnlisted(ObjectStore& store, const std::string& first, const std::string& last,
                    const boost::json::object& manifest) {
  const std::vector<boost::json::object> files = JsonObjects(manifest, "files");
  const std::string prefix(first.begin(), std::ranges::mismatch(first, last).in1);
  for (const StoredObject& object : store.List(prefix).value_or(std::vector<StoredObject>{})) {
    if (object.name < first || object.name.substr(0, last.size()) > last) continue;
    const auto names_it = [&](const boost::json::object& file) {
      return JsonText(file, "name") == object.name;
    };
    if (std::ranges::none_of(files, names_it)) store.Remove(object.name).IgnoreError();
  }
}

}  // namespace paxledger::warehouse
