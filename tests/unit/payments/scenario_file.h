#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "absl/status/statusor.h"
#include "ledger/payments/requests.h"

/// Reads a file of tests/scenarios. The README there describes the format.
namespace paxledger {

/// Amounts as they are written, such as "-24.50", by the name of an account, a leg or a total.
using Figures = std::map<std::string, std::string>;

struct ScenarioStep {
  struct Totals {
    std::string order;
    Figures figures;
  };
  struct Wait {
    int64_t us = 0;
  };
  int line = 0;
  std::variant<SourcedRequest, FollowUpRequest, Totals, Wait> request;
  std::string failure{};  // such as "declined insufficient_funds"; empty: it is booked
  Figures moves{};        // all balances that change
  Figures legs{};         // empty: they are not checked
};

struct Scenario {
  std::string title;
  std::vector<ScenarioStep> steps{};
  std::set<std::string> accounts{};
  bool has_sources = false;
};

/// Errors: kInvalidArgument  with the number of the line
absl::StatusOr<std::vector<Scenario>> ReadScenarios(std::string_view text);

}  // namespace paxledger
