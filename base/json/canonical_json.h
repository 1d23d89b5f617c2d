#pragma once

#include <string>
#include <string_view>

#include "base/digest.h"
#include "base/json/json_document.h"

namespace paxledger {

/// Appends `value` in the one spelling of all that mean the same: members in the order of their names, no white space, the fewest
/// escapes, and numbers by their exact decimal value, so that 1, 1.0 and 1e0 are one number, and no two integers are, however long.
/// What differs otherwise is kept apart: a null member from none, the order of an array.
void AppendCanonicalJson(std::string* out, JsonValue value);

/// Whether both mean the same.
bool SameJson(JsonValue a, JsonValue b);

/// Of what an object says, but for its member `without`: the same in any spelling.
Digest DigestOfMeaning(JsonValue object, std::string_view without);

/// Whether two metadata objects, as they are kept, mean the same; an empty text is an object without members.
bool SameMetadata(std::string_view a, std::string_view b);

}  // namespace paxledger
