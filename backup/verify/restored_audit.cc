#include "backup/verify/restored_audit.h"

#include <memory>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "audit/fold/auditor.h"
#include "audit/fold/scratch.h"
#include "audit/proof/signing.h"
#include "backup/replay/replayer.h"
#include "base/durable_file.h"
#include "txn/shard/audit_pages.h"

namespace paxledger::backup {
namespace {

/// The replayed data, as an auditor reads it.
class ReplayedPages : public audit::PageSource {
 public:
  ReplayedPages(Replayer& replayed, std::string_view cluster_id)
      : replayed_(replayed), cluster_id_(cluster_id) {}
  std::vector<absl::StatusOr<std::string>> Read(const std::vector<audit::PageWish>& requests) override {
    std::vector<absl::StatusOr<std::string>> pages;
    for (const audit::PageWish& request : requests) {
      const absl::Status& status = pages.emplace_back(ReadPage(request)).status();
      failed_ = failed_ || (!status.ok() && !absl::IsUnimplemented(status));
    }
    return pages;
  }
  void Pause() override {}
  bool failed() const { return failed_; }

 private:
  absl::StatusOr<std::string> ReadPage(const audit::PageWish& request) {
    ShardMachine& machine = replayed_.machine(request.shard);
    const PageOrigin origin{cluster_id_, "backup", replayed_.shards(), request.shard};
    if (request.part == audit::PagePart::kAccounts)
      return AccountsPage(origin, machine, request.after, limits::kPageItemsMax);
    if (request.part != audit::PagePart::kJournal)
      return absl::UnimplementedError("a backup has no sums by class");
    // The auditor asks for index 0 only to see a page's head. The oldest rows may have been pruned.
    LogIndex index = request.from == LogIndex{} ? Next(machine.applied()) : request.from;
    std::string page;
    AppendJournalHead(origin, machine, index, &page);
    for (; index <= machine.applied() && page.size() < limits::kAuditPageBytesMax; index = Next(index)) {
      const absl::StatusOr<SharedBytes> value = replayed_.ReadValue(request.shard, index);
      const absl::StatusOr<std::string> row = machine.ReadEntryRow(index);
      if (!value.ok()) return value.status();
      if (!row.ok()) return row.status();
      AppendJournalEntry(**value, *row, &page);
    }
    return page;
  }

  Replayer& replayed_;
  std::string_view cluster_id_;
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
  for (const std::string& note : report.not_checked) {
    if (report.verdict != audit::Verdict::kPass)
      result->findings.push_back(absl::StrCat("not checked: ", note));
  }
  if (result->passed()) result->verdict = std::string(VerdictName(report.verdict));
}

}  // namespace

absl::Status AuditRestoredData(Replayer& replayed, const AuditOptions& options, VerifyResult* result) {
  const std::optional<absl::Duration>& save_every = options.save_every;
  const absl::StatusOr<std::unique_ptr<audit::Scratch>> opened = OpenAuditFolder(options.folder, save_every);
  if (!opened.ok()) return AuditFolderError(opened.status());
  audit::Scratch& scratch = **opened;
  ReplayedPages pages(replayed, options.cluster_id);
  absl::Time saved_at = absl::Now();
  audit::Auditor auditor(pages, scratch, [&](const audit::Auditor::Progress& now) {
    options.show_progress({"audit", now.entries, now.of, now.findings});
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

}  // namespace paxledger::backup
