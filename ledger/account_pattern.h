#pragma once

#include <cstddef>
#include <string_view>

/// Patterns over account ids. Both consist of segments, which `:` separates. In a pattern, `*` stands for one segment, and a final `**` for
/// any number of them, also none.
namespace paxledger {

/// Whether every segment is a wildcard or could be part of an id. The other functions need a valid pattern.
bool IsAccountPattern(std::string_view text);
bool MatchesPattern(std::string_view pattern, std::string_view id);
/// Whether some id matches both.
bool PatternsOverlap(std::string_view a, std::string_view b);
/// Text that every matching id begins with.
std::string_view PatternPrefix(std::string_view pattern);
/// The first `count` segments of `id`, or all that it has.
std::string_view FirstSegments(std::string_view id, size_t count);

/// Walks through the segments of an id or a pattern.
class Segments {
 public:
  explicit Segments(std::string_view text) : rest_(text) {}
  bool done() const { return done_; }
  /// Only while not done. A segment can be empty.
  std::string_view Next() {
    size_t colon = 0;  // segments are short, so a loop is faster than `find`
    while (colon < rest_.size() && rest_[colon] != ':') ++colon;
    const std::string_view segment = rest_.substr(0, colon);
    done_ = colon == rest_.size();
    rest_.remove_prefix(done_ ? rest_.size() : colon + 1);
    return segment;
  }

 private:
  std::string_view rest_;
  bool done_ = false;
};

inline constexpr std::string_view kOneSegment = "*";
inline constexpr std::string_view kAnySegments = "**";

}  // namespace paxledger
