#include "ops/ledgerctl/qualified_id.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/json_read.h"

namespace paxledger {

QualifiedIds::QualifiedIds(const boost::json::object& item, std::string viewed)
    : item_(item), viewed_(std::move(viewed)), owner_(JsonText(item, "ledger")) {}

QualifiedIds QualifiedIds::Of(const boost::json::object& part) const {
  QualifiedIds ids(part, viewed_);
  if (ids.owner_.empty()) ids.owner_ = owner_;
  return ids;
}

std::string QualifiedIds::Id(std::string_view name) const { return In(owner_, name); }

std::string QualifiedIds::Account(std::string_view name, std::string_view ledger_name) const {
  const std::string ledger = JsonText(item_, ledger_name);
  return In(ledger.empty() ? owner_ : ledger, name);
}

std::string QualifiedIds::Counterpart() const {
  return In(JsonText(item_, "counterpart_ledger"), "counterpart");
}

std::string QualifiedIds::In(const std::string& ledger, std::string_view name) const {
  const std::string id = JsonText(item_, name);
  return id.empty() || ledger.empty() || ledger == viewed_ ? id : absl::StrCat(ledger, "/", id);
}

}  // namespace paxledger
