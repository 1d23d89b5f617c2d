#include <algorithm>
#include <array>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/status/cause.h"
#include "base/text/decimal.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/rows/reader.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/balance_files.h"
#include "ops/ledgerctl/import/import_report.h"
#include "ops/ledgerctl/import/mappings.h"

namespace paxledger {
namespace {

using files::Day;
using files::Number;

constexpr std::string_view kName = "ledgerctl audit compare";
constexpr char kHelp[] = R"(Compare another system's balances with the ledger's.

Usage: ledgerctl audit compare FILE --account TEMPLATE --amount TEMPLATE [flags]

Use this every day while both systems run during a migration. A TEMPLATE is text with column names in braces.
With --date (a column, or one day for all rows), the ledger's balances are those at the end of that business day.
Without it, they are the current ones. A balance is counted on the account's normal side, unless the file marks it as a debit or a credit.

Equal balances do not show transfers that cancel out, or holds. To find these, also compare --debits, --credits and --available.
With one of these flags, --amount is optional.

An account of the file that the ledger lacks is a difference. So is an account of the ledger that the file lacks, unless its figures are zero.
The file is read and checked as in `ledgerctl import`. See docs/guides/files.md and docs/guides/migration.md.

Examples:
  ledgerctl audit compare balances.csv --account 'c:{account}' --amount '{amount}' --date 2026-03-31 --prefix c:
  ledgerctl audit compare totals.csv --account '{id}' --debits '{debits}' --credits '{credits}' --minor-units
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  all figures match
  1  the request was rejected, or the file could not be read
  2  the command line is wrong
  4  no node could process the request
  5  some figures differ, or an account is missing
)";
constexpr Day kNow = INT64_MAX;

enum Figure : uint8_t { kBalanceFigure, kDebitsFigure, kCreditsFigure, kAvailableFigure };
constexpr std::array kFigures = {kBalanceFigure, kDebitsFigure, kCreditsFigure, kAvailableFigure};
constexpr std::array<const char*, 4> kFigureNames = {"balance", "debits", "credits", "available"};
constexpr std::array<const char*, 4> kFigureFields = {"balance", "debits_posted", "credits_posted",
                                                      "available"};
using Figures = std::array<Number, 4>;
/// The file is read once for each figure, which is then the amount of its rows.
using FigureFiles = std::map<Figure, files::File>;

class Comparison {
 public:
  Comparison(const Arguments& arguments, Client& client, const FigureFiles& readings)
      : arguments_(arguments), client_(client), readings_(readings), file_(readings.begin()->second) {}

  absl::Status Run() {
    absl::Status status;
    for (const auto& reading : readings_) {
      if (status.ok())
        status =
            ForEachBalance(reading.second, [&](const files::Row& row) { return Add(reading.first, row); });
    }
    if (!status.ok()) return status;
    if (theirs_.empty())
      return files::Unreadable(file_.name, ": the file has no balances for the selected accounts");
    if (last_day_ != kNow) by_business_day_ = MayHaveCalendar();
    const auto compare = [&](const boost::json::object& account) {
      status = Compare(account);
      return status.ok();
    };
    status.Update(
        ForEachListed(client_, LedgerPath(arguments_) + "/accounts?limit=1000", compare,
                      arguments_.Given("prefix") ? "&prefix=" + UrlEncode(arguments_.Get("prefix")) : ""));
    for (const auto& [id, stated] : theirs_) {
      for (const auto& [when, one] : stated) Differ(id, when, one.amount, std::nullopt, 2);
    }
    return status;
  }

  ExitCode Show() const {
    if (outside_prefix_ > 0)
      Complain("not compared: %s rows whose account is outside --prefix\n", Grouped(outside_prefix_));
    if (unlisted_ > 0)
      Complain("not compared: %s accounts that are not in the file, and whose figures are zero\n",
               Grouped(unlisted_));
    if (with_holds_ > 0)
      Complain("not compared: the holds of %s accounts; add --available\n", Grouped(with_holds_));
    if (arguments_.Given("json")) {
      WriteJson(
          boost::json::serialize(boost::json::object{{"agree", agree_}, {"differences", differences_}}));
    } else {
      if (!differences_.empty()) WriteTable(table_);
      Say("%s %s agree, %s differ\n", Grouped(agree_),
          readings_.rbegin()->first == kBalanceFigure ? "balances" : "figures", Grouped(differences_.size()));
    }
    return differences_.empty() ? ExitCode::kOk : ExitCode::kDifference;
  }

