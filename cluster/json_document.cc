#include "cluster/json_document.h"

#include <google/protobuf/message.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <map>
#include <optional>
#include <sstream>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/check.h"

namespace paxledger {
namespace {

std::string LineAt(std::string_view json, size_t offset) {
  const std::string_view before = json.substr(0, offset);
  return absl::StrCat(" (line ", 1 + std::count(before.begin(), before.end(), '\n'), ")");
}

/// Protobuf takes "dataDir" for "data_dir".
std::string Spelling(std::string_view key) {
  return absl::AsciiStrToLower(absl::StrReplaceAll(ToAbsl(key), {{"_", ""}}));
}

/// Where each key and each object in a list begins, by its whole name. Of malformed text whatever comes of it.
std::map<std::string, size_t> PlacesOfKeys(std::string_view json) {
  constexpr size_t kNameBytesMax = 256;
  struct Open {
    std::string name;
    std::optional<size_t> item;  // of a list
  };
  std::map<std::string, size_t> places;
  std::vector<Open> open;
  std::string name;
  std::string_view text;
  for (size_t at = 0; at < json.size() && name.size() < kNameBytesMax; ++at) {
    const char c = json[at];
    if (c == '"') {
      const size_t begin = ++at;
      while (at < json.size() && json[at] != '"') at += json[at] == '\\' ? 2 : 1;
      text = json.substr(begin, at - begin);
    } else if (c == '{' || c == '[') {
      if (!open.empty() && open.back().item.has_value())
        name = absl::StrCat(open.back().name, "[", *open.back().item, "]");
      places.emplace(name, at);
      open.push_back({name, c == '[' ? std::optional<size_t>(0) : std::nullopt});
    } else if (open.empty()) {
      continue;
    } else if (c == ':') {
      name = absl::StrCat(open.back().name, open.back().name.empty() ? "" : ".", Spelling(text));
      places.emplace(name, at);
    } else if (c == ',' && open.back().item.has_value()) {
      ++*open.back().item;
    } else if (c == '}' || c == ']') {
      open.pop_back();
    }
  }
  return places;
}

// Protobuf says "(peers) listn: Cannot find field.", "(memory_mib): invalid value ...", or what it expected, a piece of the text, and a ^ under
// that. An operator wants to read which key is wrong, and where.
std::string Explain(absl::string_view said, std::string_view json) {
  const size_t first_end = said.find('\n');
  const size_t last_end = said.rfind('\n');
  if (absl::EndsWith(said, "^") && first_end < last_end) {
    const size_t piece = json.rfind(ToStd(said.substr(first_end + 1, last_end - first_end - 1)));
    const size_t mark = said.size() - last_end - 2;
    return absl::StrCat("invalid JSON: ", said.substr(0, first_end),
                        piece == std::string_view::npos ? "" : LineAt(json, piece + mark));
  }
  said = said.substr(0, first_end);
  std::string key;
  if (const size_t end = said.find(')'); absl::StartsWith(said, "(") && end != absl::string_view::npos) {
    key = std::string(said.substr(1, end - 1));
    said = absl::StripLeadingAsciiWhitespace(absl::StripPrefix(said.substr(end + 1), ":"));
  }
  if (!absl::ConsumeSuffix(&said, ": Cannot find field.")) {
    const std::string why =
        absl::StrReplaceAll(said, {{" for type TYPE_UINT32", ": must be a whole number"},
                                   {" for type TYPE_STRING", ": must be a string in quotes"}});
    return absl::StrCat(key, key.empty() ? "" : ": ", why, LineOfKey(json, key));
  }
  absl::StrAppend(&key, key.empty() ? "" : ".", said);
  return absl::StrCat("no such key: \"", key, "\"", LineOfKey(json, key));
}

}  // namespace

std::string LineOfKey(std::string_view json, std::string_view key) {
  const std::map<std::string, size_t> places = PlacesOfKeys(json);
  for (std::string name = Spelling(key); !name.empty();) {
    if (const auto found = places.find(name); found != places.end()) return LineAt(json, found->second);
    const size_t parent_end = name.find_last_of(".[");
    name.resize(parent_end == std::string::npos ? 0 : parent_end);
  }
  return "";
}

absl::Status ParseJsonDocument(std::string_view json, std::string_view source,
                               google::protobuf::Message& document) {
  if (json.starts_with("\xEF\xBB\xBF")) json.remove_prefix(3);
  if (json.starts_with("\xFF\xFE") || json.starts_with("\xFE\xFF"))
    return absl::InvalidArgumentError(absl::StrCat(ToAbsl(source), ": is in UTF-16: save it as UTF-8"));
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = false;
  auto status = google::protobuf::util::JsonStringToMessage({json.data(), json.size()}, &document, options);
  if (status.ok()) return absl::OkStatus();
  return absl::InvalidArgumentError(
      absl::StrCat(ToAbsl(source), ": ", Explain({status.message().data(), status.message().size()}, json)));
}

std::string FormatJsonDocument(const google::protobuf::Message& document) {
  google::protobuf::util::JsonPrintOptions options;
  options.add_whitespace = true;
  options.preserve_proto_field_names = true;
  std::string json;
  auto status = google::protobuf::util::MessageToJsonString(document, &json, options);
  Check(status.ok(), "our own documents can be written as JSON");
  return json;
}

}  // namespace paxledger
