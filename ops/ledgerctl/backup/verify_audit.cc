#include "ops/ledgerctl/backup/verify_audit.h"

#include <memory>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "audit/fold/auditor.h"
#include "audit/fold/scratch.h"
#include "audit/proof/signing.h"
#include "base/durable_file.h"
#include "ops/ledgerctl/cli/progress.h"

namespace paxledger {
namespace {

/// The books that were built, as an auditor reads them.
class BuiltPages : public audit::PageSource {
 public:
  explicit BuiltPages(const backup::BuiltBooks& books) : books_(books) {}
  std::vector<absl::StatusOr<std::string>> Read(const std::vector<audit::PageWish>& wishes) override {
    std::vector<absl::StatusOr<std::string>> pages;
    for (audit::PageWish wish : wishes) {
      // The auditor asks for index 0 only to see a page's head. The oldest rows may have been pruned.
      if (wish.from == LogIndex{}) wish.from = Next(books_.applied(wish.shard));
      const absl::Status& status = pages.emplace_back(books_.ReadPage(wish)).status();
      failed_ = failed_ || (!status.ok() && !absl::IsUnimplemented(status));
    }
    return pages;
  }
  void Pause() override {}
  bool failed() const { return failed_; }

 private:
  const backup::BuiltBooks& books_;
  bool failed_ = false;
};

absl::StatusOr<std::unique_ptr<audit::Scratch>> OpenAuditFolder(const std::string& folder,
                                                                std::optional<absl::Duration> save_every) {
  if (absl::Status made = MakeFolder(folder, 0700); !made.ok()) return made;
  if (!save_every.has_value()) return audit::Scratch::Open(folder, std::nullopt);
  absl::StatusOr<audit::SigningKey> key = audit::SigningKey::ReadOrMake(folder + "/signing.key");
  if (!key.ok()) return key.status();
  return audit::Scratch::Open(folder, *std::move(key));
}

/// Whatever its code, an error of the auditor's folder says nothing about the backup.
absl::Status AuditFolderError(const absl::Status& status) {
  return status.ok() ? status : absl::InternalError(status.message());
}

void AddReport(const audit::AuditReport& report, VerifyResult* result) {
  for (const audit::ShardFacts& shard : report.shards) result->transfers += shard.transfers;
  for (const audit::Finding& finding : report.findings) {
    result->findings.push_back(
        absl::StrCat("shard ", finding.shard.value, ", entry ", finding.index.value, ": ", finding.text));
  }
  for (const std::string& note : report.not_checked)
    result->findings.push_back(absl::StrCat("not checked: ", note));
  if (result->passed()) result->verdict = std::string(VerdictName(report.verdict));
}

}  // namespace

absl::Status AuditRestoredData(const backup::BuiltBooks& books, const std::string& folder,
                               std::optional<absl::Duration> save_every, VerifyResult* result) {
  const absl::StatusOr<std::unique_ptr<audit::Scratch>> opened = OpenAuditFolder(folder, save_every);
  if (!opened.ok()) return AuditFolderError(opened.status());
  audit::Scratch& scratch = **opened;
  BuiltPages pages(books);
  Progress progress("audit", 0, {"entries", "findings"});
  absl::Time saved_at = absl::Now();
  audit::Auditor auditor(pages, scratch, [&](const audit::Auditor::Progress& now) {
    progress.set_total(now.of);
    progress.Show({now.entries, now.findings, 0});
    // An auditor that has given up has no entries left, and its state must not be saved.
    const bool resumable = now.findings == 0 && !pages.failed() && now.entries < now.of;
    if (!resumable || !save_every.has_value() || absl::Now() - saved_at < *save_every) return;
    scratch.SaveAndContinue(auditor.Save()).IgnoreError();  // `scratch.status()` keeps the error
    saved_at = absl::Now();
  });
  const absl::StatusOr<audit::AuditReport> report = auditor.Run(scratch.saved());
  if (!scratch.status().ok()) return AuditFolderError(scratch.status());
  if (!report.ok()) return AuditFolderError(report.status());
  AddReport(*report, result);
  return result->passed() && save_every.has_value() ? AuditFolderError(scratch.Save(auditor.Save()))
                                                    : absl::OkStatus();
}

}  // namespace paxledger
