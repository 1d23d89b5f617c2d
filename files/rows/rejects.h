#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "files/rows/file.h"

/// The rows that an import did not post, as CSV that can be mended and given back.
namespace paxledger::files {

/// What stands around the cells: the last three before them, as `row,id,code`.
enum RejectColumn : uint8_t {
  kRejectMore,
  kRejectId,
  kRejectFeeId,
  kRejectPlace,
  kRejectWhy,
  kRejectRead,
  kRejectRow,
  kRejectOldId,
  kRejectCode,
  kRejectColumns
};

struct Reject {
  uint64_t position = 0;
  uint64_t row = 0;
  std::string id, code, why;
  std::string next_id, next_fee_id;  // that it has when it is given back; empty: they are made anew
};

Cells RejectsNames(const File& file);
Cells RejectCells(const File& file, const Reject& reject);
// The same as lines of CSV.
std::string RejectsHeader(const File& file);
std::string RejectLine(const File& file, const Reject& reject);

bool IsRejectsHeader(const Cells& cells);
/// Gives the file, which has such a header, the columns and the reading of the one that they came from.
void TakeAsRejects(File* file);
/// The cells first.
void ArrangeReject(size_t columns, Record* record);
/// Empty in any other file.
std::string_view RejectCell(const File& file, const Record& record, RejectColumn column);

}  // namespace paxledger::files
