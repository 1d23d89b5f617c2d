#include "txn/write/class_check.h"

#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "ledger/formats/request_fields.h"

namespace paxledger {
namespace {

std::string DescribeUnmet(const AccountClass& of, const ClassRequirements& unmet, const AccountSpec& spec) {
  std::vector<std::string> fields;
  const auto add = [&fields](const char* field, std::string_view required, std::string_view given) {
    fields.push_back(absl::StrCat(field, " ", ToAbsl(required), " (not ", ToAbsl(given), ")"));
  };
  if (unmet.asset.has_value()) add("asset", *unmet.asset, spec.asset);
  if (unmet.limit.has_value()) add("limit", NameOfLimitRule(*unmet.limit), NameOfLimitRule(spec.limit));
  if (unmet.normal_side.has_value())
    add("normal_side", NameOfSide(*unmet.normal_side), NameOfSide(spec.normal_side));
  return absl::StrCat("the class ", of.match, " requires ", absl::StrJoin(fields, " and "));
}

}  // namespace

bool RejectByChart(const Chart& chart, const OpenAccountRequest& request, OpenAccountResult* result) {
  const AccountClass* of = chart.ClassOf(request.key.id);
  if (of == nullptr) {
    if (chart.strict()) result->status = OpenStatus::kWithoutClass;
    return chart.strict();
  }
  const ClassRequirements unmet = of->require.UnmetBy(request.spec);
  if (!unmet.any()) return false;
  result->status = OpenStatus::kRequirementNotMet;
  result->unmet_requirements = DescribeUnmet(*of, unmet, request.spec);
  return true;
}

}  // namespace paxledger
