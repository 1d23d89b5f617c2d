#include "tests/sim/audit_checker.h"

#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "tests/unit/audit/audit_books.h"

namespace paxledger::sim {
namespace {

absl::StatusOr<std::vector<std::string>> JournalOf(Node& node, ShardId shard) {
  std::vector<std::string> journal;
  for (LogIndex index{1}; index <= node.machine(shard).applied(); index = Next(index)) {
    absl::StatusOr<SharedBytes> value = node.replica().ReadEntry(shard, index);
    if (!value.ok()) return value.status();
    journal.push_back(**value);
  }
  return journal;
}

/// Of the machines that host the shard, the one whose turn it is; or the next that has the whole journal: one that took a snapshot may
/// be filling in what was before it.
absl::Status AddBook(SimCluster& cluster, ShardId shard, size_t turn, AuditedBooks* books) {
  std::vector<uint32_t> hosts;
  for (uint32_t machine = 1; machine <= cluster.size(); ++machine) {
    if (cluster.counts(machine) && cluster.hosts(machine, shard)) hosts.push_back(machine);
  }
  absl::Status status = absl::InternalError("it is nowhere");
  for (size_t i = 0; i < hosts.size(); ++i) {
    Node& node = *cluster.node(hosts[(turn + i) % hosts.size()]);
    absl::StatusOr<std::vector<std::string>> journal = JournalOf(node, shard);
    status = journal.status();
    if (status.ok()) books->Add(node.machine(shard), *journal);
    if (!absl::IsUnavailable(status)) return status;
  }
  return status;
}

class PagesOfMachine : public audit::PageSource {
 public:
  PagesOfMachine(SimCluster& cluster, uint32_t machine, const RunUntilTrue& run_until)
      : cluster_(cluster), machine_(machine), run_until_(run_until) {}

  std::vector<absl::StatusOr<std::string>> Read(const std::vector<audit::PageWish>& requests) override {
    std::vector<absl::StatusOr<std::string>> pages;
    for (const audit::PageWish& one : requests) {
      const AuditPageRequest request{static_cast<AuditPageRequest::Part>(one.part),
                                     one.shard,
                                     one.from,
                                     one.after,
                                     1000,
                                     one.data_centre,
                                     one.probes};
      const auto page = std::make_shared<std::optional<absl::StatusOr<std::string>>>();
      cluster_.Enter(
          machine_, [request, page, deadline = DeadlineAfter(cluster_.clock(machine_), absl::Seconds(10))](
                        SimCluster::Gate gate) {
            gate.node.ReadAuditPage(request, deadline,
                                    [page](absl::StatusOr<std::string> read) { *page = std::move(read); });
          });
      run_until_([&] { return page->has_value(); });
      pages.push_back(page->value_or(absl::CancelledError("no response")));
    }
    return pages;
  }
  void Pause() override {
    run_until_([this, until_us = cluster_.scheduler().now_us() + 50'000] {
      return cluster_.scheduler().now_us() >= until_us;
    });
  }
  bool has_indexes() const override { return true; }

 private:
  SimCluster& cluster_;
  uint32_t machine_;
  const RunUntilTrue& run_until_;
};

}  // namespace

std::string CheckIndexes(SimCluster& cluster, const RunUntilTrue& run_until) {
  uint32_t machine = 1;
  while (machine < cluster.size() && !cluster.counts(machine)) ++machine;
  PagesOfMachine pages(cluster, machine, run_until);
  IdsInMemory ids;
  const absl::StatusOr<audit::AuditReport> report = audit::Auditor(pages, ids, nullptr).Run();
  if (!report.ok()) return absl::StrCat("the running cluster cannot be audited: ", report.status().message());
  if (report->verdict == audit::Verdict::kPass && report->indexes.scanned_rows != report->indexes.rows)
    return "a full audit skipped index rows";
  if (report->findings.empty()) return "";
  const audit::Finding& first = report->findings.front();
  return absl::StrCat("the audit found that ", first.text, " (expected ", first.expected, ", found ",
                      first.found, ")");
}

std::string CheckAudit(SimCluster& cluster) {
  constexpr size_t kTurns = 3;
  for (size_t turn = 0; turn < kTurns; ++turn) {
    AuditedBooks books;
    for (uint32_t s = 0; s < cluster.shards(); ++s) {
      const absl::Status added = AddBook(cluster, ShardId{s}, turn, &books);
      if (!added.ok()) return absl::StrCat("the audit cannot read shard ", s, ": ", added.message());
    }
    const audit::AuditReport report = books.Audit();
    if (!report.findings.empty()) {
      const audit::Finding& first = report.findings.front();
      return absl::StrCat("the audit found in shard ", first.shard.value, " at index ", first.index.value,
                          ": ", first.text, " (expected ", first.expected, ", found ", first.found, ")");
    }
    if (!report.in_flight.empty())
      return absl::StrCat("the audit found transaction ", report.in_flight.front().id, " still in flight");
    if (!report.not_checked.empty()) return absl::StrCat("the audit left out ", report.not_checked.front());
  }
  return "";
}

}  // namespace paxledger::sim
