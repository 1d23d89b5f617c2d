#include "files/cells/mapping.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "files/cells/asked_options.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kOfImportAlone = 8;
constexpr size_t kOfAnyTable = 11;
/// The other options that decide a balance, its sign, or whether its row counts.
constexpr std::string_view kOfBalances =
    "amount-out direction currency take moves skip ignore credit-words debit-words implied-decimals footer "
    "minus-in-debit unmarked";
constexpr Option kOptions[] = {
    {"debit", "TEMPLATE", "the account that pays; needed"},
    {"credit", "TEMPLATE", "the account that is paid; needed. Of a bank's statement: the one that it is of"},
    {"asset", "CODE/SCALE", "of all amounts, as CZK/2; needed"},
    {"id", "TEMPLATE", "the transfer's id; without it one is made of what the row says"},
    {"source", "NAME", "without --id: equal rows of another source are other payments"},
    {"fee-account", "TEMPLATE", "gets the fees, from the account of --credit"},
    {"subject", "TEMPLATE",
     "whose they are: counterparty, text and reference are sealed, and can be forgotten"},
    {"intraday", "", "take a report that a later statement repeats: camt.052, camt.054, MT942"},

    {"reference", "TEMPLATE", "the transfer's reference"},
    {"amount-out", "TEMPLATE", "where debits have a column of their own"},
    {"direction", "TEMPLATE", "where a column says debit or credit"},
    {"fee", "TEMPLATE", "charged besides the amount"},
    {"net", "TEMPLATE", "what amount and fee must make"},
    {"balance", "TEMPLATE", "the running balance"},
    {"currency", "TEMPLATE", "rows of another one are refused"},
    {"value-date", "TEMPLATE", "the value day"},
    {"end-to-end-id", "TEMPLATE", "the payer's own id"},
    {"bank-id", "TEMPLATE", "the bank's id"},
    {"batch-id", "TEMPLATE", "of the payout or batch that a row belongs to"},
    {"counterparty", "TEMPLATE", "the other party's name"},
    {"text", "TEMPLATE", "what the payment is for"},
    {"code", "TEMPLATE", "the transfer's code"},
    {"take", "COLUMN=A,B", "only rows with one of these values; * is any; ; stands between several columns"},
    {"moves", "COLUMN=A,B", "rows with these values move money, whatever their status suggests"},
    {"skip", "COLUMN=A,B", "rows with these values move no money"},
    {"listed-only", "", "guess nothing from statuses; stop at a value that --moves and --skip do not list"},
    {"by-balance", "", "book pending and held rows if they change the running balance"},
    {"ignore", "COLUMN,...", "columns that do not affect the amounts; * matches any"},
    {"credit-words", "WORD,...", "the values of --direction that mean a credit"},
    {"debit-words", "WORD,...", "the values of --direction that mean a debit"},
    {"fee-direction", "TEMPLATE", "the column that says whether the fee is charged (debit) or returned"},
    {"charges", "positive|negative", "the sign of a fee that is charged; the other sign returns a fee"},
    {"fee-included", "all|credits|none", "the rows whose amount is already net of the fee"},
    {"implied-decimals", "0|1|2|3|4", "amounts are written without a mark, and have this many decimals"},
    {"footer", "WORD,...", "lines whose first cell has one of these values are not rows"},
    {"total-credits", "LABEL", "the line that states the sum of the credits, which is then checked"},
    {"total-debits", "LABEL", "the same for the debits"},
    {"closing-balance", "[DAY=]AMOUNT", "the bank's balance after the last row, if the file has none"},
    {"statement", "ACCOUNT", "of a file with several accounts: the one that is meant, or * for all"},
    {"minus-in-debit", "style|reversal", "what a minus means in a debit"},
    {"unmarked", "credit|debit", "what an amount without CR or DR is"},
    {"time-zone", "NAME", "of times without an offset, as Europe/Berlin; else UTC"},
    {"bai2-decimals", "0|2|3", "of amounts in BAI2, where the currency has not two"},
    {"row-base", "N", "the number {row} of the first data row; else 1"},
    {"format", "csv|tsv|xlsx|camt|camt.052|camt.053|camt.054|mt940|ofx|bai2",
     "csv, tsv, xlsx, camt, mt940, ofx or bai2; else found from the content"},

    {"amount", "TEMPLATE",
     "in units such as dollars; with a minus it goes the other way; '-{Amount}' turns all"},
    {"date", "TEMPLATE", "when it was booked"},
    {"encoding", "NAME", "as windows-1250"},
    {"delimiter", "CHAR", "between fields; 'tab' is a tabulator"},
    {"sheet", "NAME", "of a workbook"},
    {"header-line", "N", "the line that names the columns"},
    {"no-header", "", "no line does: they are {1}, {2}, ..."},
    {"decimal", "dot|comma", "the decimal mark"},
    {"minor-units", "", "amounts are in cents"},
    {"date-order", "dmy|mdy|ymd", "of day, month and year"},
    {"date-format", "FORMAT", "of dates, as strftime has it"},
};

}  // namespace

