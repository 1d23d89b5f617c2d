#include "txn/context/neighbours.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kQuestion = 1;
constexpr uint8_t kAnswer = 2;
constexpr int64_t kPatienceUs = 1'000'000;

}  // namespace

/// One question to several nodes.
struct Neighbours::Round {
  Round(Neighbours& neighbours, WakeQueue& wakes) : owner(neighbours), wakeup(wakes) {}
  Round(const Round&) = delete;
  Round& operator=(const Round&) = delete;
  ~Round() {
    for (const auto& [call, place] : open) owner.calls_.erase(call);
  }

  Neighbours& owner;
  Wakeup wakeup;
  std::vector<NeighbourAnswer> answers;
  std::map<uint64_t, size_t> open;  // by call, the place in `answers`
};

Neighbours::Neighbours(NodeContext& node, Registrar& registrar)
    : node_(node),
      registrar_(registrar),
      next_call_(static_cast<uint64_t>(node.wall_us())),
      refused_(node.counter("paxledger_neighbour_questions_refused_total")) {}

void Neighbours::Send(ReplicaId to, uint8_t kind, uint64_t call, std::string_view bytes) {
  std::string message;
  ByteWriter out(&message);
  out.U8(kVersion);
  out.U8(kind);
  out.U64(call);
  out.Bytes(bytes);
  node_.replica().SendApp(to, AppMessage{kNeighbourMachine, std::move(message)});
}

Task<std::vector<NeighbourAnswer>> Neighbours::Ask(std::string question, std::optional<ReplicaId> only,
                                                   Deadline deadline) {
  Round round(*this, node_.wakes());
  for (const NodeEntry& node : registrar_.directory().nodes) {
    if (node.number == node_.options().self || node.state == NodeState::kGone) continue;
    if (only.value_or(node.number) != node.number) continue;
    round.answers.push_back({node.number, node.data_centre, std::nullopt});
    if (!node_.ports().transport->IsUp(node.number)) continue;
    const uint64_t call = next_call_++;
    round.open.emplace(call, round.answers.size() - 1);
    calls_.emplace(call, &round);
    Send(node.number, kQuestion, call, question);
  }
  const int64_t until_us = std::min(deadline.monotonic_us, node_.now_us() + kPatienceUs);
  while (!round.open.empty() && node_.now_us() < until_us) {
    const bool heard = co_await round.wakeup.Wait(until_us);
    (void)heard;
    std::erase_if(round.open, [&](const auto& one) {
      if (node_.ports().transport->IsUp(round.answers[one.second].node)) return false;
      calls_.erase(one.first);
      return true;
    });
  }
  co_return std::move(round.answers);
}

void Neighbours::Handle(ReplicaId from, const AppMessage& message) {
  ByteReader in(message.bytes);
  const uint8_t version = in.U8();
  const uint8_t kind = in.U8();
  const uint64_t call = in.U64();
  const std::string_view bytes = in.Bytes();
  if (!in.AtEnd() || version != kVersion) return;
  if (kind == kQuestion) return Answer(from, call, bytes);
  if (kind == kAnswer) Hear(from, call, bytes);
}

void Neighbours::Answer(ReplicaId from, uint64_t call, std::string_view question) {
  if (handler_ == nullptr || question.size() > limits::kNeighbourQuestionBytesMax ||
      answering_ >= limits::kNeighbourQuestionsMax) {
    return refused_.Add();
  }
  ++answering_;
  handler_(std::string(question), [this, from, call](std::string said) {
    node_.ports().executor->Post([this, from, call, taken = std::move(said)] {
      --answering_;
      Send(from, kAnswer, call, taken);
    });
  });
}

void Neighbours::Hear(ReplicaId from, uint64_t call, std::string_view said) {
  const auto it = calls_.find(call);
  if (it == calls_.end()) return;
  Round& round = *it->second;
  const auto open = round.open.find(call);
  NeighbourAnswer& answer = round.answers[open->second];
  if (answer.node != from) return;
  answer.said = std::string(said);
  round.open.erase(open);
  calls_.erase(it);
  round.wakeup.Set();
}

}  // namespace paxledger
