#include "cluster/balance/load_survey.h"

#include <utility>
#include <variant>

namespace paxledger {
namespace {

constexpr absl::Duration kSurveyTimeout = absl::Seconds(1);

}  // namespace

ToldLoad LoadSurvey::OwnLoad(uint64_t ticket) const {
  const EnginePressure disk = ports_.engine->pressure();
  return {ticket, !disk.no_room && !disk.little_room, meter_.Samples()};
}

void LoadSurvey::Handle(ReplicaId from, const ClusterMessage& message) {
  if (const auto* ask = std::get_if<AskLoad>(&message)) registrar_.Send(from, OwnLoad(ask->ticket));
  if (const auto* told = std::get_if<ToldLoad>(&message)) Receive(from, *told);
}

void LoadSurvey::Receive(ReplicaId from, const ToldLoad& told) {
  const auto at = rounds_.find(told.ticket);
  if (at == rounds_.end() || at->second.waiting_for.erase(from) == 0) return;
  Round& round = at->second;
  round.has_disk_space[from] = told.has_disk_space;
  round.samples.insert(round.samples.end(), told.samples.begin(), told.samples.end());
  if (round.waiting_for.empty()) round.done.Set(true);
}

Task<LoadReport> LoadSurvey::Run() {
  const uint64_t ticket = next_ticket_++;
  const std::set<ReplicaId> nodes =
      HasAutomaticPlacement(registrar_.directory().level) ? registrar_.Up() : std::set{self_};
  Completion<bool> done(*ports_.executor);
  rounds_.emplace(ticket, Round{done, nodes, {}, {}});
  for (const ReplicaId node : nodes) {
    if (node != self_) registrar_.Send(node, AskLoad{ticket});
  }
  Receive(self_, OwnLoad(ticket));
  ports_.executor->After(kSurveyTimeout, [done] { done.Set(false); });
  co_await done;
  Round round = std::move(rounds_.extract(ticket).mapped());
  co_return LoadReport{registrar_.directory(), ShardLoads(round.samples, shards_, ports_.clock->WallMicros()),
                       std::move(round.has_disk_space)};
}

}  // namespace paxledger
