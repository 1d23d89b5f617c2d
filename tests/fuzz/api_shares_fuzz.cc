// The input chooses an order's rules and amounts. The API, the stored request and the auditor must all read the same from it.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/v1/requests/parse.h"
#include "audit/fold/payments/share_rules.h"
#include "base/check.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/source_bodies.h"

namespace paxledger {
namespace {

Amount SomeAmount(ByteReader& in) {
  const unsigned shift = in.U8();
  return (Amount{in.U8()} << (shift < 240 ? 0 : 8 * (shift - 240))) % (kTransferAmountMax + 1);
}

std::string Pick(ByteReader& in, const char* prefix, size_t count) {
  return prefix + std::to_string(in.U8() % count);
}

void AppendShare(ByteReader& in, size_t earlier, std::string* out) {
  JsonFields to(out);
  const unsigned has = in.U8();
  to.Text("of", Pick(in, "leg", earlier));
  if (has >= 224) {
    to.Flag("rest", true);
    return;
  }
  const Amount numerator = SomeAmount(in);
  to.Text("rate", WideAmount(numerator).Text() + "/" + (WideAmount(numerator) + SomeAmount(in)).Text());
  if (has & 1) to.TextList("less", std::vector{Pick(in, "leg", earlier)});
  if (has & 2) to.Amount("fixed", SomeAmount(in));
  if (has & 4) to.Amount("min", SomeAmount(in));
  if (has & 8) to.Amount("max", SomeAmount(in));
  to.Text("round", RoundingName(static_cast<Rounding>(has >> 4 & 3)));
}

std::string OrderOf(std::string_view bytes) {
  ByteReader in(bytes);
  std::string text = R"({"id":"order","pending":true,"transfers":[)";
  for (size_t i = 0; i == 0 || (in.ok() && in.remaining() > 0 && i < 12); ++i) {
    if (i > 0) text += ',';
    JsonFields to(&text);
    to.Text("name", "leg" + std::to_string(i)).Text("debit_account", Pick(in, "a", 3));
    to.Text("credit_account", Pick(in, "a", 3));
    if (i == 0 || in.U8() < 64) {
      to.Amount("amount", SomeAmount(in));
    } else {
      AppendShare(in, i, to.Value("share"));
    }
  }
  return text + "]}";
}

void CheckOrder(const std::string& text) {
  JsonDocument body;
  Check(body.Parse(text).ok(), "the generated body is JSON");
  const ParsedTransaction parsed = ParseTransaction(body.root(), "main");
  if (!parsed.errors.empty()) return;
  const Expansion order =
      ExpandSources({parsed.transaction, parsed.sources, false, parsed.rules}, {}, ShardId{0}, kLevelMax);
  JsonDocument stored;
  Check(stored.ParseRecord(order.transaction.derived->request).ok(), "the stored request is JSON");
  std::vector<audit::LegChange> changes;
  for (const Transfer& leg : parsed.transaction.transfers) changes.push_back({0, 0, leg.amount});
  const audit::RecomputedShares audited =
      audit::RecomputeShares(audit::ReadRequestedLegs(*JsonMember(stored.root(), "transfers")), changes, {});
  Check(audited.exceed == order.decline.any(), "the auditor expects a decline exactly if there is one");
  if (audited.exceed) return;
  const OrderTerms terms = TermsOfOrder(order.transaction);
  for (size_t i = 0; i < changes.size(); ++i) {
    Check(audited.amounts[i] == changes[i].amount, "the auditor computes the same share");
    Check(terms.shares.at(i).rule == parsed.rules[i], "an order keeps the rule that it was sent with");
  }
}

/// Any bytes as a stored request, and as the auditor's saved rules.
void CheckDecoders(std::string_view bytes) {
  const auto recompute = [](const audit::RequestedLegs& legs) {
    (void)audit::RecomputeShares(legs, std::vector<audit::LegChange>(legs.size(), {1, 2, 3}), {});
  };
  if (JsonDocument any; any.Parse(bytes).ok() && any.root().is_array())
    recompute(audit::ReadRequestedLegs(any.root()));
  ByteReader in(bytes);
  if (const audit::RequestedLegs saved = audit::ReadRequestedLegs(in); in.ok()) recompute(saved);
  if (const std::optional<Rate> rate = ParseRate(bytes))
    Check(ParseRate(RateText(*rate)) == rate, "a rate is read back as it was written");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  paxledger::CheckOrder(paxledger::OrderOf(bytes));
  paxledger::CheckDecoders(bytes);
  return 0;
}
