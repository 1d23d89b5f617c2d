// Writes a made-up report to report.json, report.csv and report.html in the folder that it is given.
#include <cstdio>
#include <fstream>

#include "audit/report/documents.h"
#include "tests/unit/audit/made_up_report.h"

int main(int argc, char** argv) {
  if (argc != 2) {
    std::fprintf(stderr, "usage: report_sample FOLDER\n");
    return 2;
  }
  using namespace paxledger::audit;
  const AuditReport report = MadeUpReport();
  const std::string folder = argv[1];
  const std::string json = ReportJson(report);
  std::ofstream(folder + "/report.json") << json;
  std::ofstream(folder + "/report.csv") << ReportCsv(report);
  std::ofstream(folder + "/report.html") << ReportHtml(report, paxledger::Sha256(json).hex());
  return 0;
}
