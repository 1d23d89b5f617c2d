#include "api/v1/common/kept_query.h"

#include <algorithm>
#include <array>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/cursors.h"
#include "api/v1/requests/extras_fields.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "base/text/utf8.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

constexpr std::string_view kMember = "metadata.";
constexpr std::string_view kAnnotationFilter = "annotations.";

bool IsKept(const QueryParameter& parameter) {
  return parameter.name != "cursor" && parameter.name != "limit" && parameter.name != "consistency";
}

/// Of the list, whatever way its path is spelt.
std::string ListOf(const Call& call) {
  return absl::StrCat(ToAbsl(call.spec->pattern.substr(call.spec->pattern.rfind('/'))), "/", call.ledger, "/",
                      call.id);
}

struct Status {
  std::string_view name;
  Collection collection;
  std::optional<FollowUpStatus> of_transfer;
};
constexpr std::array kStatuses = {Status{"pending", Collection::kTransfers, FollowUpStatus::kHeld},
                                  Status{"posted", Collection::kTransfers, FollowUpStatus::kPosted},
                                  Status{"voided", Collection::kTransfers, FollowUpStatus::kVoided},
                                  Status{"expired", Collection::kTransfers, FollowUpStatus::kExpired},
                                  Status{"refused", Collection::kRefused, std::nullopt},
                                  Status{"planned", Collection::kPlans, FollowUpStatus::kPlanned},
                                  Status{"executed", Collection::kPlans, FollowUpStatus::kExecuted},
                                  Status{"lapsed", Collection::kPlans, FollowUpStatus::kLapsed}};

/// nullptr: none is given, or it has no such name.
const Status* StatusOf(const Call& call) {
  const std::string* name = call.Parameter("status");
  const auto* found = name == nullptr ? kStatuses.end() : std::ranges::find(kStatuses, *name, &Status::name);
  return found == kStatuses.end() ? nullptr : found;
}

std::optional<Amount> ReadAmountParameter(const Call& call, std::string_view name,
                                          std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter(name);
  if (text == nullptr) return std::nullopt;
  const std::optional<Amount> amount = ParseAmount(*text);
  if (!amount.has_value())
    errors->push_back(WrongParameter(name, "must be an amount in minor units, such as 1050"));
  return amount;
}

std::string ReadText(const Call& call, std::string_view name, size_t characters_max,
                     std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter(name);
  if (text == nullptr) return "";
  if (text->empty() || !HasUpTo(characters_max, *text))
    errors->push_back(WrongParameter(name, absl::StrCat("must have 1 to ", characters_max, " characters")));
  return *text;
}

SearchFilters ReadFilters(const Call& call, std::vector<FieldError>* errors) {
  SearchFilters filters;
  filters.account = ReadText(call, "account", limits::kLongIdBytesMax, errors);
  filters.subject = ReadText(call, "subject", limits::kIdBytesMax, errors);
  filters.follows = ReadText(call, "follows", limits::kTransferIdBytesMax, errors);
  filters.code = ReadText(call, "code", limits::kCodeCharactersMax, errors);
  filters.reference = ReadText(call, "reference", limits::kReferenceCharactersMax, errors);
  filters.reference_prefix = ReadText(call, "reference_prefix", limits::kReferenceCharactersMax, errors);
  std::string followed = filters.follows;
  std::erase(followed, '~');
  for (const auto& [name, id] : {std::pair("account", filters.account), std::pair("subject", filters.subject),
                                 std::pair("follows", followed.substr(0, limits::kLongIdBytesMax))}) {
    if (!id.empty() && !IsLongId(id)) errors->push_back(WrongParameter(name, "must be an id"));
  }
  for (const QueryParameter& parameter : call.query) {
    if (parameter.name.starts_with(kMember))
      filters.metadata.emplace_back(parameter.name.substr(kMember.size()), parameter.value);
    if (parameter.name.starts_with(kAnnotationFilter))
      filters.annotations.emplace_back(parameter.name.substr(kAnnotationFilter.size()), parameter.value);
  }
  filters.amount_min = ReadAmountParameter(call, "amount_min", errors);
  filters.amount_max = ReadAmountParameter(call, "amount_max", errors);
  if (const std::optional<Amount> amount = ReadAmountParameter(call, "amount", errors)) {
    RefuseBeside(call, "amount", {"amount_min", "amount_max"}, errors);
    filters.amount_min = filters.amount_max = amount;
  }
  if (filters.amount_max.has_value() && filters.amount_max < filters.amount_min)
    errors->push_back(WrongParameter("amount_max", "is below amount_min"));
  const DateRange days = ReadDateRange(call, errors);
  filters.from = days.from;
  filters.until = days.until;
  return filters;
}

}  // namespace

FieldError WrongCursor() {
  return WrongParameter("cursor", "must be the next_cursor of a page of this list");
}

std::string KeptCursor(const Call& call, std::string_view place) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.Bytes(ListOf(call));
  out.Bytes(place);
  for (const QueryParameter& parameter : call.query) {
    if (!IsKept(parameter)) continue;
    out.Bytes(parameter.name);
    out.Bytes(parameter.value);
  }
  return SealKeptCursor(bytes);
}

bool HasKeptCursor(const Call& call) {
  const std::string* text = call.Parameter("cursor");
  return text != nullptr && UnsealKeptCursor(*text).has_value();
}

