#pragma once

#include <string>

namespace paxledger::audit {

/// The first piece of a journal or a camt.053 statement, with a comment that says that it is of a sandbox (docs/guides/sandbox.md).
inline std::string MarkedAsSandbox(std::string first) {
  const std::string words = "SANDBOX: this is no real money";
  if (!first.starts_with("<?xml")) return "; " + words + "\n" + first;
  first.insert(first.find('\n') + 1, "<!-- " + words + " -->\n");
  return first;
}

}  // namespace paxledger::audit
