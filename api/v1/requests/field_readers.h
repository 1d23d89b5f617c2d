#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/v1/requests/body_fields.h"
#include "ledger/rules.h"
#include "services/auth/access_list.h"

namespace paxledger {

/// The functions that api/openapi.yaml names in `x-read`, for fields whose rules a schema cannot express. `most` is the schema's `maxItems`.
/// After an error, `out` is of no use.

void ReadIdField(BodyFields& fields, std::string_view name, JsonValue value, std::optional<std::string>* out);
void ReadLongId(BodyFields& fields, std::string_view name, JsonValue value, std::optional<std::string>* out);
/// Empty for null or `{}`.
void ReadMetadata(BodyFields& fields, std::string_view name, JsonValue value,
                  std::optional<std::string>* out);
/// Text of one line.
void ReadLine(BodyFields& fields, std::string_view name, JsonValue value, std::optional<std::string>* out);
void ReadIds(BodyFields& fields, std::string_view name, JsonValue value, size_t most,
             std::optional<std::vector<std::string>>* out);
void ReadDay(BodyFields& fields, std::string_view name, JsonValue value, std::optional<Date>* out);
/// In microseconds, after 1970.
void ReadTime(BodyFields& fields, std::string_view name, JsonValue value, std::optional<int64_t>* out);
/// In microseconds; 0 for null, which means never.
void ReadExpiry(BodyFields& fields, std::string_view name, JsonValue value, std::optional<int64_t>* out);
void ReadTimeZone(BodyFields& fields, std::string_view name, JsonValue value,
                  std::optional<std::string>* out);
/// In minutes after midnight.
void ReadDayEnds(BodyFields& fields, std::string_view name, JsonValue value, std::optional<uint32_t>* out);
/// Scopes and roles, sorted.
void ReadScopeNames(BodyFields& fields, std::string_view name, JsonValue value, size_t most,
                    std::optional<std::vector<std::string>>* out);
/// Sorted; empty for all ledgers.
void ReadLedgerPatterns(BodyFields& fields, std::string_view name, JsonValue value, size_t most,
                        std::optional<std::vector<std::string>>* out);
/// The field's name gives the kind of proof. A body can have only one such field.
void ReadKeyProof(BodyFields& fields, std::string_view name, JsonValue value, std::optional<KeyProof>* out);
/// Does not check whether the destination is allowed.
void ReadWebhookUrl(BodyFields& fields, std::string_view name, JsonValue value,
                    std::optional<std::string>* out);
void ReadSearchRules(BodyFields& fields, std::string_view field, JsonValue value,
                     std::optional<SearchRules>* rules);

template <class T>
T OutputOf(void (*)(BodyFields&, std::string_view, JsonValue, T*));
template <class T>
T OutputOf(void (*)(BodyFields&, std::string_view, JsonValue, size_t, T*));
/// The type of the member that a reader fills.
template <auto reader>
using ReadBy = decltype(OutputOf(reader));

}  // namespace paxledger
