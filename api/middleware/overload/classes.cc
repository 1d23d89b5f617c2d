#include "api/middleware/overload/classes.h"

#include <algorithm>
#include <iterator>

namespace paxledger {
namespace {

using enum RouteId;

// The journal's pages are what backups are made of; the console is where an overload is looked at.
constexpr RouteId kVitalRoutes[] = {kLive,      kReady,   kAuditStatus, kAuditJournal,
                                    kPutBackup, kInDoubt, kFrontPage,   kConsoleAsset};
constexpr Scope kVitalScopes[] = {Scope::kClusterRead, Scope::kClusterWrite, Scope::kMetricsRead,
                                  Scope::kDoorsRead, Scope::kAccessWrite};
constexpr RouteId kReads[] = {kReadAccount,     kReadBalance, kReadTransfer,
                              kReadTransaction, kListEvents,  kReadLedger};
constexpr RouteId kReports[] = {kTrialBalance, kTrialBalanceAccounts, kPeriodReport};
constexpr Scope kBackgroundScopes[] = {Scope::kAuditRead, Scope::kAuditRun, Scope::kNone};

template <class T, size_t N>
bool IsAmong(T one, const T (&all)[N]) {
  return std::ranges::find(all, one) != std::end(all);
}

}  // namespace

WorkClass ClassOf(const Call& call) {
  const RouteSpec& route = *call.spec;
  if (route.Is(kBatch)) return WorkClass::kBulk;
  if (route.id == kPostHold || route.id == kVoidHold) return WorkClass::kFollowUp;
  if (route.Is(kPosts)) return WorkClass::kPayment;
  if (IsAmong(route.id, kReads))
    return call.Parameter("recovery") != nullptr ? WorkClass::kFollowUp : WorkClass::kRead;
  if (IsAmong(route.id, kVitalRoutes) || IsAmong(route.scope, kVitalScopes)) return WorkClass::kVital;
  if (IsAmong(route.id, kReports) || IsAmong(route.scope, kBackgroundScopes)) return WorkClass::kBackground;
  // To freeze an account may be as urgent as to pay from it.
  return route.id == kChangeAccount ? WorkClass::kPayment : WorkClass::kBulk;
}

bool IsTimed(const Call& call) {
  return ClassOf(call) <= WorkClass::kRead && call.route != kListEvents && call.sandbox_outcome.empty();
}

uint64_t CountItems(std::string_view body) {
  uint64_t items = 0;
  int64_t depth = 0;
  bool in_string = false;
  for (size_t i = 0; i < body.size(); ++i) {
    const char c = body[i];
    if (c == '"') {
      in_string = !in_string;
    } else if (in_string) {
      if (c == '\\') ++i;
    } else if (c == '{' || c == '[') {
      if (depth++ == 2) ++items;
    } else if (c == '}' || c == ']') {
      --depth;
    }
  }
  return items;
}

}  // namespace paxledger