std::span<const Option> OptionsFor(Purpose purpose) {
  const std::span<const Option> all = kOptions;
  static const std::vector<Option> of_accounts = [&] {
    std::vector<Option> options(all.end() - kOfAnyTable, all.end());
    std::ranges::copy_if(all, std::back_inserter(options),
                         [](const Option& option) { return Listed(option.name, kOfBalances); });
    return options;
  }();
  if (purpose == Purpose::kAccounts) return of_accounts;
  return all.subspan(purpose == Purpose::kImport ? 0 : kOfImportAlone);
}

absl::Status Mapping::Set(std::string_view name, std::string_view value) {
  const Option* option = std::ranges::find(kOptions, name, &Option::name);
  if (option == std::end(kOptions)) return Question("unknown option ", Quoted(name));
  if (!IsUtf8(value)) return WrongOption(name, " is not valid UTF-8: check the encoding of your terminal");
  if (name == "delimiter" && (value == "\t" || value == "\\t")) value = "tab";
  if (name == "delimiter" && value == " ") value = "space";
  if (name == "delimiter" && !Listed(value, "tab space") && (value.size() != 1 || Holds("\"\r\n", value)))
    return Question(
        "'", value,
        "' is not a valid delimiter: use one character other than a quote or line break, or tab or space");
  std::string text(name == "delimiter" ? value : Trim(value));
  std::ranges::replace_if(text, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  if (const std::string_view choices = option->value.empty() ? "yes|no" : option->value;
      Holds(choices, "|")) {
    text = Folded(text);
    if (std::ranges::count(Split(choices, "|"), text) == 0)
      return WrongOption(name, " must be one of ", choices, ", not ", Quoted(value));
  }
  if (uint32_t number = 0; option->value == "N" && !absl::SimpleAtoi(text, &number))
    return WrongOption(name, " must be a number, not ", Quoted(value));
  values_[std::string(name)] = std::move(text);
  return absl::OkStatus();
}

absl::StatusOr<Mapping> Mapping::Parse(std::string_view text) {
  if (text.size() > kMappingBytesMax || !IsUtf8(text))
    return Question("a mapping must be at most ", kMappingBytesMax, " bytes of UTF-8");
  Mapping mapping;
  for (size_t number = 1; !text.empty(); ++number) {
    if (Trim(text.substr(0, text.find('\n'))).starts_with('[')) {
      mapping.sections_ = text;
      mapping.first_section_line_ = number;
      break;
    }
    std::string_view line = TakeUntil(&text, "\n");
    if (Trim(line).empty() || Trim(line).starts_with('#')) continue;
    if (!Holds(line, "="))
      return Question("line ", number, ": ", Quoted(line), " is not in the form NAME = VALUE");
    const std::string name = Folded(Trim(TakeUntil(&line, "=")));
    const absl::Status set = mapping.Has(name)
                                 ? Question(name, " is given twice")
                                 : mapping.Set(name, ToStd(absl::StripAsciiWhitespace(ToAbsl(line))));
    if (!set.ok()) return WithContext(Cat("line ", number), set);
  }
  return mapping;
}

void Mapping::Propose(const Mapping& other) {
  values_.insert(other.values_.begin(), other.values_.end());
  if (!sections_.empty()) return;
  sections_ = other.sections_;
  first_section_line_ = other.first_section_line_;
}

std::string_view Mapping::Get(std::string_view name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? std::string_view() : found->second;
}

std::string Mapping::Text() const {
  std::string text;
  for (const auto& [name, value] : values_) absl::StrAppend(&text, name, " = ", value, "\n");
  return text + sections_;
}

}  // namespace paxledger::files
