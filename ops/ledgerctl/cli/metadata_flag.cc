#include "ops/ledgerctl/cli/metadata_flag.h"

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {

absl::StatusOr<MetadataPairs> ParseMetadataPairs(std::string_view text, std::string_view flag) {
  MetadataPairs pairs;
  for (const absl::string_view piece : absl::StrSplit(ToAbsl(text), ',')) {
    const std::string_view word = ToStd(piece);
    const size_t equals = word.find('=');
    if (equals != std::string_view::npos && equals > 0) {
      pairs.emplace_back(word.substr(0, equals), word.substr(equals + 1));
    } else if (pairs.empty()) {
      return absl::InvalidArgumentError(
          absl::StrCat("--", ToAbsl(flag), " must be NAME=TEXT, such as order=17, not '", ToAbsl(text), "'"));
    } else {
      absl::StrAppend(&pairs.back().second, ",", piece);
    }
  }
  return pairs;
}

absl::StatusOr<std::string> MetadataToWrite(const Arguments& arguments) {
  if (!arguments.Given("metadata")) return std::string();
  const std::string& text = arguments.Get("metadata");
  if (ToStd(absl::StripLeadingAsciiWhitespace(text)).starts_with('{')) {
    if (ParseJsonObject(text).ok()) return text;
    return absl::InvalidArgumentError(absl::StrCat("--metadata is not a valid JSON object: '", text, "'"));
  }
  const absl::StatusOr<MetadataPairs> pairs = ParseMetadataPairs(text);
  if (!pairs.ok()) return pairs.status();
  boost::json::object object;
  for (const auto& [name, value] : *pairs) {
    if (object.contains(name))
      return absl::InvalidArgumentError(absl::StrCat("--metadata has the name '", name, "' twice"));
    object[name] = value;
  }
  return boost::json::serialize(object);
}

std::string WithMetadata(std::string object, const std::string& metadata) {
  if (!metadata.empty())
    object.insert(object.size() - 1, absl::StrCat(object == "{}" ? "" : ",", "\"metadata\":", metadata));
  return object;
}

}  // namespace paxledger
