#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "api/middleware/authentication/admission.h"
#include "base/digest.h"

namespace paxledger {

/// One entry of the access journal.
/// Format:  docs/formats.md#access-journal
struct AccessNote {
  std::string id;      // under which it is written once, however often that is tried
  std::string caller;  // empty: unknown, or several
  std::string json;
};

/// Who writes a note, and when.
struct Noting {
  std::string id;
  std::string_view node;
  int64_t at_us = 0;
};

/// Requests that were refused in one minute.
struct RefusalSum {
  int64_t minute_us = 0;  // when it began
  std::string caller;     // empty: unknown, or several
  std::string route;      // empty: several
  int status = 0;         // 0: several
  uint64_t count = 0;
};

/// `body`: its digest; none is left out.
AccessNote NoteOf(const Call& call, const Digest& body, const Noting& noting);
AccessNote NoteOf(const RefusalSum& sum, const Noting& noting);

/// What others wrote, for a record of bounded size: whole characters of up to `bytes_max`, and a space for each control character.
std::string Clipped(std::string_view text, size_t bytes_max);

}  // namespace paxledger
