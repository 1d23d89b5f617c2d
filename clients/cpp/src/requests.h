#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/amount.h"
#include "base/json/transfer_json.h"
#include "clients/cpp/client.h"

/// The bodies of openapi.yaml from the client's side: cheap to write (appended to a string), and their answers
/// read.
namespace paxledger {

/// Of several transfers, all or nothing.
void AppendTransactionJson(std::string* out, std::string_view id, std::span<const TransferFields> transfers);
/// The same, but the legs are held as one. `timeout_seconds`: 0 is never.
void AppendHeldTransactionJson(std::string* out, std::string_view id,
                               std::span<const TransferFields> transfers, int64_t timeout_seconds);

/// The legs that the customer of a declared order pays and receives, by name.
struct CustomerFields {
  std::vector<std::string> pays;
  std::vector<std::string> receives = {};
};
/// Makes the transaction in `body`, which is a JSON object, a declared order.
void AddCustomerJson(std::string* body, const CustomerFields& customer);

struct LegAmount {
  std::string transfer_id;  // or the name of the leg
  Amount amount = 0;
};

/// The body of a capture, void, adjustment or refund, of a transfer or a transaction. The path says which.
struct FollowUpFields {
  std::string_view id = {};  // empty: the server makes one, and the same again is a replay
  Amount amount = 0;         // of a post or a refund; 0: all
  bool keeps_rest = false;
  std::string_view code = {};
  std::string_view reference = {};
  bool rest = false;  // of a refund: what earlier ones have left
  std::string_view effective_date = {};
  std::string_view concerns = {};
  bool force = false;
  bool over_capture = false;
  bool pending = false;                         // of a refund
  std::optional<int64_t> timeout_seconds = {};  // of an adjustment or a pending refund; 0: never
  std::optional<Amount> expected_amount = {};   // of an adjustment
  std::span<const LegAmount> legs = {};         // of a transaction, in place of `amount`
  bool only_named = false;                      // skips the legs that `legs` does not name
  // Of a refund of a transaction. A leg is given by its id or its name.
  std::vector<std::string> keep = {};               // the legs that are not refunded
  std::map<std::string, std::string> paid_by = {};  // by leg: the account that pays its refund
  bool over_refund = false;                         // with `force`: it may exceed what is refundable
  std::vector<std::string> only =
      {};               // of a capture or refund of a declared order: the items that it acts on
  bool advice = false;  // of a capture or refund; a capture then also works on a hold that has ended
};
void AppendFollowUpJson(std::string* out, const FollowUpFields& follow_up);

enum class CancelTarget : uint8_t { kTransfer, kTransaction };
/// Settles an id whose outcome is unknown. The response is a 200: either with the status `cancelled`, and nothing was or will be booked under
/// the id, or with the record of the request that came first. It is safe to send again. `ledger` and `id` are not percent-encoded.
ClientRequest CancelRequest(std::string_view ledger, CancelTarget target, std::string_view id);

struct AccountFields {
  std::string_view id;
  std::string_view asset;
  std::string_view limit = "none";  // as openapi.yaml spells it
  std::string_view normal_side = "credit";
};
void AppendAccountJson(std::string* out, const AccountFields& account);

/// Replaces the chart of accounts. `chart_json` is a `NewChart`. With `if_version`, only if that is the current version; 0 means that there is
/// none. It is safe to send again.
ClientRequest SetChartRequest(std::string_view ledger, std::string chart_json,
                              std::optional<uint64_t> if_version = std::nullopt);

/// The parameters of `GET .../balances`. Empty ones are left out, and none is percent-encoded.
struct BalancesQuery {
  std::string_view match = {};
  std::string_view group_by = {};
  std::span<const std::string> accounts = {};
  std::string_view at = {};
  std::string_view on = {};
  std::string_view cursor = {};
};
ClientRequest GroupBalancesRequest(std::string_view ledger, const BalancesQuery& query);
/// Dates are business days, such as "2026-03-31". Empty ones have the defaults of the API.
ClientRequest BalanceSheetRequest(std::string_view ledger, std::string_view on);
ClientRequest IncomeStatementRequest(std::string_view ledger, std::string_view from_date,
                                     std::string_view until_date);

/// What became of one item of a batch.
enum class ItemStatus : uint8_t {
  kPosted,
  kPending,  // a hold, or a plan
  kRefused,  // final; `code` says why
  kInvalid,  // malformed, not recorded
  kInDoubt,  // outcome unknown: ask again with the same id
  kAborted,  // nothing happened: may be tried again with the same id
  kOpened,
  kExists,     // an account that was open before; or a hold or scheduled transfer that has ended since
  kCancelled,  // final: nothing was or will be booked under the id
};
struct ItemResult {
  ItemStatus status = ItemStatus::kInDoubt;
  std::string code{};
  bool replayed = false;
  std::string first_open{};  // where it is dated into a closed period: the first day that is not
};

/// Reads `{"data":[{"id":..,"status":..},..]}`.
/// Errors: kInvalidArgument  not such a document, or not of `count` items
[[nodiscard]] absl::StatusOr<std::vector<ItemResult>> ParseBatchAnswer(std::string_view body, size_t count);

/// Reads the answer to a single transfer or account: a record, or a problem that is final.
/// Errors: kInvalidArgument   the answer is of neither kind
///         kPermissionDenied  401 or 403
///         kInternal          500 and other statuses that no retry mends
/// It judges one response. Check `ClientAnswer::failure` first, which covers the call's other attempts.
[[nodiscard]] absl::StatusOr<ItemResult> ParseSingleAnswer(int http_status, std::string_view body);

/// "422 insufficient_funds: ..." of a problem document, or the status and the body's beginning.
std::string DescribeProblem(int http_status, std::string_view body);
/// The `code` of a problem document; empty where there is none.
std::string ProblemCode(std::string_view body);

}  // namespace paxledger