 private:
  using DayAndFigure = std::pair<Day, Figure>;
  struct Stated {
    Number amount;
    bool has_side = false;  // as in files::Row
  };

  absl::Status Add(Figure figure, const files::Row& row) {
    const files::File& file = readings_.at(figure);
    const std::string& id = row.texts[files::kCredit];
    last_day_ = std::max(last_day_, row.day.value_or(kNow));
    if (!id.starts_with(arguments_.Get("prefix"))) {
      outside_prefix_ += &file == &file_;
      return absl::OkStatus();
    }
    if (!theirs_[id]
             .emplace(DayAndFigure(row.day.value_or(kNow), figure), Stated{row.amount, row.has_side})
             .second)
      return files::Unreadable(file.name, ": ", file.Cite(row.record, files::kCredit),
                               " has a second balance for one day");
    const auto written_in = [&](files::Role role) {
      return file.AmountOf(row.record, role).value_or(files::AmountCell()).currency;
    };
    for (const std::string& written : {row.currency, file.TextOf(row.record, files::kCurrency),
                                       written_in(files::kAmount), written_in(files::kAmountOut)}) {
      if (!written.empty()) currencies_[id].try_emplace(written, row.record.line);
    }
    return absl::OkStatus();
  }

  /// A statement by business day needs an index, so it is requested only where its days can differ from UTC days.
  bool MayHaveCalendar() {
    const absl::StatusOr<boost::json::object> ledger =
        ReadObject(client_.Call({.target = LedgerPath(arguments_)}));
    if (ledger.ok()) {
      return ledger->contains("time_zone") &&
             (JsonText(*ledger, "time_zone") != "UTC" || JsonText(*ledger, "day_ends") != "00:00");
    }
    // The key may lack `ledgers:read`. A cluster from before calendars rejects a read by day with 400 or 409.
    const int status =
        client_
            .Call({.target = files::Cat(LedgerPath(arguments_),
                                        "/accounts/any/balance?on=", files::DayText(last_day_))})
            .http_status;
    return status != 400 && status != 409;
  }

  /// The business day of a statement line, or else its UTC day.
  static Day DayOf(const boost::json::object& line) {
    for (const char* field : {"date", "effective_date", "effective_at", "committed_at"}) {
      if (const std::string text = JsonText(line, field); !text.empty())
        return files::ParseIsoDay(text).value_or(0);
    }
    return 0;
  }

  absl::Status CheckCurrency(const std::string& id, const std::string& asset) {
    for (const auto& [written, line] : currencies_[id]) {
      if (!files::MayBeCurrency(written, asset.substr(0, asset.find('/'))))
        return files::Unreadable(file_.name, ": line ", line, ": the balance is in ", written,
                                 ", and account ", id, " is in ", asset);
    }
    currencies_.erase(id);
    return absl::OkStatus();
  }

  /// The account's figures at the end of each day on which they changed.
  absl::StatusOr<std::map<Day, Figures>> ReadFigures(const boost::json::object& account, uint32_t scale) {
    const auto units = [&](const boost::json::object& object, std::string_view name) {
      return Number::Parse(JsonText(object, name)).value_or(Number()).Shifted(scale);
    };
    std::map<Day, Figures> days = {{INT64_MIN, {}}};
    if (last_day_ == kNow) {
      const boost::json::object& balances = JsonObject(account, "balances");
      for (const Figure figure : kFigures) days[kNow][figure] = units(balances, kFigureFields[figure]);
      with_holds_ +=
          !readings_.contains(kAvailableFigure) && days[kNow][kAvailableFigure] != days[kNow][kBalanceFigure];
      return days;
    }
    absl::Status status = ForEachListed(
        client_,
        files::Cat(LedgerPath(arguments_), "/accounts/", UrlEncode(JsonText(account, "id")),
                   "/postings?limit=1000"),
        [&](const boost::json::object& line) {
          const Number amount = units(line, "amount");
          const std::string side = JsonText(line, "side");
          Figures& moved = days[DayOf(line)];
          moved[kBalanceFigure] += side == JsonText(account, "normal_side") ? amount : -amount;
          moved[side == "debit" ? kDebitsFigure : kCreditsFigure] += amount;
          return true;
        },
        by_business_day_ ? "&until_date=" + files::DayText(last_day_) : "");
    if (!status.ok()) return status;
    Figures sums;
    for (auto& [day, moved] : days) {
      for (const Figure figure : kFigures) moved[figure] = sums[figure] += moved[figure];
    }
    return days;
  }

