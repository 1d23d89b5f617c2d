#include "audit/reconcile/bank_lines.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/str_cat.h"
#include "audit/reconcile/lacking_lines.h"
#include "audit/reconcile/matching.h"
#include "audit/reconcile/register_files.h"

namespace paxledger::audit {

namespace {

std::string_view LongBankId(const MoneyLine& line) {
  return line.bank_id.size() >= kBankIdBytesMin ? line.bank_id : std::string_view();
}

/// An id is a hash of the day, the amount and the text, and then a number.
std::string ContentOf(const MoneyLine& line) { return line.id.substr(0, line.id.find('-')); }

/// Finds the lines of a file that a register has already.
class KnownLines {
 public:
  /// `adjoining`: files whose balances show that they come directly before or after this one.
  KnownLines(const std::vector<MoneyLine>& known, const std::vector<MoneyLine>& lines,
             const std::set<uint64_t>& adjoining, uint64_t chain)
      : known_(known), lines_(lines), is_taken_(known.size()), numbers_(lines.size(), kInNoGroup) {
    for (size_t i = 0; i < known.size(); ++i) is_taken_[i] = known[i].registered.chain != chain;
    const auto any = [](const MoneyLine&) { return true; };
    const auto has_id = [](const MoneyLine& line) { return !LongBankId(line).empty(); };
    const auto may_overlap = [&](const MoneyLine& line) { return !adjoining.contains(line.registered.file); };
    Pair(any, any, [](const MoneyLine& line) {
      return absl::StrCat(ContentOf(line), " ", line.registered.balance, " ", line.bank_id);
    });
    Pair(may_overlap, any, [](const MoneyLine& line) { return ContentOf(line).append(LongBankId(line)); });
    // A notification and a statement can describe one payment in other words.
    Pair(may_overlap, has_id, [](const MoneyLine& line) {
      return absl::StrCat(line.day, " ", WideAmount(line.amount).Text(), " ", line.bank_id);
    });
    Pair([&](const MoneyLine& line) { return may_overlap(line) && !has_id(line); }, any, ContentOf);
    Pair(may_overlap, std::not_fn(has_id), ContentOf);
  }

  /// Pairs the rest by day and amount, unless their references differ. For an intraday report and the statement of its day.
  void PairReworded(absl::FunctionRef<bool(const MoneyLine&)> is_candidate) {
    const auto any = [](const MoneyLine&) { return true; };
    const auto lacks_reference = [](const MoneyLine& line) { return line.reference.empty(); };
    const auto money = [](const MoneyLine& line) {
      return absl::StrCat(line.day, " ", WideAmount(line.amount).Text());
    };
    Pair(is_candidate, any,
         [&](const MoneyLine& line) { return absl::StrCat(money(line), " ", line.reference); });
    Pair([&](const MoneyLine& line) { return is_candidate(line) && lacks_reference(line); }, any, money);
    Pair(is_candidate, lacks_reference, money);
  }

  /// kInNoGroup: the line is new.
  size_t NumberOf(size_t line) const { return numbers_[line]; }

 private:
  using Filter = absl::FunctionRef<bool(const MoneyLine&)>;
  void Pair(Filter is_candidate, Filter is_sought, absl::FunctionRef<std::string(const MoneyLine&)> key_of) {
    absl::flat_hash_map<std::pair<std::string, Flow>, std::vector<size_t>> candidates;
    for (size_t i = known_.size(); i-- > 0;) {
      if (!is_taken_[i] && is_candidate(known_[i]))
        candidates[{key_of(known_[i]), known_[i].flow}].push_back(i);
    }
    for (size_t i = 0; i < lines_.size() && !candidates.empty(); ++i) {
      if (numbers_[i] != kInNoGroup || !is_sought(lines_[i])) continue;
      const auto found = candidates.find(std::pair(key_of(lines_[i]), lines_[i].flow));
      if (found == candidates.end() || found->second.empty()) continue;
      numbers_[i] = found->second.back();
      is_taken_[numbers_[i]] = true;
      found->second.pop_back();
    }
  }

