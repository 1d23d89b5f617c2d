#pragma once

#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/text/text_file.h"

namespace google::protobuf {
class Message;
}

namespace paxledger {

/// Reads `json` into `document`. A key that the message does not have is an error: a misspelt one must not be
/// ignored.
/// Errors: kInvalidArgument  malformed JSON, an unknown key, a wrong type; the text names `source` and the
///           key, and ends with its line
[[nodiscard]] absl::Status ParseJsonDocument(std::string_view json, std::string_view source,
                                             google::protobuf::Message& document);

/// " (line 7)", of a key such as "api_keys[1].name"; where that is missing, of what should hold it. Empty: neither is there.
std::string LineOfKey(std::string_view json, std::string_view key);

/// Keys as in the .proto, indented, with a line break at the end.
std::string FormatJsonDocument(const google::protobuf::Message& document);

}  // namespace paxledger
