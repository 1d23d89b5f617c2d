#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/text/arguments.h"
#include "clients/cpp/src/requests.h"

namespace paxledger {

/// Resolves the legs that a capture, adjustment or refund names on the command line. A leg is given by its id, its position or its name.
class OrderLegs {
 public:
  /// `order`: the transaction `id` as it was read, or empty if the command names no leg.
  OrderLegs(std::string id, const boost::json::object& order);

  /// The asset of all legs; empty if they have several.
  std::string OnlyAsset() const;

  /// Reads words of the form TRANSFER=AMOUNT. A read does not show a named leg that is still 0. Its amount is in `asset_of_unbooked`, or if that
  /// is empty in OnlyAsset.
  /// Errors: kInvalidArgument
  [[nodiscard]] absl::StatusOr<std::vector<LegAmount>> Amounts(const std::vector<std::string>& words,
                                                               const std::string& asset_of_unbooked) const;
  /// Adds --only, --keep and --paid-by.
  /// Errors: kInvalidArgument
  [[nodiscard]] absl::Status AddRefundOptions(const Arguments& arguments, FollowUpFields* refund) const;

 private:
  /// The id of the leg at the position `word`. An id or a name stays as it is.
  std::string KeyOf(const std::string& word) const;

  std::string id_;
  std::map<std::string, std::string> assets_;  // by the id and by the name of each leg
};

}  // namespace paxledger
