#include "ops/ledgerctl/cli/qualified_id.h"

#include <map>
#include <utility>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/json_read.h"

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
  return In(JsonText(item_, ledger_name), name);
}

std::string QualifiedIds::Counterpart() const { return Account("counterpart", "counterpart_ledger"); }

std::string QualifiedIds::Kind() const {
  const std::string kind = JsonText(item_, "kind");
  const std::map<std::string, std::string> words = {{"post", "capture"},
                                                    {"reverse", "refund"},
                                                    {"expire", "expiry"},
                                                    {"plan", "scheduled"},
                                                    {"adjust", "adjustment"}};
  const auto word = words.find(kind);
  const std::string follows = Id("follows");
  return absl::StrCat(word == words.end() ? kind : word->second, follows.empty() ? "" : " of ", follows);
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
