#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "ops/ledgerctl/import/request_line.h"

namespace paxledger {

/// Divides lines into rounds, and returns the indexes of each round. The lines of a round can be tried together and then sent together,
/// because none of them changes the outcome of another. These lines are in different rounds, in the order of the list:
/// - lines with the same id;
/// - lines that share an account for which `is_ordered` is true;
/// - refunds of the same payment, and a refund and its own refund;
/// - refunds that are not forced, because their accounts are not known.
std::vector<std::vector<size_t>> PlanRounds(std::span<const ImportLine* const> lines,
                                            absl::FunctionRef<bool(std::string_view account)> is_ordered);

}  // namespace paxledger
