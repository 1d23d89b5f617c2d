#include "ops/ledgerctl/import/balance_files.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "base/digest.h"
#include "base/status/cause.h"
#include "files/cells/text.h"
#include "files/payments/buckets.h"
#include "files/payments/payment.h"
#include "files/rows/reader.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/mappings.h"

namespace paxledger {
namespace {

constexpr std::string_view kWhereOptionsGo =
    ". Options for the file of --accounts go into a text file, with lines such as `direction = {dr_cr}` or "
    "`minor-units = yes`. Name that file with --accounts-mapping ./FILE";

absl::StatusOr<files::Mapping> OwnAccountsMapping(const Arguments& arguments) {
  absl::StatusOr<files::Mapping> mapping = arguments.Given("accounts-mapping")
                                               ? FindMapping(arguments, arguments.Get("accounts-mapping"))
                                               : files::Mapping();
  if (!mapping.ok()) return mapping;
  // Flags of the command give these.
  for (const char* option : {"credit", "amount", "asset"}) mapping->Forget(option);
  for (const auto& [name, value] : mapping->values()) {
    const bool applies =
        std::ranges::count(files::OptionsFor(files::Purpose::kAccounts), name, &files::Option::name) > 0;
    if (name == "date" || (!applies && name != "row-base"))
      return files::Question("--accounts-mapping: the option ", name,
                             " does not apply to a file of accounts");
  }
  if (!mapping->sections().empty())
    return files::Question("--accounts-mapping cannot be a provider's profile");
  if (const std::string& delimiter = arguments.Get("accounts-delimiter"); !delimiter.empty()) {
    if (absl::Status set = mapping->Set("delimiter", delimiter); !set.ok()) return set;
  }
  mapping->Propose("credit", arguments.Get("account-id"));
  mapping->Propose("amount", arguments.Get("account-fund").empty() ? "0" : arguments.Get("account-fund"));
  return mapping;
}

/// The columns that a value of `take`, `moves` or `skip` names.
std::vector<std::string> SelectingColumns(std::string_view rules) {
  std::vector<std::string> columns;
  for (std::string_view rule : files::Split(rules, ";")) {
    const std::string_view key = files::Trim(files::TakeUntil(&rule, "="));
    for (std::string& name : files::Template::Names(key)) columns.push_back(std::move(name));
    columns.emplace_back(key);
  }
  return columns;
}

/// Adds the options of the payments that name columns, if the file of accounts has these columns too.
absl::Status InheritColumns(const files::Mapping& of_payments, const files::Cells& header,
                            files::Mapping* mapping) {
  const auto is_column = [&](const std::string& name) {
    return std::ranges::any_of(header, [&](const std::string& cell) { return files::SameName(cell, name); });
  };
  for (const char* option : {"direction", "currency"}) {
    const std::vector<std::string> names = files::Template::Names(of_payments.Get(option));
    if (!names.empty() && std::ranges::all_of(names, is_column))
      mapping->Propose(option, of_payments.Get(option));
  }
  // A column "type" has other values for accounts than for payments, so the same rule could drop every account.
  for (const char* option : {"take", "moves", "skip"}) {
    if (of_payments.Get(option).empty() || mapping->Has(option)) continue;
    if (std::ranges::any_of(SelectingColumns(of_payments.Get(option)), is_column))
      return files::Question("--", option,
                             " names a column that this file has too: give this file its own value of `",
                             option, "`, which can be empty");
  }
  if (of_payments.Get("unmarked") == "debit" && !mapping->Has("unmarked"))
    return files::Question(
        "--unmarked debit would turn balances into debts: give this file its own value of `unmarked`");
  return absl::OkStatus();
}

/// "500.00" in a file that was only assumed to be in cents would become 5.00.
absl::Status CheckInheritedUnit(const files::File& file) {
  absl::Status status;
  files::Read(file, [&](const files::Row& row) {
    for (const files::Role role : {files::kAmount, files::kAmountOut}) {
      if (row.standing != files::Standing::kSkipped &&
          file.TextOf(row.record, role).find_first_of(".,") != std::string::npos)
        status =
            files::Question(file.name, ": ", file.Cite(row.record, role),
                            " may have decimals, but the payments have none: give this file its own value of "
                            "`minor-units`, yes or no");
    }
    return status.ok();
  });
  return status;
}

absl::StatusOr<files::File> InspectAccounts(const std::string& name, const files::Spool& bytes,
                                            const files::Mapping& of_payments, files::Mapping mapping) {
  const auto inherit = [&](std::string_view options) {
    for (const std::string_view option : files::Split(options, " ")) {
      if (of_payments.Has(option)) mapping.Propose(option, of_payments.Get(option));
    }
  };
  inherit("asset delimiter encoding decimal row-base footer");
  // A fixed amount is written like that of --fund, whatever the files have.
  const bool has_balances = files::Holds(mapping.Get("amount"), "{");
  const bool inherits_unit = has_balances && !mapping.Has("minor-units") &&
                             !mapping.Has("implied-decimals") &&
                             (of_payments.On("minor-units") || of_payments.Has("implied-decimals"));
  if (inherits_unit) inherit("minor-units implied-decimals");
  if (has_balances) {
    inherit("credit-words debit-words minus-in-debit");
    const absl::StatusOr<files::Cells> header = files::ReadHeader(bytes, mapping, files::Purpose::kAccounts);
    const absl::Status status =
        header.ok() ? InheritColumns(of_payments, *header, &mapping) : header.status();
    if (!status.ok()) return WithContext(name, status);
  }
  absl::StatusOr<files::File> file =
      files::Inspect(name, bytes, std::move(mapping), files::Purpose::kAccounts);
  absl::Status unit = file.ok() && inherits_unit ? CheckInheritedUnit(*file) : absl::OkStatus();
  if (!unit.ok()) return unit;
  return file;
}

/// Empty: the row's account can get its balance.
std::string FaultOfBalance(const files::File& file, const files::Row& row, const ImportOptions& setup) {
  if (std::string fault = files::FaultOfId(file, row, files::kCredit); !fault.empty()) return fault;
  if (row.amount.sign() == 0) return "";
  const std::string& id = row.texts[files::kCredit];
  const auto fault = [&](const auto&... why) {
    return files::Cat(file.Cite(row.record, files::kAmount), why...);
  };
  const bool is_balance = !file.roles[files::kAmount].columns().empty();
  if (is_balance && id == setup.funding_account)
    return fault(" is the balance of ", id, ", which pays for the funding: name another --funding-account");
  if (is_balance && !row.has_side && !file.turned && setup.chart.IsDebitNormal(id))
    return fault(" is not marked as a debit or a credit, and the chart makes ", id,
                 " debit-normal: mark the balances with DR and CR, or set the option `unmarked`",
                 kWhereOptionsGo);
  if (row.amount.sign() < 0 && !setup.advice)
    return fault(" is negative: add --advice to book it as a debt, whatever the account's limit is");
  return "";
}

absl::Status CheckListedOnce(const files::File& file, const files::Buckets& ids) {
  for (size_t bucket = 0; bucket < ids.size(); ++bucket) {
    absl::flat_hash_set<std::string> seen;
    for (files::SpoolReader reader = ids.Reader(bucket);
         const std::optional<std::string_view> id = reader.NextItem();) {
      if (!seen.emplace(*id).second)
        return files::Question(file.name, ": account ", *id,
                               " is in more than one row: keep one row for each account");
    }
  }
  return file.table.spool().status();
}

}  // namespace

absl::Status ForEachBalance(const files::File& file,
                            absl::FunctionRef<absl::Status(const files::Row&)> each) {
  constexpr uint64_t kSkippedTold = 10;
  uint64_t skipped = 0;
  absl::Status status;
  const files::Balances balances = files::Read(file, [&](const files::Row& row) {
    if (row.standing == files::Standing::kSkipped) {
      if (++skipped <= kSkippedTold) Complain("skipped: %s: %s\n", file.name, row.why);
      return true;
    }
    status =
        row.standing == files::Standing::kPayment ? each(row) : files::Unreadable(file.name, ": ", row.why);
    return status.ok();
  });
  if (skipped > kSkippedTold)
    Complain("skipped: %s more rows of %s\n", Grouped(skipped - kSkippedTold), file.name);
  if (status.ok() && !balances.findings.empty() && !file.roles[files::kAmount].columns().empty())
    return files::Unreadable(file.name, ": ", balances.findings.front());
  return status;
}

absl::StatusOr<files::File> OpenAccountsFile(const Arguments& arguments, const files::Mapping& of_payments) {
  const std::string& path = arguments.Get("accounts");
  absl::StatusOr<files::Mapping> mapping = OwnAccountsMapping(arguments);
  const absl::StatusOr<files::Spool> bytes = mapping.ok() ? files::Spool::OfFile(path) : mapping.status();
  if (!bytes.ok()) return bytes.status();
  absl::StatusOr<files::File> file = InspectAccounts(Shown(path), *bytes, of_payments, *std::move(mapping));
  if (!absl::IsInvalidArgument(file.status()) || CauseOf(file.status()) == Cause::kWrongOption) return file;
  return files::Question(file.status().message(), kWhereOptionsGo);
}

absl::Status CheckAccountsFile(const files::File& file, const ImportOptions& setup) {
  files::Buckets ids(file.table.spool(), file.table.size());
  const absl::Status status = ForEachBalance(file, [&](const files::Row& row) {
    if (!setup.account_fund.empty())
      ids.Add(Checksum64(row.texts[files::kCredit]), row.texts[files::kCredit]);
    const std::string fault = FaultOfBalance(file, row, setup);
    return fault.empty() ? absl::OkStatus() : files::Question(file.name, ": ", fault);
  });
  return status.ok() ? CheckListedOnce(file, ids) : files::Question(status.message());
}

}  // namespace paxledger
