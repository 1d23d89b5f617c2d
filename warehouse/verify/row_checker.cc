#include "warehouse/verify/row_checker.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "audit/proof/proof.h"
#include "base/merkle.h"
#include "base/text/fields.h"
#include "base/text/hex.h"

namespace paxledger::warehouse {
namespace {

constexpr uint32_t kTreeLevelMax = 48;

template <class... Parts>
absl::Status Wrong(const Parts&... parts) {
  return absl::DataLossError(absl::StrCat(parts...));
}

uint64_t EndOf(const std::vector<Subtree>& subtrees) { return subtrees.empty() ? 0 : subtrees.back().end(); }

}  // namespace

Digest DigestFromHex(std::string_view hex) {
  const auto is_digit = [](char c) { return absl::ascii_isxdigit(static_cast<unsigned char>(c)); };
  return hex.size() == 2 * sizeof(Digest) && std::ranges::all_of(hex, is_digit)
             ? Digest::FromRaw(FromHex(hex))
             : Digest{};
}

std::string_view RowChecker::Value(std::string_view column) const {
  for (const auto& [name, value] : values_) {
    if (name == column) return value;
  }
  return {};
}

absl::Status RowChecker::Add(TableNumber table, std::string_view row) {
  if (!document_.ParseRecord(row).ok() || !document_.root().is_object())
    return Wrong("a row is not a JSON object");
  values_.clear();
  for (auto member = document_.root().begin(); member != document_.root().end(); ++member) {
    const std::string_view name = (*member).text();
    const JsonValue value = *++member;
    if (value.kind() != JsonKind::kNull) values_.emplace_back(name, value.text());
  }
  if (table == kCalendars || table == kAnnotationChanges) return absl::OkStatus();
  if (table == kTransfers) return AddTransfer();
  if (table == kStatementLines) return AddLine();
  return table == kAccountChanges ? AddAccountChange() : AddHash();
}

Digest RowChecker::LineDigest(std::string_view id, std::string_view side, std::string_view account,
                              std::string_view counterpart) const {
  std::string text;
  for (const std::string_view part : {Value("ledger"), id, side, account, counterpart, Value("asset"),
                                      Value("amount"), Value("committed_at")})
    text.append(part).push_back(' ');
  return unmatched_.Element(text);
}

absl::Status RowChecker::AddTransfer() {
  if (ParseUint64(Value("sequence")) != ++transfers_)
    return Wrong("the transfer with sequence number ", transfers_, " is missing");
  if (Value("posted") != "true") return absl::OkStatus();
  ++posted_;
  const std::string_view id = Value("id");
  const bool is_debited_here = Value("debit_ledger") == ledger_;
  if (is_debited_here)
    unmatched_.Add(LineDigest(id, "debit", Value("debit_account"), Value("credit_account")));
  if (Value("credit_ledger") == ledger_)
    unmatched_.Add(LineDigest(id, "credit", Value("credit_account"), Value("debit_account")));
  const std::optional<uint64_t> leaf = ParseUint64(Value("leaf_index"));
  if (!leaf.has_value())
    return is_debited_here ? Wrong("transfer ", ToAbsl(id), " has no leaf_index") : absl::OkStatus();
  const auto text = [this](std::string_view column) { return std::string(Value(column)); };
  const audit::ProvenTransfer transfer{text("ledger"),
                                       text("transaction_id"),
                                       static_cast<uint32_t>(ParseUint64(Value("leg")).value_or(0)),
                                       text("debit_ledger"),
                                       text("debit_account"),
                                       text("credit_ledger"),
                                       text("credit_account"),
                                       text("asset"),
                                       ParseAmount(Value("amount")).value_or(0),
                                       ParseTime(Value("committed_at")).value_or(0),
                                       DigestFromHex(Value("transaction_digest"))};
  ++own_leaves_;
  return AddSubtree({*leaf, 0, merkle::LeafHash(audit::LeafBytes(transfer))});
}

absl::Status RowChecker::AddLine() {
  if (ParseUint64(Value("sequence")) != ++lines_)
    return Wrong("the statement line with sequence number ", lines_, " is missing");
  const absl::string_view account = ToAbsl(Value("account"));
  const auto found = accounts_.find(account);
  if (found == accounts_.end())
    return Wrong("account ", account, " has a statement line, but no row that opens it");
  AccountTotals& totals = found->second;
  const Amount amount = ParseAmount(Value("amount")).value_or(0);
  const bool debit = Value("side") == "debit";
  (debit ? totals.debits : totals.credits) += amount;
  const bool grows_by_credits = totals.normal_side == Side::kCredit;
  SignedAmount balance(grows_by_credits ? totals.credits : totals.debits);
  balance -= grows_by_credits ? totals.debits : totals.credits;
  std::string digits;
  balance.AppendTo(&digits);
  if (Value("debits_posted") != WideAmount(totals.debits).Text() ||
      Value("credits_posted") != WideAmount(totals.credits).Text() || Value("balance") != digits)
    return Wrong("the running balance of account ", account, " at transfer ", ToAbsl(Value("transfer_id")),
                 " is not the sum of its lines");
  AssetSums& sums = sums_[std::string(Value("asset"))];
  (debit ? sums.debits : sums.credits).Add(amount);
  unmatched_.Remove(LineDigest(Value("transfer_id"), Value("side"), Value("account"), Value("counterpart")));
  return absl::OkStatus();
}

absl::Status RowChecker::AddAccountChange() {
  AccountTotals& totals = accounts_[ToAbsl(Value("account"))];
  if (ParseUint64(Value("version")) != ++totals.version)
    return Wrong("version ", totals.version, " of account ", ToAbsl(Value("account")), " is missing");
  totals.normal_side = Value("normal_side") == "debit" ? Side::kDebit : Side::kCredit;
  return absl::OkStatus();
}

absl::Status RowChecker::AddHash() {
  const uint64_t first = ParseUint64(Value("leaf_index")).value_or(UINT64_MAX);
  const uint64_t level = ParseUint64(Value("level")).value_or(UINT64_MAX);
  if (level > kTreeLevelMax || first >> kTreeLevelMax != 0 || first % (uint64_t{1} << level) != 0)
    return Wrong("a tree hash has an impossible place");
  const Subtree subtree{first, static_cast<uint32_t>(level), DigestFromHex(Value("hash"))};
  if (Value("pending") == "true") {
    trees_[ParseUint64(Value("shard")).value_or(0)].pending.emplace(first, subtree);
    return absl::OkStatus();
  }
  other_leaves_ += subtree.end() - first;
  return AddSubtree(subtree);
}

absl::Status RowChecker::AddSubtree(const Subtree& subtree) {
  Tree& tree = trees_[ParseUint64(Value("shard")).value_or(0)];
  if (subtree.first < EndOf(tree.complete) || !tree.ahead.emplace(subtree.first, subtree).second)
    return Wrong("leaf ", subtree.first, " of shard ", ToAbsl(Value("shard")), " is exported twice");
  while (!tree.ahead.empty() && tree.ahead.begin()->first == EndOf(tree.complete)) {
    AppendSubtree(&tree.complete, tree.ahead.begin()->second);
    tree.ahead.erase(tree.ahead.begin());
  }
  return absl::OkStatus();
}

absl::StatusOr<Digest> RowChecker::Root(uint32_t shard, uint64_t size) {
  const Tree& tree = trees_[shard];
  std::vector<Subtree> subtrees = tree.complete;
  std::multimap<uint64_t, Subtree> rest(tree.ahead.begin(), tree.ahead.end());
  rest.insert(tree.pending.begin(), tree.pending.end());
  for (const auto& [first, subtree] : rest) {
    if (first != EndOf(subtrees))
      return Wrong("the transfer at leaf ", EndOf(subtrees), " of shard ", shard, " is missing or doubled");
    AppendSubtree(&subtrees, subtree);
  }
  if (EndOf(subtrees) != size)
    return Wrong("the rows have ", EndOf(subtrees), " leaves of shard ", shard, ", and the manifest says ",
                 size);
  return size == 0 ? Digest{} : RootOf(subtrees);
}

Sums RowChecker::EndWindow() {
  for (auto& [shard, tree] : trees_) tree.pending.clear();
  return std::exchange(sums_, {});
}

}  // namespace paxledger::warehouse
