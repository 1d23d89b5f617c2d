#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxledger {

/// An answer of GET /v1/doors.
struct DoorNews {
  struct Door {
    uint64_t number = 0;
    std::string data_centre;
    std::string url;  // empty: it has announced none
    bool active = true;
  };
  std::string books;
  uint64_t version = 0;
  std::vector<Door> doors;
};
/// nullopt: it is none.
std::optional<DoorNews> ParseDoorNews(std::string_view json);

/// The endpoints that a client knows, and which it would rather use. An endpoint keeps its position for ever: the seeds come first, new ones at the end.
/// Pure: time is an input, in microseconds of the monotonic clock.
class DoorList {
 public:
  /// Best first.
  enum class Rank : uint8_t {
    kNear,
    kFar,
    kLastResort,  // a seed that the cluster does not list, and a node that drains or rests
    kGone,
  };
  /// The nearest are chosen no more often, or all clients would swing together.
  static constexpr int64_t kChoiceUs = 30'000'000;
  static constexpr uint32_t kSamples = 3;  // of each endpoint, for a choice

  /// `data_centre`: the client's; empty: the nearest by the time that endpoints take.
  DoorList(const std::vector<std::string>& seeds, std::string data_centre);

  /// Ignores news that are not newer, or of other books. Returns the positions at which another node is now, new ones among them.
  std::vector<size_t> Learn(const DoorNews& news);
  bool IsBehind(uint64_t version) const { return books_.empty() || version > version_; }
  /// Empty: not known yet.
  const std::string& books() const { return books_; }

  size_t size() const { return doors_.size(); }
  const std::string& url(size_t i) const { return doors_[i].url; }
  Rank RankOf(size_t i) const;

  /// Whether a /readyz is to be timed there now; having said so it pauses.
  bool TakeSample(size_t i, int64_t now_us);
  void NoteTime(size_t i, int64_t took_us);
  /// Now and then.
  void Choose(int64_t now_us);

 private:
  struct Known {
    std::string url;
    bool seed = false;
    std::optional<DoorNews::Door> listed{};
    bool near = true;
    uint32_t samples = 0;  // since the last choice, as is the best time
    int64_t best_us = INT64_MAX;
    int64_t sample_at_us = 0;
  };

  std::vector<Known> doors_;
  const std::string data_centre_;
  std::string books_;
  uint64_t version_ = 0;
  bool whole_ = false;  // each active node has announced its endpoint: else a seed may be one of the others
  std::optional<int64_t> choose_at_us_;
};

}  // namespace paxledger
