#pragma once

#include <cstdint>
#include <optional>

#include "replication/rollback_guard/machine_memory.h"

namespace paxledger::sim {

/// Gone when the machine starts anew, and not when its process does.
class SimMemory : public MachineMemory {
 public:
  std::optional<DiskWrite> Read() override { return last_; }
  void Make(const DiskWrite& write) override { last_ = write; }
  void Note(uint64_t number) override {
    if (last_.has_value()) last_->number = number;
  }
  void Forget() override { last_.reset(); }

 private:
  std::optional<DiskWrite> last_;
};

}  // namespace paxledger::sim
