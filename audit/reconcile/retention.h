#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "audit/reconcile/worksheet.h"

/// Separates the text of a statement from its worksheet, so that the text can be erased (ADR 0047). Days, amounts, balances and the ids of
/// lines stay in the worksheet, because later statements of the account need them.
namespace paxledger::audit {

struct LineText {
  std::string reference, end_to_end_id, bank_id, batch_id, text;
};

/// All that a worksheet quotes from its own file.
struct StatementText {
  std::string mapping;
  std::vector<std::string> reading, skipped, findings;
  std::vector<LineText> lines;  // by MoneyLine::upload_line
};

/// Makes `upload` the source of all lines of a statement that was just read.
void MarkAsUpload(Upload upload, Worksheet* sheet);

/// Removes the text of every upload from `sheet`. Returns that of its own, if it has one: the others are stored already.
StatementText TakeText(Worksheet* sheet);

/// Gives the lines of `upload` their text again. False: the text does not have all of these lines.
[[nodiscard]] bool RestoreText(size_t upload, const StatementText& text, Worksheet* sheet);

/// Format:  docs/internals/formats.md#records
std::string EncodeStatementText(const StatementText& text);
std::optional<StatementText> DecodeStatementText(std::string_view bytes);

}  // namespace paxledger::audit