  const std::vector<MoneyLine>& known_;
  const std::vector<MoneyLine>& lines_;
  std::vector<bool> is_taken_;
  std::vector<size_t> numbers_;
};

struct RelatedFiles {
  std::set<uint64_t> replaced;
  std::set<uint64_t> adjoining;
  DayRange days;  // of the new file and the replaced ones
};

/// A balance can take the same step twice, so equal balances do not prove that two files have the same payments.
bool MayHaveSamePayments(const Worksheet& sheet, const RegisteredStatement& other,
                         const std::vector<MoneyLine>& lines) {
  const auto leads_back = [&](const RegisteredStatement& third) {
    return third.has_balances && third.opening == other.closing && third.days.Overlaps(other.days);
  };
  std::set<std::string_view> references;
  for (const MoneyLine& line : lines) references.insert(line.reference);
  references.erase("");
  const auto is_gone = [&](const MoneyLine& line) {
    return line.registered.file == other.file && !line.reference.empty() && !references.empty() &&
           !references.contains(line.reference);
  };
  return std::ranges::none_of(sheet.state.statements, leads_back) &&
         std::ranges::none_of(sheet.there, is_gone);
}

/// Whether the new file is an intact copy of a statement whose file lacked rows, or had wrong ones.
bool Repairs(const NewFile& added, const RegisteredStatement& other, const FileRecord& record) {
  const auto is_incomplete = [](const FileFault& fault) {
    return fault.check == files::CheckName::kComplete;
  };
  if (!added.record.faults.empty() || std::ranges::none_of(record.faults, is_incomplete) ||
      added.record.statements.empty() || record.statements.empty() ||
      !added.summary.days.Overlaps(other.days))
    return false;
  const files::Claims& first = record.statements.front().second;
  const files::Claims& new_first = added.record.statements.front().second;
  const std::optional<files::Number>& closing = record.statements.back().second.closing;
  return first.opening.has_value() &&
         std::tie(first.opening, first.number, first.page) ==
             std::tie(new_first.opening, new_first.number, new_first.page) &&
         (!closing.has_value() || closing == added.record.statements.back().second.closing);
}

RelatedFiles FindRelatedFiles(const Worksheet& sheet, const NewFile& file,
                              const std::vector<MoneyLine>& lines) {
  const RegisteredStatement& added = file.summary;
  RelatedFiles related{{added.file}, {}, added.days};
  absl::flat_hash_map<uint64_t, const FileRecord*> records;
  for (const FileRecord& record : sheet.state.claims.files) records[record.file] = &record;
  for (const RegisteredStatement& other : sheet.state.statements) {
    const FileRecord* record = records[other.file];
    if (other.file != added.file && (record == nullptr ? 0 : record->chain) != file.record.chain) continue;
    const bool both_move = added.has_balances && other.has_balances && added.opening != added.closing &&
                           other.opening != other.closing;
    const bool is_reissued = both_move && file.record.faults.empty() &&
                             std::tie(added.opening, added.closing, added.days.first, added.days.last) ==
                                 std::tie(other.opening, other.closing, other.days.first, other.days.last);
    if (other.file == added.file || (is_reissued && MayHaveSamePayments(sheet, other, lines)) ||
        (record != nullptr && Repairs(file, other, *record))) {
      related.replaced.insert(other.file);
      related.days.Add(other.days);
    } else if (both_move && (other.closing == added.opening || other.opening == added.closing)) {
      related.adjoining.insert(other.file);
    }
  }
  return related;
}

/// A statement has the lines of earlier intraday reports, and a late report has those of the statement.
void PairWithOtherKind(const FileRecord& added, const RegisterClaims& claims, KnownLines* known) {
  if (!IsFinal(added) && !IsPreliminary(added)) return;
  const auto is_of_other_kind = IsFinal(added) ? IsPreliminary : IsFinal;
  absl::flat_hash_set<uint64_t> tokens;
  for (const FileRecord& record : claims.files) {
    if (is_of_other_kind(record)) tokens.insert(record.token);
  }
  const auto has = [&tokens](uint64_t token) { return tokens.contains(token); };
  const bool needs_all = IsFinal(added);  // another statement of the day may already have the line
  if (!tokens.empty()) {
    known->PairReworded([&](const MoneyLine& line) {
      return std::ranges::any_of(line.registered.sources, has) &&
             (!needs_all || std::ranges::all_of(line.registered.sources, has));
    });
  }
}

/// Adds the new file to the sources of the lines that it repeats, and drops the lines that have no source.
KnownBalances UpdateKnownLines(const KnownLines& known, const FileRecord& record, Worksheet* statement,
                               Register& in) {
  Worksheet& sheet = in.sheet();
  const LineSources sources(sheet.state);
  KnownBalances balances = KnownBalances::kAgree;
  for (size_t i = 0; i < statement->there.size(); ++i) {
    if (known.NumberOf(i) == kInNoGroup) continue;
    MoneyLine& old = sheet.there[known.NumberOf(i)];
    MoneyLine& line = statement->there[i];
    if (old.registered.balance != line.registered.balance) balances = KnownBalances::kDiffer;
    old.registered.sources = sources.Of(old);
    old.registered.is_in_other_files = !old.registered.sources.empty();
    if (!old.registered.is_in_other_files)
      std::tie(old.registered.file, old.registered.balance) = std::tie(record.file, line.registered.balance);
    old.registered.sources.push_back(record.token);
    old.registered.fields = std::move(line.registered.fields);
    line.id = old.id;
    line.registered = old.registered;
    old = line;
  }
  in.Remove(
      [&](const MoneyLine& line) { return line.carried && line.is_payment() && sources.Of(line).empty(); });
  return balances;
}

}  // namespace

absl::StatusOr<absl::flat_hash_set<std::string>> AddBankLines(NewFile file, Worksheet* statement,
                                                              Register& into) {
  Worksheet& sheet = into.sheet();
  FileRecord& record = file.record;
  if (absl::Status loaded = into.Load(file.summary.days); !loaded.ok()) return loaded;
  const RelatedFiles related = FindRelatedFiles(sheet, file, statement->there);
  if (absl::Status loaded = into.Load(related.days); !loaded.ok()) return loaded;
  EndFiles(related.replaced, &sheet.state);
  KnownLines known(sheet.there, statement->there, related.adjoining, record.chain);
  PairWithOtherKind(record, sheet.state.claims, &known);
  const KnownBalances balances = UpdateKnownLines(known, record, statement, into);

  absl::flat_hash_set<std::string> ids;
  for (const MoneyLine& line : sheet.there) ids.insert(line.id);
  absl::flat_hash_set<std::string> added;
  absl::flat_hash_map<std::string, uint64_t> last_number;
  for (size_t i = 0; i < statement->there.size(); ++i) {
    if (known.NumberOf(i) != kInNoGroup) continue;
    MoneyLine& line = statement->there[i];
    while (!ids.insert(line.id).second)
      line.id = absl::StrCat(ContentOf(line), "-", ++last_number[ContentOf(line)]);
    line.registered.file = record.file;
    line.registered.sources = {record.token};
    line.registered.chain = record.chain;
    added.insert(line.id);
    into.AddBankLine(line);
  }
  std::ranges::move(FindLackingLines(record, balances, sheet), std::back_inserter(record.faults));
  record.has_period = !file.summary.period.empty();
  if (record.has_period) sheet.state.statements.push_back(file.summary);
  sheet.state.claims.files.push_back(std::move(record));
  return added;
}

}  // namespace paxledger::audit
