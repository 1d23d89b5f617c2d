#include "backup/copy/account_copy.h"

#include <map>
#include <utility>

#include "absl/time/clock.h"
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

boost::json::object SettingsIn(const boost::json::object& account) {
  boost::json::object settings;
  for (const char* name :
       {"limit", "overdraft", "frozen", "status", "metadata", "spending", "low_balance", "subject"}) {
    const boost::json::value* value = account.if_contains(name);
    if (value != nullptr && !value->is_null() && *value != boost::json::object()) settings[name] = *value;
  }
  return settings;
}

/// Returns one line for each limit of the account that counts another amount than in the source.
absl::StatusOr<std::vector<std::string>> CompareSpending(const ClientAnswer& read, SourceLedger& source) {
  const absl::StatusOr<boost::json::object> account = ReadObject(read);
  if (!account.ok()) return account.status();
  const std::string id = JsonText(*account, "id");
  const std::string asset = JsonText(*account, "asset");
  const absl::StatusOr<SpendingWindows> windows =
      source.WindowsOf(id, LogTime{absl::ToUnixMicros(absl::Now())});
  if (!windows.ok()) return windows.status();
  std::vector<std::string> lines;
  for (const auto& [name, spent] :
       {std::pair("day", windows->day.spent), std::pair("month", windows->month.spent)}) {
    const Amount counted = JsonAmount(JsonObject(*account, "spent"), name);
    if (JsonText(JsonObject(*account, "spending"), name).empty() || counted == spent) continue;
    lines.push_back(absl::StrCat("account ", id, " has spent ", audit::MoneyText(counted, asset), " this ",
                                 name, " in the copy, but ", audit::MoneyText(spent, asset),
                                 " in the source"));
  }
  return lines;
}

/// Not everything that the source's limits leave out can be sent as an advice, so this names the accounts whose allowance differs.
absl::Status NoteOtherSpending(const std::string& copy, SourceLedger& source, CopyWriter& writer,
                               ResendTally* tally) {
  uint64_t differences = 0;
  std::vector<ClientRequest> reads;  // a list of accounts does not show `spent`
  const auto compare = [&] {
    for (const ClientAnswer& read : writer.CallAll(std::exchange(reads, {}))) {
      absl::StatusOr<std::vector<std::string>> lines = CompareSpending(read, source);
      if (!lines.ok()) return lines.status();
      for (std::string& line : *lines) {
        if (++differences <= kDifferencesShown) tally->notes.push_back(std::move(line));
      }
    }
    return absl::OkStatus();
  };
  absl::Status compared = source.ForEachAccount([&](const AccountRow& row) {
    const SpendingLimits& spending = row.account.spec.extras->spending;
    if (spending.day.has_value() || spending.month.has_value())
      reads.push_back({.target = LedgerPath(copy) + "/accounts/" + UrlEncode(row.key.id)});
    return reads.size() < limits::kPageItemsMax ? absl::OkStatus() : compare();
  });
  if (compared.ok()) compared = compare();
  if (differences > kDifferencesShown)
    tally->notes.push_back(
        absl::StrCat(differences, " spending limits in all count another amount than in the source"));
  return compared;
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
  absl::Status listed = ForEachListedAccount(client, copy, [&](const boost::json::object& account) {
    const std::string id = JsonText(account, "id");
    const Account* original = source.FindAccount(id);
    if (original == nullptr) return absl::OkStatus();
    ++progress.done;
    show_progress(progress);
    const AccountSettings settings = SettingsOf(*original);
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
    if (patch.contains("limit")) patch["force"] = true;  // the account may be beyond it
    return writer.Queue("account " + id, {HttpMethod::kPatch, LedgerPath(copy) + path, ExactJsonText(patch)});
  });
  if (listed.ok()) listed = writer.Flush();
  return listed.ok() ? NoteOtherSpending(copy, source, writer, tally) : listed;
}

}  // namespace paxledger::backup
