#pragma once

#include <string>
#include <string_view>

#include "audit/proof/signer.h"
#include "audit/report/report.h"

namespace paxledger::audit {

/// For jobs: one object. The same report always gives the same bytes.
/// Format:  docs/audit-report.schema.json
std::string ReportJson(const AuditReport& report);

/// For spreadsheets: one row for each fact, which its first field names; fields that say nothing of it are empty.
std::string ReportCsv(const AuditReport& report);

/// For people: a page that needs nothing else, no script either. `id` is the report's, in hexadecimal. With a `signer` its
/// signature stands in it (page_seal.h).
std::string ReportHtml(const AuditReport& report, std::string_view id, const Signer* signer = nullptr);

}  // namespace paxledger::audit
