// A file for `ledgerctl import --format requests`. A line that is accepted has an id, and bodies that are valid JSON.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/check.h"
#include "ops/ledgerctl/import/request_file.h"
#include "ops/ledgerctl/import/request_rounds.h"

namespace paxledger {
namespace {

constexpr std::string_view kAccount =
    R"({"id":"a","asset":"EUR/2","limit":"none","overdraft":"0","metadata":{"k":1},"status":"open"})";

void ReadLine(std::string_view text, std::vector<ImportLine>* lines) {
  JsonDocument json;
  const absl::StatusOr<ImportLine> line = ParseRequestLine(text, "main", &json);
  if (!line.ok()) return Check(!line.status().message().empty(), "a rejected line has a reason");
  Check(!line->id.empty() && json.Parse(line->body).ok(), "an accepted line has an id and a body");
  if (line->kind == ImportLine::Kind::kAccount) {
    Check(json.Parse(line->change).ok(), "the change of an account is JSON");
    Check(CompareWithAccount(*line, kAccount).ok(), "any account line can be compared");
  }
  lines->push_back(*line);
}

void ReadFile(const std::string& input) {
  std::vector<ImportLine> lines;
  ForEachRequestLine(files::Spool(input), [&](uint64_t, std::string_view text) {
    ReadLine(text, &lines);
    // Random bytes seldom make a whole request, so they also serve as its last members.
    for (
        const char* start :
        {R"({"account":{"id":"a","asset":"EUR/2")", R"({"refund":{"id":"r","of":"t")",
         R"({"transfer":{"id":"t","debit_account":"a","credit_account":"b","amount":"1")",
         R"({"transaction":{"id":"t","transfers":[{"debit_account":"a","credit_account":"b","amount":"1"}])"})
      ReadLine(start + std::string(text) + "}}", &lines);
  }).IgnoreError();
  std::vector<const ImportLine*> all;
  all.reserve(lines.size());
  for (const ImportLine& line : lines) all.push_back(&line);
  size_t planned = 0;
  for (const auto& round : PlanRounds(all, [](std::string_view) { return true; })) planned += round.size();
  Check(planned == lines.size(), "each line is in one round");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  paxledger::ReadFile(std::string(reinterpret_cast<const char*>(data), size));
  return 0;
}
