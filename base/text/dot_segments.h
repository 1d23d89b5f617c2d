#pragma once

#include <string>
#include <string_view>

/// Browsers and proxies remove `.` and `..` from a path, even if they are percent-encoded. So the API spells these two ids `~.` and `~..`
/// there. No id begins with `~`.
namespace paxledger {

/// `target` is a path, with or without a query.
inline std::string EscapeDotSegments(std::string target) {
  for (size_t at = target.find("/."); at != std::string::npos && at < target.find('?');
       at = target.find("/.", at + 1)) {
    const std::string_view segment =
        std::string_view(target).substr(at + 1, target.find_first_of("/?", at + 1) - at - 1);
    if (segment == "." || segment == "..") target.insert(at + 1, "~");
  }
  return target;
}

inline void UnescapeDotSegment(std::string* segment) {
  if (*segment == "~." || *segment == "~..") segment->erase(0, 1);
}

}  // namespace paxledger
