#include "ops/ledgerctl/import/import_run.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "api/http/wire/limits.h"
#include "base/limits.h"
#include "files/cells/text.h"
#include "files/payments/imported_transfers.h"
#include "ledger/account_pattern.h"
#include "ops/ledgerctl/cli/progress.h"

namespace paxledger {
namespace {

using enum RowOutcome::Kind;
using files::Part;
using files::Payment;

/// The rows that are under way together.
class Window {
 public:
  Window(const ImportRun& run, ImportRun::Effect effect, ImportResult* result, ImportRun::OnRow each)
      : run_(run),
        tries_(effect == ImportRun::Effect::kTrial),
        terms_{.asset = run.setup.asset,
               .days = run.has_own_days ? LedgerDays::kOwn : LedgerDays::kOfUtc,
               .advice = run.setup.advice},
        result_(*result),
        each_(each),
        progress_(tries_ ? "trying" : "transfers", run.list.size()) {}

  bool Add(Payment payment) {
    // In order, what follows must find the fee taken.
    const bool ends = payment.fee != 0 && (IsOrdered(payment.credit) || IsOrdered(payment.fee_account));
    rows_.emplace_back(std::move(payment), RowOutcome{kAlreadyThere});  // until a part of it is new
    return (!ends && rows_.size() <
                         std::clamp<size_t>(4 * run_.limits.clients * run_.limits.batch, 16'000, 128'000)) ||
           Flush();
  }

  bool Flush() {
    if (status_.ok()) status_ = FindRowsBookedWithoutTime();
    for (auto& [payment, outcome] : rows_) {
      SettleTime(&payment, terms_.days);
      if (payment.standing != files::Standing::kPayment && outcome.kind != kUnknown)
        outcome = {payment.standing == files::Standing::kSkipped   ? kSkipped
                   : payment.standing == files::Standing::kRefused ? kRefused
                                                                   : kInDoubt,
                   payment.cause, payment.why};
    }
    for (Part part : {Part::kPayment, Part::kFee}) {
      if (status_.ok()) status_ = Send(part);
    }
    result_.seconds = progress_.seconds();
    shown_.done += rows_.size();
    const bool wanted = status_.ok() && std::ranges::all_of(rows_, [&](const auto& row) {
                          return each_(row.first, row.second);
                        });
    rows_.clear();
    return wanted;
  }
  const absl::Status& status() const { return status_; }

 private:
  /// What opening and funding will mend.
  bool WillPass(const ItemResult& item, const Payment& payment, Part part) const {
    const ImportOptions& setup = run_.setup;
    if (!tries_ || item.replayed) return false;
    if (item.code == "insufficient_funds") return !setup.fund.empty() || !setup.account_fund.empty();
    if (!item.code.ends_with("account_not_found") || setup.open_limit.empty()) return false;
    const TransferFields transfer = TransferOf(payment, part, "");
    return !setup.chart.Forbids(item.code.starts_with("debit") ? transfer.debit_account
                                                               : transfer.credit_account);
  }

  void Judge(size_t row, Part part, const ItemResult& item) {
    auto& [payment, outcome] = rows_[row];
    outcome.replayed = item.replayed;
    if (item.status == ItemStatus::kPosted || WillPass(item, payment, part)) {
      if (!item.replayed) outcome.kind = kAccepted;
      return;
    }
    const TransferFields transfer = TransferOf(payment, part, "");
    const bool conflict = item.code == "idempotency_conflict";
    const bool at_server = files::Listed(item.code, "subject_forgotten no_key_store upgrade_unfinished");
    ++shown_.refused;
    outcome.kind = kRefused;
    outcome.code = item.code.empty() ? "refused" : item.code;
    outcome.of_fee = part == Part::kFee;
    outcome.id_spent =
        item.status == ItemStatus::kRefused && !conflict && !at_server && (!tries_ || item.replayed);
    outcome.why = files::Cat("line ", payment.line, ": ", outcome.of_fee ? "its fee " : "", transfer.id,
                             ", from ", transfer.debit_account, " to ", transfer.credit_account, ": ",
                             conflict ? "this id already belongs to another payment" : outcome.code,
                             item.first_open.empty() ? "" : "; the first open day is " + item.first_open);
  }

  bool IsOrdered(std::string_view account) const {
    return !tries_ && !run_.ordered_accounts.empty() && MatchesPattern(run_.ordered_accounts, account);
  }

  RowOrder OrderOf(const std::vector<size_t>& items) const {
    if (tries_ || run_.ordered_accounts.empty()) return RowOrder::Free(items.size());
    ImportPlan numbers;
    const auto number = [&](const std::string& account) {
      return IsOrdered(account) ? numbers.AccountNumber(account) : RowOrder::kUnordered;
    };
    std::vector<RowOrder::Pair> pairs;
    for (size_t row : items)
      pairs.push_back({number(rows_[row].first.debit), number(rows_[row].first.credit)});
    return RowOrder::PerAccount(pairs, numbers.accounts.size());
  }

