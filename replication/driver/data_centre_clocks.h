#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

#include "absl/container/inlined_vector.h"
#include "base/strong_id.h"

namespace paxledger {

/// For each peer, a node that stands for its data centre, or none for this node's own. A peer that is not listed stands for itself.
using PeerDataCentres = std::map<ReplicaId, ReplicaId>;

inline ReplicaId DataCentreOfPeer(const PeerDataCentres& data_centres, ReplicaId peer) {
  const auto found = data_centres.find(peer);
  return found == data_centres.end() ? peer : found->second;
}

/// Gives each data centre one vote on the time, because its nodes usually share a time source (transactions.md rule 19).
class DataCentreClocks {
 public:
  using Times = absl::InlinedVector<int64_t, 8>;

  explicit DataCentreClocks(int64_t own_us) { Add(ReplicaId{}, own_us); }
  void Add(ReplicaId data_centre, int64_t time_us) { clocks_.emplace_back(data_centre, time_us); }

  /// The lower median of each data centre, ascending.
  Times Votes() {
    std::ranges::sort(clocks_);
    Times votes;
    for (size_t begin = 0, end = 0; begin < clocks_.size(); begin = end) {
      while (end < clocks_.size() && clocks_[end].first == clocks_[begin].first) ++end;
      votes.push_back(clocks_[(begin + end - 1) / 2].second);
    }
    std::ranges::sort(votes);
    return votes;
  }

  /// Of two clocks the slower one counts, so that a fast clock alone never moves the ledger ahead.
  static int64_t LowerMedian(const Times& votes) { return votes[(votes.size() - 1) / 2]; }

 private:
  absl::InlinedVector<std::pair<ReplicaId, int64_t>, 16> clocks_;
};

}  // namespace paxledger
