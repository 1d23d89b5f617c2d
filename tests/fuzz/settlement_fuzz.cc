// Any bytes as the request of a settlement and as the state of its account, which a zero byte separates.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/parse.h"
#include "base/check.h"
#include "base/json/json_document.h"
#include "ledger/formats/settlement_encoding.h"
#include "ledger/settlement.h"
#include "txn/shard/command.h"
#include "txn/shard/tables/settlement_table.h"

namespace paxledger {
namespace {

void CheckStoredChange(std::string_view bytes) {
  ByteReader in(bytes);
  const SettlementChange change = ReadSettlementChange(in);
  if (!in.AtEnd()) return;
  std::string again;
  ByteWriter out(&again);
  WriteSettlementChange(out, change);
  Check(again == bytes, "a change has one encoding");
}

void CheckRequest(const std::string& members, std::string_view state) {
  JsonDocument json;
  const std::string body = absl::StrCat(
      R"({"id":"s","debit_account":"a","credit_account":"b","amount":"9000","amount_mode":"settle",)",
      members, "}");
  if (!json.Parse(body).ok()) return;
  ParsedTransaction parsed = ParseTransfer(json.root(), "main");
  if (!parsed.errors.empty() || !IsSettlement(parsed.transaction)) return;
  ByteReader in(state);
  SettlementBasis basis{ReadSettlementFigures(in), ReadAmount(in), ReadAmount(in), ReadAmount(in)};
  if (!in.ok()) basis = {};
  Transaction& settlement = parsed.transaction;
  const Try of{{settlement.ledger, settlement.id}, TransactionDigest(settlement), 1};
  const Amount cap = settlement.transfers.front().amount;
  CalculateSettlement(std::move(basis), &settlement);
  WideAmount paid;
  for (const Transfer& leg : settlement.transfers) paid.Add(leg.amount);
  Check(paid <= WideAmount(cap), "a settlement pays no more than the requested amount");
  Check(TransactionDigest(settlement) == of.digest, "the result is outside the digest");
  Check(DecodeTxnCommand(EncodeTxnCommand(ExecuteCommand{of, settlement, {}})).ok(),
        "a shard reads the settlement that a node calculated");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  paxledger::CheckStoredChange(bytes);
  const size_t zero = bytes.find('\0');
  const std::string text(bytes.substr(0, zero));
  const std::string until = R"("until":"2026-01-01T00:00:00Z")";
  for (const std::string& members : {text, until, absl::StrCat(R"("until":")", text, "\""),
                                     absl::StrCat(until, R"(,"reserve":{"days":30,"rate":")", text, "\"}")})
    paxledger::CheckRequest(members, bytes.substr(zero + 1));
  return 0;
}
