#include "api/v1/common/query.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/requests/cursors.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "base/text/utf8.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

std::optional<LineOrder> ReadOrder(const Call& call, std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter("order");
  if (text == nullptr) return std::nullopt;
  if (*text == "oldest_first") return LineOrder::kOldestFirst;
  if (*text == "newest_first") return LineOrder::kNewestFirst;
  errors->push_back(WrongParameter("order", "must be \"oldest_first\" or \"newest_first\""));
  return std::nullopt;
}

template <class T>
void KeepFilter(std::string_view name, const std::optional<T>& given, const T& kept,
                std::vector<FieldError>* errors) {
  if (given.has_value() && *given != kept)
    errors->push_back(WrongParameter(
        name, "differs from the value used for the first page: omit it, or start again without a cursor"));
}

std::optional<std::string> ReadSettlementParameter(const Call& call, std::vector<FieldError>* errors) {
  const std::string* id = call.Parameter("settlement");
  if (id == nullptr) return std::nullopt;
  if (!IsLongId(*id)) errors->push_back(WrongParameter("settlement", "must be the id of a settlement"));
  for (const std::string_view name : {"from", "until", "on", "from_date", "until_date"}) {
    if (call.Parameter(name) != nullptr)
      errors->push_back(WrongParameter(name, "cannot be combined with settlement, which has its own range"));
  }
  return *id;
}

std::optional<FollowUpStatus> StatusNamed(std::string_view name) {
  if (name == "pending") return FollowUpStatus::kHeld;
  if (name == "posted") return FollowUpStatus::kPosted;
  if (name == "voided") return FollowUpStatus::kVoided;
  if (name == "expired") return FollowUpStatus::kExpired;
  return std::nullopt;
}

}  // namespace

FieldError WrongParameter(std::string_view name, std::string_view reason) {
  return FieldError{ApiCode::kInvalidField, FieldPlace::kQuery, std::string(name), std::string(reason)};
}

std::optional<LogTime> ReadTimeParameter(const Call& call, std::string_view name,
                                         std::vector<FieldError>* errors) {
  const std::string* given = call.Parameter(name);
  if (given == nullptr) return std::nullopt;
  std::string text = *given;
  // The '+' of "+02:00", unescaped, reads as a space; no time has one there.
  constexpr size_t kOffsetBytes = 6;
  if (text.size() > kOffsetBytes && text[text.size() - kOffsetBytes] == ' ')
    text[text.size() - kOffsetBytes] = '+';
  const std::optional<int64_t> micros = ParseTime(text);
  if (!micros.has_value() || *micros < 0) {
    errors->push_back(WrongParameter(name, "must be a time such as 2026-01-31T12:00:00Z, in 1970 or later"));
    return std::nullopt;
  }
  return LogTime{*micros};
}

size_t ReadLimit(const Call& call, std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter("limit");
  if (text == nullptr) return limits::kPageItemsDefault;
  const std::optional<uint64_t> value = ParseUint64(*text);
  if (value.has_value() && *value > 0 && *value <= limits::kPageItemsMax) return *value;
  errors->push_back(
      WrongParameter("limit", absl::StrCat("must be an integer from 1 to ", limits::kPageItemsMax)));
  return limits::kPageItemsDefault;
}

StatementQuery ReadStatementQuery(const Call& call) {
  StatementQuery query;
  StatementRequest& request = query.request;
  request.account = LedgerKey{call.ledger, call.id};
  request.limit = ReadLimit(call, &query.errors);
  const std::optional<LogTime> from = ReadTimeParameter(call, "from", &query.errors);
  const std::optional<LogTime> until = ReadTimeParameter(call, "until", &query.errors);
  const std::optional<LineOrder> order = ReadOrder(call, &query.errors);
  const std::optional<std::string> settlement = ReadSettlementParameter(call, &query.errors);
  query.settlement = settlement.value_or("");
  const std::string* text = call.Parameter("cursor");
  if (text == nullptr) {
    request.from = from.value_or(request.from);
    request.until = until.value_or(request.until);
    request.order = order.value_or(request.order);
    return query;
  }
  std::optional<StatementCursor> cursor = DecodeStatementCursor(*text);
  if (!cursor.has_value() || cursor->account != request.account) {
    query.errors.push_back(WrongParameter("cursor", "must be the next_cursor of a page of this statement"));
    return query;
  }
  KeepFilter("from", from, cursor->from, &query.errors);
  KeepFilter("until", until, cursor->until, &query.errors);
  KeepFilter("order", order, cursor->order, &query.errors);
  KeepFilter("settlement", settlement, cursor->settlement, &query.errors);
  query.settlement = cursor->settlement;
  request.from = cursor->from;
  request.until = cursor->until;
  request.order = cursor->order;
  request.after = std::move(cursor->after);
  return query;
}

