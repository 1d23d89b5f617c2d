#include "api/v1/requests/same_request.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "api/v1/requests/body_fields.h"
#include "base/bytes.h"
#include "base/json/canonical_json.h"
#include "base/json/json_document.h"
#include "ledger/payments/stored_request.h"
#include "ledger/settings.h"
#include "ledger/settlement.h"

namespace paxledger {

namespace {

constexpr size_t kMembersTried = 5;  // of metadata, in 120 orders

// --- transfers ------------------------------------------------------------------------------------------------------

/// All must hold, so neither their order nor a repetition means anything.
std::vector<Condition> InOrder(std::vector<Condition> conditions) {
  const auto fields = [](const Condition& c) {
    return std::tie(c.account, c.figure, c.comparison, c.amount);
  };
  std::sort(conditions.begin(), conditions.end(),
            [&](const Condition& a, const Condition& b) { return fields(a) < fields(b); });
  conditions.erase(std::unique(conditions.begin(), conditions.end()), conditions.end());
  return conditions;
}

/// A transfer that names no asset moves that of its accounts. `own`: theirs, where it is known.
bool SameAsset(const TransactionResult& result, const std::string& recorded, const std::string& own,
               const std::string& asked) {
  if (recorded == asked) return true;
  if (recorded.empty()) return own == asked;
  const bool was_wrong =
      result.state == TransactionState::kRefused && result.refusal == Outcome::kAssetMismatch;
  return asked.empty() && !was_wrong;
}

/// A post that names no amount posts all that is held.
bool SameAmount(const TransactionResult& result, const Transfer& recorded, const Transfer& asked) {
  if (recorded.amount == asked.amount) return true;
  const bool took_all = recorded.kind == TransferKind::kPost && recorded.amount == 0;
  return took_all && result.state == TransactionState::kCommitted && result.moved == asked.amount;
}

class Differences {
 public:
  explicit Differences(std::string at) : at_(std::move(at)) {}

  void Check(std::string_view field, const auto& recorded, const auto& asked) {
    Note(field, recorded == asked);
  }
  void Note(std::string_view field, bool is_same) {
    if (!is_same) found_.push_back(absl::StrCat(at_, "/", ToAbsl(field)));
  }
  std::vector<std::string> Take() { return std::move(found_); }

