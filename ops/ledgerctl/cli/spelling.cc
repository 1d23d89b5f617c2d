#include "ops/ledgerctl/cli/spelling.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

/// The number of insertions, deletions, replacements and swaps of neighbours that turn `a` into `b`.
size_t EditDistance(std::string_view a, std::string_view b) {
  std::vector<std::vector<size_t>> edits(a.size() + 1, std::vector<size_t>(b.size() + 1));
  for (size_t i = 0; i <= a.size(); ++i) edits[i][0] = i;
  for (size_t j = 0; j <= b.size(); ++j) edits[0][j] = j;
  for (size_t i = 1; i <= a.size(); ++i) {
    for (size_t j = 1; j <= b.size(); ++j) {
      const size_t replaced = edits[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0U : 1U);
      edits[i][j] = std::min({replaced, edits[i - 1][j] + 1, edits[i][j - 1] + 1});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
        edits[i][j] = std::min(edits[i][j], edits[i - 2][j - 2] + 1);
    }
  }
  return edits[a.size()][b.size()];
}

}  // namespace

std::string ClosestWord(std::string_view typed, const std::vector<std::string>& known) {
  const std::string lower = absl::AsciiStrToLower(ToAbsl(typed));
  const size_t edits_max = lower.size() <= 4 ? 1 : 2;
  std::string closest;
  size_t fewest = edits_max + 1;
  for (const std::string& word : known) {
    size_t edits = EditDistance(word, lower);
    if (lower.size() >= 3 && word.starts_with(lower)) edits = std::min(edits, edits_max);
    if (edits >= fewest) continue;
    fewest = edits;
    closest = word;
  }
  return closest;
}

}  // namespace paxledger