TransfersQuery ReadTransfersQuery(const Call& call) {
  TransfersQuery query;
  TransferListRequest& request = query.request;
  request.ledger = call.ledger;
  auto text = [&](std::string_view name, size_t characters_max, std::string* out) {
    const std::string* given = call.Parameter(name);
    if (given == nullptr) return;
    if (given->empty() || !HasUpTo(characters_max, *given)) {
      query.errors.push_back(
          WrongParameter(name, absl::StrCat("must have 1 to ", characters_max, " characters")));
    }
    *out = *given;
  };
  text("account", limits::kLongIdBytesMax, &request.account);
  text("code", limits::kCodeCharactersMax, &request.code);
  text("reference", limits::kReferenceCharactersMax, &request.reference);
  if (!request.account.empty() && !IsLongId(request.account))
    query.errors.push_back(WrongParameter("account", "must be the id of an account"));
  if (const std::string* status = call.Parameter("status")) {
    request.status = StatusNamed(*status);
    if (!request.status.has_value()) query.errors.push_back(WrongParameter("status", kNoStatus));
  }
  if (const std::string* cursor = call.Parameter("cursor")) {
    std::optional<TransferListRequest> kept = DecodeTransfersCursor(*cursor);
    const bool others =
        kept.has_value() && ((!request.account.empty() && request.account != kept->account) ||
                             (!request.code.empty() && request.code != kept->code) ||
                             (!request.reference.empty() && request.reference != kept->reference) ||
                             (request.status.has_value() && request.status != kept->status));
    if (!kept.has_value() || kept->ledger != call.ledger) {
      query.errors.push_back(WrongParameter("cursor", "must be the next_cursor of a page of this list"));
    } else if (others) {
      query.errors.push_back(WrongParameter(
          "cursor", "was created with different filters: omit the filters, or start again without a cursor"));
    } else {
      request = *std::move(kept);
    }
  }
  const bool any = !request.account.empty() || !request.code.empty() || !request.reference.empty() ||
                   request.status == FollowUpStatus::kHeld;
  if (query.errors.empty() && !any) {
    query.errors.push_back(WrongParameter("account",
                                          "is missing: filter by account, code, reference or status=pending. "
                                          "To list everything that was committed, use /events"));
  }
  request.limit = ReadLimit(call, &query.errors);
  return query;
}

std::optional<bool> ReadFlagParameter(const Call& call, std::string_view name,
                                      std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter(name);
  if (text == nullptr) return std::nullopt;
  if (*text == "true" || *text == "false") return *text == "true";
  errors->push_back(WrongParameter(name, "must be true or false"));
  return std::nullopt;
}

EventsQuery ReadEventsQuery(const Call& call, uint32_t shards) {
  EventsQuery query;
  EventsRequest& request = query.request;
  request.ledger = call.ledger;
  request.limit = ReadLimit(call, &query.errors);
  if (const std::string* wait = call.Parameter("wait")) {
    constexpr uint64_t kMaxSeconds = limits::kEventsWaitMaxUs / 1'000'000;
    const std::optional<uint64_t> seconds = ParseUint64(*wait);
    if (!seconds.has_value() || *seconds > kMaxSeconds) {
      query.errors.push_back(
          WrongParameter("wait", absl::StrCat("must be a number of seconds from 0 to ", kMaxSeconds)));
    } else {
      query.wait_us = static_cast<int64_t>(*seconds) * 1'000'000;
    }
  }
  query.cross_ledger = ReadFlagParameter(call, "cross_ledger", &query.errors);
  const std::string* start = call.Parameter("start");
  if (start != nullptr && *start == "newest") {
    request.start = EventsRequest::Start::kNewest;
  } else if (start != nullptr && *start != "oldest") {
    query.errors.push_back(WrongParameter("start", "must be \"oldest\" or \"newest\""));
  }
  // A stream that was cut goes on where its reader says that it was (Server-Sent Events).
  const bool resumed = call.wants_event_stream && !call.last_event_id.empty();
  const std::string* text = resumed ? &call.last_event_id : call.Parameter("cursor");
  if (text == nullptr) return query;
  std::optional<EventsCursor> cursor = DecodeEventsCursor(*text);
  const bool fits = cursor.has_value() && cursor->ledger == call.ledger && cursor->positions.size() == shards;
  if (!fits) {
    FieldError error = WrongParameter("cursor", "must be the next_cursor of a page of these events");
    if (resumed) error = {ApiCode::kInvalidField, FieldPlace::kHeader, "Last-Event-ID", error.reason};
    query.errors.push_back(std::move(error));
  } else if (start != nullptr && !resumed) {
    query.errors.push_back(WrongParameter("start", "cannot be given together with a cursor"));
  } else {
    request.start = EventsRequest::Start::kPositions;
    request.from = std::move(cursor->positions);
    query.era = cursor->era;
    query.cross_ledger = query.cross_ledger.value_or(cursor->cross_ledger);
  }
  return query;
}

}  // namespace paxledger
