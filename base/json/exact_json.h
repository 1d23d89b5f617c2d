#pragma once

#include <boost/json.hpp>
#include <string>
#include <string_view>

/// Reads any JSON that the API can send, and writes it again with the same digits. Boost.JSON alone rounds the numbers of metadata, and
/// rejects its deepest documents.
namespace paxledger {

/// Null if it is not JSON. A number that is not a 64-bit integer becomes a marked string, which only `ExactJsonText` can write.
boost::json::value ParseExactJson(std::string_view text);
std::string ExactJsonText(const boost::json::value& value);

/// Empty if `object` has no such string.
std::string TextMember(const boost::json::value& object, std::string_view name);

}  // namespace paxledger
