#include "audit/reconcile/register_checks.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/register_files.h"
#include "base/digest.h"
#include "files/cells/day.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

using files::Cat;
using files::CheckName;
using files::CheckResult;
using files::DayText;
using enum RegisteredLine::Kind;

constexpr std::string_view kOfEarlierRelease = "an earlier release stored this result";

class RegisterChecker {
 public:
  RegisterChecker(const Worksheet& sheet, const std::vector<BalanceChain>& chains)
      : sheet_(sheet), claims_(sheet.state.claims), chains_(chains) {}

  RegisterChecks Run() && {
    files::CheckableClaims checkable =
        claims_.files.empty() ? files::CheckableClaims() : claims_.files.back().checkable;
    checkable.has_earlier_balance |=
        std::ranges::count(sheet_.state.statements, true, &RegisteredStatement::has_balances) > 1;
    result_.possible = files::PossibleChecks(checkable);
    if (claims_.files.empty()) {
      for (CheckResult& check : result_.possible) check.reason = "the register has no claims of a file";
    }
    CheckFiles();
    for (const BalanceChain& chain : chains_) {
      CheckAccount(chain);
      CheckStatements(chain);
    }
    CheckProof(checkable);
    CheckCurrent();
    return std::move(result_);
  }

 private:
  enum class When : uint8_t { kAlways, kStrict };

  void Fail(CheckName check, When when, std::string id, int64_t day, std::string message) {
    if (!ids_.insert(id).second) return;
    MoneyLine line{std::string(NameOf(check)), Flow::kCredit, 0, day, std::move(id)};
    line.text = std::move(message);
    line.registered.kind = kFailedCheck;
    result_.failed.push_back({std::move(line), when == When::kStrict});
  }

  int64_t DayOf(const FileRecord& record) const {
    return (record.statements.empty() ? std::nullopt : record.statements.back().second.last_day)
        .value_or(sheet_.state.until_day);
  }

  std::string HowToCorrect(const FileRecord& record) const {
    return sheet_.state.is_alone ? ". Reconcile the right file"
                                 : Cat(". Reconcile the right file with --replaces ", record.id);
  }

  void CheckFiles() {
    std::map<uint64_t, uint64_t> file_of_token;
    for (const FileRecord& record : claims_.files) file_of_token[record.token] = record.file;
    for (const FileRecord& record : claims_.files) {
      for (const FileFault& fault : record.faults) {
        const When when = fault.is_only_strict ? When::kStrict : When::kAlways;
        if (fault.other == 0) {
          Fail(fault.check, when, Cat("file ", record.file, " ", Checksum64(fault.message)), DayOf(record),
               fault.message + HowToCorrect(record));
        } else if (const auto other = file_of_token.find(fault.other); other != file_of_token.end()) {
          Fail(fault.check, when, Cat("files ", record.file ^ other->second), DayOf(record),
               fault.message + ". Withdraw the wrong one");
        }
      }
    }
  }

  void CheckAccount(const BalanceChain& chain) {
    for (size_t i = 0; i < claims_.accounts.size(); ++i) {
      const KnownAccount& account = claims_.accounts[i];
      const auto names_it = [&account](const FileRecord* record) {
        return std::ranges::any_of(record->statements,
                                   [&](const auto& one) { return one.first == account.id(); });
      };
      const auto record = std::ranges::find_if(chain.records, names_it);
      if (account.is_listed || record == chain.records.end()) continue;
      const std::string is_of =
          Cat("the file of reconciliation ", (*record)->id, " is of the bank account ", account.label);
      if (account.chain != 0 && i != 0) {
        Fail(CheckName::kAccount, When::kAlways, AccountLineId(account.chain), DayOf(**record),
             Cat(is_of, ", but earlier files are of ", claims_.accounts.front().label));
      } else if (claims_.options.lists_accounts) {
        Fail(CheckName::kAccount, When::kStrict, Cat("unlisted ", account.id()), DayOf(**record),
             is_of + ", which is not in `bank_accounts`. Withdraw it, change the settings");
      }
    }
  }

