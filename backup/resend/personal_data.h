#pragma once

#include <string>

#include "absl/strings/str_cat.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/requests.h"

namespace paxledger::backup {

/// Money is booked also where the person was forgotten since, or the new cluster keeps no keys.
inline bool RefusesSubject(const ClientAnswer& answer) {
  const std::string code = ProblemCode(answer.body);
  return code == "subject_forgotten" || code == "no_key_store";
}

inline std::string SealedNote(const std::string& what) {
  return absl::StrCat(
      what, ": it is in the ledger without its personal data, which is encrypted and cannot be resent");
}

}  // namespace paxledger::backup
