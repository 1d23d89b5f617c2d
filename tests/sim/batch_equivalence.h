#pragma once

#include <cstdint>

namespace paxledger::sim {

/// Plays random histories of batches on two clusters, of which one runs them in convoys and the other each transaction alone: with refusals, replays,
/// ids that come twice, other bodies under one id and deadlines that pass. Every answer, and every row of every table after a checkpoint,
/// must be the same. The ledger stays together: where transactions block each other, who wins is open in either form, and the profile `batches` judges it.
/// Prints what differs; returns the exit code.
int CompareBatchForms(uint64_t first_seed, uint64_t histories);

}  // namespace paxledger::sim
