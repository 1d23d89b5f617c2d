#pragma once

#include <cstdint>

#include "absl/status/status.h"

namespace paxledger {

/// What a program needs to know of a failure beyond its code. Messages are for people, and no program reads them.
/// Nodes send the numbers to each other: never reuse one.
enum class Cause : uint8_t {
  kNone = 0,
  kArchiveUnavailable = 1,  // archived history is needed, and cannot be read
  kNewerFormat = 2,         // a newer release wrote the data
  kWrongOption = 3,         // the value of an option does not fit the file
  kUnknownRoute = 4,        // the server's release does not have the route
};

absl::Status WithCause(absl::Status status, Cause cause);
Cause CauseOf(const absl::Status& status);

/// The same message and cause with the code kUnavailable, which promises that nothing happened.
absl::Status AsUnavailable(const absl::Status& status);
/// The same code and payloads with another message.
absl::Status WithMessage(const absl::Status& status, absl::string_view message);
/// The same, with `context` before the message.
absl::Status WithContext(absl::string_view context, const absl::Status& status);

}  // namespace paxledger
