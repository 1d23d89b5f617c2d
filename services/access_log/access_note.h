#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/digest.h"

namespace paxledger {

/// One entry of the access journal.
/// Format:  docs/internals/formats.md#access-journal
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

/// What the journal keeps of a request. It borrows from that request.
struct LoggedRequest {
  std::string_view caller;
  std::string_view person;
  std::string_view method;
  std::string_view route;
  std::string_view ledger;
  std::string_view target;
  std::string query;
  std::string_view request_id;
  Digest body;                   // none is left out
  std::string transaction_id{};  // that the request would book; a valid id, or empty
  std::string_view client_address{};
};

AccessNote NoteOf(const LoggedRequest& request, const Noting& noting);
AccessNote NoteOf(const RefusalSum& sum, const Noting& noting);

}  // namespace paxledger
