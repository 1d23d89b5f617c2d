#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/text/decimal.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/rows/reader.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/terminal.h"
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
Without it, they are the current ones. A balance is counted on the account's normal side.
An account that has a balance but is missing from the file is also a difference. See docs/guides/migration.md.

Examples:
  ledgerctl audit compare balances.csv --account 'c:{account}' --amount '{amount}' --date 2026-03-31 --prefix c:
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  all balances match
  1  the request was rejected, or the file could not be read
  2  the command line is wrong
  4  no node could process the request
  5  some balances differ
)";
constexpr Day kNow = INT64_MAX;

class Comparison {
 public:
  Comparison(const Arguments& arguments, Client& client) : arguments_(arguments), client_(client) {}

  absl::Status Run(const files::File& file) {
    absl::Status status;
    files::Read(file, [&](const files::Row& row) {
      if (row.standing == files::Standing::kSkipped) return true;
      const std::string& id = row.texts[files::kCredit];
      if (row.standing != files::Standing::kPayment) status = files::Unreadable(file.name, ": ", row.why);
      if (status.ok() && id.starts_with(arguments_.Get("prefix")) &&
          !theirs_[id].emplace(row.day.value_or(kNow), row.amount).second)
        status = files::Unreadable(file.name, ": ", file.Cite(row.record, files::kCredit),
                                   " has a second balance for one day");
      const std::optional<files::AmountCell> cell = file.AmountOf(row.record, files::kAmount);
      for (const std::string& written : {file.currency, file.TextOf(row.record, files::kCurrency),
                                         cell.has_value() ? cell->currency : ""}) {
        if (!written.empty()) currencies_[id].try_emplace(written, row.record.line);
      }
      last_day_ = std::max(last_day_, row.day.value_or(kNow));
      return status.ok();
    });
    if (!status.ok()) return status;
    if (theirs_.empty())
      return files::Unreadable(file.name, ": the file has no balances for the selected accounts");
    if (last_day_ != kNow) by_business_day_ = MayHaveCalendar();
    const auto compare = [&](const boost::json::object& account) {
      status = Compare(account, file);
      return status.ok();
    };
    status.Update(
        ForEachListed(client_, LedgerPath(arguments_) + "/accounts?limit=1000", compare,
                      arguments_.Given("prefix") ? "&prefix=" + UrlEncode(arguments_.Get("prefix")) : ""));
    for (const auto& [id, days] : theirs_) {
      for (const auto& [day, balance] : days) Note(id, day, balance, std::nullopt, 2);
    }
    return status;
  }

  ExitCode Show() const {
    if (arguments_.Given("json")) {
      WriteJson(
          boost::json::serialize(boost::json::object{{"agree", agree_}, {"differences", differences_}}));
    } else {
      if (!differences_.empty()) WriteTable(table_);
      Say("%s balances agree, %s differ\n", Grouped(agree_), Grouped(differences_.size()));
    }
    return differences_.empty() ? ExitCode::kOk : ExitCode::kDifference;
  }

 private:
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

  absl::Status Compare(const boost::json::object& account, const files::File& file) {
    const std::string id = JsonText(account, "id");
    const uint32_t scale = AssetScale(JsonText(account, "asset")).value_or(0);
    const std::string asset = JsonText(account, "asset");
    for (const auto& [written, line] : currencies_[id]) {
      if (!files::MayBeCurrency(written, asset.substr(0, asset.find('/'))))
        return files::Unreadable(file.name, ": line ", line, ": the balance is in ", written,
                                 ", and account ", id, " is in ", asset);
    }
    currencies_.erase(id);
    const auto units = [&](const std::string& text) {
      return Number::Parse(text).value_or(Number()).Shifted(scale);
    };
    std::map<Day, Number> moved;
    absl::Status status;
    if (last_day_ == kNow) {
      moved[0] = units(JsonText(JsonObject(account, "balances"), "balance"));
    } else {
      status = ForEachListed(
          client_, files::Cat(LedgerPath(arguments_), "/accounts/", UrlEncode(id), "/postings?limit=1000"),
          [&](const boost::json::object& line) {
            const Number amount = units(JsonText(line, "amount"));
            moved[DayOf(line)] +=
                JsonText(line, "side") == JsonText(account, "normal_side") ? amount : -amount;
            return true;
          },
          by_business_day_ ? "&until_date=" + files::DayText(last_day_) : "");
    }
    Number ours;
    auto until = [&, next = moved.begin()](Day day) mutable {
      for (; next != moved.end() && next->first <= day; ++next) ours += next->second;
      return ours;
    };
    const auto listed = theirs_.extract(id);
    if (listed.empty()) {
      Note(id, last_day_, std::nullopt, until(last_day_), scale);
      return status;
    }
    for (const auto& [day, balance] : listed.mapped())
      Note(id, day, balance.Shifted(file.mapping.On("minor-units") ? scale : 0), until(day), scale);
    // A file may list an account only on the days on which it moved.
    const Day listed_until = listed.mapped().rbegin()->first;
    if (const Number then = until(listed_until); until(last_day_) != then)
      Differ(id, last_day_, std::nullopt, until(last_day_), scale);
    return status;
  }

