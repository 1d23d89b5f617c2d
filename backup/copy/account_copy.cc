#include "backup/copy/account_copy.h"

#include <map>
#include <utility>

#include "audit/report/text.h"
#include "backup/replay/recorded_changes.h"
#include "backup/resend/change_series.h"
#include "backup/resend/recorded_request.h"
#include "base/json/exact_json.h"
#include "base/json/json_objects.h"
#include "base/text/url_encode.h"
#include "clients/cpp/src/answer_status.h"

namespace paxledger::backup {

namespace {

constexpr size_t kDifferencesShown = 20;

absl::Status ForEachListedAccount(Client& client, const std::string& ledger,
                                  absl::FunctionRef<absl::Status(const boost::json::object&)> take) {
  for (std::string cursor;;) {
    const absl::StatusOr<boost::json::object> page = ReadObject(
        client.Call({.target = absl::StrCat(LedgerPath(ledger), "/accounts?limit=", limits::kPageItemsMax,
                                            cursor.empty() ? "" : "&cursor=", UrlEncode(cursor))}));
    if (!page.ok()) return page.status();
    for (const boost::json::object& account : JsonObjects(*page, "data")) {
      if (absl::Status taken = take(account); !taken.ok()) return taken;
    }
    if (!JsonTrue(*page, "has_more")) return absl::OkStatus();
    cursor = JsonText(*page, "next_cursor");
  }
}

Totals TotalsIn(const boost::json::object& account) {
  const boost::json::object& balances = JsonObject(account, "balances");
  return {JsonAmount(balances, "debits_posted"), JsonAmount(balances, "credits_posted"),
          JsonAmount(balances, "debits_pending"), JsonAmount(balances, "credits_pending")};
}

std::string TotalsText(const Totals& totals, const std::string& asset) {
  return absl::StrCat("debits ", audit::MoneyText(totals.debits_posted, asset), " and credits ",
                      audit::MoneyText(totals.credits_posted, asset),
                      " (held: ", audit::MoneyText(totals.debits_pending, asset), " and ",
                      audit::MoneyText(totals.credits_pending, asset), ")");
}

/// How far the account is below zero, on the side that its limit guards.
Amount DebtOf(const Account& account) {
  const Totals& totals = account.totals;
  const bool guards_debits = account.spec.limit == LimitRule::kDebitsMustNotExceedCredits;
  const Amount spent = guards_debits ? totals.debits_posted + totals.debits_pending
                                     : totals.credits_posted + totals.credits_pending;
  const Amount earned = guards_debits ? totals.credits_posted : totals.debits_posted;
  return account.spec.limit == LimitRule::kNone || spent < earned ? 0 : spent - earned;
}

boost::json::object SettingsIn(const boost::json::object& account) {
  boost::json::object settings;
  for (const char* name :
       {"limit", "overdraft", "frozen", "status", "metadata", "spending", "low_balance", "subject"}) {
    const boost::json::value* value = account.if_contains(name);
    if (value != nullptr && !value->is_null() && *value != boost::json::object()) settings[name] = *value;
  }
  return settings;
}

}  // namespace

absl::StatusOr<AccountComparison> CompareAccounts(Client& client, const std::string& copy,
                                                  SourceLedger& source, const ShowProgress& show_progress) {
  AccountComparison result;
  std::map<std::string, StandIn> groups;
  RunProgress progress{"compare", 0, source.accounts()};
  const auto differs = [&](std::string text) {
    if (++progress.problems <= kDifferencesShown) result.differences.push_back(std::move(text));
  };
  absl::Status listed = ForEachListedAccount(client, copy, [&](const boost::json::object& account) {
    const std::string id = JsonText(account, "id");
    const std::string asset = JsonText(account, "asset");
    const Totals totals = TotalsIn(account);
    const Account* original = source.FindAccount(id);
    progress.done += original == nullptr ? 0 : 1;
    if (original == nullptr && id.starts_with(kCopiedPrefix)) {
      const std::string group(GroupOfStandIn(id));
      Totals& sum = groups.try_emplace(group, StandIn{group, asset, {}}).first->second.totals;
      for (const auto total : {&Totals::debits_posted, &Totals::credits_posted, &Totals::debits_pending,
                               &Totals::credits_pending})
        sum.*total += totals.*total;
    } else if (original == nullptr) {
      differs(absl::StrCat("account ", id, " is only in the copy"));
    } else if (original->totals != totals || original->spec.asset != asset) {
      differs(absl::StrCat("account ", id, " has ", TotalsText(totals, asset), " in the copy, but ",
                           TotalsText(original->totals, original->spec.asset), " in the source"));
    }
    show_progress(progress);
    return absl::OkStatus();
  });
  if (!listed.ok()) return listed;
  for (auto& [name, group] : groups) result.stand_ins.push_back(std::move(group));
  if (progress.problems > kDifferencesShown)
    result.differences.push_back(absl::StrCat(progress.problems, " accounts differ in all"));
  if (progress.done != progress.total)
    result.differences.push_back(
        absl::StrCat(progress.total - progress.done, " accounts are missing in the copy"));
  return result;
}

absl::Status ApplyAccountSettings(Client& client, const std::string& copy, SourceLedger& source,
                                  CopyWriter& writer, const ShowProgress& show_progress, ResendTally* tally) {
  RunProgress progress{"settings", 0, source.accounts()};
  uint64_t with_windows = 0;
  absl::Status listed = ForEachListedAccount(client, copy, [&](const boost::json::object& account) {
    const std::string id = JsonText(account, "id");
    const Account* original = source.FindAccount(id);
    if (original == nullptr) return absl::OkStatus();
    ++progress.done;
    show_progress(progress);
    AccountSettings settings = SettingsOf(*original);
    const SpendingLimits& spending = settings.extras->spending;
    with_windows += spending.day.has_value() || spending.month.has_value() ? 1 : 0;
    // No request sets a limit that an account is already past. This one lets nothing more out either.
    if (const Amount debt = DebtOf(*original); debt > settings.overdraft) {
      tally->by_hand.push_back(
          absl::StrCat("account ", id, " is past its limit, so its overdraft is its debt: lower it to ",
                       audit::MoneyText(std::exchange(settings.overdraft, debt), original->spec.asset),
                       " when that is repaid"));
    }
    const std::string path = "/accounts/" + UrlEncode(id);
    boost::json::object wanted =
        SettingsIn(ParseJsonObject(AccountSettingsJson(settings)).value_or(boost::json::object()));
    // An earlier part of the copy may have had other personal data.
    if (!settings.extras->personal.sealed.empty() && original->version > 1) {
      if (absl::Status added = writer.AddPersonalData(path, &wanted); !added.ok()) return added;
    } else if (!settings.extras->personal.sealed.empty() && !account.contains("subject")) {
      wanted.erase("subject");  // it was erased
    }
    boost::json::object patch = PatchBetween(SettingsIn(account), wanted);
    if (wanted.contains("personal")) patch["subject"] = wanted.at("subject");
    if (patch.empty()) return absl::OkStatus();
    return writer.Queue("account " + id, {HttpMethod::kPatch, LedgerPath(copy) + path, ExactJsonText(patch)});
  });
  if (with_windows > 0) {
    tally->notes.push_back(absl::StrCat(with_windows,
                                        " accounts have daily or monthly spending limits. Their copied ",
                                        "history counts as spent on the day and in the month of the copy"));
  }
  return listed.ok() ? writer.Flush() : listed;
}

}  // namespace paxledger::backup
