#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/http/wire/message.h"
#include "base/json/json_document.h"
#include "ledger/transfer.h"

namespace paxledger::sim {

// The parts that the requests and answers of tests/sim/http_words are made of.

HttpRequest RequestTo(std::string_view method, std::string target);

std::optional<JsonValue> Member(JsonValue object, std::string_view name);
/// A string member; empty where it is absent or null.
std::string Text(JsonValue object, std::string_view name);
std::optional<Amount> AmountOf(JsonValue object, std::string_view name);
void AppendMember(std::string* out, std::string_view name, std::string_view value);
void AppendAmountMember(std::string* out, std::string_view name, Amount amount);

/// What a record says of its transfer; nullopt: it is none.
std::optional<Transfer> ReadTransferFields(JsonValue record);

}  // namespace paxledger::sim