  void CheckStatements(const BalanceChain& chain) {
    using Cause = files::Failure::Cause;
    for (const files::Failure& failure : chain.failures) {
      const FileRecord& record = *chain.records[failure.statement];
      const FileRecord& other = *chain.records[failure.other];
      const DayRange between{chain.claims[failure.other].last_day.value_or(0),
                             chain.claims[failure.statement].last_day.value_or(0)};
      const auto has_unknown_number = [&](const RegisteredStatement& one) {
        return between.Has(one.days.last) && FindRecord(claims_, one.file) == nullptr;
      };
      if (failure.cause == Cause::kMissingNumber && std::ranges::any_of(chain.statements, has_unknown_number))
        continue;
      const bool has_two_files = failure.cause == Cause::kConflict && &record != &other;
      Fail(failure.check(), failure.cause == Cause::kMissingNumber ? When::kStrict : When::kAlways,
           Cat("claims ", chain.id, " ", Checksum64(failure.message)),
           chain.claims[failure.statement].last_day.value_or(DayOf(record)),
           failure.message + (has_two_files ? Cat(". Withdraw the wrong one of the reconciliations ",
                                                  other.id, " and ", record.id)
                              : failure.cause == Cause::kConflict ? HowToCorrect(record)
                                                                  : ". Reconcile it"));
    }
  }

  /// Whether the proof and `--through` are about it.
  bool Counts(const BalanceChain& chain) const {
    return chain.is_accepted && (chain.is_listed || std::ranges::none_of(chains_, &BalanceChain::is_listed));
  }

  void CheckProof(const files::CheckableClaims& checkable) {
    DayRange unproven;
    bool awaits_statement = true;  // only intraday reports are unproven
    for (const BalanceChain& chain : chains_) {
      for (const RegisteredStatement& statement : chain.statements) {
        if (!Counts(chain) ||
            (chain.balances.has_value() && statement.days.last <= chain.balances->latest_day))
          continue;
        unproven.Add(statement.days.last);
        const FileRecord* record = awaits_statement ? FindRecord(claims_, statement.file) : nullptr;
        awaits_statement = record != nullptr && IsPreliminary(*record);
      }
    }
    CheckResult& proof = result_.possible.emplace_back(CheckResult{CheckName::kProof});
    if (!sheet_.state.has_balances || !unproven.empty()) {
      const int64_t day = unproven.empty() ? sheet_.state.until_day : unproven.last;
      proof.status = CheckResult::Status::kNotPossible;
      proof.reason = checkable.balance && !unproven.empty()
                         ? Cat("no balance proof: the file of ", DayText(day), " has no balance")
                         : Cat("no balance proof: the file has ", checkable.lack_of_balance());
      if (chains_.empty()) proof.reason = "no balance proof: the register has no statement";
      awaits_statement = chains_.empty() || (awaits_statement && !unproven.empty());
      if (!awaits_statement || claims_.options.through == 0 || chains_.empty() ||
          unproven.first <= claims_.options.through)
        Fail(CheckName::kProof, When::kStrict, Cat("no proof ", day), day,
             proof.reason + (awaits_statement ? ". Reconcile the statement of that day"
                                              : ". Give its --closing-balance"));
    }
    if (const WideAmount& before = sheet_.state.brought_forward; before != WideAmount()) {
      Fail(CheckName::kProof, When::kStrict, "before_ledger " + BalanceText(sheet_, before), sheet_.since_day,
           Cat("the bank had a balance of ", BalanceText(sheet_, before),
               " before the account's first transfer. Book it with a date before ",
               DayText(sheet_.since_day)));
    }
  }

