#include "ops/ledgerctl/payments/order_legs.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace {

bool LooksLikeName(const std::string& word) {
  return word.find_first_not_of("0123456789") != std::string::npos && word.find('~') == std::string::npos;
}

std::pair<std::string, std::string> SplitAtEquals(absl::string_view word) {
  return absl::StrSplit(word, absl::MaxSplits('=', 1));
}

}  // namespace

OrderLegs::OrderLegs(std::string id, const boost::json::object& order) : id_(std::move(id)) {
  for (const boost::json::object& leg : JsonObjects(order, "transfers")) {
    assets_[JsonText(leg, "id")] = JsonText(leg, "asset");
    if (leg.contains("name")) assets_.emplace(JsonText(leg, "name"), JsonText(leg, "asset"));
  }
}

std::string OrderLegs::OnlyAsset() const {
  if (assets_.empty()) return "";
  const std::string& asset = assets_.begin()->second;
  return std::ranges::all_of(assets_, [&](const auto& leg) { return leg.second == asset; }) ? asset : "";
}

std::string OrderLegs::KeyOf(const std::string& word) const {
  if (assets_.contains(word)) return word;
  if (std::string id = absl::StrCat(id_, "~", word); assets_.contains(id)) return id;
  // The only leg that an order began with has the id of the order.
  return word == "0" && assets_.contains(id_) ? id_ : word;
}

absl::StatusOr<std::vector<LegAmount>> OrderLegs::Amounts(const std::vector<std::string>& words,
                                                          const std::string& asset_of_unbooked) const {
  std::vector<LegAmount> legs;
  for (const std::string& word : words) {
    const auto [leg, decimal] = SplitAtEquals(word);
    const std::string key = KeyOf(leg);
    const auto booked = assets_.find(key);
    const bool is_repeated = std::ranges::find(legs, key, &LegAmount::transfer_id) != legs.end();
    if (decimal.empty() || is_repeated || (booked == assets_.end() && !LooksLikeName(key)))
      return absl::InvalidArgumentError(
          absl::StrCat("'", word, "' must be TRANSFER=AMOUNT, such as 0=10.50, for a transfer of ", id_,
                       " that you have not already named"));
    std::string asset = booked == assets_.end() ? asset_of_unbooked : booked->second;
    if (asset.empty()) asset = OnlyAsset();
    if (asset.empty())
      return absl::InvalidArgumentError(
          absl::StrCat(id_, " has several assets, and no booked leg called '", key,
                       "'. To capture or raise a leg that is still 0, give its asset with --asset"));
    const absl::StatusOr<Amount> amount = InMinorUnits(decimal, asset);
    if (!amount.ok()) return amount.status();
    legs.push_back({key, *amount});
  }
  return legs;
}

absl::Status OrderLegs::AddRefundOptions(const Arguments& arguments, FollowUpFields* refund) const {
  for (const auto& [flag, legs] : {std::pair("keep", &refund->keep), std::pair("only", &refund->only)}) {
    if (!arguments.Given(flag)) continue;
    for (const absl::string_view leg : absl::StrSplit(arguments.Get(flag), ',')) {
      if (leg.empty())
        return absl::InvalidArgumentError(absl::StrCat("--", flag, " must list legs, such as booking,tax"));
      legs->push_back(KeyOf(std::string(leg)));
    }
  }
  if (!arguments.Given("paid-by")) return absl::OkStatus();
  for (const absl::string_view word : absl::StrSplit(arguments.Get("paid-by"), ',')) {
    const auto [leg, account] = SplitAtEquals(word);
    if (leg.empty() || account.empty() || !refund->paid_by.emplace(KeyOf(leg), account).second)
      return absl::InvalidArgumentError(absl::StrCat(
          "--paid-by: '", word, "' must be TRANSFER=ACCOUNT, such as driver=goodwill, once for each leg"));
  }
  return absl::OkStatus();
}

}  // namespace paxledger