  void Note(const std::string& id, Day day, const std::optional<Number>& theirs,
            const std::optional<Number>& ours, uint32_t scale) {
    if (ours.value_or(Number()) != theirs.value_or(Number())) return Differ(id, day, theirs, ours, scale);
    agree_ += theirs.has_value();
  }

  void Differ(const std::string& id, Day day, const std::optional<Number>& theirs,
              const std::optional<Number>& ours, uint32_t scale) {
    const Number off = ours.value_or(Number()) - theirs.value_or(Number());
    const Words row = {id, day == kNow ? "now" : files::DayText(day),
                       theirs.has_value() ? theirs->Text(scale) : "",
                       ours.has_value() ? ours->Text(scale) : "", off.Text(scale)};
    table_.Add(row);
    differences_.push_back(
        {{"account", row[0]}, {"day", row[1]}, {"theirs", row[2]}, {"ours", row[3]}, {"difference", row[4]}});
  }

  const Arguments& arguments_;
  Client& client_;
  std::map<std::string, std::map<Day, Number>> theirs_;
  std::map<std::string, std::map<std::string, uint64_t>>
      currencies_;  // by account, as written, with the first line
  Day last_day_ = 0;
  bool by_business_day_ = false;
  uint64_t agree_ = 0;
  TextTable table_{{"account", "day", "theirs", "ours", "difference"}};
  boost::json::array differences_;
};

ExitCode CompareWithFile(const Arguments& arguments) {
  absl::StatusOr<files::Mapping> mapping = ReadMapping(arguments, files::Purpose::kAccounts);
  absl::Status status = mapping.ok() && arguments.Given("account")
                            ? mapping->Set("credit", arguments.Get("account"))
                            : mapping.status();
  if (status.ok() && mapping->Get("credit").empty()) status = files::Question("--account is needed");
  if (status.ok()) mapping->Forget("asset");  // each account has its own
  const absl::StatusOr<files::Spool> bytes =
      status.ok() ? files::Spool::OfFile(arguments.positional()[0]) : status;
  const absl::StatusOr<files::File> file =
      bytes.ok() ? files::Inspect(arguments.positional()[0], *bytes, *mapping, files::Purpose::kAccounts)
                 : bytes.status();
  const absl::StatusOr<std::unique_ptr<Client>> client = file.ok() ? Connect(arguments, 1) : file.status();
  if (!client.ok()) return ReportReading(kName, client.status());
  TellReading(*file);
  Comparison comparison(arguments, **client);
  status = SaveMapping(arguments, file->mapping.Text());
  if (status.ok()) status = comparison.Run(*file);
  status.Update(bytes->status());
  return status.ok() ? comparison.Show() : ReportReading(kName, status);
}

}  // namespace

CliCommand AuditCompareCommand() {
  const std::vector<Flag> flags = {
      {"account", "TEMPLATE", "", "the ledger's account id for a row (required)"},
      {"prefix", "TEXT", "", "only accounts whose id starts with this text"}};
  return {kName,
          kHelp,
          WithReadingFlags(files::Purpose::kAccounts, flags),
          kExitCodes,
          {{"FILE", kEveryFlag, CompareWithFile}}};
}

}  // namespace paxledger