  void SetUnknown(size_t row, std::string_view why) {
    rows_[row].second = {kUnknown, "outcome_unknown", files::Cat("line ", rows_[row].first.line, ": ", why)};
    gave_up_ = true;
  }

  /// Sends one transfer for each of the rows `items`. `work` has its path, order, `encode`, `on_final` and `on_tick`.
  absl::Status SendBatches(const std::vector<size_t>& items, size_t batch, BatchWork work) {
    size_t text_bytes = 0;
    for (const size_t row : items) {
      const Payment& payment = rows_[row].first;
      text_bytes =
          std::max(text_bytes, payment.metadata.size() + payment.personal.size() + payment.subject.size() +
                                   6 * (payment.reference.size() + payment.code.size()));
    }
    std::vector<bool> answered(items.size());
    work.array = "transfers";
    work.items = items.size();
    work.on_final = [&, judge = std::move(work.on_final)](uint32_t item, const ItemResult& result) mutable {
      answered[item] = true;
      judge(item, result);
    };
    work.on_failed = [&](uint32_t item, const std::string& why) { SetUnknown(items[item], why); };
    constexpr size_t kOtherBytesMax = 3 * limits::kLongIdBytesMax + 320;
    BatchLimits limits = run_.limits;
    limits.batch = std::min(batch, limits::kBodyBytesMax / (text_bytes + kOtherBytesMax));
    absl::Status status = BatchSender(run_.client, std::move(work), limits).Run();
    if (status.ok() || (!reached_ && !absl::IsUnknown(status))) return status;
    for (size_t item = 0; item < items.size(); ++item) {
      if (!answered[item]) SetUnknown(items[item], ToStd(status.message()));
    }
    return absl::OkStatus();
  }

  /// See NeedsOtherTime.
  absl::Status FindRowsBookedWithoutTime() {
    std::vector<size_t> items;
    for (size_t row = 0; row < rows_.size() && !gave_up_; ++row) {
      if (NeedsOtherTime(rows_[row].first, terms_.days)) items.push_back(row);
    }
    BatchWork work;
    work.single_path = run_.ledger_path + "/trials";
    work.order = RowOrder::Free(items.size());
    work.encode = [&](uint32_t item, std::string* out) {
      Payment without_time = rows_[items[item]].first;
      DropTime(&without_time);
      AppendImportedTransfer(out, without_time, without_time.amount == 0 ? Part::kFee : Part::kPayment,
                             terms_);
    };
    work.on_final = [&](uint32_t item, const ItemResult& result) {
      if (result.replayed) DropTime(&rows_[items[item]].first);
    };
    work.on_tick = [](uint64_t) {};
    return SendBatches(items, kTrialBatch, std::move(work));
  }

  absl::Status Send(Part part) {
    std::vector<size_t> items;
    for (size_t row = 0; row < rows_.size(); ++row) {
      const auto& [payment, outcome] = rows_[row];
      if (outcome.kind > kAlreadyThere || (part == Part::kFee ? payment.fee : payment.amount) == 0) continue;
      gave_up_ ? SetUnknown(row, "not sent in this run, because earlier rows got no response")
               : items.push_back(row);
    }
    uint64_t done = 0;
    const uint64_t retried_before = result_.retried;
    BatchWork work;
    work.single_path = run_.ledger_path + (tries_ ? "/trials" : "/transfers");
    work.order = OrderOf(items);
    work.encode = [&](uint32_t item, std::string* out) {
      AppendImportedTransfer(out, rows_[items[item]].first, part, terms_);
    };
    work.on_final = [&](uint32_t item, const ItemResult& result) {
      ++done;
      reached_ = true;
      Judge(items[item], part, result);
    };
    work.on_tick = [&](uint64_t retried) {
      result_.retried = retried_before + retried;
      progress_.Show(
          {shown_.done + (part == Part::kFee ? rows_.size() : done), shown_.refused, result_.retried});
    };
    return SendBatches(items, tries_ ? kTrialBatch : run_.limits.batch, std::move(work));
  }

  const ImportRun& run_;
  bool tries_;
  ImportTerms terms_;
  ImportResult& result_;
  ImportRun::OnRow each_;
  Progress progress_;
  Progress::Counts shown_;
  std::vector<std::pair<Payment, RowOutcome>> rows_;
  bool reached_ = false;  // then a failure must not hide what was posted
  bool gave_up_ = false;
  absl::Status status_;
};

}  // namespace

absl::Status ImportRun::Send(Effect effect, ImportResult* result, OnRow each) const {
  Window window(*this, effect, result, each);
  list.ForEach(sequence, [&](Payment payment) { return window.Add(std::move(payment)); });
  window.Flush();
  return window.status().ok() ? file.table.spool().status() : window.status();
}

}  // namespace paxledger
