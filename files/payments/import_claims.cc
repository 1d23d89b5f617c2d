#include "files/payments/import_claims.h"

#include <algorithm>
#include <span>

#include "base/digest.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kStatementsKept = 400;  // the newest of a file

bool HasOneAccount(const Balances& balances) {
  return !balances.statements.empty() && std::ranges::all_of(balances.statements, [&](const Claims& one) {
    return one.account == balances.statements.front().account;
  });
}

AccountFingerprint AccountOf(const Balances& balances) {
  const std::string& account = balances.statements.front().account;
  return account.empty() ? AccountFingerprint() : AccountFingerprint::Of(account);
}

ImportLikeness Compare(const AccountFingerprint& account, std::span<const Claims> earlier,
                       const Balances& balances) {
  if (!HasOneAccount(balances) || earlier.empty()) return {};
  const AccountFingerprint own = AccountOf(balances);
  ImportLikeness likeness;
  if (!account.endings.empty() && !own.endings.empty())
    likeness.account =
        IsSameAccount(account, own) ? ImportLikeness::Account::kSame : ImportLikeness::Account::kOther;
  // A swept account opens and closes every statement with the same balance, so the number counts too.
  const auto has_edge = [&](const Claims& edge, auto balance) {
    return (edge.*balance).has_value() && std::ranges::any_of(balances.statements, [&](const Claims& one) {
             return one.*balance == edge.*balance && one.number == edge.number && one.page == edge.page;
           });
  };
  likeness.same_start = has_edge(earlier.front(), &Claims::opening);
  likeness.same_end = has_edge(earlier.back(), &Claims::closing);
  return likeness;
}

}  // namespace

std::string ImportedClaims::Encode(const Balances& balances) {
  std::string bytes;
  // A table without an account may be of any of several banks.
  if (!HasOneAccount(balances) ||
      (balances.statements.front().account.empty() && balances.statements.front().line == 0))
    return bytes;
  ByteWriter out(&bytes);
  const AccountFingerprint account = AccountOf(balances);
  out.U8(1);
  out.U64(account.number);
  out.Varint(account.endings.size());
  for (const uint64_t ending : account.endings) out.U64(ending);
  const auto newest =
      std::span(balances.statements).last(std::min(kStatementsKept, balances.statements.size()));
  out.Varint(newest.size());
  for (const Claims& claims : newest) WriteClaims(out, claims);
  return bytes;
}

ImportLikeness ImportedClaims::Recall(std::string_view encoded, const Balances& balances) {
  ByteReader in(encoded);
  if (in.U8() != 1) return {};
  Import import{{in.U64()}, {}};
  for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) import.account.endings.push_back(in.U64());
  for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left)
    import.statements.emplace_back(ReadClaims(in)).file = imports_.size() + 1;
  if (!in.ok()) return {};
  imports_.push_back(std::move(import));
  return Compare(imports_.back().account, imports_.back().statements, balances);
}

void ImportedClaims::RecallBalance(Day first_day, Day last_day, uint64_t closing_hash) {
  hashed_.push_back({first_day, last_day, closing_hash});
}

uint64_t ImportedClaims::HashOf(const Number& balance) {
  return ReadBigEndian64(Sha256(balance.Text(0)).view());
}

std::vector<Claims> ImportedClaims::Comparable(const Balances& balances,
                                               const AccountFingerprint& account) const {
  std::vector<Claims> all = balances.statements;
  for (const Import& import : imports_) {
    if (import.account.number == account.number || IsSameAccount(import.account, account))
      all.insert(all.end(), import.statements.begin(), import.statements.end());
  }
  const Number opening = balances.opening.value_or(Number());
  for (const HashedBalance& one : hashed_) {
    all.push_back({.first_day = one.first_day,
                   .last_day = one.last_day,
                   .finality = Finality::kInterim,
                   .file = UINT64_MAX});
    all.back().closing = one.closing == HashOf(opening) ? opening : opening + Number(1, 0);
  }
  return all;
}

ImportChecks ImportedClaims::Check(const File& file, const Balances& balances) const {
  ImportChecks checks;
  std::vector<Failure> failures = balances.failures;
  if (!failures.empty() && !file.Has(kId))  // without ids, a page that is there twice would be paid twice
    checks.objection = failures.front().cause == Failure::Cause::kOtherAccount
                           ? failures.front().message + "; nothing was booked. Check the file and --asset"
                           : "the file's balances do not add up; nothing was booked. Download the file "
                             "again, or add --take-doubtful";
  CheckableClaims checkable = balances.Checkable();
  checkable.account = false;
  if (!Encode(balances).empty()) {
    const AccountFingerprint account = AccountOf(balances);
    const size_t own = balances.statements.size();
    const std::vector<Claims> all = Comparable(balances, account);
    checkable.has_earlier_balance = checkable.has_earlier_balance || all.size() > own;
    const auto names_account = [](const Import& import) { return !import.account.endings.empty(); };
    const bool is_templated = !file.roles[kDebit].columns().empty() || !file.roles[kCredit].columns().empty();
    checkable.account =
        !account.endings.empty() && !is_templated && std::ranges::any_of(imports_, names_account);
    if (checkable.account && all.size() == own) {
      failures.push_back(
          {Failure::Cause::kOtherAccount,
           Cat("the file is of bank account ", Clipped(balances.statements.front().account, 64),
               ", but the earlier imports into these accounts were of another")});
      checks.objection =
          failures.back().message + "; nothing was booked. If both feed this account, add --take-doubtful";
    }
    for (Failure& failure : CheckClaims(all)) {
      const bool is_across = (failure.statement < own) != (failure.other < own);
      if (failure.cause == Failure::Cause::kMissingPage
              ? failure.statement >= own
              : !is_across || failure.cause == Failure::Cause::kMissingNumber)
        continue;
      if (failure.cause == Failure::Cause::kConflict) {
        checks.is_correction = true;
        checks.objection =
            failure.message +
            "; nothing was booked. --take-doubtful books each row that has changed, even if only "
            "its text differs. To list those rows, add it with --dry-run and --report. "
            "Refund their earlier transfers before you book them";
      }
      failures.push_back(std::move(failure));
    }
  }
  checks.results = PossibleChecks(checkable);
  if (balances.Checkable().account && !checkable.account)
    checks.results.front().reason = "no import of the seven days around it names a bank account";
  for (const Failure& failure : failures) {
    MarkFailed(failure.check(), failure.message, &checks.results);
    checks.findings.push_back(failure.message);
  }
  return checks;
}

}  // namespace paxledger::files
