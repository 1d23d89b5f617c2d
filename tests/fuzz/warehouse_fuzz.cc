// What a warehouse export reads from a cluster and from its own files: pages, manifests, compressed files and rows.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/check.h"
#include "base/json/canonical_json.h"
#include "base/json/exact_json.h"
#include "clients/cpp/src/response_ids.h"
#include "txn/shard/journal/pages.h"
#include "warehouse/destinations/daily_files.h"
#include "warehouse/destinations/export_files.h"
#include "warehouse/usage/usage_state.h"
#include "warehouse/verify/row_checker.h"
#include "warehouse/windows/window.h"

namespace paxledger::warehouse {
namespace {

void ReadManifest(std::string_view input) {
  const absl::StatusOr<WindowHead> head = ParseWindowHead(input);
  if (!head.ok()) return;
  Window window(RowFormat::kNdjson);
  window.head = *head;
  const absl::StatusOr<WindowHead> again = ParseWindowHead(boost::json::serialize(ManifestOf(window)));
  Check(again.ok() && again->number == head->number && again->keeps_through == head->keeps_through,
        "a manifest that was written is read again");
}

/// The first byte of each line chooses its table.
void CheckRows(std::string_view input) {
  RowChecker checker("main");
  std::string lines;
  const absl::Status read = ForEachLine(
      Compress(input, input.size() % 2 == 0 ? Compression::kZstd : Compression::kGzip).value_or(""),
      [&](std::string_view line) {
        lines.append(line).push_back('\n');
        if (!line.empty())
          checker
              .Add(static_cast<TableNumber>(static_cast<uint8_t>(line.front()) % kTableCount), line.substr(1))
              .IgnoreError();
        return absl::OkStatus();
      });
  Check(!read.ok() || lines == input, "the lines of a file are its text");
  checker.Root(0, checker.own_leaves() + checker.other_leaves()).IgnoreError();
}

void ReadResponse(std::string_view input) {
  const std::string written = ExactJsonText(ParseExactJson(input));
  if (JsonDocument document; document.Parse(input).ok())
    Check(SameMetadata(input, written), "ledgerctl keeps what the API accepts");
  const std::string text(input);
  for (const HttpMethod method : {HttpMethod::kGet, HttpMethod::kPost}) {
    IsAboutOtherId(
        {.method = method, .target = "/v1/ledgers/main/transfers/" + text, .body = R"({"id":"a"})"}, input);
    IsAboutOtherId({.method = method, .target = "/v1/ledgers/main/transfers/batch", .body = text},
                   R"({"data":[{"id":"a"}]})");
  }
}

/// Whatever a user writes stays one value in one row.
void WriteRow(std::string_view text) {
  RowWriter row(kTreeHashes, RowFormat::kCopyText);
  row.Null().Null().Null().Text(text).Null();
  Check(std::ranges::count(row.text(), '\t') == 4 &&
            row.text().find_first_of(std::string_view("\n\r\0", 3)) == row.text().size() - 1,
        "text does not end a value or a row");
}

}  // namespace
}  // namespace paxledger::warehouse

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace warehouse = paxledger::warehouse;
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  paxledger::ParseJournalPage(input).IgnoreError();
  paxledger::ParseAccountsPage(input, [](std::string_view, const paxledger::Account&) {}).IgnoreError();
  warehouse::ForEachLine(input, [](std::string_view) { return absl::OkStatus(); }).IgnoreError();
  warehouse::ReadManifest(input);
  warehouse::ParseDayIndex(input).IgnoreError();
  warehouse::DecodeUsagePosition(input).IgnoreError();
  warehouse::DecodeIdState(input);
  warehouse::ReadResponse(input);
  warehouse::CheckRows(input);
  warehouse::WriteRow(input);
  return 0;
}
