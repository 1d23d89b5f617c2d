#include "files/payments/payment_list.h"

#include <algorithm>
#include <cstdlib>
#include <initializer_list>
#include <limits>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/container/flat_hash_set.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "files/cells/currency.h"
#include "files/rows/reader.h"

namespace paxledger::files {
namespace {

struct RowMark {
  static constexpr size_t kBytes = 29;
  uint64_t kin = 0, says = 0;
  uint32_t day = 0;
  uint32_t number = 0;  // which of the equal ones it is; of a row of this file, its line
  uint32_t trait =
      0;  // what tells it from an equal row: the balance after it, or else its time. 0: nothing does
  bool by_bank = false;  // its kin is not its own day and amount, but the bank's id or its batch
  uint32_t time = 0;     // see TimeOf; only a row of this file has it
  uint32_t import = 0;   // its number in LackingRows; only a recalled mark has it

  /// A row with a balance has a second mark for its time, because two equal rows can have equal balances.
  bool IsOfTime() const { return by_bank && trait != 0; }

  std::string Encode() const {
    std::string bytes;
    ByteWriter out(&bytes);
    out.U64(kin);
    out.U64(says);
    out.U32(day);
    out.U32(number);
    out.U32(trait);
    out.U8(by_bank);
    return bytes;
  }
  static RowMark Decode(std::string_view bytes) {
    ByteReader in(bytes);
    return {in.U64(), in.U64(), in.U32(), in.U32(), in.U32(), in.U8() != 0, in.U32(), in.U32()};
  }
};

/// The hash of a time that the row's id leaves out, or 0.
uint32_t TimeOf(const Payment& payment) {
  return payment.time_form == TimeForm::kOther ? ReadBigEndian32(Sha256(Cat(payment.at_us)).view()) : 0;
}

std::vector<RowMark> MarksOf(const Payment& payment, uint64_t number) {
  const uint32_t time = TimeOf(payment);
  std::vector<RowMark> marks = {{payment.kin, payment.says, static_cast<uint32_t>(payment.day),
                                 static_cast<uint32_t>(number), payment.balance != 0 ? payment.balance : time,
                                 false, time}};
  for (const uint64_t kin : {payment.bank, payment.batch}) {
    if (kin != 0) marks.push_back({kin, payment.says, marks[0].day, marks[0].number, 0, true});
  }
  return marks;
}

template <class Each>
void ForMarks(SpoolReader reader, Each each) {
  while (const std::optional<std::string_view> item = reader.NextItem()) each(RowMark::Decode(*item));
}

/// A balance is stored as a mark whose kin stands for the bank account. nullopt: the file is no statement with both balances.
std::optional<RowMark> BalanceMark(const File& file, const std::optional<Number>& balance) {
  if (file.table.statements.empty() || !file.table.statements.front().opening.has_value() ||
      !balance.has_value())
    return std::nullopt;
  const std::string& account =
      file.statement.empty() ? file.table.statements.front().account : file.statement;
  return RowMark{.kin = ReadBigEndian64(Sha256("balance of " + account).view()),
                 .says = ImportedClaims::HashOf(*balance),
                 .by_bank = true};
}

/// The claims of an import are cut into marks with this kin, which older releases ignore.
constexpr std::string_view kClaimsKin = "claims  ";
constexpr size_t kClaimsBytesInMark = RowMark::kBytes - kClaimsKin.size() - 1;

std::string ClaimMarks(std::string_view claims) {
  std::string marks;
  while (!claims.empty()) {
    std::string part(TakeBytes(&claims, kClaimsBytesInMark));
    part.resize(kClaimsBytesInMark);
    marks += Cat(kClaimsKin, part, "\1");
  }
  return marks;
}

constexpr std::string_view kAboutLegs =
    ". If the rows are legs of one entry, give each its own id, or book them as one transaction with "
    "--format requests";

bool IsJudged(const Payment& payment) {
  return payment.standing == Standing::kPayment || payment.standing == Standing::kDoubtful;
}

/// Whether the template of the id has only what two different payments can share, such as date, payer and amount.
bool HasComposedIds(const File& file) {
  const auto is = [&](size_t column, std::initializer_list<Role> roles) {
    const std::optional<Role> named = RoleOfName(ReadColumnName(file.header[column]).key);
    return std::ranges::any_of(roles, [&](Role role) {
      return named == role || std::ranges::count(file.roles[role].columns(), column) > 0;
    });
  };
  const std::vector<size_t>& columns = file.roles[kId].columns();
  const auto any_is = [&](std::initializer_list<Role> roles) {
    return std::ranges::any_of(columns, [&](size_t column) { return is(column, roles); });
  };
  if (any_is({kAmount, kAmountOut})) return !any_is({kBankId, kEndToEndId});
  return any_is({kDate}) && std::ranges::all_of(columns, [&](size_t column) {
           return is(column, {kDate, kDebit, kCredit, kCounterparty, kText, kCurrency});
         });
}

/// Numbers equal rows. Each keeps the number that an earlier import gave it, if its time shows which that was, because equal rows with
/// different times are different transfers. The others get the free numbers in the order of the file.
class RowNumbers {
 public:
  void AddRow(const RowMark& row) {
    if (row.time != 0) ++times_[{row.says, row.time}].unnumbered;
    if (row.trait != row.time) balances_.emplace(row.says, row.trait);
  }
  bool HasRowLike(const RowMark& earlier) const {
    return balances_.contains({earlier.says, earlier.trait}) ||
           times_.contains({earlier.says, earlier.trait});
  }
  /// Its number is at most the count of the equal rows.
  void AddEarlier(const RowMark& earlier) {
    const auto found = times_.find({earlier.says, earlier.trait});
    if (found == times_.end() || found->second.unnumbered == 0) return;
    if (!kept_.emplace(earlier.says, earlier.number).second) return;
    --found->second.unnumbered;
    found->second.numbers.push_back(earlier.number);
  }
  /// `last_free`: the highest free number that one of the equal rows has got.
  uint32_t Take(const RowMark& row, uint32_t* last_free) {
    const auto found = times_.find({row.says, row.time});
    if (found != times_.end() && found->second.taken < found->second.numbers.size())
      return found->second.numbers[found->second.taken++];
    while (kept_.contains({row.says, ++*last_free})) continue;
    return *last_free;
  }

