#include "ops/ledgerctl/warehouse/export_files.h"

#include <zstd.h>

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

namespace paxledger::warehouse {
namespace {

constexpr char kManifestFolder[] = "manifests/";
constexpr size_t kLineBytesMax = 1 << 20;  // far above the limits of a transfer

/// A mistyped PostgreSQL URL, or libpq's `keyword=value` form. Either may have a password.
bool IsMeantForPostgres(absl::string_view url) {
  constexpr std::array<absl::string_view, 9> kStarts = {
      "postgres:", "postgresql:", "host=", "hostaddr=", "port=", "dbname=", "user=", "password=", "service="};
  return std::ranges::any_of(kStarts,
                             [&](absl::string_view start) { return absl::StartsWithIgnoreCase(url, start); });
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

absl::StatusOr<std::unique_ptr<backup::Store>> OpenExportStore(std::string_view url) {
  if (const std::string folder = FolderOfUrl(url); !folder.empty())
    return backup::OpenStore(folder, backup::StoreUse::kWriter);
  // The URL is not repeated, because it may have a password.
  if (!url.starts_with("s3://"))
    return absl::InvalidArgumentError(
        "the URL must be a folder, s3://BUCKET/PREFIX or postgresql://HOST/DATABASE");
  std::string full(url);
  if (url.find("versions=") == std::string_view::npos)
    absl::StrAppend(&full, url.find('?') == std::string_view::npos ? "?" : "&", "versions=current");
  return backup::OpenStore(full, backup::StoreUse::kWriter);
}

std::string ManifestName(uint64_t window) { return absl::StrFormat("%s%012d.json", kManifestFolder, window); }

absl::StatusOr<uint64_t> LastManifestNumber(backup::Store& store) {
  const absl::StatusOr<std::vector<backup::StoredObject>> objects = store.List(kManifestFolder);
  if (!objects.ok()) return objects.status();
  uint64_t last = 0;
  for (const backup::StoredObject& object : *objects) {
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

absl::StatusOr<std::string> Compress(std::string_view text) {
  const std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> context(ZSTD_createCCtx(), ZSTD_freeCCtx);
  ZSTD_CCtx_setParameter(context.get(), ZSTD_c_compressionLevel, 1);
  std::string compressed;
  std::vector<char> piece(ZSTD_CStreamOutSize());
  ZSTD_inBuffer in{text.data(), text.size(), 0};
  for (size_t left = 1; left != 0;) {
    ZSTD_outBuffer out{piece.data(), piece.size(), 0};
    left = ZSTD_compressStream2(context.get(), &out, &in, ZSTD_e_end);
    if (ZSTD_isError(left) != 0)
      return absl::InternalError(absl::StrCat("compression failed: ", ZSTD_getErrorName(left)));
    compressed.append(piece.data(), out.pos);
  }
  return compressed;
}

absl::Status ForEachLine(std::string_view compressed,
                         const std::function<absl::Status(std::string_view)>& visit) {
  const std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
  std::vector<char> piece(ZSTD_DStreamOutSize());
  std::string text;
  ZSTD_inBuffer in{compressed.data(), compressed.size(), 0};
  for (size_t left = 1; left != 0 || in.pos < in.size;) {
    ZSTD_outBuffer out{piece.data(), piece.size(), 0};
    left = ZSTD_decompressStream(context.get(), &out, &in);
    const bool is_cut = left != 0 && in.pos == in.size && out.pos == 0;
    if (ZSTD_isError(left) != 0 || is_cut) return absl::DataLossError("it is not a complete Zstandard file");
    text.append(piece.data(), out.pos);
    size_t begin = 0;
    for (size_t end = text.find('\n'); end != std::string::npos;
         begin = end + 1, end = text.find('\n', begin)) {
      if (absl::Status visited = visit(std::string_view(text).substr(begin, end - begin)); !visited.ok())
        return visited;
    }
    text.erase(0, begin);
    if (text.size() > kLineBytesMax) return absl::DataLossError("it has a line that is too long to be a row");
  }
  return text.empty() ? absl::OkStatus() : absl::DataLossError("its last line is incomplete");
}

}  // namespace paxledger::warehouse
