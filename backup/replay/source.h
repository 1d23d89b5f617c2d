#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "backup/format/age.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

/// One cluster's backup, with the keys that open it.
struct BackupSource {
  std::string url;
  std::unique_ptr<ObjectStore> store;
  std::vector<Identity> identities;
  std::string cluster_id;
};

/// How far a long run has come.
struct RunProgress {
  std::string_view phase;  // empty: the last one has ended
  uint64_t done = 0;
  uint64_t total = 0;
  uint64_t problems = 0;
};
using ShowProgress = std::function<void(const RunProgress&)>;

/// Where a tool keeps the data that it replays.
struct Workspace {
  std::string folder;
  std::function<void()> on_disk_failure;  // must end the process; called on any thread
  ShowProgress show_progress;

  std::string data_dir() const { return folder + "/books"; }
};

}  // namespace paxledger::backup
