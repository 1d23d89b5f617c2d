#include "backup/resend/fixed_sources.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "ledger/order_terms.h"

namespace paxledger::backup {
namespace {

/// Copies the members of `object`, but lets `replace` append the value of the one with that name.
void AppendWithMember(JsonValue object, std::string_view name, const auto& replace, std::string* out) {
  JsonFields to(out);
  for (auto at = object.begin(); at != object.end(); ++at) {
    const std::string_view member = (*at).text();
    const JsonValue value = *++at;
    if (member == name) {
      replace(value, to.Value(member));
    } else {
      to.Json(member, value.raw());
    }
  }
}

/// `paid` has the booked legs of these sources. Those after the last one that paid stay as they are, for later increases.
void AppendFixedSources(JsonValue sources, const std::vector<const Transfer*>& paid, std::string* out) {
  size_t next = 0;
  AppendJsonArray(out, sources, [&](JsonValue source, std::string* text) {
    const std::string_view account = JsonMemberText(source, "account");
    const std::string_view max = JsonMemberText(source, "max");
    if (next == paid.size() || max == "0") {
      text->append(source.raw());
      return;
    }
    const Amount amount = paid[next]->debit_account == account ? paid[next++]->amount : 0;
    JsonFields to(text);
    to.Text("account", account).Flag("unlimited", true);
    next == paid.size() ? to.TextIfAny("max", max) : to.Amount("max", amount);
  });
}

}  // namespace

std::optional<std::string> RequestWithFixedSources(const Transaction& order) {
  const OrderTerms terms = TermsOfOrder(order);
  JsonDocument request;
  if (terms.legs_by_name.empty() || !request.ParseRecord(order.derived->request).ok()) return std::nullopt;
  std::string text;
  const auto append_legs = [&](JsonValue legs, std::string* out) {
    size_t position = 0;
    AppendJsonArray(out, legs, [&](JsonValue leg, std::string* leg_text) {
      std::vector<const Transfer*> paid;
      const auto share = std::ranges::find(terms.shares, position++, &OrderTerms::Share::position);
      for (size_t i = 0; share != terms.shares.end() && i < share->parts.size(); ++i) {
        if (share->parts[i].leg < terms.booked) paid.push_back(&order.transfers[share->parts[i].leg]);
      }
      const auto fix = [&paid](JsonValue sources, std::string* to) { AppendFixedSources(sources, paid, to); };
      AppendWithMember(leg, "sources", fix, leg_text);
    });
  };
  AppendWithMember(request.root(), "transfers", append_legs, &text);
  return text;
}

}  // namespace paxledger::backup
