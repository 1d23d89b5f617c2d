#include "audit/reconcile/retention.h"

#include <tuple>
#include <utility>

namespace paxledger::audit {
namespace {

template <class Line>
auto TextsOfLine(Line& line) {
  return std::tie(line.reference, line.end_to_end_id, line.bank_id, line.batch_id, line.text);
}

template <class Statement>
auto TextsOfStatement(Statement& statement) {
  return std::tie(statement.mapping, statement.reading, statement.skipped, statement.findings);
}

}  // namespace

void MarkAsUpload(Upload upload, Worksheet* sheet) {
  sheet->uploads.push_back(std::move(upload));
  sheet->own_upload = sheet->uploads.size();
  for (size_t i = 0; i < sheet->there.size(); ++i) {
    sheet->there[i].upload = sheet->own_upload;
    sheet->there[i].upload_line = i;
  }
}

StatementText TakeText(Worksheet* sheet) {
  StatementText own;
  if (sheet->own_upload != 0) {
    auto taken = TextsOfStatement(own), left = TextsOfStatement(*sheet);
    taken.swap(left);
  }
  for (MoneyLine& line : sheet->there) {
    if (line.upload == 0) continue;
    LineText text;
    auto taken = TextsOfLine(text), left = TextsOfLine(line);
    taken.swap(left);
    line.text_erased = true;
    if (line.upload == sheet->own_upload) own.lines.push_back(std::move(text));
  }
  return own;
}

bool RestoreText(size_t upload, const StatementText& text, Worksheet* sheet) {
  if (upload == sheet->own_upload) TextsOfStatement(*sheet) = TextsOfStatement(text);
  for (MoneyLine& line : sheet->there) {
    if (line.upload != upload) continue;
    if (line.upload_line >= text.lines.size()) return false;
    TextsOfLine(line) = TextsOfLine(text.lines[line.upload_line]);
    line.text_erased = false;
  }
  return true;
}

}  // namespace paxledger::audit
