#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "audit/export/records.h"

namespace paxledger::audit {

/// Programs that read plain-text journals.
enum class JournalFormat : uint8_t { kHledger, kLedger, kBeancount };

/// The account as `format` can name it; no two accounts share a name.
/// hledger, ledger:  `{ledger}:{id}`, where `~` stands for an empty part, and for a colon in the ledger's own name.
/// beancount:        `Liabilities:{Ledger}:{Id}`. The first letter of each is a capital: a small one becomes one, and before anything else but
///                   a digit stands `X-0`. A colon is `--`, since beancount adds what is below an account to it; what is neither letter
///                   nor digit is its code in hexadecimal, as `-2E`.
/// With a chart, each name is below a root for its type, such as `assets` or `Assets`.
std::string JournalAccount(JournalFormat format, AccountName account);

/// "USD" of "USD/2"; quoted, or with an ending, where the program would not take it for a commodity.
std::string JournalCommodity(JournalFormat format, std::string_view asset);

/// Text that people wrote, in one line, with what the program would misread, or a terminal would obey, as `%2C`.
std::string JournalText(JournalFormat format, std::string_view text);

/// "2026-01-31", in UTC.
std::string DateOf(int64_t unix_us);
/// The same of days since 1970-01-01.
std::string DateOfDay(int32_t day);

}  // namespace paxledger::audit
