#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/dispatch.h"
#include "ops/version.h"

int main(int argc, char** argv) {
  const paxledger::Words words(argv + 1, argv + argc);
  if (!words.empty() && words.front() == "--version") {
    paxledger::Say("ledgerctl %s\n", paxledger::VersionText());
    return 0;
  }
  return static_cast<int>(paxledger::RunLedgerctl(words));
}
