#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/v1/common/recorded_requests.h"
#include "api/v1/requests/batch_items.h"
#include "api/v1/responses/render.h"

/// What the handlers that write transfers share.
namespace paxledger {

/// The response to a batch. `items` and `executed` are of the items that are not `invalid`. `array` is the name of the request's array.
HttpResponse RenderExecutedBatch(const Call& call, std::string_view array, std::vector<PostedItem> items,
                                 const std::vector<InvalidItem>& invalid, const Executed& executed);

/// For a request whose transfers could not be computed from the ledger's state. Nothing was sent.
HttpResponse ExpansionProblem(const absl::Status& status, const Call& call);

/// False: the caller may write to every ledger, so `RefuseForeignOriginal` would find nothing.
bool MayLackOtherLedger(const ApiContext& context, const Call& call);
/// A follow-up moves money in the ledgers of the transfer `original`. Returns the problem if the caller does not cover one of them, or it is
/// suspended or deleted.
Task<std::optional<HttpResponse>> RefuseForeignOriginal(ApiContext& context, const Call& call,
                                                        std::string original);

/// The position of the transfer with that id in the transaction, if it has one.
std::optional<size_t> FindTransfer(const Transaction& transaction, const std::string& id);

}  // namespace paxledger