 private:
  struct Rows {
    uint32_t unnumbered = 0;
    uint32_t taken = 0;
    std::vector<uint32_t> numbers;
  };
  absl::flat_hash_map<std::pair<uint64_t, uint32_t>, Rows> times_;
  absl::flat_hash_set<std::pair<uint64_t, uint32_t>> balances_;
  absl::flat_hash_set<std::pair<uint64_t, uint32_t>> kept_;
};

void SetAside(Payment* payment, Standing standing, std::string_view cause, std::string_view why) {
  payment->standing = standing;
  payment->cause = cause;
  payment->why = Cat("line ", payment->line, ": ", why);
}

}  // namespace

struct PaymentList::Verdict {
  uint32_t count = 0;       // it is the n-th equal row
  uint32_t earlier = 0;     // so many had earlier imports
  uint32_t first_line = 0;  // of the equal ones
  uint32_t rival_line = 0;  // of one of its kin that says something else
  uint32_t kin_gone = 0;    // rows of its kin that earlier imports had, and this file has not
  uint32_t moved = 0;       // 1: the earlier ones all had other traits
};

PaymentList::PaymentList(const File& file)
    : file_(file),
      payments_(file.table.spool().Another()),
      rows_(payments_, file.table.size()),
      recalled_(payments_, file.table.size()),
      new_marks_(payments_.Another()) {
  balances_ = Read(file, [&](const Row& row) {
    const Payment payment = MakePayment(file, row);
    ++size_;
    payments_.AppendItem(payment.Encode());
    if (!IsJudged(payment)) return true;
    for (const RowMark& mark : MarksOf(payment, payment.line)) {
      std::string bytes = mark.Encode();
      ByteWriter(&bytes).U32(mark.time);
      rows_.Add(mark.kin, bytes);
    }
    if (!payment.counted) return true;
    sum_ += payment.says + payment.balance + file.rejects;
    const auto [first, last] = days_.value_or(std::pair(payment.day, payment.day));
    days_ = {std::min(first, payment.day), std::max(last, payment.day)};
    return true;
  });
}

std::string PaymentList::series() const { return SeriesOf(file_.mapping.Get("source")); }

std::string PaymentList::SeriesOf(std::string_view source) const {
  return Base32(Sha256(Cat(source, "\n", file_.roles[kDebit].Literal(), "\n", file_.roles[kCredit].Literal(),
                           "\n", file_.Code()))
                    .view(),
                26);
}

bool PaymentList::Recall(std::string_view marks) {
  const std::optional<RowMark> opening = BalanceMark(file_, balances_.opening);
  std::string claims;
  std::vector<std::string_view> rows;
  LackingRows::Days days{std::numeric_limits<Day>::max(), std::numeric_limits<Day>::min()};
  while (marks.size() >= RowMark::kBytes) {
    const std::string_view bytes = TakeBytes(&marks, RowMark::kBytes);
    const RowMark mark = RowMark::Decode(bytes);
    if (bytes.starts_with(kClaimsKin)) {
      claims += bytes.substr(kClaimsKin.size(), kClaimsBytesInMark);
    } else if (opening.has_value() && mark.kin == opening->kin) {
      earlier_.RecallBalance(mark.number, mark.day, mark.says);
    } else if (days_.has_value()) {
      if (mark.by_bank || (mark.day >= days_->first && mark.day <= days_->second)) rows.push_back(bytes);
      if (!mark.by_bank) days = {std::min<Day>(days.first, mark.day), std::max<Day>(days.second, mark.day)};
    }
  }
  const uint32_t import = lacking_.AddImport(earlier_.Recall(claims, balances_), days);
  for (const std::string_view row : rows) {
    std::string bytes(row);
    for (const uint32_t field : {0U, import}) ByteWriter(&bytes).U32(field);
    recalled_.Add(RowMark::Decode(row).kin, bytes);
  }
  return marks.empty();
}

void PaymentList::Forget() {
  recalled_ = Buckets(payments_, file_.table.size());
  earlier_ = {};
  lacking_ = {};
}

void PaymentList::Judge(size_t bucket, Buckets* verdicts) {
  struct Equals {
    uint32_t now = 0, earlier = 0, first_line = 0, last_free = 0;
    bool had_trait = false, same_trait = false;
  };
  struct Kin {
    uint32_t first_line = 0, other_line = 0, gone = 0, fresh = 0, day = 0, import = 0;
  };
  absl::flat_hash_map<std::pair<uint64_t, uint64_t>, Equals> equals;
  absl::flat_hash_map<uint64_t, Kin> kins;
  RowNumbers numbers;
  const auto lack = [this](uint32_t import, Day day) {
    short_days_.insert(day);
    lacking_.AddLacking(import, day);
  };
  ForMarks(rows_.Reader(bucket), [&](const RowMark& mark) {
    Equals& same = equals[{mark.kin, mark.says}];
    Kin& kin = kins[mark.kin];
    numbers.AddRow(mark);
    if (same.now++ == 0)
      same.first_line = (kin.first_line == 0 ? kin.first_line : kin.other_line) = mark.number;
  });
  ForMarks(recalled_.Reader(bucket), [&](const RowMark& mark) {
    const auto same = equals.find({mark.kin, mark.says});
    if (same != equals.end()) same->second.earlier = std::max(same->second.earlier, mark.number);
    if (same != equals.end() && mark.trait != 0) {
      lacking_.AddShared(mark.import);
      same->second.had_trait = true;
      same->second.same_trait |= numbers.HasRowLike(mark);
    }
    if (same != equals.end() && mark.number <= same->second.now) return numbers.AddEarlier(mark);
    if (mark.IsOfTime()) return;
    if (const auto kin = kins.find(mark.kin); kin != kins.end()) {
      ++kin->second.gone;
      kin->second.day = mark.by_bank ? UINT32_MAX : mark.day;
      kin->second.import = mark.import;
    } else if (!mark.by_bank) {
      lack(mark.import, mark.day);
    }
  });
  ForMarks(rows_.Reader(bucket), [&](const RowMark& mark) {
    Equals& same = equals[{mark.kin, mark.says}];
    Kin& kin = kins[mark.kin];
    // The marks of its bank id and of its batch are counted apart.
    const uint32_t count = mark.by_bank ? ++same.last_free : numbers.Take(mark, &same.last_free);
    kin.fresh += count > same.earlier;
    const uint32_t rival = kin.first_line == same.first_line ? kin.other_line : kin.first_line;
    const uint32_t moved = same.had_trait && mark.trait != 0 && !same.same_trait;
    std::string verdict;
    for (uint32_t number : {count, same.earlier, same.first_line, rival, kin.gone, moved})
      ByteWriter(&verdict).U32(number);
    verdicts->Add(mark.kin, verdict);
  });
  // A row whose text was changed is not missing.
  for (const auto& [hash, kin] : kins) {
    if (kin.gone > kin.fresh && kin.day != UINT32_MAX) lack(kin.import, kin.day);
  }
}

void PaymentList::Count(const Verdict& verdict, Doubts doubts, Payment* payment) {
  uint64_t count = verdict.count;
  const bool at_an_end = payment->day == days_->first || payment->day == days_->second;
  const bool part_of_day =
      file_.rejects || (at_an_end && !checks_.is_correction && !lacking_.FollowsCorrection(payment->day) &&
                        (verdict.moved != 0 || short_days_.contains(payment->day)));
  if (verdict.earlier > 0 && !payment->distinct && part_of_day) {
    count += verdict.earlier;
    SetAside(payment, Standing::kDoubtful, "in_doubt",
             "an identical row was imported before, and this file covers only part of that day: this row may "
             "be the same payment or a second one");
  } else if (count > verdict.earlier && verdict.kin_gone > 0) {
    SetAside(payment, Standing::kDoubtful, "in_doubt",
             "an earlier import had a row with the same date, amount and accounts, or the same bank id, that "
             "is not in this file: this row may be a changed version of it, or list the same batch in "
             "another way");
  } else if (count > verdict.earlier && lacking_.MayBeChanged(payment->day)) {
    SetAside(
        payment, Standing::kDoubtful, "in_doubt",
        "this file lacks a row of an earlier import, so the bank has corrected the statement: this row may "
        "replace that one. Reconcile the file to find the earlier transfer, and refund it first");
    MarkFailed(CheckName::kConsistent, "the file lacks a row of an earlier import from inside its period",
               &checks_.results);
  } else if (count > std::max(verdict.earlier, 1U) && payment->bank != 0 &&
             (file_.table.statements.empty() || file_.table.format == "OFX")) {
    // Elsewhere the payments of a batch share their entry's.
    SetAside(payment, Standing::kDoubtful, "in_doubt",
             Cat("it repeats line ", verdict.first_line, ", with the same bank id"));
  }
  absl::StrAppend(&payment->id, "-", count);
  if (count > verdict.earlier && (payment->standing == Standing::kPayment || doubts == Doubts::kTake)) {
    for (const RowMark& mark : MarksOf(*payment, count)) {
      new_marks_.Append(mark.Encode());
      if (mark.time == 0 || mark.time == mark.trait) continue;
      new_marks_.Append(RowMark{mark.kin, mark.says, mark.day, mark.number, mark.time, true}.Encode());
    }
  }
}

void PaymentList::Settle(Doubts doubts) {
  checks_ = earlier_.Check(file_, balances_);
  // They come first, so that they are in one record.
  if (days_.has_value()) new_marks_.Append(ClaimMarks(ImportedClaims::Encode(balances_)));
  const uint64_t claims_bytes = new_marks_.size();
  Buckets verdicts(payments_, file_.table.size());
  std::vector<SpoolReader> readers;
  for (size_t bucket = 0; bucket < rows_.size(); ++bucket) {
    Judge(bucket, &verdicts);
    readers.push_back(verdicts.Reader(bucket));
  }
  if (days_.has_value() && balances_.Checkable().rows && !balances_.has_unusable_balance && !file_.rejects)
    lacking_.Settle(*days_);
  const auto next_verdict = [&](uint64_t kin) {
    ByteReader in(readers[verdicts.Of(kin)].NextItem().value_or(""));
    return Verdict{in.U32(), in.U32(), in.U32(), in.U32(), in.U32(), in.U32()};
  };
  const bool composed_ids = HasComposedIds(file_);
  Spool settled = payments_.Another();
  ForEach(Order::kOfFile, [&](Payment payment) {
    if (IsJudged(payment)) {
      Verdict verdict = next_verdict(payment.kin);
      for (const uint64_t kin : {payment.bank, payment.batch})
        verdict.kin_gone += kin == 0 ? 0 : next_verdict(kin).kin_gone;
      if (payment.counted) {
        Count(verdict, doubts, &payment);
      } else if (verdict.rival_line != 0) {
        SetAside(&payment, Standing::kRefused, "id_twice",
                 Cat("line ", verdict.rival_line, " has the same id, ", payment.id,
                     ", for a different payment", kAboutLegs));
      } else if (verdict.count > 1 && composed_ids) {
        SetAside(&payment, Standing::kDoubtful, "in_doubt",
                 Cat("it equals line ", verdict.first_line, ", but --id makes their id, ", payment.id,
                     ", from values that two payments can share: this row may be a duplicate or a second "
                     "payment"));
        payment.id = SuffixedId(payment.id, Cat("-repeat-", verdict.count));
      } else if (verdict.count > 1) {
        SetAside(&payment, Standing::kRefused, "id_twice",
                 Cat("it repeats line ", verdict.first_line, ", with the same id, ", payment.id,
                     ", so only that line is used. If it is a duplicate, remove it", kAboutLegs));
      }
      if (payment.standing == Standing::kDoubtful && doubts == Doubts::kTake)
        payment.standing = Standing::kPayment;
      if (payment.fee != 0 && payment.fee_id.empty()) payment.fee_id = SuffixedId(payment.id, ".fee");
    }
    settled.AppendItem(payment.Encode());
    return true;
  });
  std::optional<RowMark> closing = BalanceMark(file_, balances_.closing);
  if (new_marks_.size() == claims_bytes) new_marks_ = payments_.Another();
  if (closing.has_value() && days_.has_value() && new_marks_.size() > 0) {
    closing->number = static_cast<uint32_t>(days_->first);
    closing->day = static_cast<uint32_t>(days_->second);
    new_marks_.Append(closing->Encode());
  }
  payments_ = std::move(settled);
  rows_ = Buckets(payments_, 0);
  Forget();
}

void PaymentList::ForNewMarks(absl::FunctionRef<bool(std::string_view)> each) const {
  constexpr size_t kPartBytes = 40'000 * RowMark::kBytes;
  for (uint64_t at = 0; at < new_marks_.size() && each(new_marks_.Read(at, kPartBytes));) at += kPartBytes;
}

void PaymentList::ForEach(Order order, absl::FunctionRef<bool(Payment)> each) const {
  std::vector<std::pair<int64_t, int64_t>> sorted;  // time and offset
  SpoolReader reader(payments_);
  for (int64_t offset = 0; const std::optional<std::string_view> item = reader.NextItem();
       offset = static_cast<int64_t>(reader.offset())) {
    if (order == Order::kOldestFirst) {
      sorted.emplace_back(Payment::Decode(*item).at_us, balances_.newest_first ? -offset : offset);
    } else if (!each(Payment::Decode(*item))) {
      return;
    }
  }
  std::ranges::sort(sorted);
  for (const auto& [at_us, offset] : sorted) {
    const std::string item = payments_.ItemAt(static_cast<uint64_t>(std::abs(offset)));
    if (item.empty() || !each(Payment::Decode(item))) return;
  }
}

}  // namespace paxledger::files