  /// The figure as the ledger would show it.
  Number InOurTerms(const Stated& stated, Figure figure, const boost::json::object& account,
                    uint32_t scale) const {
    const Number amount = stated.amount.Shifted(file_.mapping.On("minor-units") ? scale : 0);
    if (!stated.has_side) return amount;
    if (figure == kDebitsFigure || figure == kCreditsFigure) return amount.Abs();
    return JsonText(account, "normal_side") == "debit" ? -amount : amount;
  }

  absl::Status Compare(const boost::json::object& account) {
    const std::string id = JsonText(account, "id"), asset = JsonText(account, "asset");
    const uint32_t scale = AssetScale(asset).value_or(0);
    if (absl::Status currency = CheckCurrency(id, asset); !currency.ok()) return currency;
    const absl::StatusOr<std::map<Day, Figures>> days = ReadFigures(account, scale);
    if (!days.ok()) return days.status();
    const auto ours = [&](Day day, Figure figure) {
      return std::prev(days->upper_bound(day))->second[figure];
    };
    const auto listed = theirs_.extract(id);
    Day listed_until = INT64_MIN;
    if (!listed.empty()) {
      for (const auto& [when, stated] : listed.mapped()) {
        const Number theirs = InOurTerms(stated, when.second, account, scale);
        if (theirs == ours(when.first, when.second)) {
          ++agree_;
        } else {
          Differ(id, when, theirs, ours(when.first, when.second), scale);
        }
        listed_until = when.first;
      }
    }
    // A file may list an account only on the days on which it moved.
    const size_t differences_before = differences_.size();
    for (const Figure figure : kFigures) {
      const bool counts = readings_.contains(figure) || (listed.empty() && figure == kBalanceFigure);
      if (counts && ours(last_day_, figure) != ours(listed_until, figure))
        Differ(id, {last_day_, figure}, std::nullopt, ours(last_day_, figure), scale);
    }
    unlisted_ += listed.empty() && differences_.size() == differences_before;
    return absl::OkStatus();
  }

  /// nullopt: that side lacks the account.
  void Differ(const std::string& id, DayAndFigure when, const std::optional<Number>& theirs,
              const std::optional<Number>& ours, uint32_t scale) {
    const Number off = ours.value_or(Number()) - theirs.value_or(Number());
    const std::string missing_from = !ours.has_value() ? "ledger" : !theirs.has_value() ? "file" : "";
    const Words row = {id,
                       when.first == kNow ? "now" : files::DayText(when.first),
                       theirs.has_value() ? theirs->Text(scale) : "",
                       ours.has_value() ? ours->Text(scale) : "",
                       off.Text(scale),
                       kFigureNames[when.second],
                       missing_from.empty() ? "" : "missing from the " + missing_from};
    table_.Add(row);
    boost::json::object difference = {{"account", row[0]}, {"day", row[1]},  {"figure", row[5]},
                                      {"theirs", row[2]},  {"ours", row[3]}, {"difference", row[4]}};
    if (!missing_from.empty()) difference["missing_from"] = missing_from;
    differences_.push_back(std::move(difference));
  }

