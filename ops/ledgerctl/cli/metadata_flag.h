#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/text/arguments.h"

namespace paxledger {

inline constexpr Flag kMetadataFlag{"metadata", "NAME=TEXT,...", "",
                                    "your own fields, such as order=17,channel=web, or a JSON object"};

using MetadataPairs = std::vector<std::pair<std::string, std::string>>;

/// Reads "order=17,channel=web". A comma that no NAME= follows is part of the text. `flag` is named in the error.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<MetadataPairs> ParseMetadataPairs(std::string_view text,
                                                               std::string_view flag = "metadata");

/// The --metadata of a write as a JSON object, or empty without the flag. JSON is passed on as typed, so that no number is rounded.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<std::string> MetadataToWrite(const Arguments& arguments);

/// Adds the result of MetadataToWrite to a serialised JSON object.
std::string WithMetadata(std::string object, const std::string& metadata);

}  // namespace paxledger
