#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "base/json/json_document.h"
#include "ledger/account.h"
#include "ledger/transfer.h"
#include "txn/context/write_requests.h"

namespace paxledger {

/// What a body describes; of no use where `errors` is not empty. The id may be missing.
struct ParsedAccount {
  OpenAccountRequest account;
  std::vector<FieldError> errors;
};
struct ParsedTransaction {
  Transaction transaction;
  std::vector<FieldError> errors;
  std::vector<std::vector<FundingSource>>
      sources{};       // as in SourcedRequest; empty if no leg has sources, a name or a share
  ShareRules rules{};  // likewise; empty if no leg has a name or a share
};
enum class FollowUpOf : uint8_t { kTransfer, kTransaction };
struct ParsedFollowUp {
  FollowUpRequest request;  // without `ledger` and `of`, which the path names
  std::vector<FieldError> errors;
};

/// "{transaction}" or "{transaction}~{n}": the transaction's id; nullopt: no transfer is called so.
std::optional<std::string> TransactionOfTransfer(std::string_view transfer_id);

ParsedAccount ParseAccount(JsonValue value, std::string_view ledger);
/// One transfer, which is a transaction of its own.
ParsedTransaction ParseTransfer(JsonValue value, std::string_view ledger);
/// `{"id":…,"transfers":[…]}`. The transfers have no ids yet.
ParsedTransaction ParseTransaction(JsonValue value, std::string_view ledger);
/// Of a capture, void, adjustment or refund.
ParsedFollowUp ParseFollowUp(JsonValue value, TransferKind kind, FollowUpOf of = FollowUpOf::kTransfer);

/// An item of a batch that is malformed; the others are not touched by it.
struct InvalidItem {
  size_t index = 0;
  std::optional<std::string> id;  // where it has one
  std::vector<FieldError> errors;
};

/// A batch: what can be done, in order, and what cannot.
template <class Item>
struct ParsedBatch {
  std::vector<Item> items;
  std::vector<InvalidItem> invalid;  // by index; the items fill the places between
  std::vector<FieldError> errors;    // of the batch as a whole: nothing of it is done
};

ParsedBatch<OpenAccountRequest> ParseAccounts(JsonValue root, std::string_view ledger);
/// Ids may be missing.
ParsedBatch<Transaction> ParseTransfers(JsonValue root, std::string_view ledger);
/// `{"holds":[…]}`. Each item has its id and its hold.
ParsedBatch<FollowUpRequest> ParseHolds(JsonValue root, std::string_view ledger);

}  // namespace paxledger
