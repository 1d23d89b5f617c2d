#include "ops/ledgerctl/payments/leg_words.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "base/text/decimal.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace {

constexpr std::string_view kShareFields[] = {"of", "less", "rate", "fixed", "min", "max", "round", "amount"};

bool IsShareField(std::string_view name) {
  return std::ranges::find(kShareFields, name) != std::end(kShareFields);
}

absl::Status WrongLeg(const std::string& word, const std::string& reason) {
  return absl::InvalidArgumentError(absl::StrCat("in the leg '", word, "', ", reason));
}

absl::Status ReadSources(const std::string& word, LegWord* leg) {
  if (leg->move.debit_account.find_first_of("+=") == std::string::npos) return absl::OkStatus();
  for (const absl::string_view text : absl::StrSplit(leg->move.debit_account, '+')) {
    std::vector<std::string> parts = absl::StrSplit(text, '=');
    const bool has_empty_part = std::ranges::any_of(parts, &std::string::empty);
    SourceWord& source = leg->sources.emplace_back(SourceWord{parts.front()});
    if (parts.size() > 1 && (parts.back() == "overdraft" || parts.back() == "unlimited")) {
      source.reach = parts.back();
      parts.pop_back();
    }
    if (has_empty_part || parts.size() > 2)
      return WrongLeg(word,
                      absl::StrCat("the source '", text, "' must be ACCOUNT[=MAX][=overdraft|unlimited]"));
    if (parts.size() == 2) source.max = parts.back();
  }
  return absl::OkStatus();
}

absl::Status ReadField(const std::string& word, const std::string& text, LegWord* leg) {
  const std::pair<std::string, std::string> field = absl::StrSplit(text, absl::MaxSplits('=', 1));
  const std::string& name = field.first;
  if (name != "name" && name != "code" && !IsShareField(name))
    return WrongLeg(
        word,
        absl::StrCat("'", name,
                     "' is not a field: use name, code, of, less, rate, fixed, min, max, round or amount"));
  if (field.second.empty()) return WrongLeg(word, name + " has no value");
  if (IsShareField(name) && !leg->IsShare())
    return WrongLeg(word, name + " belongs to a share: write `share` in place of the amount");
  if (!leg->fields.insert(field).second) return WrongLeg(word, name + " is given twice");
  return absl::OkStatus();
}

absl::StatusOr<boost::json::object> ShareOf(const LegWord& leg, const std::string& asset) {
  boost::json::object share;
  if (leg.move.amount == "rest") share["rest"] = true;
  for (const auto& [name, text] : leg.fields) {
    if (name == "fixed" || name == "min" || name == "max" || name == "amount") {
      const absl::StatusOr<Amount> amount = InMinorUnits(text, asset);
      if (!amount.ok())
        return absl::InvalidArgumentError(absl::StrCat(name, "=", text, ": ", amount.status().message()));
      share[name] = FormatDecimal(*amount, 0);
    } else if (name == "less" || (name == "of" && text.find('+') != std::string::npos)) {
      const std::vector<std::string> names = absl::StrSplit(text, '+');
      share[name] = boost::json::array(names.begin(), names.end());
    } else if (IsShareField(name)) {
      share[name] = text;
    }
  }
  return share;
}

}  // namespace

bool LegWord::HasRules() const {
  return !fields.empty() ||
         std::ranges::any_of(sources, [](const SourceWord& source) { return !source.reach.empty(); });
}

absl::StatusOr<LegWord> ParseLeg(const std::string& word) {
  const std::vector<std::string> parts = absl::StrSplit(word, ',');
  const auto fields = parts.begin() + std::min<ptrdiff_t>(std::ssize(parts), 3);
  // A fourth part without `=` is probably a decimal comma, which ParseMove rejects.
  const bool has_fields =
      std::all_of(fields, parts.end(), [](const std::string& part) { return part.find('=') != part.npos; });
  absl::StatusOr<MoveWord> move = ParseMove(has_fields ? absl::StrJoin(parts.begin(), fields, ",") : word);
  if (!move.ok()) return move.status();
  LegWord leg{*std::move(move)};
  absl::Status status = ReadSources(word, &leg);
  for (auto field = fields; field != parts.end(); ++field) status.Update(ReadField(word, *field, &leg));
  if (!status.ok()) return status;
  if (leg.IsShare() && !leg.fields.contains("of"))
    return WrongLeg(word, "of=NAME is missing: name the earlier leg of which this is a share");
  return leg;
}

absl::StatusOr<std::vector<SourceFields>> SourcesOf(const LegWord& leg, std::string_view asset) {
  std::vector<SourceFields> sources;
  for (const SourceWord& word : leg.sources) {
    SourceFields& source = sources.emplace_back(SourceFields{word.account});
    if (word.max.empty()) continue;
    const absl::StatusOr<Amount> most = InMinorUnits(word.max, asset);
    if (!most.ok()) return most.status();
    source.max = *most;
  }
  return sources;
}

absl::Status AddLegRules(const LegWord& leg, boost::json::object* json) {
  for (const auto& [name, text] : leg.fields) {
    if (!IsShareField(name)) (*json)[name] = text;
  }
  for (size_t i = 0; i < leg.sources.size(); ++i) {
    if (!leg.sources[i].reach.empty())
      json->at("sources").as_array().at(i).as_object()[leg.sources[i].reach] = true;
  }
  // A leg that may not be booked cannot carry personal data. The other legs keep it.
  if (JsonText(*json, "amount") == "0") json->erase("personal");
  if (!leg.IsShare()) return absl::OkStatus();
  absl::StatusOr<boost::json::object> share = ShareOf(leg, JsonText(*json, "asset"));
  if (!share.ok()) return share.status();
  json->erase("amount");
  (*json)["share"] = *std::move(share);
  return absl::OkStatus();
}

}  // namespace paxledger