 private:
  std::string at_;
  std::vector<std::string> found_;
};

std::vector<std::string> DifferencesOf(const TransferRead& record, size_t n, const Transfer& asked,
                                       std::string at) {
  const Transfer& recorded = record.transaction.transfers[n];
  const std::vector<std::string>& assets = record.result.assets;
  const std::string own = n < assets.size() ? assets[n] : std::string();
  Differences differences(std::move(at));
  differences.Check("debit_account", recorded.debit_account, asked.debit_account);
  differences.Check("credit_account", recorded.credit_account, asked.credit_account);
  differences.Check("debit_ledger", recorded.debit_ledger, asked.debit_ledger);
  differences.Check("credit_ledger", recorded.credit_ledger, asked.credit_ledger);
  differences.Note("amount", SameAmount(record.result, recorded, asked));
  differences.Note("asset", SameAsset(record.result, recorded.asset, own, asked.asset));
  differences.Check("final", recorded.keeps_rest, asked.keeps_rest);
  differences.Check("timeout_seconds", recorded.timeout_us, asked.timeout_us);
  differences.Check("amount_mode", recorded.amount_mode, asked.amount_mode);
  differences.Check("effective_at", recorded.effective_at_us, asked.effective_at_us);
  differences.Check("code", recorded.code, asked.code);
  differences.Check("reference", recorded.reference, asked.reference);
  differences.Check("conditions", InOrder(recorded.conditions), InOrder(asked.conditions));
  differences.Note("metadata", SameMetadata(recorded.metadata, asked.metadata));
  const TransferExtras& before = *recorded.extras;
  const TransferExtras& now = *asked.extras;
  // Before level 8, the reversal of a refund was declined under a body without the amounts of its payment.
  const bool was_declined =
      record.result.refusal == Outcome::kNotPosted && before.payment.empty() && !now.payment.empty();
  if (recorded.amount == asked.amount && !was_declined) differences.Check("amount", before.paid, now.paid);
  differences.Check("over_capture", before.over_capture, now.over_capture);
  differences.Check("expected_amount", before.expected, now.expected);
  differences.Check("timeout_seconds", before.new_timeout_us, now.new_timeout_us);
  ForEachRequestField(
      [&](const char* name, auto member) { differences.Check(name, before.*member, now.*member); });
  differences.Check("until", before.settlement->until, now.settlement->until);
  differences.Note("reserve", IsSameReserve(before.settlement->reserve, now.settlement->reserve));
  differences.Check("min_amount", before.settlement->min_amount, now.settlement->min_amount);
  differences.Check("fee", before.settlement->fee, now.settlement->fee);
  differences.Check("id", before.plan, now.plan);
  differences.Check("subject", before.personal.subject, now.personal.subject);
  differences.Check("personal", before.personal.sealed, now.personal.sealed);
  return differences.Take();
}

/// Never empty: the digests differ, and the requests are in a fixed spelling.
std::vector<std::string> DifferencesOf(const Derivation& recorded, const Derivation& asked) {
  if (recorded.action != asked.action || recorded.order != asked.order) return {""};
  std::vector<std::string> pointers = DifferingFields(recorded, asked);
  for (std::string& pointer : pointers) pointer.insert(0, "/");
  if (pointers.empty()) return {""};
  return pointers;
}

// --- accounts -------------------------------------------------------------------------------------------------------

/// The text of an object cut into its members and what stands around them, so that these can change places.
struct CutObject {
  std::vector<std::string_view> members;
  std::vector<std::string_view> between;  // one more than members
};

CutObject Cut(std::string_view text, JsonValue object) {
  CutObject cut;
  size_t done = 0;
  for (auto at = object.begin(); at != object.end(); ++at) {
    const auto begin = static_cast<size_t>((*at).raw().data() - text.data());
    ++at;
    const auto end = static_cast<size_t>((*at).raw().data() - text.data()) + (*at).raw().size();
    cut.between.push_back(text.substr(done, begin - done));
    cut.members.push_back(text.substr(begin, end - begin));
    done = end;
  }
  cut.between.push_back(text.substr(done));
  return cut;
}

bool IsOpenedInSomeOrder(const Account& account, AccountSpec asked) {
  const std::string text = asked.metadata;
  JsonDocument document;
  if (text.empty() || !document.ParseRecord(text).ok() || !document.root().is_object()) return false;
  CutObject cut = Cut(text, document.root());
  if (cut.members.size() < 2 || cut.members.size() > kMembersTried) return false;
  std::sort(cut.members.begin(), cut.members.end());
  do {
    asked.metadata.clear();
    for (size_t i = 0; i < cut.members.size(); ++i)
      asked.metadata.append(cut.between[i]).append(cut.members[i]);
    asked.metadata.append(cut.between.back());
    if (IsOpenedAs(account, asked)) return true;
  } while (std::next_permutation(cut.members.begin(), cut.members.end()));
  return false;
}

}  // namespace

std::vector<std::string> DifferencesOf(const TransferRead& recorded, const Transaction& asked) {
  if (recorded.transaction.derived.any() || asked.derived.any())
    return DifferencesOf(*recorded.transaction.derived, *asked.derived);
  if (IsSettlement(recorded.transaction) &&
      recorded.transaction.transfers.front().extras->settlement->figures.has_value()) {
    TransferRead request = recorded;
    request.transaction.transfers = {AsRequested(recorded.transaction.transfers.front())};
    return DifferencesOf(request, asked);
  }
  const std::vector<Transfer>& before = recorded.transaction.transfers;
  const std::vector<Transfer>& now = asked.transfers;
  if (before.size() != now.size()) return {now.size() > 1 || before.size() > 1 ? "/transfers" : ""};
  std::vector<std::string> all;
  if (!now.empty() && before.front().kind == now.front().kind &&
      before.front().extras->as_one != now.front().extras->as_one)
    all.emplace_back("/pending");
  for (size_t i = 0; i < now.size(); ++i) {
    const bool holds = before[i].kind == TransferKind::kHold || now[i].kind == TransferKind::kHold;
    const std::string at = now.size() > 1 ? absl::StrCat("/transfers/", i) : std::string();
    if (FollowedId(before[i]) != FollowedId(now[i]) || (before[i].kind != now[i].kind && !holds)) return {""};
    if (before[i].kind != now[i].kind) all.push_back(absl::StrCat(at, "/pending"));
    std::vector<std::string> some = DifferencesOf(recorded, i, now[i], at);
    std::move(some.begin(), some.end(), std::back_inserter(all));
  }
  return all;
}

bool IsOpenedAsMeant(const Account& account, const AccountSpec& asked) {
  if (IsOpenedAs(account, asked)) return true;
  if (SameMetadata(account.spec.metadata, asked.metadata)) {
    // Whatever else was changed since.
    AccountSpec as_kept = asked;
    as_kept.metadata = account.spec.metadata;
    if (IsOpenedAs(account, as_kept)) return true;
  }
  return account.opened_as != 0 && IsOpenedInSomeOrder(account, asked);
}

std::vector<std::string> DifferencesOf(const Account& account, const AccountSpec& asked) {
  if (account.opened_as != 0 || account.spec.asset.empty()) return {};
  const AccountSpec& spec = account.spec;
  Differences differences("");
  differences.Check("asset", spec.asset, asked.asset);
  differences.Check("normal_side", spec.normal_side, asked.normal_side);
  differences.Check("limit", spec.limit, asked.limit);
  differences.Check("overdraft", spec.overdraft, asked.overdraft);
  differences.Note("metadata", SameMetadata(spec.metadata, asked.metadata));
  differences.Check("spending", spec.extras->spending, asked.extras->spending);
  differences.Check("low_balance", spec.extras->low_balance, asked.extras->low_balance);
  differences.Check("subject", spec.extras->personal.subject, asked.extras->personal.subject);
  differences.Check("personal", spec.extras->personal.sealed, asked.extras->personal.sealed);
  return differences.Take();
}

std::vector<FieldError> ConflictErrors(ApiCode code, const std::vector<std::string>& differs_at) {
  std::vector<FieldError> errors;
  errors.reserve(differs_at.size());
  for (const std::string& pointer : differs_at) {
    errors.push_back({code, FieldPlace::kBody, pointer, "differs from what was recorded under the id"});
  }
  return errors;
}

HttpResponse RenderConflict(ApiCode code, const std::vector<std::string>& differs_at, std::string_view path) {
  Problem problem{KindOf(code), "", std::string(path), ConflictErrors(code, differs_at)};
  if (!differs_at.empty()) {
    const std::string at = absl::StrJoin(differs_at, ", ");
    problem.detail =
        at.empty() ? "the id was used before for a different kind of request; this request changed nothing"
                   : absl::StrCat("the id was used before with different values at ", at,
                                  "; this request changed nothing");
  }
  return RenderProblem(problem);
}

}  // namespace paxledger
