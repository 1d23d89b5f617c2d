#include "txn/index/day_tail.h"

#include <algorithm>
#include <iterator>

#include "base/bulk/key_order.h"
#include "base/check.h"

namespace paxledger {

void DayTail::Piece::AppendLines(std::vector<DayLine>* lines) const {
  Check(ReadPackedLines(packed, lines).ok(), "lines in memory are well formed");
}

void DayTail::Add(std::string_view account, Date date, const DayLine& line) {
  constexpr size_t kBytesPerAccount = 96;
  constexpr size_t kBytesPerPiece = sizeof(Piece) + 32;
  line_.Clear();
  ByteWriter out(&line_);
  WritePackedLine(out, line);
  const std::scoped_lock lock(mutex_);
  std::vector<Piece>& pieces = accounts_[ToAbsl(account)];
  if (pieces.empty()) bytes_ += kBytesPerAccount + account.size();
  auto end = std::ranges::upper_bound(pieces, date, {}, [](const Piece& piece) { return piece.sum.last; });
  if (end == pieces.begin() || std::prev(end)->sum.last != date || std::prev(end)->count == kLinesPerRow) {
    end = std::next(pieces.insert(end, {{{}, {}, date}, line.committed_at}));
    bytes_ += kBytesPerPiece;
  }
  Piece& piece = *std::prev(end);
  SumOfSide(piece.sum.sums, line.side) += line.amount;
  piece.sum.latest = std::max(piece.sum.latest, line.committed_at);
  piece.earliest = std::min(piece.earliest, line.committed_at);
  ++piece.count;
  bytes_ -= piece.packed.capacity();
  bytes_ += piece.packed.append(line_.view()).capacity();
}

size_t DayTail::bytes() const {
  const std::scoped_lock lock(mutex_);
  return bytes_;
}

void DayTail::Read(std::string_view account, absl::FunctionRef<void(Pieces)> read) const {
  const std::scoped_lock lock(mutex_);
  const auto found = accounts_.find(ToAbsl(account));
  if (found != accounts_.end()) read(found->second);
}

std::vector<std::string> DayTail::Moved(Date from, Date through, std::string_view after, size_t limit) const {
  const auto is_wanted = [&](const Piece& piece) {
    return piece.sum.last >= from && piece.sum.last <= through;
  };
  const std::scoped_lock lock(mutex_);
  std::vector<std::string_view> first;  // a heap
  for (const auto& [account, pieces] : accounts_) {
    if (account <= after || (first.size() == limit && account > first.front()) ||
        std::ranges::none_of(pieces, is_wanted))
      continue;
    first.emplace_back(account);
    std::ranges::push_heap(first);
    if (first.size() <= limit) continue;
    std::ranges::pop_heap(first);
    first.pop_back();
  }
  std::ranges::sort_heap(first);
  return {first.begin(), first.end()};
}

std::vector<std::pair<std::string_view, DayTail::Pieces>> DayTail::Sorted() const {
  std::vector<std::string_view> ids;
  std::vector<Pieces> lines;
  for (const auto& [account, pieces] : accounts_) {
    ids.emplace_back(account);
    lines.emplace_back(pieces);
  }
  std::vector<std::pair<std::string_view, Pieces>> sorted;
  sorted.reserve(ids.size());
  for (const uint32_t i : KeyOrder(ids)) sorted.emplace_back(ids[i], lines[i]);
  return sorted;
}

}  // namespace paxledger
