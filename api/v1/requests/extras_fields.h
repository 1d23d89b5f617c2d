#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/v1/requests/body_fields.h"
#include "ledger/account.h"
#include "ledger/calendar.h"
#include "ledger/transfer.h"

/// The fields of bodies that came with level 5 (docs/internals/corrections.md). Each reader leaves `out` alone where the value is wrong.
namespace paxledger {

/// "2026-03-31"; nullopt: anything else, or no such day.
std::optional<Date> ParseDate(std::string_view text);
inline constexpr std::string_view kNoDate = "must be a day such as 2026-03-31";

/// null is as good as none.
void ReadDateField(BodyFields& fields, std::string_view name, JsonValue value, std::optional<Date>* out);
void ReadEffectiveAt(BodyFields& fields, JsonValue value, int64_t* out_us);

/// False: the name is none of these.
bool ReadTransferExtra(BodyFields& fields, std::string_view name, JsonValue value, Transfer* out);
bool ReadPersonalField(BodyFields& fields, std::string_view name, JsonValue value, Personal* out);
/// What each field allows by itself, but not together.
void CheckPersonal(BodyFields& fields, const Personal& personal);

/// What a request requests of an account's extras; what it does not name stays.
struct ExtrasChange {
  using Wish = std::optional<std::optional<Amount>>;  // the inner nullopt: none any more
  Wish payment, day, month, low_balance;
  std::optional<Personal> personal;
  bool names_subject = false;  // the members of `personal` that were given, be it as null
  bool names_text = false;

  bool any() const;
  void ApplyTo(AccountExtras* extras) const;
};
/// False: the name is none of an account's extras.
bool ReadAccountExtra(BodyFields& fields, std::string_view name, JsonValue value, ExtrasChange* out);

}  // namespace paxledger
