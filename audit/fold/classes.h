#pragma once

#include <cstdint>
#include <string_view>

#include "audit/fold/books.h"
#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "audit/report/report.h"

/// The classes of a ledger's chart, over the accounts of one shard as its journal adds them up (accounting.md rule 8).
namespace paxledger::audit {

bool FitsPattern(std::string_view pattern, std::string_view id);
/// nullptr: the account has no class.
const ChartClass* FindClass(const ChartOfAccounts& chart, std::string_view id);

struct LedgerOnShard {
  std::string_view ledger;
  const ChartOfAccounts& chart;
  ShardBooks& books;
  const AssetNames& assets;
};

/// Adds a finding for each sum that differs. The books must stand at the index of the page.
void CompareClassSums(const LedgerOnShard& of, const ClassSumsPage& page, const Place& place,
                      Findings& findings);

/// Adds the shard's part of each class to the report, and the accounts that are overdue at `now_us`.
void ReportClasses(const LedgerOnShard& of, int64_t now_us, AuditReport* report);
/// After the last `ReportClasses`: joins the parts, and keeps only the oldest of the overdue accounts.
void FinishClasses(AuditReport* report);

}  // namespace paxledger::audit
