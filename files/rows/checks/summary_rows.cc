// Finds totals and balances that are listed as payments by their amounts, so that their labels may be in any language.
#include <algorithm>
#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "files/cells/text.h"
#include "files/rows/checks/checks.h"
#include "files/rows/reader.h"

namespace paxledger::files {

namespace {

constexpr size_t kLastRowsKept = 20'000;
constexpr size_t kTrailerRowsMax = 4;  // credits, debits, their difference and the closing balance
constexpr size_t kLabelBytesMax = 64;

struct ListedAmount {
  uint64_t position = 0;
  Number amount{};
  std::string label{};
  bool has_balance = false;
  bool has_reference = false;  // with a digit, so it is not a label
};

struct Turnover {
  std::array<Number, 2> sums{};  // credits, debits
  std::array<int64_t, 2> rows{};

  void Add(const Number& amount, int count) {
    const size_t side = amount.sign() < 0 ? 1 : 0;
    sums[side] += count > 0 ? amount : -amount;
    rows[side] += count;
  }
  Number net() const { return sums[0] + sums[1]; }
};

std::string LettersOf(const std::string& label) {
  std::string key = Key(label);
  std::erase_if(key, IsDigit);
  return key;
}

/// It has at most two significant digits, such as 40.00 or 2,500.
bool IsRound(const Number& amount) {
  std::string digits = amount.Text();
  std::erase_if(digits, [](char c) { return !IsDigit(c); });
  return digits.find_last_not_of('0') - digits.find_first_not_of('0') < 2;
}

class SummaryRows {
 public:
  explicit SummaryRows(const File& file) : is_table_(file.table.statements.empty()) {
    balances_ = Read(file, [&](const Row& row) {
      if (row.standing != Standing::kPayment || row.amount.sign() == 0) return true;
      const std::string& label = row.texts[row.texts[kText].empty() ? kCounterparty : kText];
      last_.push_back({row.position, file.turned ? -row.amount : row.amount, Clipped(label, kLabelBytesMax),
                       row.balance.has_value(), std::ranges::any_of(row.texts[kReference], IsDigit)});
      all_.Add(last_.back().amount, 1);
      if (last_.size() == 1) first_ = last_.back();
      if (last_.size() > kLastRowsKept) last_.pop_front();
      return true;
    });
  }

  absl::Status Find(std::map<uint64_t, SummaryRow>* found) {
    if (last_.size() < 2) return absl::OkStatus();
    const bool has_running_balance = std::ranges::any_of(last_, &ListedAmount::has_balance);
    const bool adds_up =
        balances_.opening.has_value() && balances_.closing.has_value() && balances_.findings.empty();
    if (adds_up && (!has_running_balance || last_.back().has_balance)) return absl::OkStatus();
    if (!has_running_balance) *found = FindBalances();
    if (!found->empty() && last_.front().position != first_.position)
      return Unreadable("the file lists balances among its payments, and has more than ", kLastRowsKept,
                        " rows: split it");
    for (size_t rows = kTrailerRowsMax; rows > 0 && is_table_; --rows) {
      if (found->empty() && !balances_.opening.has_value()) *found = FindTrailer(rows, first_.amount);
      if (found->empty()) *found = FindTrailer(rows, std::nullopt);
    }
    return absl::OkStatus();
  }

 private:
  /// Walks back in time from the closing balance, and returns the rows that equal the balance at their place.
  std::vector<const ListedAmount*> RowsThatEqualTheBalance() const {
    std::vector<const ListedAmount*> equal;
    std::optional<Number> balance = balances_.closing;
    for (size_t i = 0; i < last_.size(); ++i) {
      const ListedAmount& row = last_[balances_.newest_first ? i : last_.size() - 1 - i];
      if (!balance.has_value()) balance = row.amount;
      if (row.amount == *balance) {
        equal.push_back(&row);
      } else {
        *balance += -row.amount;
      }
    }
    return equal;
  }

  /// A payment into an empty account equals the balance too. So such rows count only if no payment shares their label.
  std::map<uint64_t, SummaryRow> FindBalances() const {
    const std::vector<const ListedAmount*> equal = RowsThatEqualTheBalance();
    if (equal.empty()) return {};
    const bool varies = equal.front()->amount != equal.back()->amount;
    const bool are_named = std::ranges::all_of(equal, [&](const ListedAmount* row) {
      const Summary word = SummaryOf(row->label);
      return word != Summary::kNone && (varies || (word != Summary::kTotal && balances_.closing.has_value()));
    });
    if (!are_named) {
      std::set<std::string> labels;
      for (const ListedAmount* row : equal) labels.insert(LettersOf(row->label));
      const auto is_labelled_so = [&](const ListedAmount& row) {
        return labels.contains(LettersOf(row.label));
      };
      if (!varies || labels.size() == equal.size() ||
          std::ranges::count_if(last_, is_labelled_so) != std::ssize(equal))
        return {};
    }
    std::map<uint64_t, SummaryRow> found;
    for (const ListedAmount* row : equal) found[row->position] = {Summary::kBalanceOfADay, are_named};
    return found;
  }

