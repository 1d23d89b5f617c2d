// What an import does before its first payment.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/time/clock.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "files/payments/posting.h"
#include "files/rows/reader.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/import_run.h"

namespace paxledger {
namespace {

/// Each account once, with what it is given first.
class AccountList {
 public:
  AccountList(const ImportRun& run, uint64_t rows) : run_(run), buckets_(run.file.table.spool(), 2 * rows) {}

  void Add(const std::string& id, Amount pays) { Gather(id, {.amount = pays}); }
  /// At most once for an account, which then pays nothing else.
  void SetBalance(const std::string& id, const files::Number& balance) {
    Gather(id, {*balance.MinorUnits(run_.setup.scale), balance.sign() < 0});
  }

  absl::Status ForPlans(absl::FunctionRef<absl::Status(const ImportPlan&)> each) {
    Flush();
    const ImportOptions& setup = run_.setup;
    const absl::StatusOr<Amount> fixed = ParseDecimal(setup.fund, setup.scale);
    for (size_t bucket = 0; bucket < buckets_.size(); ++bucket) {
      std::map<std::string, Sum> sums;
      for (files::SpoolReader reader = buckets_.Reader(bucket);
           const std::optional<std::string_view> item = reader.NextItem();) {
        ByteReader in(*item);
        Sum& sum = sums[std::string(in.Bytes())];
        sum.Add({in.U128(), in.U8() != 0});
      }
      ImportPlan plan;
      for (const auto& [id, sum] : sums) {
        const uint32_t number = plan.AccountNumber(id);
        if (sum.amount > 0 && fixed.value_or(sum.amount) > 0)
          plan.fundings.push_back({FundingId(setup, id), number, fixed.value_or(sum.amount), sum.is_debt});
      }
      absl::Status status = run_.file.table.spool().status();
      if (status.ok()) status = each(plan);
      if (!status.ok()) return status;
    }
    return absl::OkStatus();
  }

  bool has_funder() const { return has_funder_ || gathered_.contains(run_.setup.funding_account); }

 private:
  struct Sum {
    Amount amount = 0;
    bool is_debt = false;

    void Add(const Sum& more) {
      amount = std::min(amount + more.amount, kTransferAmountMax);
      is_debt = is_debt || more.is_debt;
    }
  };

  void Gather(const std::string& id, const Sum& more) {
    constexpr size_t kGatheredMax = 8192;
    gathered_[id].Add(more);
    if (gathered_.size() == kGatheredMax) Flush();
  }

  void Flush() {
    has_funder_ = gathered_.erase(run_.setup.funding_account) > 0 || has_funder_;
    for (const auto& [id, sum] : std::exchange(gathered_, {})) {
      std::string item;
      ByteWriter out(&item);
      out.Bytes(id);
      out.U128(sum.amount);
      out.U8(sum.is_debt);
      buckets_.Add(Checksum64(id), item);
    }
  }