std::string ResumeQuery(Call& call, std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter("cursor");
  if (text == nullptr) return "";
  const std::string bytes = UnsealKeptCursor(*text).value_or("");
  ByteReader in(bytes);
  if (in.Bytes() != ListOf(call)) in.Fail();
  std::string place(in.Bytes());
  std::vector<QueryParameter> kept;
  while (in.ok() && in.remaining() > 0) {
    kept.push_back({std::string(in.Bytes()), std::string(in.Bytes())});
    if (!IsKept(kept.back()) || !call.spec->Knows(kept.back().name)) in.Fail();
  }
  if (!in.ok() || place.empty()) {
    errors->push_back(WrongCursor());
    return "";
  }
  for (const QueryParameter& given : call.query) {
    const auto same = [&](const QueryParameter& one) {
      return one.name == given.name && one.value == given.value;
    };
    if (IsKept(given) && std::ranges::none_of(kept, same))
      errors->push_back(WrongParameter(
          given.name,
          "differs from the value used for the first page: omit it, or start again without a cursor"));
  }
  std::erase_if(call.query, IsKept);
  call.query.insert(call.query.end(), kept.begin(), kept.end());
  return place;
}

std::optional<Date> ReadDateParameter(const Call& call, std::string_view name,
                                      std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter(name);
  if (text == nullptr) return std::nullopt;
  const std::optional<Date> date = ParseDate(*text);
  if (!date.has_value()) errors->push_back(WrongParameter(name, kNoDate));
  return date;
}

void RefuseBeside(const Call& call, std::string_view what, std::initializer_list<std::string_view> others,
                  std::vector<FieldError>* errors) {
  for (std::string_view other : others) {
    if (call.Parameter(other) != nullptr)
      errors->push_back(WrongParameter(other, absl::StrCat("cannot be given together with ", ToAbsl(what))));
  }
}

bool NamesDates(const Call& call) {
  return call.Parameter("on") != nullptr || call.Parameter("from_date") != nullptr ||
         call.Parameter("until_date") != nullptr;
}

DateRange ReadDateRange(const Call& call, std::vector<FieldError>* errors) {
  if (const std::optional<Date> on = ReadDateParameter(call, "on", errors)) {
    RefuseBeside(call, "on", {"from_date", "until_date"}, errors);
    return {on, on};
  }
  const DateRange range{ReadDateParameter(call, "from_date", errors),
                        ReadDateParameter(call, "until_date", errors)};
  if (range.until.has_value() && range.until < range.from)
    errors->push_back(WrongParameter("until_date", "must not be before from_date"));
  return range;
}

bool IsSearch(const Call& call) {
  const auto is_new = [](const QueryParameter& parameter) {
    const std::string& name = parameter.name;
    return name.starts_with(kMember) || name.starts_with("amount") || name == "reference_prefix" ||
           name == "follows" || name == "subject" || (name == "scheduled" && parameter.value != "false") ||
           name.starts_with(kAnnotationFilter);
  };
  const Status* status = StatusOf(call);
  return std::ranges::any_of(call.query, is_new) || NamesDates(call) || HasKeptCursor(call) ||
         (status != nullptr && status->collection != Collection::kTransfers);
}

SearchRequest ReadSearchQuery(Call& call, std::vector<FieldError>* errors) {
  SearchRequest request;
  request.ledger = call.ledger;
  if (const std::string place = ResumeQuery(call, errors); !place.empty()) {
    ByteReader in(place);
    request.place.edition = in.U64();
    while (in.ok() && in.remaining() > 0) request.place.below.push_back(in.Varint());
    if (!in.ok()) errors->push_back(WrongCursor());
  }
  request.filters = ReadFilters(call, errors);
  request.limit = ReadLimit(call, errors);
  if (call.route == RouteId::kListAccounts) {
    request.collection = Collection::kAccounts;
    RefuseBeside(call, "a search", {"prefix"}, errors);
  } else if (const Status* status = StatusOf(call)) {
    request.collection = status->collection;
    request.status = status->of_transfer;
  } else if (call.Parameter("status") != nullptr) {
    errors->push_back(WrongParameter("status", kNoStatus));
  }
  if (const std::optional<bool> scheduled = ReadFlagParameter(call, "scheduled", errors)) {
    const bool any = call.Parameter("status") == nullptr || request.status == FollowUpStatus::kVoided;
    if (any && *scheduled) request.collection = Collection::kPlans;
    if (*scheduled != (request.collection == Collection::kPlans))
      errors->push_back(WrongParameter("status",
                                       "conflicts with the scheduled parameter: the status of a scheduled "
                                       "transfer is planned, executed, lapsed or voided"));
  }
  return request;
}

std::optional<HttpResponse> RejectPlaceholder(const Call& call, std::string_view object) {
  const std::string name = absl::StrCat(ToAbsl(object), ".*");
  const auto given = std::ranges::find(call.query, name, &QueryParameter::name);
  if (given == call.query.end() || given->had_brackets || call.Parameter("cursor") != nullptr)
    return std::nullopt;
  const std::string reason = absl::StrCat(
      "has a placeholder instead of a field name: send ", ToAbsl(object),
      "[NAME]=VALUE, or generate your client again from /openapi.json. For a field that is named *, send ",
      ToAbsl(object), "[*]");
  return RenderFieldErrors({WrongParameter(name, reason)}, call.path);
}

std::string SearchCursor(const Call& call, const SearchPlace& place) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U64(place.edition);
  for (uint64_t below : place.below) out.Varint(below);
  return KeptCursor(call, bytes);
}

}  // namespace paxledger
