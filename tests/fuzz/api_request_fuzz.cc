// Bodies of requests: no input crashes a parser; what json.h takes, Boost.JSON takes too; what is rendered is
// JSON.
#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/http/routing/router.h"
#include "api/http/routing/tokens.h"
#include "api/v1/common/routes.h"
#include "api/v1/requests/account_change.h"
#include "api/v1/requests/chart_body.h"
#include "api/v1/requests/cluster_wish.h"
#include "api/v1/requests/parse.h"
#include "api/v1/responses/render.h"
#include "base/check.h"
#include "base/json/json_document.h"
#include "base/limits.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/plan.h"
#include "ledger/payments/source_bodies.h"
#include "ledger/payments/stored_request.h"
#include "txn/shard/command.h"
#include "txn/write/follow_ups.h"

namespace paxledger {
namespace {

void ExpectJson(const std::string& text) {
  JsonDocument document;
  Check(document.Parse(text).ok(), "what is rendered is JSON");
}

/// What a door lets in must be read again by every replica, or nobody would ever answer it.
void ExpectCommand(const TxnCommand& command) {
  Check(DecodeTxnCommand(EncodeTxnCommand(command)).ok(), "a log takes what a door lets in");
}

void Compare(std::string_view text, const absl::Status& ours) {
  boost::json::parse_options options;
  options.max_depth = limits::kJsonDepthMax + 1;
  boost::json::error_code error;
  boost::json::value value = boost::json::parse(boost::json::string_view(text.data(), text.size()), error,
                                                boost::json::storage_ptr(), options);
  const bool is_json =
      !error || error == boost::json::error::exponent_overflow;  // ours leaves numbers as text
  Check(!ours.ok() || is_json, "json.h takes only JSON");
}

void CheckChartBody(JsonValue root) {
  std::vector<FieldError> errors;
  const Chart chart = ParseChart(root, "main", &errors);
  std::string bytes;
  ByteWriter out(&bytes);
  WriteChart(out, chart);
  ByteReader in(bytes);
  Check(ReadChart(in) == chart && in.AtEnd(), "a shard reads the chart that the API accepted");
}

/// Every source has 1,000. The stored request must give the same legs again.
Transaction ExpandedOrder(const ParsedTransaction& parsed) {
  SourceBalances balances;
  for (const std::vector<FundingSource>& sources : parsed.sources) {
    for (const FundingSource& source : sources) balances[source.account] = SourceBalance{1000, 0, 500};
  }
  Expansion order = ExpandSources({parsed.transaction, parsed.sources, false, parsed.rules}, balances,
                                  ShardId{0}, kLevelMax);
  const std::optional<SourcedRequest> stored = ReadOrderRequest(*order.transaction.derived);
  Check(stored.has_value() && RequestText(*stored) == order.transaction.derived->request,
        "a stored request is written as it was read");
  const OrderTerms terms = TermsOfOrder(order.transaction);
  if (!order.decline.any() && parsed.transaction.transfers.front().extras->as_one) {
    for (size_t i = 0; i < parsed.rules.size(); ++i)
      Check(terms.shares.at(i).rule == parsed.rules[i], "an order keeps the rules that it was sent with");
  }
  // Its size is checked by the coordinator.
  if (!CheckSize(order.transaction, kLevelMax).ok()) order.transaction.derived = {};
  if (!order.transaction.derived.any()) {
    order.transaction.transfers.resize(1);
    order.transaction.transfers.front().extras = {};
  }
  return std::move(order.transaction);
}

void Bodies(JsonValue root) {
  for (ParsedTransaction parsed : {ParseTransfer(root, "main"), ParseTransaction(root, "main")}) {
    if (parsed.errors.empty()) {
      Transaction& body = parsed.transaction;
      if (body.id.empty()) body.id = "id";
      if (!parsed.sources.empty()) body = ExpandedOrder(parsed);
      ExpectCommand(ExecuteCommand{{{body.ledger, body.id}, {}, 1}, body, {}});
      std::string out;
      AppendTransaction(&out, "id", {std::move(parsed.transaction), {}, {}});
      ExpectJson(out);
    } else {
      ExpectJson(RenderFieldErrors(parsed.errors, "/p").body);
    }
  }
  ParsedAccountChange change = ParseAccountChange(root);
  if (change.errors.empty()) {
    const ChangedSettings changed = ChangeSettings(AccountSettings{}, change.change);
    if (!changed.settings.metadata.empty()) ExpectJson(changed.settings.metadata);
    if (changed.errors.empty()) ExpectCommand(ChangeAccountCommand{{"main", "id"}, 1, changed.settings, {}});
  }
  for (TransferKind kind :
       {TransferKind::kPost, TransferKind::kVoid, TransferKind::kAdjust, TransferKind::kReverse}) {
    for (FollowUpOf of : {FollowUpOf::kTransfer, FollowUpOf::kTransaction})
      (void)ParseFollowUp(root, kind, of);
  }
  (void)ParseHolds(root, "main");
  CheckChartBody(root);
  for (ParsedWish wish :
       {ParseNodeWish(root, "dc1"), ParseReplacement(root, "dc1"), ParseShardWish(root, ShardId{1})}) {
    if (!wish.errors.empty()) continue;
    if (wish.command.request.empty()) wish.command.request = "id";
    Check(DecodeDirectoryCommand(EncodeDirectoryCommand(wish.command)).ok(),
          "a log takes what a door lets in");
  }
  ParsedAccount account = ParseAccount(root, "main");
  if (account.errors.empty()) {
    ExpectCommand(OpenAccountCommand{{"main", "id"}, account.account.spec});
    std::string out;
    Account opened;
    opened.spec = account.account.spec;
    AppendAccount(&out, account.account.key.id, opened);
    ExpectJson(out);
  }
  ParsedBatch<Transaction> transfers = ParseTransfers(root, "main");
  if (transfers.errors.empty()) {
    std::vector<PostedItem> items(transfers.items.size());
    std::vector<TransactionResult> results(items.size());
    ExpectJson(RenderPostedBatch(items, results, transfers.invalid, "/p").body);
  }
  (void)ParseAccounts(root, "main");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  JsonDocument document;
  absl::Status status = document.Parse(text);
  Compare(text, status);
  if (status.ok()) Bodies(document.root());
  (void)MatchRoute(Routes(), "GET", text);
  std::vector<QueryParameter> query;
  (void)ParseQuery(text, &query);
  (void)DecodeCursor(text);
  (void)DecodeConsistencyToken(text);
  return 0;
}
