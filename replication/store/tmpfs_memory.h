#pragma once

#include <optional>
#include <string>
#include <vector>

#include "replication/rollback_guard/machine_memory.h"

namespace paxledger {

/// The machine's memory as a file on a file system that is in memory itself.
/// Format:  docs/internals/formats.md#machine-memory
class TmpfsMemory : public MachineMemory {
 public:
  /// The file `name` in the first of `folders` that can be used; they are made where they are missing. Where none is in memory the
  /// machine remembers nothing, so that each start is in doubt; the log says so.
  TmpfsMemory(const std::vector<std::string>& folders, const std::string& name);
  ~TmpfsMemory() override;
  TmpfsMemory(const TmpfsMemory&) = delete;
  TmpfsMemory& operator=(const TmpfsMemory&) = delete;

  /// Where programs leave what shall not outlive the machine's run.
  static std::vector<std::string> UsualFolders();

  std::optional<DiskWrite> Read() override;
  void Make(const DiskWrite& write) override;
  void Note(uint64_t number) override;
  void Forget() override;

 private:
  void Write();

  std::string path_;  // empty: there is no memory
  int fd_ = -1;
  DiskWrite last_;
};

}  // namespace paxledger
