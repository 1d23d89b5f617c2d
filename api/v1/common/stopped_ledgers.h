#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/v1/common/handlers.h"

/// What suspended and deleted ledgers reject (docs/operating/tenants.md).
namespace paxledger {

/// In which states of the ledger in its path a route works.
enum class StatusRule : uint8_t { kAlways, kUnlessDeleted, kOnlyActive };
/// A route that is not a GET is kOnlyActive, unless it is named here.
StatusRule StatusRuleOf(const RouteSpec& route);

/// Tells one credential from all others. A short-lived token has the name of its source.
std::string WriterName(const Permit& permit);

/// Why a request was rejected. It had no effect.
struct LedgerStop {
  ApiCode code;
  std::string detail;

  HttpResponse At(std::string_view path) const { return ProblemAt(code, path, detail); }
};
/// nullopt: the caller may go on.
std::optional<LedgerStop> FindStop(const WriteGate& gate, std::string_view ledger, StatusRule rule,
                                   const Permit& permit);
/// Of the other ledgers in which the transaction has accounts. The caller must cover them, because the result names one.
std::optional<LedgerStop> FindStop(const WriteGate& gate, const Transaction& transaction,
                                   const Permit& permit);
/// Whether a response is the result of `LedgerStop::At` for a suspension.
bool IsSuspensionProblem(const HttpResponse& response);

/// One request's write, from the check of its ledger to its response. While it exists, this node confirms no later suspension.
class GatedWrite {
 public:
  GatedWrite(ApiContext& context, const Call& call);

  /// Whether the node must read the statuses before it can start a write.
  bool needs_refresh() const;
  /// Returns the problem if that fails.
  Task<std::optional<HttpResponse>> Refresh(const Call& call);
  /// Keeps counting the write if its outcome is unknown.
  void End(const HttpResponse& response);

 private:
  ApiContext& context_;
  WriteGate::Pass pass_;
  const bool is_batch_;
  const bool can_commit_late_;
  const int64_t deadline_us_;
};

}  // namespace paxledger
