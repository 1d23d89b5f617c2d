#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "base/json/json_document.h"

namespace paxledger {

/// Returns the body's `annotations`: a JSON object or `null`. It is meaningless if an error was added.
std::string ParseAnnotationPatch(JsonValue body, std::vector<FieldError>* errors);

/// The annotations after a patch that `ParseAnnotationPatch` accepted. They equal `current` if it changes nothing, and have no line breaks.
/// nullopt: they would be too long, and an error was added.
std::optional<std::string> ApplyAnnotationPatch(std::string_view current, std::string_view patch,
                                                std::vector<FieldError>* errors);

}  // namespace paxledger
