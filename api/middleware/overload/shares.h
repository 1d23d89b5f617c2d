#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace paxledger {

/// Who gets how much while load is shed. The ranks of a caller who gets more than the others sink, by a whole class at most, and come back
/// when he does not: so one client's loop does not take everybody's place. They move by steps, since a whole class at once would shut him
/// out in every second window.
class Shares {
 public:
  static constexpr size_t kCallersMax = 1024;  // the rest count as one

  struct Share {
    int handicap = 0;      // added to his ranks
    int64_t admitted = 0;  // in this window
    int64_t lately = 0;    // in a window, times 16
    int silent = 0;        // windows since he asked last
  };

  /// Of one who asks now. Good until the window ends.
  Share& Of(std::string_view caller);
  int HandicapOf(std::string_view caller) const;
  /// Says by how many ranks what is admitted has moved, on average.
  int EndWindow();

 private:
  std::map<std::string, Share, std::less<>> shares_;
};

}  // namespace paxledger
