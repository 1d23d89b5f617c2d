#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/strong_id.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/exact_json.h"

/// Reads members of answers. What is absent or of another type reads as empty or zero: answers may grow, and
/// the callers print what is there.
namespace paxledger {

/// Write the result, or a part of it, with `ExactJsonText`.
/// Errors: kInternal  not a JSON object
[[nodiscard]] absl::StatusOr<boost::json::object> ParseJsonObject(std::string_view text);

/// What a request was answered with.
/// Errors: those of AnswerStatus; kInternal  not a JSON object
[[nodiscard]] absl::StatusOr<boost::json::object> ReadObject(const ClientAnswer& answer);

std::string JsonText(const boost::json::object& object, std::string_view name);
bool JsonTrue(const boost::json::object& object, std::string_view name);
/// A number, or a decimal string of one.
int64_t JsonInteger(const boost::json::object& object, std::string_view name);
Uint128 JsonAmount(const boost::json::object& object, std::string_view name);
/// Minor units of `asset`, with or without a minus, as people write them: "-12.50".
std::string JsonMoney(const boost::json::object& object, std::string_view name, std::string_view asset);
/// The other way: "12.50" of USD/2 is 1250.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<Uint128> InMinorUnits(std::string_view decimal, std::string_view asset);
/// Empty ones where the member is absent.
const boost::json::array& JsonArray(const boost::json::object& object, std::string_view name);
std::vector<boost::json::object> JsonObjects(const boost::json::object& object, std::string_view name);
std::vector<LogIndex> JsonIndexes(const boost::json::object& object, std::string_view name);
const boost::json::object& JsonObject(const boost::json::object& object, std::string_view name);

}  // namespace paxledger
