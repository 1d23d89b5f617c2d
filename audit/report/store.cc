#include "audit/report/store.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "audit/report/documents.h"
#include "audit/report/limits.h"
#include "base/digest.h"
#include "base/durable_file.h"

namespace paxledger::audit {
namespace {

namespace fs = std::filesystem;

constexpr const char* kNewName = "new";

const char* FileOf(ReportForm form) {
  switch (form) {
    case ReportForm::kJson:
      return "report.json";
    case ReportForm::kCsv:
      return "report.csv";
    case ReportForm::kHtml:
      return "report.html";
    case ReportForm::kSignature:
      return "report.json.sig";
  }
  return "";
}

absl::Status Refused(const fs::path& path) {
  return absl::UnavailableError(absl::StrCat("a report cannot be written to ", path.string()));
}

/// "{time in microseconds}.{verdict}.{id}", so that a listing says all.
std::optional<StoredReport> FromName(const std::string& name) {
  const std::vector<std::string> parts = absl::StrSplit(name, '.');
  if (parts.size() != 3) return std::nullopt;
  StoredReport report{parts[2], 0, parts[1]};
  const auto read = std::from_chars(parts[0].data(), parts[0].data() + parts[0].size(), report.made_at_us);
  if (read.ec != std::errc{}) return std::nullopt;
  return report;
}

bool HasPassed(const StoredReport& report) { return report.verdict == VerdictName(Verdict::kPass); }

}  // namespace

std::string SignedText(std::string_view report_id) {
  return std::string("paxledger report 1\n").append(report_id);
}

std::string ReportStore::PathOf(const StoredReport& report) const {
  return absl::StrCat(folder_, "/", report.made_at_us, ".", report.verdict, ".", report.id);
}

absl::StatusOr<StoredReport> ReportStore::Add(const AuditReport& report) {
  const std::string json = ReportJson(report);
  StoredReport stored{Sha256(json).hex(), report.made_at_us, std::string(VerdictName(report.verdict))};
  std::lock_guard lock(mutex_);
  const fs::path made = fs::path(folder_) / kNewName;
  std::error_code failure;
  fs::remove_all(made, failure);
  for (const std::string& folder : {FolderOf(folder_), folder_, made.string()}) {
    if (!MakeFolder(folder, 0755).ok()) return Refused(folder);
  }
  std::vector<std::pair<ReportForm, std::string>> files = {
      {ReportForm::kCsv, ReportCsv(report)},
      {ReportForm::kHtml, ReportHtml(report, stored.id, signer_)},
      {ReportForm::kJson, json}};
  if (signer_ != nullptr) files.emplace_back(ReportForm::kSignature, signer_->Sign(SignedText(stored.id)));
  for (const auto& [form, bytes] : files) {
    if (!WriteSynced(made / FileOf(form), bytes, 0444).ok()) return Refused(made / FileOf(form));
  }
  if (!SyncFolder(made).ok()) return Refused(made);
  const bool there = fs::exists(PathOf(stored), failure);  // the same report, made again
  if (!there && !MoveFile(made, PathOf(stored)).ok()) return Refused(PathOf(stored));
  ForgetOld(report.builds_on);
  return stored;
}

std::vector<StoredReport> ReportStore::List() const {
  std::vector<StoredReport> reports;
  std::error_code failure;
  for (fs::directory_iterator at(folder_, failure), end; !failure && at != end; at.increment(failure)) {
    std::optional<StoredReport> report = FromName(at->path().filename().string());
    if (report.has_value()) reports.push_back(*std::move(report));
  }
  std::sort(reports.begin(), reports.end(), [](const StoredReport& a, const StoredReport& b) {
    return a.made_at_us != b.made_at_us ? a.made_at_us > b.made_at_us : a.id < b.id;
  });
  return reports;
}

std::string ReportStore::NewestPassed() const {
  const std::vector<StoredReport> reports = List();
  const auto found = std::ranges::find_if(reports, HasPassed);
  return found == reports.end() ? "" : found->id;
}

absl::StatusOr<std::string> ReportStore::Read(std::string_view id, ReportForm form) const {
  const std::vector<StoredReport> reports = List();
  auto report =
      std::find_if(reports.begin(), reports.end(), [id](const StoredReport& one) { return one.id == id; });
  if (report == reports.end()) return absl::NotFoundError("there is no such report");
  std::ifstream file(fs::path(PathOf(*report)) / FileOf(form), std::ios::binary);
  if (!file.good()) return absl::NotFoundError("the report is not available in this format");
  std::string bytes{std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
  if (form == ReportForm::kJson && Sha256(bytes).hex() != id)
    return absl::DataLossError(
        "the stored report was altered or damaged: its SHA-256 no longer matches its id");
  return bytes;
}

// Both fields come before the lists of a report. Older releases wrote only `builds_on`.
bool ReportStore::IsFullReplay(const StoredReport& report) const {
  constexpr std::streamsize kHeadBytes = 16 << 10;
  std::string head(kHeadBytes, '\0');
  std::ifstream file(fs::path(PathOf(report)) / FileOf(ReportForm::kJson), std::ios::binary);
  return file.read(head.data(), kHeadBytes).gcount() > 0 && !absl::StrContains(head, R"("incremental":)") &&
         !absl::StrContains(head, R"("builds_on":)");
}

void ReportStore::ForgetOld(std::string_view except_id) {
  const std::vector<StoredReport> reports = List();
  if (reports.size() <= limits::kReportsKept) return;
  const auto full = std::ranges::find_if(
      reports, [this](const StoredReport& report) { return HasPassed(report) && IsFullReplay(report); });
  std::error_code failure;
  for (auto old = reports.begin() + limits::kReportsKept; old != reports.end(); ++old) {
    if (old != full && old->id != except_id) fs::remove_all(PathOf(*old), failure);
  }
}

}  // namespace paxledger::audit
