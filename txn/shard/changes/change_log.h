#pragma once

#include <list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "base/strong_id.h"

namespace paxledger {

/// Remembers which ledgers got an event and which system rows were written, so that their readers need not read all of them again.
/// It is only in memory. Entry numbers are the same on all replicas, so a reader can go on at another one.
/// Threads: the event loop.
class ChangeLog {
 public:
  /// Entries up to `applied` are not known.
  void Start(LogIndex applied) { unknown_until_ = applied; }
  void NoteEvent(std::string_view ledger, LogIndex index) { ledgers_.Note(ledger, index); }
  void NoteRow(std::string_view id, LogIndex index);

  /// What the entries from `from` on changed: ids of the rows of `table`, such as "hook:", or ledgers if that is empty.
  /// nullopt: that is not known any more.
  std::optional<std::vector<std::string>> Since(std::string_view table, LogIndex from) const;

 private:
  struct Names {
    using Newest = std::list<std::pair<std::string, LogIndex>>;
    Newest newest;                                                    // first
    absl::flat_hash_map<std::string_view, Newest::iterator> by_name;  // points into `newest`
    LogIndex dropped_until;

    void Note(std::string_view name, LogIndex index);
  };

  LogIndex unknown_until_;
  Names ledgers_;
  std::map<std::string, Names, std::less<>> tables_;
};

}  // namespace paxledger
