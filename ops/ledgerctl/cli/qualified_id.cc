#include "ops/ledgerctl/cli/qualified_id.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace {

/// A transaction has no `kind`. Its legs share one, except that a capture or an adjustment can void some, and a payment can hold some.
std::string RequestKind(const boost::json::object& item) {
  const std::vector<boost::json::object> legs = JsonObjects(item, "transfers");
  if (legs.empty()) return JsonText(item, "kind");
  const auto leg = std::ranges::find_if(legs, [](const boost::json::object& one) {
    return !MovesNothing(one) && JsonText(one, "kind") != "hold";
  });
  return JsonText(leg == legs.end() ? legs.front() : *leg, "kind");
}

/// For a response without `type`: from a node before format level 13, or to a key that may not read.
std::string TypeOfKind(const std::string& kind) {
  const std::map<std::string, std::string> types = {
      {"", "payment"},      {"move", "payment"},   {"post", "capture"},     {"reverse", "refund"},
      {"expire", "expiry"}, {"plan", "scheduled"}, {"adjust", "adjustment"}};
  const auto type = types.find(kind);
  return type == types.end() ? kind : type->second;
}

}  // namespace

QualifiedIds::QualifiedIds(const boost::json::object& item, std::string viewed)
    : item_(item), viewed_(std::move(viewed)), owner_(JsonText(item, "ledger")) {}

QualifiedIds QualifiedIds::Of(const boost::json::object& part) const {
  QualifiedIds ids(part, viewed_);
  if (ids.owner_.empty()) ids.owner_ = owner_;
  return ids;
}

std::string QualifiedIds::Id(std::string_view name) const { return In(owner_, name); }

std::string QualifiedIds::Account(std::string_view name, std::string_view ledger_name) const {
  return In(JsonText(item_, ledger_name), name);
}

std::string QualifiedIds::Counterpart() const { return Account("counterpart", "counterpart_ledger"); }

std::string QualifiedIds::Kind() const {
  const std::string kind = RequestKind(item_);
  const std::string type = item_.contains("type") ? JsonText(item_, "type") : TypeOfKind(kind);
  const std::string follows = Id("follows");
  if (follows.empty()) return type == "payment" ? "" : type;
  if (type == "hold") return "pending refund of " + follows;
  if (type == "refund" && kind == "post") return "refund that confirms " + follows;
  if (type == "refund_reversal") return "reversal of refund " + follows;
  return absl::StrCat(type == "scheduled_void" ? "void" : type, " of ", follows);
}

std::string QualifiedIds::In(const std::string& ledger, std::string_view name) const {
  const std::string id = JsonText(item_, name);
  return id.empty() || ledger.empty() || ledger == viewed_ ? id : absl::StrCat(ledger, "/", id);
}

bool MovesNothing(const boost::json::object& transfer) {
  const std::string kind = JsonText(transfer, "kind");
  return kind == "void" || kind == "expire";
}

}  // namespace paxledger
