#include "audit/reconcile/register_files.h"

#include <algorithm>
#include <utility>

#include "base/digest.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

constexpr size_t kLabelBytesMax = 64;
constexpr size_t kHiddenLabelBytes = 4;

bool IsAccount(const KnownAccount& known, std::string_view account, std::string_view key) {
  return files::IsSameAccount(known.fingerprint,
                              files::AccountFingerprint::Of(account, known.is_keyed ? key : ""));
}

bool HasStatement(const RegisterState& state, uint64_t file) {
  return std::ranges::count(state.statements, file, &RegisteredStatement::file) > 0;
}

std::string HiddenLabel(std::string_view account) {
  std::string kept;
  std::ranges::copy_if(account, std::back_inserter(kept), files::IsDigit);
  return "…" + kept.substr(kept.size() - std::min(kept.size(), kHiddenLabelBytes));
}

const KnownAccount& FindOrAddAccount(const std::string& account, uint64_t file, const AccountNaming& naming,
                                     RegisterState* state) {
  std::vector<KnownAccount>& accounts = state->claims.accounts;
  const auto known = std::ranges::find_if(
      accounts, [&](const KnownAccount& one) { return IsAccount(one, account, naming.key); });
  if (known != accounts.end()) return *known;
  KnownAccount added{naming.hides ? HiddenLabel(account) : files::Clipped(account, kLabelBytesMax),
                     files::AccountFingerprint::Of(account, naming.hides ? naming.key : ""), naming.hides};
  const bool was_taken_before = HasStatement(*state, file) && FindRecord(state->claims, file) == nullptr;
  if (!accounts.empty() && !was_taken_before) added.chain = added.id();
  return accounts.emplace_back(std::move(added));
}

/// As it is stored.
files::Claims StoredClaims(const files::Claims& claims) {
  std::string bytes;
  ByteWriter out(&bytes);
  files::WriteClaims(out, claims);
  ByteReader in(bytes);
  return files::ReadClaims(in);
}

std::vector<FileFault> TakeFaults(Worksheet* statement) {
  std::vector<FileFault> faults;
  const std::vector<files::Failure>& failures = statement->stated.failures;
  for (std::string& finding : std::exchange(statement->findings, {})) {
    const auto failure = std::ranges::find(failures, finding, &files::Failure::message);
    // Other findings can quote a row, and a fault outlasts the retention time.
    if (failure == failures.end() && statement->own_upload != 0)
      statement->reading.push_back(
          std::exchange(finding, "some rows of the file were not compared, as its `reading` explains"));
    if (std::ranges::count(faults, finding, &FileFault::message) == 0)
      faults.push_back(
          {failure == failures.end() ? files::CheckName::kComplete : failure->check(), std::move(finding)});
  }
  return faults;
}

}  // namespace

const FileRecord* FindRecord(const RegisterClaims& claims, uint64_t file) {
  const auto found = std::ranges::find(claims.files, file, &FileRecord::file);
  return found == claims.files.end() ? nullptr : &*found;
}

const KnownAccount* FindAccount(const RegisterClaims& claims, uint64_t id) {
  const auto found = std::ranges::find(claims.accounts, id, &KnownAccount::id);
  return found == claims.accounts.end() ? nullptr : &*found;
}

bool IsPreliminary(const FileRecord& record) {
  const auto is_preliminary = [](const auto& one) {
    const files::Claims& claims = one.second;
    return !claims.has_next_page &&
           (claims.finality == files::Finality::kInterim ||
            (claims.finality == files::Finality::kFinal && !claims.closing.has_value()));
  };
  return !record.statements.empty() && std::ranges::all_of(record.statements, is_preliminary);
}

bool IsFinal(const FileRecord& record) {
  const auto is_final = [](const auto& one) {
    return one.second.has_next_page ||
           (one.second.finality == files::Finality::kFinal && one.second.closing.has_value());
  };
  return std::ranges::any_of(record.statements, is_final);
}

void EndFiles(const std::set<uint64_t>& files, RegisterState* state) {
  const auto has_ended = [&files](const auto& one) { return files.contains(one.file); };
  std::erase_if(state->statements, has_ended);
  std::erase_if(state->claims.files, has_ended);
}

void ForgetUnusedAccounts(RegisterClaims* claims) {
  std::set<uint64_t> used;
  for (const FileRecord& record : claims->files) {
    for (const auto& [account, statement] : record.statements) used.insert(account);
  }
  std::erase_if(claims->accounts, [&used](const KnownAccount& one) { return !used.contains(one.id()); });
}

FileRecord RecordFile(uint64_t file, std::string id, const AccountNaming& naming, Worksheet* statement,
                      RegisterState* state) {
  RegisterClaims& claims = state->claims;
  FileRecord record{file, Checksum64(files::Cat(file, " ", ++claims.files_read)), std::move(id)};
  record.checkable = statement->stated.Checkable();
  record.faults = TakeFaults(statement);
  record.chain = claims.accounts.empty() ? 0 : claims.accounts.front().chain;
  for (const files::Claims& stated : statement->stated.statements) {
    const KnownAccount* account =
        stated.account.empty() ? nullptr : &FindOrAddAccount(stated.account, file, naming, state);
    if (account != nullptr && record.statements.empty()) record.chain = account->chain;
    record.statements.emplace_back(account == nullptr ? 0 : account->id(), StoredClaims(stated));
  }
  return record;
}

void MarkListedAccounts(const std::vector<std::string>& listed, std::string_view key,
                        RegisterClaims* claims) {
  claims->options.lists_accounts = !listed.empty();
  const auto is_unseen = [&](const std::string& one) {
    return std::ranges::none_of(claims->accounts,
                                [&](const KnownAccount& known) { return IsAccount(known, one, key); });
  };
  if (const auto unseen = std::ranges::find_if(listed, is_unseen);
      unseen != listed.end() && !claims->accounts.empty())
    claims->options.unseen_account = HiddenLabel(*unseen);
  for (KnownAccount& known : claims->accounts)
    known.is_listed =
        std::ranges::any_of(listed, [&](const std::string& one) { return IsAccount(known, one, key); });
}

void InheritClaims(RegisterClaims earlier, Worksheet* sheet) {
  std::erase_if(earlier.files, [sheet](const FileRecord& one) {
    return one.has_period && !HasStatement(sheet->state, one.file);
  });
  earlier.checks.clear();
  sheet->state.claims = std::move(earlier);
}

LineSources::LineSources(const RegisterState& state) {
  absl::flat_hash_set<uint64_t> recorded;
  for (const FileRecord& record : state.claims.files) {
    tokens_.insert(record.token);
    recorded.insert(record.file);
  }
  for (const RegisteredStatement& statement : state.statements) {
    tokens_.insert(statement.file);
    if (!recorded.contains(statement.file)) unrecorded_.push_back(statement.days);
  }
}

std::vector<uint64_t> LineSources::Of(const MoneyLine& line) const {
  std::vector<uint64_t> sources = line.registered.sources;
  if (sources.empty()) {
    sources.push_back(line.registered.file);
    if (line.registered.is_in_other_files) sources.push_back(kUnknown);
  }
  const auto has_day = [&line](const DayRange& days) { return days.Has(line.day); };
  std::erase_if(sources, [&](uint64_t token) {
    return token == kUnknown ? std::ranges::none_of(unrecorded_, has_day) : !tokens_.contains(token);
  });
  return sources;
}

}  // namespace paxledger::audit
