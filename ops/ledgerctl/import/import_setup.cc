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
#include "base/bytes.h"
#include "base/digest.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "files/payments/posting.h"
#include "files/rows/reader.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/import/import_run.h"

namespace paxledger {
namespace {

/// Each account once, with what it is given first.
class AccountList {
 public:
  AccountList(const ImportRun& run, uint64_t rows) : run_(run), buckets_(run.file.table.spool(), 2 * rows) {}

  void Add(const std::string& id, Amount pays) {
    constexpr size_t kGatheredMax = 8192;
    Amount& sum = gathered_[id];
    sum = std::min(sum + pays, kTransferAmountMax);
    if (gathered_.size() == kGatheredMax) Flush();
  }

  absl::Status ForPlans(absl::FunctionRef<absl::Status(const ImportPlan&)> each) {
    Flush();
    const ImportOptions& setup = run_.setup;
    const absl::StatusOr<Amount> fixed = ParseDecimal(setup.fund, setup.scale);
    for (size_t bucket = 0; bucket < buckets_.size(); ++bucket) {
      std::map<std::string, Amount> sums;
      for (files::SpoolReader reader = buckets_.Reader(bucket);
           const std::optional<std::string_view> item = reader.NextItem();) {
        ByteReader in(*item);
        Amount& sum = sums[std::string(in.Bytes())];
        sum = std::min(sum + in.U128(), kTransferAmountMax);
      }
      ImportPlan plan;
      for (const auto& [id, sum] : sums) {
        const uint32_t number = plan.AccountNumber(id);
        if (sum > 0 && fixed.value_or(sum) > 0)
          plan.fundings.push_back({FundingId(setup, id), number, fixed.value_or(sum)});
      }
      absl::Status status = run_.file.table.spool().status();
      if (status.ok()) status = each(plan);
      if (!status.ok()) return status;
    }
    return absl::OkStatus();
  }

  bool has_funder() const { return has_funder_ || gathered_.contains(run_.setup.funding_account); }

 private:
  void Flush() {
    has_funder_ = gathered_.erase(run_.setup.funding_account) > 0 || has_funder_;
    for (const auto& [id, sum] : std::exchange(gathered_, {})) {
      std::string item;
      ByteWriter out(&item);
      out.Bytes(id);
      out.U128(sum);
      buckets_.Add(Checksum64(id), item);
    }
  }

  const ImportRun& run_;
  files::Buckets buckets_;
  absl::flat_hash_map<std::string, Amount> gathered_;
  bool has_funder_ = false;
};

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
  list.ForEach(files::PaymentList::Order::kOfFile, [&](const files::Payment& payment) {
    if (payment.standing != files::Standing::kPayment) return true;
    const auto pays = [&](files::Int128 amount) {
      return setup.fund.empty() || amount < 0 ? 0 : static_cast<Amount>(amount);
    };
    all.Add(payment.debit, pays(payment.amount));
    all.Add(payment.credit, pays(-payment.amount));
    if (payment.fee > payment.amount) all.Add(payment.credit, pays(payment.fee));
    if (payment.fee != 0) all.Add(payment.fee_account, pays(-payment.fee));
    return true;
  });
  if (accounts != nullptr) {
    files::Read(*accounts, [&](const files::Row& row) {
      if (row.standing == files::Standing::kPayment)
        all.Add(row.texts[files::kCredit], *row.amount.MinorUnits(setup.scale));
      return true;
    });
  }
  const auto step = [&](absl::Status (Import::*what)(), const std::string& funder, const ImportPlan& plan) {
    ImportOptions options = setup;
    options.funding_account = funder;
    Import import(client, ledger_path, options, plan, limits);
    absl::Status status = (import.*what)();
    result->accounts_opened += import.result().accounts_opened;
    result->accounts_existing += import.result().accounts_existing;
    result->funded += import.result().funded;
    return status;
  };
  std::string funder = setup.funding_account;
  const bool named = names_funder || all.has_funder();
  absl::Status status = funds || named ? step(&Import::OpenAccounts, funder, {}) : absl::OkStatus();
  if (absl::IsFailedPrecondition(status) && !named)
    status = step(&Import::OpenAccounts, funder += files::Cat(":", file.Code()), {});
  if (status.ok())
    status = all.ForPlans([&](const ImportPlan& plan) { return step(&Import::OpenAccounts, "", plan); });
  if (status.ok() && funds)
    status = all.ForPlans([&](const ImportPlan& plan) { return step(&Import::Fund, funder, plan); });
  return status;
}

}  // namespace paxledger
