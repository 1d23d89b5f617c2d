#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/strings/cord.h"
#include "absl/strings/str_split.h"
#include "base/status/cause.h"
#include "files/cells/text.h"

namespace paxledger::files {

inline constexpr absl::string_view kAskedOptionsPayload = "paxledger/asked-options";

/// The options that can answer a question, without their dashes, so that a form need not look for them in its message.
inline std::vector<std::string> AskedOptions(const absl::Status& question) {
  return absl::StrSplit(std::string(question.GetPayload(kAskedOptionsPayload).value_or(absl::Cord())), ' ',
                        absl::SkipEmpty());
}

/// Adds to them. `options` are separated by spaces.
inline absl::Status AlsoAsk(std::string_view options, absl::Status question) {
  absl::Cord asked = question.GetPayload(kAskedOptionsPayload).value_or(absl::Cord());
  asked.Append(absl::string_view(Cat(" ", options)));
  question.SetPayload(kAskedOptionsPayload, asked);
  return question;
}

template <class... Parts>
absl::Status AskFor(std::string_view options, const Parts&... parts) {
  return AlsoAsk(options, Question(parts...));
}

/// A question about the value of an option. The parts follow its flag.
template <class... Parts>
absl::Status WrongOption(std::string_view option, const Parts&... parts) {
  return WithCause(AskFor(option, "--", option, parts...), Cause::kWrongOption);
}

}  // namespace paxledger::files