  const ImportRun& run_;
  files::Buckets buckets_;
  absl::flat_hash_map<std::string, Sum> gathered_;
  bool has_funder_ = false;
};

/// Adds the accounts of the payments, and returns the first day that a payment has.
std::optional<files::Day> ListPayingAccounts(const ImportRun& run, AccountList* all) {
  std::optional<files::Day> first_day;
  run.list.ForEach(files::PaymentList::Order::kOfFile, [&](const files::Payment& payment) {
    for (const std::string* account : {&payment.debit, &payment.credit}) {
      if (payment.cause == "zero" && !account->empty()) all->Add(*account, 0);
    }
    if (payment.standing != files::Standing::kPayment) return true;
    const auto pays = [&](files::Int128 amount) {
      return run.setup.fund.empty() || amount < 0 ? 0 : static_cast<Amount>(amount);
    };
    all->Add(payment.debit, pays(payment.amount));
    all->Add(payment.credit, pays(-payment.amount));
    if (payment.fee > payment.amount) all->Add(payment.credit, pays(payment.fee));
    if (payment.fee != 0) all->Add(payment.fee_account, pays(-payment.fee));
    if (run.file.Has(files::kDate)) first_day = std::min(first_day.value_or(payment.day), payment.day);
    return true;
  });
  return first_day;
}

/// Opening balances come before the history, or every past balance would lack them. Empty: there is no history.
std::string DayOfOpeningBalances(std::optional<files::Day> first_day) {
  const files::Day today = absl::ToUnixMicros(absl::Now()) / files::kDayMicros;
  return first_day.has_value() && *first_day > 0 && *first_day < today ? files::DayText(*first_day - 1) : "";
}

std::string MarksPath(const ImportRun& run) {
  return files::Cat(run.ledger_path, "/import-marks/", run.list.series());
}

}  // namespace

absl::Status ImportRun::ReadCalendar() {
  if (!file.Has(files::kDate)) return absl::OkStatus();
  const absl::StatusOr<boost::json::object> ledger =
      ReadObject(client.Call({.target = ledger_path, .server_deadline = absl::Seconds(20)}));
  if (absl::IsPermissionDenied(ledger.status()) || absl::IsNotFound(ledger.status())) return absl::OkStatus();
  has_own_days = ledger.ok() && ledger->contains("time_zone") &&
                 (JsonText(*ledger, "time_zone") != "UTC" || JsonText(*ledger, "day_ends") != "00:00");
  return ledger.status();
}

absl::Status ImportRun::Recall() const {
  if (!list.days().has_value()) return absl::OkStatus();
  const auto [first, last] = files::DaysToRecall(list);
  const std::string path =
      files::Cat(MarksPath(*this), "?first_day=", files::DayText(first), "&last_day=", files::DayText(last));
  bool sound = true;
  const absl::Status listed = ForEachListed(client, path, [&](const boost::json::object& kept) {
    const boost::json::object& record = JsonObject(kept, "record");
    sound = files::RecallRecord(JsonText(record, "marks"), JsonText(record, "digest"), &list);
    return sound;
  });
  return sound ? listed
               : absl::InternalError(
                     "the row fingerprints (import marks) that an earlier import stored cannot be read");
}

absl::StatusOr<bool> ImportRun::OverlapsImportWithoutProfile() const {
  if (!file.source_from_header || file.rejects || !list.days().has_value()) return false;
  const std::string path = files::Cat(ledger_path, "/import-marks/", list.SeriesOf(""),
                                      "?first_day=", files::DayText(list.days()->first),
                                      "&last_day=", files::DayText(list.days()->second));
  bool found = false;
  const absl::Status listed = ForEachListed(client, path, [&](const boost::json::object&) {
    found = true;
    return false;
  });
  return listed.ok() ? absl::StatusOr<bool>(found) : listed;
}

absl::Status ImportRun::KeepMarks() const {
  absl::Status status;
  list.ForNewMarks([&](std::string_view marks) {
    status = PostRecord(client, MarksPath(*this), files::MarksRecord(list, marks));
    return status.ok();
  });
  return status;
}

absl::Status ImportRun::SetUp(const files::File* accounts, ImportResult* result) const {
  const bool funds = !setup.fund.empty() || !setup.account_fund.empty();
  if (setup.open_limit.empty() && !funds) return absl::OkStatus();
  AccountList all(*this, list.size() + (accounts == nullptr ? 0 : accounts->table.size()));
  const std::optional<files::Day> first_day = ListPayingAccounts(*this, &all);
  if (accounts != nullptr) {
    files::Read(*accounts, [&](const files::Row& row) {
      if (row.standing == files::Standing::kPayment) all.SetBalance(row.texts[files::kCredit], row.amount);
      return true;
    });
  }
  const bool named = names_funder || all.has_funder();
  const auto step = [&](absl::Status (Import::*what)(), const std::string& funder, const ImportPlan& plan) {
    ImportOptions options = setup;
    options.funding_account = funder;
    options.is_default_funder = !named;
    if (options.picks_fund_date) options.fund_date = DayOfOpeningBalances(first_day);
    Import import(client, ledger_path, options, plan, limits);
    absl::Status status = (import.*what)();
    result->accounts_opened += import.result().accounts_opened;
    result->accounts_existing += import.result().accounts_existing;
    result->accounts_kept += import.result().accounts_kept;
    result->funded += import.result().funded;
    return status;
  };
  std::string funder = setup.funding_account;
  // Imports that did not yet use the chart's normal side took a debit-normal `world` for somebody else's. Their funding must replay.
  if (const std::string other = files::Cat(funder, ":", file.Code());
      funds && !named && !setup.open_limit.empty() && setup.chart.IsDebitNormal(funder) &&
      client.Call({.target = files::Cat(ledger_path, "/accounts/", other)}).http_status == 200)
    funder = other;
  absl::Status status = funds || named ? step(&Import::OpenAccounts, funder, {}) : absl::OkStatus();
  if (absl::IsFailedPrecondition(status) && !named)
    status = step(&Import::OpenAccounts, funder += files::Cat(":", file.Code()), {});
  if (status.ok())
    status = all.ForPlans([&](const ImportPlan& plan) { return step(&Import::OpenAccounts, "", plan); });
  if (result->accounts_kept > 0)
    Complain("%s accounts already exist with other settings, and keep them\n",
             Grouped(result->accounts_kept));
  if (status.ok() && funds)
    status = all.ForPlans([&](const ImportPlan& plan) { return step(&Import::Fund, funder, plan); });
  return status;
}

}  // namespace paxledger
