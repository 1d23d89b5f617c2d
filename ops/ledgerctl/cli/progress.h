#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace paxledger {

/// How far a long run is, on standard error: a bar where that is a terminal, else a line every few seconds.
/// Threads: one.
class Progress {
 public:
  struct Words {
    std::string_view unit = "rows";
    std::string_view refused = "refused";
  };
  Progress(std::string what, uint64_t total) : Progress(std::move(what), total, Words()) {}
  Progress(std::string what, uint64_t total, Words words);
  ~Progress();
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  struct Counts {
    uint64_t done = 0;
    uint64_t refused = 0;
    uint64_t retried = 0;
  };
  /// Where more turns out to be ahead.
  void set_total(uint64_t total) { total_ = total; }
  /// Cheap; draws when it is time to.
  void Show(const Counts& counts);
  double seconds() const;

 private:
  void Draw();
  std::string Line() const;

  std::string what_;
  uint64_t total_;
  Words words_;
  Counts counts_;
  bool terminal_;
  bool drawn_ = false;
  int64_t started_us_;
  int64_t drawn_us_;
  int64_t rate_since_us_;  // the rate shown is of a sliding window
  uint64_t rate_from_ = 0;
  double rate_ = 0;
};

}  // namespace paxledger
