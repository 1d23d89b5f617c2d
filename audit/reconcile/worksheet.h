#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "audit/reconcile/reconcile.h"
#include "audit/reconcile/register_state.h"
#include "base/bytes.h"
#include "base/wide_amount.h"
#include "files/rows/balances.h"

namespace paxledger::audit {

/// Lines of both sides, by their numbers, that tell of the same money.
struct LineGroup {
  enum class Kind : uint8_t {
    kProposed = 0,
    kDiffering = 1,
    kMatched = 2,
    kDecided = 3,
    kOfEarlier = 4
  };  // in a register, the last has withdrawn lines
  Kind kind = Kind::kMatched;
  std::string rule{};  // that found it; of a decision its action
  std::vector<size_t> here{}, there{};
  std::string who{}, why{};  // of a decision
  int64_t at_us = 0;

  uint64_t decision = 0;   // its number
  bool is_hidden = false;  // only the register needs it
  // Of a stored rule:
  uint64_t settings_version = 0;
  std::string fee_account{};   // the group stays open until its difference is booked to this account
  uint64_t fees_declined = 0;  // each has used up a transfer id
  bool is_ambiguous = false;   // other transfers fit as well

  bool settled() const { return kind >= Kind::kMatched; }
};

/// In `there` of a withdrawal, after the file: transfers are due only in the periods of the remaining files.
inline constexpr std::string_view kRelease = "release";

/// A person's word on open lines, which it names by their ids.
struct LineDecision {
  std::string
      action;  // match, explain, reject (a proposal), reopen (what is settled), withdraw (the file in `there`)
  std::vector<std::string> here, there;
  std::string who, why;
  int64_t at_us = 0;
  uint64_t number = 0;    // given when it is loaded; later ones have higher numbers
  bool releases = false;  // of a request to withdraw; it is stored as kRelease
};

/// A statement file that has a retention time. Its text is stored apart from every worksheet, under a key of its own.
struct Upload {
  std::string id;  // of its reconciliation
  int64_t expires_at_us = 0;
  std::string document{};  // the digest of its encrypted text

  friend bool operator==(const Upload&, const Upload&) = default;
};

/// Of the transfers that book the fees on an account's statements. The bank has taken such a fee already, so it is never in transit.
std::string FeeIdPrefix(std::string_view account);

/// A statement beside the books. A line is in one group at most.
/// Format:  docs/internals/formats.md#records
struct Worksheet {
  std::string ledger, account, asset;
  int64_t first_day = 0, last_day = 0;
  int64_t since_day = 0;         // the first of the statements that it goes on from
  int64_t read_at_us = 0;        // what was committed later, it may not have seen
  std::string opening, closing;  // balances, in units; empty: not known
  std::string follows;           // the id of the reconciliation before it
  std::string mapping;
  std::vector<std::string> reading, skipped, findings;
  std::vector<MoneyLine> here, there;
  std::vector<LineGroup> groups;
  std::vector<Upload> uploads;  // that lines of `there` come from
  size_t own_upload = 0;        // which of them this statement is, from 1; 0: it has no retention time
  RegisterState state{};
  // Not stored:
  files::Balances stated{};        // by a statement that was just read
  std::vector<size_t> released{};  // open transfers that were due until a withdrawal released them
  std::string superseded_by{};     // the newest reconciliation of the register, if it is another one

  /// What stands around the period may be a partner, but nobody misses it.
  bool IsDue(const MoneyLine& ours) const {
    return ours.carried || (ours.day >= since_day && ours.day <= last_day);
  }
  /// An open transfer that the bank may still book in time.
  bool IsInTransit(const MoneyLine& ours) const {
    return state.transit_days > 0 && ours.day + state.transit_days > state.until_day &&
           !ours.id.starts_with(FeeIdPrefix(account));
  }
  /// Of all its lines and its period.
  DayRange Days() const;
  /// The groups of two that are matched or differ, and the lines that are in none.
  Reconciliation Summary() const;
};

inline constexpr size_t kInNoGroup = SIZE_MAX;
/// By line, the number of its group.
std::vector<size_t> GroupsOf(const Worksheet& sheet, std::vector<size_t> LineGroup::* side);
/// A line of `from`, with the number that its upload has in `to`.
MoneyLine CopyBankLine(const Worksheet& from, size_t number, Worksheet* to);

/// In their order. Says how many did not apply, since a line of theirs is not there, or not open, or since the sides of a match differ.
/// These are added to `left`.
size_t ApplyDecisions(std::span<const LineDecision> decisions, Worksheet* sheet,
                      std::vector<LineDecision>* left = nullptr);

/// A worksheet with uploads needs Feature::kArchive.
std::string EncodeWorksheet(const Worksheet& sheet);
std::optional<Worksheet> DecodeWorksheet(std::string_view bytes);
/// What a register adds to a worksheet. It is a document of its own, so that older releases can read the worksheet.
std::string EncodeRegisterPart(const Worksheet& sheet);
[[nodiscard]] bool DecodeRegisterPart(std::string_view bytes, Worksheet* sheet);
/// What the register has had since release 0.11. It is a third document, for the same reason.
std::string EncodeClaimsPart(const Worksheet& sheet);
[[nodiscard]] bool DecodeClaimsPart(std::string_view bytes, Worksheet* sheet);
std::string EncodeDecisions(const std::vector<LineDecision>& decisions);
std::optional<std::vector<LineDecision>> DecodeDecisions(std::string_view bytes);

/// Credits less debits. Two sums of such values are equal only if the exact sums are.
inline WideAmount SignedAmountOf(const MoneyLine& line) {
  return line.flow == Flow::kCredit ? WideAmount(line.amount) : WideAmount() - line.amount;
}
WideAmount SumOf(const std::vector<MoneyLine>& lines, std::span<const size_t> numbers);

}  // namespace paxledger::audit
