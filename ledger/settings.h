#pragma once

#include <string_view>

#include "ledger/account.h"

namespace paxledger {

/// Takes the place of a request's personal text when the key of its subject was destroyed. No encrypted text is so short. In an opening it
/// matches any text.
inline constexpr std::string_view kErasedText = "?";

/// Whether `account` was opened with these fields, whatever was changed since: so opening it again is a replay.
bool IsOpenedAs(const Account& account, const AccountSpec& spec);

/// Puts `settings` in force as one change: the next version. Whether they may be is for `JudgeSettings` to say.
void PutInForce(const AccountSettings& settings, Account* account, uint32_t level = 1);

}  // namespace paxledger
