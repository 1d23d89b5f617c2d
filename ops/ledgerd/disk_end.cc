#include "ops/ledgerd/disk_end.h"

#include <unistd.h>

#include "base/log.h"
#include "ops/ledgerd/node_exit.h"

namespace paxledger {

// Not by `exit`: nothing may be written any more, by no destructor either (consensus.md rule 2).
void EndOnDiskFailure(DiskFailure why) {
  NodeExit code = why == DiskFailure::kNoRoom ? NodeExit::kNoRoom : NodeExit::kDisk;
  {
    Log(LogLevel::kError, "ledgerd",
        why == DiskFailure::kNoRoom
            ? "the disk is full; acknowledged writes are safe. Free some space, then start the node again"
            : "writing to the disk failed; acknowledged writes are safe. Check the disk, then start the node "
              "again")
        .With("exit", static_cast<int>(code));
  }
  ::_exit(static_cast<int>(code));
}

}  // namespace paxledger
