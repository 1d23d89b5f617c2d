#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "api/middleware/authentication/admission.h"
#include "txn/context/event_requests.h"
#include "txn/context/read_requests.h"

namespace paxledger {

inline constexpr std::string_view kNoStatus =
    "must be pending, posted, voided, expired, refused, planned, executed or lapsed";

/// A query parameter with a wrong value.
FieldError WrongParameter(std::string_view name, std::string_view reason);

/// A time; nullopt: it was not given, or `errors` says what is wrong with it.
std::optional<LogTime> ReadTimeParameter(const Call& call, std::string_view name,
                                         std::vector<FieldError>* errors);

/// The parameter `limit`, or the default; adds to `errors` what is wrong with it.
size_t ReadLimit(const Call& call, std::vector<FieldError>* errors);

/// What a statement or a page of events was asked for; of no use where `errors` is not empty.
struct StatementQuery {
  StatementRequest request;
  std::vector<FieldError> errors;
  std::string settlement{};  // only the lines that it covers
};
StatementQuery ReadStatementQuery(const Call& call);

struct TransfersQuery {
  TransferListRequest request;
  std::vector<FieldError> errors;
};
TransfersQuery ReadTransfersQuery(const Call& call);

struct EventsQuery {
  EventsRequest request;
  int64_t wait_us = 0;               // for the first event
  std::optional<uint32_t> era;       // of the books that the cursor is of; nullopt: there is none
  std::optional<bool> cross_ledger;  // as the parameter says, or else the cursor
  std::vector<FieldError> errors;
};
/// `shards`: of the cluster; a cursor has a position for each.
EventsQuery ReadEventsQuery(const Call& call, uint32_t shards);

/// nullopt: it is not given, or is neither "true" nor "false".
std::optional<bool> ReadFlagParameter(const Call& call, std::string_view name,
                                      std::vector<FieldError>* errors);

}  // namespace paxledger
