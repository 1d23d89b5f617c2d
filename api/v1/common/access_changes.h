#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"
#include "services/auth/access_list.h"

/// The access list in rows. A change is made by one write: to the row `head`, which holds it whole. It is copied to the row of its record before
/// the next one takes its place. So a writer may die at any point, and a door that reads `head` knows whether it lacks anything.
/// Errors: those of access_rows.h; kDataLoss  a row cannot be understood
namespace paxledger {

/// With every change that was answered before the call; this node's door goes by it from now on.
Task<absl::StatusOr<std::shared_ptr<const AccessList>>> ReadAccessList(ApiContext& context,
                                                                       Deadline deadline);

/// What a request comes to, given the list.
struct AccessDecision {
  HttpResponse answer;
  std::optional<std::variant<KeyRecord, TokenRefusal>> record{};  // to be written before it is given
  std::string_view deed{};                                        // for the log
};
/// Asks `decide` again whenever somebody else was first.
Task<HttpResponse> ChangeAccess(ApiContext& context, Call call,
                                std::function<AccessDecision(const AccessList&)> decide);

/// The hour in which each proof of a key was last shown to any door, by its number.
using LastUses = std::map<uint32_t, int64_t>;
Task<absl::StatusOr<LastUses>> ReadLastUses(ApiContext& context, std::string key, Deadline deadline);
/// Of all keys, by `RowOfUses`.
Task<absl::StatusOr<std::map<std::string, LastUses>>> ListLastUses(ApiContext& context, Deadline deadline);
std::string RowOfUses(std::string_view key);

/// To the door of another node; nullopt: the question is not about the list.
std::optional<std::string> AnswerAboutAccess(const ApiContext& context, std::string_view question);

}  // namespace paxledger
