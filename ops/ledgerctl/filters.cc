#include "ops/ledgerctl/filters.h"

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "ops/ledgerctl/connection.h"

namespace paxledger {

std::string QueryOf(const Arguments& arguments, std::initializer_list<std::string_view> flags) {
  std::string query;
  for (std::string_view flag : flags) {
    if (!arguments.Given(flag)) continue;
    absl::StrAppend(&query, "&", absl::StrReplaceAll(ToAbsl(flag), {{"-", "_"}}), "=",
                    UrlEncode(arguments.Get(flag)));
  }
  return query;
}

std::string WithQuery(const std::string& path, const std::string& query) {
  return query.empty() ? path : absl::StrCat(path, "?", query.substr(1));
}

absl::StatusOr<std::string> MetadataQuery(const Arguments& arguments) {
  std::string query;
  if (!arguments.Given("metadata")) return query;
  for (absl::string_view piece : absl::StrSplit(arguments.Get("metadata"), ',')) {
    const std::string_view word = ToStd(piece);
    const size_t equals = word.find('=');
    if (equals != std::string_view::npos && equals > 0) {
      absl::StrAppend(&query, "&metadata.", UrlEncode(word.substr(0, equals)), "=",
                      UrlEncode(word.substr(equals + 1)));
    } else if (query.empty()) {
      return absl::InvalidArgumentError("--metadata is NAME=TEXT, as order=17");
    } else {
      absl::StrAppend(&query, "%2C", UrlEncode(word));
    }
  }
  return query;
}

}  // namespace paxledger