  const Arguments& arguments_;
  Client& client_;
  const FigureFiles& readings_;
  const files::File& file_;  // the first of them
  std::map<std::string, std::map<DayAndFigure, Stated>> theirs_;
  std::map<std::string, std::map<std::string, uint64_t>>
      currencies_;  // by account, as written, with the first line
  Day last_day_ = 0;
  bool by_business_day_ = false;
  uint64_t agree_ = 0, outside_prefix_ = 0, unlisted_ = 0, with_holds_ = 0;
  TextTable table_{{"account", "day", "theirs", "ours", "difference", "figure", "note"}};
  boost::json::array differences_;
};

/// `mapping` describes the balance, or the available balance if it has no amount. The columns that give its sign say nothing about the
/// other figures.
absl::StatusOr<files::Mapping> MappingOfFigure(const Arguments& arguments, files::Mapping mapping,
                                               Figure figure) {
  absl::Status set;
  if (figure == kBalanceFigure || (figure == kAvailableFigure && !mapping.Has("amount"))) {
    std::string ignored(mapping.Get("ignore"));
    for (const Figure other : {kDebitsFigure, kCreditsFigure, kAvailableFigure}) {
      for (const std::string& column : files::Template::Names(arguments.Get(kFigureNames[other])))
        ignored += files::Cat(ignored.empty() ? "" : ",", column);
    }
    if (!ignored.empty()) set = mapping.Set("ignore", ignored);
  } else {
    for (const char* option : {"amount", "amount-out", "direction", "unmarked"}) mapping.Forget(option);
    for (const char* option : {"amount-out", "direction"}) mapping.Propose(option, "");
  }
  if (figure != kBalanceFigure) set.Update(mapping.Set("amount", arguments.Get(kFigureNames[figure])));
  return set.ok() ? absl::StatusOr<files::Mapping>(mapping) : set;
}

absl::StatusOr<FigureFiles> InspectFigures(const Arguments& arguments, const files::Spool& bytes,
                                           files::Mapping mapping) {
  const bool has_others =
      arguments.Given("debits") || arguments.Given("credits") || arguments.Given("available");
  if (arguments.Given("available") && !mapping.Get("date").empty())
    return files::Question(
        "--available cannot be used with --date, because only current holds can be compared");
  FigureFiles readings;
  for (const Figure figure : kFigures) {
    if (figure == kBalanceFigure ? has_others && !mapping.Has("amount")
                                 : !arguments.Given(kFigureNames[figure]))
      continue;
    const absl::StatusOr<files::Mapping> own = MappingOfFigure(arguments, mapping, figure);
    absl::StatusOr<files::File> file =
        own.ok() ? files::Inspect(arguments.positional()[0], bytes, *own, files::Purpose::kAccounts)
                 : own.status();
    if (!file.ok())
      return figure == kBalanceFigure ? file.status()
                                      : WithContext(files::Cat("--", kFigureNames[figure]), file.status());
    if (file->mapping.Has("decimal")) mapping.Propose("decimal", file->mapping.Get("decimal"));
    readings.emplace(figure, *std::move(file));
  }
  return readings;
}

ExitCode CompareWithFile(const Arguments& arguments) {
  absl::StatusOr<files::Mapping> mapping = ReadMapping(arguments, files::Purpose::kAccounts);
  absl::Status status = mapping.ok() && arguments.Given("account")
                            ? mapping->Set("credit", arguments.Get("account"))
                            : mapping.status();
  if (status.ok() && mapping->Get("credit").empty()) status = files::Question("--account is needed");
  if (status.ok()) mapping->Forget("asset");  // each account has its own
  const absl::StatusOr<files::Spool> bytes =
      status.ok() ? files::Spool::OfFile(arguments.positional()[0]) : status;
  const absl::StatusOr<FigureFiles> readings =
      bytes.ok() ? InspectFigures(arguments, *bytes, *mapping) : bytes.status();
  const absl::StatusOr<std::unique_ptr<Client>> client =
      readings.ok() ? Connect(arguments, 1) : readings.status();
  if (!client.ok()) return ReportReading(kName, client.status());
  const auto& [first, file] = *readings->begin();
  TellReading(file);
  Comparison comparison(arguments, **client, *readings);
  status = SaveMapping(arguments, (first == kBalanceFigure ? file.mapping : *mapping).Text());
  if (status.ok()) status = comparison.Run();
  status.Update(bytes->status());
  return status.ok() ? comparison.Show() : ReportReading(kName, status);
}

}  // namespace

CliCommand AuditCompareCommand() {
  const std::vector<Flag> flags = {
      {"account", "TEMPLATE", "", "the ledger's account id for a row (required)"},
      {"debits", "TEMPLATE", "", "the sum of all debits that were posted to the account"},
      {"credits", "TEMPLATE", "", "the sum of all credits that were posted to the account"},
      {"available", "TEMPLATE", "", "the current balance less outgoing holds, without the overdraft"},
      {"prefix", "TEXT", "", "only accounts whose id starts with this text"}};
  return {kName,
          kHelp,
          WithReadingFlags(files::Purpose::kAccounts, flags),
          kExitCodes,
          {{"FILE", kEveryFlag, CompareWithFile}}};
}

}  // namespace paxledger
