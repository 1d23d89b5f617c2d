#include "ledger/account_pattern.h"

#include "base/limits.h"
#include "base/text/fields.h"

namespace paxledger {

bool IsAccountPattern(std::string_view text) {
  if (text.empty() || text.size() > limits::kLongIdBytesMax) return false;
  for (Segments segments(text); !segments.done();) {
    const std::string_view segment = segments.Next();
    const bool is_wildcard = segment == kOneSegment || (segment == kAnySegments && segments.done());
    if (!is_wildcard && !segment.empty() && !IsLongId(segment)) return false;
  }
  return true;
}

bool PatternsOverlap(std::string_view a, std::string_view b) {
  Segments left(a);
  Segments right(b);
  while (!left.done() && !right.done()) {
    const std::string_view one = left.Next();
    const std::string_view other = right.Next();
    if (one == kAnySegments || other == kAnySegments) return true;
    if (one != other && one != kOneSegment && other != kOneSegment) return false;
  }
  Segments& longer = left.done() ? right : left;
  return longer.done() || longer.Next() == kAnySegments;
}

// An id is a pattern without wildcards.
bool MatchesPattern(std::string_view pattern, std::string_view id) { return PatternsOverlap(pattern, id); }

std::string_view PatternPrefix(std::string_view pattern) {
  const size_t star = pattern.find('*');
  const bool may_end_before =
      star != 0 && star != std::string_view::npos && pattern.substr(star) == kAnySegments;
  return pattern.substr(0, may_end_before ? star - 1 : star);
}

std::string_view FirstSegments(std::string_view id, size_t count) {
  for (size_t at = 0; at < id.size(); ++at) {
    if (id[at] == ':' && --count == 0) return id.substr(0, at);
  }
  return id;
}

}  // namespace paxledger
