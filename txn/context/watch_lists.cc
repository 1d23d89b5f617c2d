#include "txn/context/watch_lists.h"

#include <utility>

#include "ledger/encoding.h"
#include "txn/context/node_values.h"
#include "txn/shard/command_view.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

uint32_t ReadBetween(ByteReader& in, uint32_t least, uint32_t most) {
  const uint64_t number = in.Varint();
  if (number < least || number > most) in.Fail();
  return in.ok() ? static_cast<uint32_t>(number) : least;
}

Vote ReadListedVote(ByteReader& in) {
  Vote vote;
  vote.kind = static_cast<VoteKind>(ReadBetween(in, static_cast<uint32_t>(VoteKind::kPrepared),
                                                static_cast<uint32_t>(VoteKind::kFinished)));
  vote.of.attempt = ReadBetween(in, 1, UINT32_MAX);
  vote.made_by = ReplicaId{static_cast<uint16_t>(ReadBetween(in, 0, UINT16_MAX))};
  vote.expansion = ReadAmount(in);
  if (vote.kind == VoteKind::kPrepared) {
    vote.at = LogTime{ReadTime(in)};
    vote.amount = ReadAmount(in);
  } else if (vote.kind == VoteKind::kRefused) {
    Decision declined = ReadDecision(in);
    if (declined.kind != DecisionKind::kRefused) in.Fail();
    vote.refusal = declined.refusal;
    vote.transfer = declined.transfer;
    vote.figures = std::move(declined.figures);
  } else if (vote.kind == VoteKind::kFinished) {
    vote.finished = ReadDecision(in);
  }
  return vote;
}

}  // namespace

void WriteTryList(ByteWriter& out, const std::vector<Try>& tries) {
  out.Varint(tries.size());
  for (const Try& of : tries) node_values::WriteTry(out, of);
}

std::vector<Try> ReadTryList(ByteReader& in) {
  const uint32_t count = ReadBetween(in, 1, limits::kTriesAskedMax);
  std::vector<Try> tries;
  tries.reserve(count);
  while (in.ok() && tries.size() < count) tries.push_back(node_values::ReadTry(in));
  return tries;
}

void AppendListedVote(uint32_t position, const Vote& vote, std::string* list) {
  ByteWriter out(list);
  out.Varint(position);
  out.Varint(static_cast<uint64_t>(vote.kind));
  out.Varint(vote.of.attempt);
  out.Varint(vote.made_by.value);
  WriteAmount(out, vote.expansion);
  if (vote.kind == VoteKind::kPrepared) {
    out.Varint(static_cast<uint64_t>(vote.at.value));
    WriteAmount(out, vote.amount);
  } else if (vote.kind == VoteKind::kRefused) {
    WriteDecision(out, {DecisionKind::kRefused, vote.refusal, vote.transfer, LogTime{}, 0, vote.figures});
  } else if (vote.kind == VoteKind::kFinished) {
    WriteDecision(out, vote.finished);
  }
}

bool ReadVoteList(std::string_view list, absl::FunctionRef<void(uint32_t position, const Vote& vote)> visit) {
  ByteReader in(list);
  for (size_t count = 0; count < limits::kTriesAskedMax && !in.AtEnd(); ++count) {
    const uint32_t position = ReadBetween(in, 0, limits::kTriesAskedMax - 1);
    const Vote vote = ReadListedVote(in);
    if (!in.ok()) return false;
    visit(position, vote);
  }
  return in.AtEnd();
}

bool IsVoteList(std::string_view list) {
  return ReadVoteList(list, [](uint32_t, const Vote&) {});
}

}  // namespace paxledger
