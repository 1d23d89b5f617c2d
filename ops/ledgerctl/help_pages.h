#pragma once

#include <string>
#include <vector>

#include "ops/ledgerctl/cli/command_table.h"
#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {

/// What `NAME --help` describes: the program, a group of commands, or something that can be run.
struct HelpPage {
  HelpTopic topic;
  const CliCommand* command =
      nullptr;  // null: a group that the command table does not have, such as `backup`
  const Subcommand* subcommand = nullptr;  // null: a group
};

/// The tree of help pages. ops/package/describe.py reads the rendered pages to make the man page, the completions and the reference.
/// Borrows: the commands.
class HelpPages {
 public:
  explicit HelpPages(const std::vector<CliCommand>& commands);

  /// The deepest page that the leading `words` name. At least that is the page of the program.
  const HelpPage& Named(const Words& words) const;
  /// Null for a legacy form.
  const HelpPage* Of(const Subcommand& subcommand) const;
  /// The words that may follow the page's name.
  Words WordsAfter(const HelpPage& page) const;
  std::string Render(const HelpPage& page) const;

 private:
  const HelpPage* Child(const HelpPage& page, const std::string& word) const;

  std::vector<HelpPage> pages_;
};

}  // namespace paxledger
