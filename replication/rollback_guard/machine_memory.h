#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "replication/core/disk_write.h"

namespace paxledger {

/// Whether a disk has all that was ever told of it (consensus.md rule 22). Numbers are stored.
enum class DiskStanding : uint8_t {
  kSure = 0,
  kInDoubt = 1,  // it may be an older copy
  kSetBack = 2,  // it is one
};
/// "good", "in_doubt" and "set_back".
inline std::string_view DiskStandingName(DiskStanding standing) {
  switch (standing) {
    case DiskStanding::kSure:
      return "good";
    case DiskStanding::kInDoubt:
      return "in_doubt";
    case DiskStanding::kSetBack:
      return "set_back";
  }
  return "";
}

/// What an operator said of a disk: that there never was a newer one.
struct DiskWord {
  DiskWrite write;    // the last one then
  int64_t at_us = 0;  // wall clock
  friend bool operator==(const DiskWord&, const DiskWord&) = default;
};

/// What a machine remembers of the last write to a node's disk, apart from that disk: a disk that went back in time does not have it
/// (consensus.md rule 22). It outlives the process, and is gone when the machine starts anew.
/// Threads: the node's strand.
class MachineMemory {
 public:
  virtual ~MachineMemory() = default;
  /// nullopt: it remembers nothing.
  virtual std::optional<DiskWrite> Read() = 0;
  /// Remembers `write` from now on, in the place of another one. Where the machine has no memory nothing happens.
  virtual void Make(const DiskWrite& write) = 0;
  /// A later write of the process that made it. Takes no longer than a message; nothing where nobody made it.
  virtual void Note(uint64_t number) = 0;
  virtual void Forget() = 0;
};

}  // namespace paxledger
