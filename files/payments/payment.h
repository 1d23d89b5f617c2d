#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "files/rows/row.h"

namespace paxledger::files {

/// A row as an import posts it, or why it does not.
struct Payment {
  Standing standing = Standing::kPayment;
  std::string cause, why;  // Row::code, Row::why
  uint64_t position = 0, number = 0, line = 0;

  std::string id, debit, credit;  // a row that is skipped as "zero" has its accounts too, if they are valid
  Int128 amount = 0;              // minor units from `debit` to `credit`; with a minus the other way
  std::string fee_id, fee_account;
  Int128 fee = 0;     // from `credit` to `fee_account`
  int64_t at_us = 0;  // 0: no date
  TimeForm time_form = TimeForm::kPlain;
  std::string time_fault;  // as in Row
  bool has_zone = false;   // the option `time-zone` is set
  std::string reference, code, metadata;
  std::string subject, personal;  // with --subject

  /// Its id is made of what it says, and still lacks its count.
  bool counted = false;
  bool distinct = false;   // a time or the bank's id tells it from an equal one
  bool whole_day = false;  // the file names its day, and no time
  Day day = 0;
  uint64_t kin = 0;   // a hash of day, amount and accounts; where it is not counted, of its id
  uint64_t says = 0;  // of all that its transfer carries

  uint64_t bank = 0;   // of the bank's id, where it is counted and that is no mere number of a row; else 0
  uint64_t batch = 0;  // the `kin` that its batch has in a file that lists only the sum; 0: it is in no batch
  uint32_t balance = 0;  // of the balance behind it; 0: not known

  std::string Encode() const;
  static Payment Decode(std::string_view bytes);
};

/// The file has an asset.
/// Format:  docs/internals/formats.md#imported-ids
Payment MakePayment(const File& file, const Row& row);
/// `id` and `suffix`; where that is too long, a digest stands for the id.
std::string SuffixedId(std::string_view id, std::string_view suffix);
/// What is wrong with the row's text of this role as an id; empty: nothing.
std::string FaultOfId(const File& file, const Row& row, Role role);

}  // namespace paxledger::files
