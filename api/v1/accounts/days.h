#pragma once

#include "api/v1/common/handlers.h"

/// What routes of before level 5 answer where they are asked by business day, or by a filter of search.
namespace paxledger {

/// Of one account, summed by asset, or account by account, as the route is.
Task<HttpResponse> GetBalancesOn(ApiContext& context, Call call);
Task<HttpResponse> GetPostingsByDay(ApiContext& context, Call call);
/// The response to a failed read of one account by business day.
HttpResponse DaysProblem(const absl::Status& status, const Call& call);
/// Of accounts.
Task<HttpResponse> Search(ApiContext& context, Call call);
HttpResponse SearchProblem(const absl::Status& status, const Call& call);

}  // namespace paxledger
