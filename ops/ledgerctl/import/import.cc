#include "ops/ledgerctl/import/import.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/exact_json.h"
#include "base/text/url_encode.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/progress.h"

namespace paxledger {
namespace {

/// Collects what stopped the setup: the first few are named.
class Complaints {
 public:
  void Add(const std::string& id, const std::string& why) {
    if (count_++ < 3) absl::StrAppend(&text_, text_.empty() ? "" : "; ", id, ": ", why);
  }
  uint64_t count() const { return count_; }
  const std::string& text() const { return text_; }

 private:
  uint64_t count_ = 0;
  std::string text_;
};

}  // namespace

uint64_t ImportResult::refused_total() const {
  uint64_t total = 0;
  for (const auto& [code, count] : refused) total += count;
  return total;
}

/// Accounts and fundings: each must end well, or the rows would mean something else than the user said.
absl::Status Import::RunSetup(std::string what, BatchWork work, Effect effect) {
  Progress progress(what, work.items);
  Complaints unknown;
  uint64_t done = 0;
  auto count = std::move(work.on_final);
  work.on_final = [&](uint32_t item, const ItemResult& result) {
    ++done;
    count(item, result);
  };
  work.on_failed = [&](uint32_t item, const std::string& why) {
    unknown.Add(absl::StrCat("item ", item + 1), why);
  };
  work.on_tick = [&](uint64_t retried) { progress.Show({.done = done, .refused = 0, .retried = retried}); };
  BatchLimits limits = limits_;
  limits.batch =
      std::max<size_t>(limits.batch, 2);  // a list is set up in batches even where rows go one by one
  if (effect == Effect::kTry) limits.batch = std::min(limits.batch, kTrialBatch);
  BatchSender sender(client_, std::move(work), limits);
  absl::Status status = sender.Run();
  if (status.ok() && unknown.count() > 0) {
    status = absl::UnknownError(absl::StrCat(what, ": ", unknown.count(),
                                             " with an unknown outcome; run the command again (",
                                             unknown.text(), ")"));
  }
  return status;
}

absl::StatusOr<std::string> Import::ObstacleToKeeping(const std::string& id) {
  const absl::StatusOr<boost::json::object> account =
      ReadObject(client_.Call({.target = absl::StrCat(path_, "/accounts/", UrlEncode(id))}));
  if (absl::IsPermissionDenied(account.status()))
    return "the key needs the scope accounts:read to check its asset";
  if (!account.ok()) return account.status();
  if (const std::string asset = JsonText(*account, "asset"); asset != options_.asset)
    return "it is in " + asset;
  if (id != options_.funding_account || !options_.is_default_funder) return "";
  // The default must be an account that an import made, whether or not it had the chart's normal side then.
  const bool is_ours = options_.chart.IsDebitNormal(id) && JsonText(*account, "limit") == "none" &&
                       JsonText(*account, "normal_side") == "credit";
  return is_ours ? "" : "name it with --funding-account to use it";
}

absl::Status Import::OpenAccounts() {
  if (options_.open_limit.empty()) return absl::OkStatus();
  std::vector<std::string_view> ids(plan_.accounts.begin(), plan_.accounts.end());
  const std::string& funder = options_.funding_account;
  if (!funder.empty() && std::find(ids.begin(), ids.end(), funder) == ids.end()) ids.push_back(funder);
  Complaints refusals;
  std::vector<std::string> differing;
  BatchWork work;
  work.single_path = absl::StrCat(path_, "/accounts");
  work.array = "accounts";
  work.items = ids.size();
  work.order = RowOrder::Free(ids.size());
  work.encode = [&](uint32_t item, std::string* out) {
    // That limit would block every debit of a bank or expense account.
    const bool has_no_limit =
        ids[item] == funder ||
        (options_.open_limit == "debits_must_not_exceed_credits" && options_.chart.IsDebitNormal(ids[item]));
    const std::string_view limit = has_no_limit ? std::string_view("none") : options_.open_limit;
    if (const boost::json::object* settings = options_.chart.SettingsOf(ids[item])) {
      boost::json::object account = *settings;
      account["id"] = std::string(ids[item]);
      account.emplace("asset", std::string(options_.asset));
      account.emplace("limit", std::string(limit));
      out->append(ExactJsonText(account));
      return;
    }
    AppendAccountJson(out, {.id = ids[item], .asset = options_.asset, .limit = limit});
  };
  work.on_final = [&](uint32_t item, const ItemResult& account) {
    if (account.status == ItemStatus::kOpened) {
      ++result_.accounts_opened;
    } else if (account.status == ItemStatus::kExists) {
      ++result_.accounts_existing;
    } else if (account.code == "account_exists_with_other_fields") {
      differing.emplace_back(ids[item]);
    } else {
      refusals.Add(std::string(ids[item]), account.code);
    }
  };
  if (absl::Status status = RunSetup("accounts", std::move(work)); !status.ok()) return status;
  for (const std::string& id : differing) {
    const absl::StatusOr<std::string> obstacle = ObstacleToKeeping(id);
    if (!obstacle.ok()) return obstacle.status();
    if (obstacle->empty()) {
      ++result_.accounts_existing;
      ++result_.accounts_kept;
    } else {
      refusals.Add(id, absl::StrCat("account_exists_with_other_fields (", *obstacle, ")"));
    }
  }
  if (refusals.count() == 0) return absl::OkStatus();
  return absl::FailedPreconditionError(
      absl::StrCat(refusals.count(), " accounts cannot be created: ", refusals.text()));
}

TransferFields Import::TransferOf(const ImportPlan::Funding& funding, std::string_view day) const {
  TransferFields transfer{.id = funding.id,
                          .debit_account = options_.funding_account,
                          .credit_account = plan_.accounts[funding.account],
                          .amount = funding.amount,
                          .asset = options_.asset,
                          .effective_date = day,
                          .advice = options_.advice};
  if (funding.is_debt) std::swap(transfer.debit_account, transfer.credit_account);
  return transfer;
}

/// A decline would use up the ids of the fundings, so a trial looks for a closed period first.
std::string Import::OpenFundingDay() {
  if (options_.fund_date.empty()) return "";
  TransferFields trial = TransferOf(plan_.fundings.front(), options_.fund_date);
  trial.id = "trial-of-fund-date";
  ClientRequest request{
      .method = HttpMethod::kPost, .target = path_ + "/trials/batch", .body = R"({"transfers":[)"};
  AppendTransferJson(&request.body, trial);
  request.body += "]}";
  const absl::StatusOr<std::vector<ItemResult>> tried =
      ParseBatchAnswer(client_.Call(std::move(request)).body, 1);
  return tried.ok() && !tried->front().first_open.empty() ? tried->front().first_open : options_.fund_date;
}

std::string Import::BookedDayOf(const ImportPlan::Funding& funding) {
  const absl::StatusOr<boost::json::object> booked =
      ReadObject(client_.Call({.target = absl::StrCat(path_, "/transfers/", UrlEncode(funding.id))}));
  return booked.ok() ? JsonText(*booked, "effective_date") : "";
}

absl::Status Import::SendFundings(const std::string& day, Effect effect, std::vector<uint32_t>* unfunded) {
  const std::vector<uint32_t> sent = std::exchange(*unfunded, {});
  Complaints refusals;
  BatchWork work;
  work.single_path = absl::StrCat(path_, effect == Effect::kTry ? "/trials" : "/transfers");
  work.array = "transfers";
  work.items = sent.size();
  work.order = RowOrder::Free(sent.size());
  work.encode = [&](uint32_t item, std::string* out) {
    AppendTransferJson(out, TransferOf(plan_.fundings[sent[item]], day));
  };
  work.on_final = [&](uint32_t item, const ItemResult& transfer) {
    if (transfer.status == ItemStatus::kPosted) {
      ++result_.funded;
    } else if (transfer.code == "idempotency_conflict") {
      unfunded->push_back(sent[item]);
    } else {
      refusals.Add(plan_.fundings[sent[item]].id, transfer.code);
    }
  };
  if (absl::Status status = RunSetup("funding", std::move(work), effect); !status.ok()) return status;
  if (refusals.count() == 0) return absl::OkStatus();
  return absl::FailedPreconditionError(
      absl::StrCat(refusals.count(), " accounts cannot be funded: ", refusals.text()));
}

absl::Status Import::Fund() {
  if (plan_.fundings.empty()) return absl::OkStatus();
  std::vector<uint32_t> unfunded(plan_.fundings.size());
  std::iota(unfunded.begin(), unfunded.end(), 0U);
  const std::string open_day = OpenFundingDay();
  std::string day = options_.picks_fund_date ? open_day : options_.fund_date;
  // On a closed day, only replays can succeed. Trials find those, and leave the other ids free.
  const Effect effect = day == open_day ? Effect::kBook : Effect::kTry;
  // An earlier import may have booked the same balances with another day, or with none. Its transfers then replay.
  for (std::set<std::string> tried; tried.insert(day).second;) {
    if (absl::Status status = SendFundings(day, effect, &unfunded); !status.ok() || unfunded.empty())
      return status;
    if (options_.picks_fund_date)
      day = tried.contains("") ? BookedDayOf(plan_.fundings[unfunded.front()]) : "";
  }
  Complaints conflicts;
  for (const uint32_t funding : unfunded) conflicts.Add(plan_.fundings[funding].id, "idempotency_conflict");
  return absl::FailedPreconditionError(
      absl::StrCat(conflicts.count(),
                   " accounts cannot be funded as requested (they were funded before with another amount, "
                   "--fund-date or --advice): ",
                   conflicts.text()));
}

}  // namespace paxledger