  void CheckCurrent() {
    DayRange covered;
    for (const BalanceChain& chain : chains_) {
      int64_t last = 0;
      for (const files::Claims& claims : chain.claims) {
        if (claims.covers_its_period()) last = std::max(last, claims.last_day.value_or(0));
      }
      for (const RegisteredStatement& statement :
           chain.statements) {  // those of an earlier release have no claims
        if (statement.has_balances && statement.days.last > last &&
            FindRecord(claims_, statement.file) == nullptr)
          last = statement.days.last;
      }
      if (Counts(chain)) covered.Add(last);
    }
    const int64_t day = result_.covered_through = covered.empty() ? 0 : covered.first;
    const int64_t through = claims_.options.through;
    result_.possible.push_back(
        through == 0
            ? CheckResult{CheckName::kCurrent, CheckResult::Status::kNotPossible, "no --through was given"}
            : CheckResult{CheckName::kCurrent});
    if (through != 0 && !claims_.options.unseen_account.empty())
      result_.possible.back() = {
          CheckName::kCurrent, CheckResult::Status::kNotPossible,
          "no file has named the listed bank account " + claims_.options.unseen_account};
    if (day >= through) return;
    Fail(CheckName::kCurrent, When::kAlways, Cat("through ", through), through,
         Cat("no closing balance reaches ", DayText(through),
             day == 0 ? "" : ": the latest is of " + DayText(day), ". Reconcile the statement of that day"));
  }

  const Worksheet& sheet_;
  const RegisterClaims& claims_;
  const std::vector<BalanceChain>& chains_;
  RegisterChecks result_;
  std::set<std::string> ids_;
};

/// The lines of missing statements and failed checks that nobody has explained.
std::vector<const MoneyLine*> OpenFailures(const Worksheet& sheet) {
  std::vector<const MoneyLine*> lines;
  const std::vector<size_t> groups = GroupsOf(sheet, &LineGroup::there);
  for (size_t i = 0; i < groups.size(); ++i) {
    const RegisteredLine::Kind kind = sheet.there[i].registered.kind;
    if (groups[i] == kInNoGroup && (kind == kMissingStatement || kind == kFailedCheck))
      lines.push_back(&sheet.there[i]);
  }
  return lines;
}

}  // namespace

RegisterChecks CheckRegister(const Worksheet& sheet, const std::vector<BalanceChain>& chains) {
  return RegisterChecker(sheet, chains).Run();
}

std::vector<CheckResult> ChecksOf(const Worksheet& sheet) {
  std::vector<CheckResult> checks = sheet.state.claims.checks;
  for (size_t i = checks.size(); i < files::kCheckNames.size(); ++i)
    checks.push_back(
        {static_cast<CheckName>(i), CheckResult::Status::kNotPossible, std::string(kOfEarlierRelease)});
  for (const MoneyLine* line : OpenFailures(sheet)) {
    const auto named = std::ranges::find(files::kCheckNames, line->reference) - files::kCheckNames.begin();
    files::MarkFailed(
        line->registered.kind == kFailedCheck ? static_cast<CheckName>(named) : CheckName::kContinuous,
        line->text.substr(0, line->text.find(". ")), &checks);
  }
  if (const WideAmount difference = UnexplainedDifference(sheet); difference != WideAmount())
    files::MarkFailed(CheckName::kProof,
                      "the ledger's balance differs from the bank's by " + BalanceText(sheet, difference),
                      &checks);
  return checks;
}

std::vector<std::string> OpenFindings(const Worksheet& sheet, std::string_view id) {
  std::vector<std::string> findings;
  for (const MoneyLine* line : OpenFailures(sheet)) {
    if (line->registered.kind != kFailedCheck) continue;
    findings.push_back(line->id.starts_with("account ") ? Cat(line->text,
                                                              ". Withdraw it if it is wrong. If both belong "
                                                              "to this account, run: ledgerctl audit decide ",
                                                              id.empty() ? "ID" : id, " explain --lines ",
                                                              line->name, " --why 'second bank account'")
                                                        : Cat(line->text, ", or explain line ", line->name));
  }
  std::ranges::move(BalanceFindings(sheet), std::back_inserter(findings));
  return findings;
}

bool IsOfDoubtedAccount(const Worksheet& sheet, const MoneyLine& line) {
  const std::string id = AccountLineId(line.registered.chain);
  return std::ranges::count(OpenFailures(sheet), id,
                            [](const MoneyLine* open) -> const std::string& { return open->id; }) > 0;
}

}  // namespace paxledger::audit
