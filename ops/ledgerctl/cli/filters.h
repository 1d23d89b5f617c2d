#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "base/text/arguments.h"

/// Flags as parameters of a query.
namespace paxledger {

/// Of those that are given: --from-date D is "&from_date=D".
std::string QueryOf(const Arguments& arguments, std::initializer_list<std::string_view> flags);
/// `query`: as QueryOf gives it.
std::string WithQuery(const std::string& path, const std::string& query);
/// Of --metadata or --annotations, as ParseMetadataPairs reads it.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<std::string> MetadataQuery(const Arguments& arguments,
                                                        std::string_view flag = "metadata");

}  // namespace paxledger
