#pragma once

#include <string>

namespace paxledger {

/// Quotes `text` so that a POSIX shell reads it as one word.
inline std::string ShellWord(const std::string& text) {
  std::string word = "'";
  for (const char c : text) word.append(c == '\'' ? "'\\''" : std::string(1, c));
  return word + "'";
}

}  // namespace paxledger
