#include "base/status/cause.h"

#include <string>

#include "absl/strings/cord.h"
#include "absl/strings/str_cat.h"

namespace paxledger {
namespace {

constexpr absl::string_view kCausePayload = "paxledger/cause";

}  // namespace

absl::Status WithCause(absl::Status status, Cause cause) {
  // Not a temporary: Clang cannot link that overload of Cord to an Abseil that GCC has built.
  const std::string payload(1, static_cast<char>(cause));
  if (cause != Cause::kNone) status.SetPayload(kCausePayload, absl::Cord(payload));
  return status;
}

Cause CauseOf(const absl::Status& status) {
  const auto payload = status.GetPayload(kCausePayload);
  return payload.has_value() ? static_cast<Cause>((*payload)[0]) : Cause::kNone;
}

absl::Status AsUnavailable(const absl::Status& status) {
  return WithCause(absl::UnavailableError(status.message()), CauseOf(status));
}

absl::Status WithMessage(const absl::Status& status, absl::string_view message) {
  absl::Status reworded(status.code(), message);
  status.ForEachPayload(
      [&reworded](absl::string_view name, const absl::Cord& payload) { reworded.SetPayload(name, payload); });
  return reworded;
}

absl::Status WithContext(absl::string_view context, const absl::Status& status) {
  return WithMessage(status, absl::StrCat(context, ": ", status.message()));
}

}  // namespace paxledger
