#pragma once

#include <boost/json.hpp>
#include <string>
#include <string_view>

namespace paxledger {

/// What the figures of a problem, or the `refusal_figures` of a transfer, say; empty: there are none. `asset` may be empty.
///     "alice may spend 100.00 USD a day; 30.00 USD is left until 2026-04-01T00:00:00.000000Z"
std::string FiguresInWords(const boost::json::object& figures, std::string_view asset);

}  // namespace paxledger