  /// Tries the last `rows` as the totals of the others. `opening`: the first row is tried as the opening balance.
  std::map<uint64_t, SummaryRow> FindTrailer(size_t rows, const std::optional<Number>& opening) const {
    if (last_.size() < rows + (opening.has_value() ? 3 : 2)) return {};
    const size_t start = last_.size() - rows;
    Turnover body = all_;
    if (opening.has_value()) body.Add(*opening, -1);
    for (size_t i = start; i < last_.size(); ++i) body.Add(last_[i].amount, -1);
    const int64_t body_rows = body.rows[0] + body.rows[1];
    std::vector<std::pair<Number, int64_t>> sums = {{body.sums[0], body.rows[0]},
                                                    {body.sums[1], body.rows[1]}};
    if (body.rows[0] > 0 && body.rows[1] > 0) sums.emplace_back(body.net(), body_rows);
    const std::optional<Number> opened = opening.has_value() ? opening : balances_.opening;
    std::optional<Number> closed = balances_.closing;
    std::map<uint64_t, SummaryRow> found;
    int64_t additions = 0;  // that the totals get right
    for (size_t i = start; i < last_.size(); ++i) {
      const ListedAmount& row = last_[i];
      if (row.has_balance && balances_.findings.empty()) return {};
      if (const auto sum = std::ranges::find(sums, row.amount, &std::pair<Number, int64_t>::first);
          sum != sums.end()) {
        additions += sum->second - 1;
        sums.erase(sum);
        found[row.position] = {Summary::kTotal};
      } else if (opened.has_value() && !closed.has_value() && row.amount == *opened + body.net()) {
        closed = row.amount;
        found[row.position] = {Summary::kClosing};
      } else {
        return {};
      }
    }
    const bool balances = opened.has_value() && closed == *opened + body.net();
    // Round amounts, and multiples of one price, add up by chance.
    const bool is_striking =
        last_.back().amount.decimals() > 0 && last_[start - 1].amount != last_[start - 2].amount;
    if (!balances && (opening.has_value() || additions < (is_striking || rows > 1 ? 2 : 4))) return {};
    if (opening.has_value() && rows == 1 && !is_striking) return {};
    if (opening.has_value()) found[first_.position] = {Summary::kOpening};
    // The total of a single row that has a reference of its own is more likely that row again.
    const bool repeats_row = additions == 0 && rows == 1 && last_.back().has_reference &&
                             found.rbegin()->second.kind == Summary::kTotal;
    const bool is_proven =
        balances && !repeats_row &&
        (!balances_.findings.empty() || (additions > 1 && !MayBeChance(start, opening.has_value())));
    for (auto& [position, row] : found) row.is_proven = is_proven;
    return found;
  }

  /// Whether the rows from `start` on, and perhaps the first row, may be payments although they add up like totals and balances.
  bool MayBeChance(size_t start, bool with_first) const {
    std::vector<const ListedAmount*> rows;
    if (with_first) rows.push_back(&first_);
    for (size_t i = start; i < last_.size(); ++i) rows.push_back(&last_[i]);
    const auto is_named = [](const ListedAmount* row) { return SummaryOf(row->label) != Summary::kNone; };
    if (std::ranges::any_of(rows, is_named)) return false;
    return std::ranges::all_of(rows, &ListedAmount::has_reference) ||
           std::ranges::all_of(rows, [](const ListedAmount* row) { return IsRound(row->amount); });
  }

  bool is_table_;
  Balances balances_;
  Turnover all_;
  ListedAmount first_;
  std::deque<ListedAmount> last_;
};

}  // namespace

absl::Status FindSummaryRows(File* file) {
  const bool states_balances = !file->table.statements.empty() && file->table.format != "OFX";
  // A total has no id and no accounts of its own, and a profile lists the kinds of rows.
  const bool names_payments =
      file->table.statements.empty() &&
      (!file->roles[kId].columns().empty() || !file->roles[kDebit].columns().empty() ||
       !file->roles[kCredit].columns().empty() || file->mapping.On("listed-only"));
  if (states_balances || names_payments || file->rejects || file->purpose == Purpose::kAccounts)
    return absl::OkStatus();
  return SummaryRows(*file).Find(&file->summary_rows);
}

}  // namespace paxledger::files
