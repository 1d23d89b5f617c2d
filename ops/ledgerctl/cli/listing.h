#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "base/limits.h"
#include "base/text/arguments.h"
#include "ops/ledgerctl/cli/command_table.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/table.h"

/// Lists for people and scripts. None ends early in silence.
namespace paxledger {

inline constexpr Flag kAllFlag{"all", "", "", "show all, the same as --max 0"};
inline constexpr FlagRule kAllOrMax = Excludes("all", "max");

/// By --max and --all; UINT64_MAX: all.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<uint64_t> ListedMax(const Arguments& arguments);
/// On standard error.
void SayThereIsMore(std::string_view command);

struct ListAddress {
  std::string path;
  std::string first_query{};  // as "&prefix=a"; a cursor keeps its filters
  std::string every_query{};
  uint64_t page_items_max = limits::kPageItemsMax;
  std::function<void(const boost::json::object& page)>
      on_page{};                                      // before its items; also of one that has none
  absl::Duration server_deadline = absl::Seconds(5);  // for one page
};
using EachListed = absl::FunctionRef<void(const boost::json::object& item, const boost::json::object& page)>;

/// Gives up to `max` items to `each`, over any number of pages. True: the list goes on. Unless `max` is all, a search that
/// finds nothing for many pages ends there, and says how far it came.
/// Errors: those of ReadObject
[[nodiscard]] absl::StatusOr<bool> WalkList(Client& client, const ListAddress& list, uint64_t max,
                                            EachListed each);

/// As many as --max and --all say: `add_row` puts each into `table`, or with --json they are one page, with `has_more`.
ExitCode ShowList(std::string_view command, const Arguments& arguments, Client& client,
                  const ListAddress& list, TextTable* table, EachListed add_row);

}  // namespace paxledger
