#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/middleware/authentication/admission.h"
#include "ledger/calendar.h"
#include "txn/context/ledger_requests.h"

/// The queries of lists by day, of search, holds and periods. Their cursors keep the parameters of the first page as they were given.
/// Format:  docs/internals/formats.md#cursors
namespace paxledger {

/// `place`: where the list goes on, in bytes of its own.
std::string KeptCursor(const Call& call, std::string_view place);
bool HasKeptCursor(const Call& call);
/// Gives the call the parameters that its cursor keeps, and says the place; empty: the first page, or `errors` says what is wrong.
std::string ResumeQuery(Call& call, std::vector<FieldError>* errors);
/// For a place that cannot be read.
FieldError WrongCursor();

std::optional<Date> ReadDateParameter(const Call& call, std::string_view name,
                                      std::vector<FieldError>* errors);

/// `on`, or `from_date` and `until_date`.
struct DateRange {
  std::optional<Date> from;
  std::optional<Date> until;
};
bool NamesDates(const Call& call);
DateRange ReadDateRange(const Call& call, std::vector<FieldError>* errors);
/// Notes each of `others` that is given, as not going together with `what`.
void RefuseBeside(const Call& call, std::string_view what, std::initializer_list<std::string_view> others,
                  std::vector<FieldError>* errors);

/// A list of transfers or accounts has a filter that only the index by words answers.
bool IsSearch(const Call& call);
SearchRequest ReadSearchQuery(Call& call, std::vector<FieldError>* errors);
/// Clients that were generated from the OpenAPI document of 0.10.0 send the literal names `metadata.*` and `annotations.*`. But `*` is
/// also a valid field name, so call this only for a search that found nothing. nullopt: the query does not have `object.*`.
std::optional<HttpResponse> RejectPlaceholder(const Call& call, std::string_view object);
std::string SearchCursor(const Call& call, const SearchPlace& place);

}  // namespace paxledger
