#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backup/replay/recorded_change.h"

namespace paxledger::backup {

/// The changes of one account, chart, ledger's settings or transaction's annotations, and the rule by which a resend repeats them:
/// a change is sent only while nobody else has changed the same thing since the restore. It does no I/O.
class ChangeSeries {
 public:
  enum class Role : uint8_t {
    kSkipped,  // it was restored, or the operator has left it out
    kListed,
    kSent,  // it is listed, and an earlier run has made it
  };
  /// Call this for every recorded change, in their order, before the first `Plan`. Returns the position of the change.
  size_t Add(RecordedChange change, Role role);

  struct Step {
    enum class Action : uint8_t { kNothing, kSend, kReportNewer };
    Action action = Action::kNothing;
    std::string body{};
    std::optional<uint64_t> if_version{};
  };
  /// `current`: the response to a read in the new cluster. Ask for the listed changes in their order.
  Step Plan(size_t position, const boost::json::object& current);
  /// The cluster has made the change that was planned last.
  void NoteSent(size_t position);

 private:
  /// By top-level name, and by key inside metadata, annotations and spending limits. A field that is not set is absent.
  using Fields = std::map<std::pair<std::string, std::string>, boost::json::value>;
  struct Item {
    RecordedChange change;
    Role role;
    Fields altered;  // null removes a field
  };

  static Fields FieldsIn(const boost::json::object& object);
  void Begin(uint64_t version);
  void Expect(const Fields& altered);

  std::vector<Item> items_;
  std::map<Fields::key_type, size_t> last_sent_;  // the position
  Fields last_listed_;
  Fields expected_;
  std::optional<uint64_t> expected_version_;
  bool has_other_change_ = false;
  Fields planned_;
};

/// Whether a payment that was booked before the change could be declined after it.
bool RestrictsPayments(const RecordedChange& change);

/// The merge patch (RFC 7396) from `before` to `after`.
boost::json::object PatchBetween(const boost::json::object& before, const boost::json::object& after);

}  // namespace paxledger::backup
