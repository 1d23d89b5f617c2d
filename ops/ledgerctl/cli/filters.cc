#include "ops/ledgerctl/cli/filters.h"

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "base/bytes.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/metadata_flag.h"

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

absl::StatusOr<std::string> MetadataQuery(const Arguments& arguments, std::string_view flag) {
  std::string query;
  if (!arguments.Given(flag)) return query;
  const absl::StatusOr<MetadataPairs> pairs = ParseMetadataPairs(arguments.Get(flag), flag);
  if (!pairs.ok()) return pairs.status();
  for (const auto& [name, text] : *pairs)
    absl::StrAppend(&query, "&", ToAbsl(flag), ".", UrlEncode(name), "=", UrlEncode(text));
  return query;
}

}  // namespace paxledger
