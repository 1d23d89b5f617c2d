#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/json/transfer_json.h"
#include "files/payments/posting.h"

/// The transfers that a row of a file becomes.
namespace paxledger {

/// Whether a ledger's business days are those of UTC. Where they are not, a day without a time is sent as a day.
enum class LedgerDays : uint8_t { kOfUtc, kOwn };

/// What all transfers of an import share.
struct ImportTerms {
  std::string_view asset;
  LedgerDays days = LedgerDays::kOfUtc;
  bool advice = false;
};

/// Borrows all. Its amount is 0 where the row has no such part.
TransferFields TransferOf(const files::Payment& payment, files::Part part, std::string_view asset);
/// Appends a JSON object.
void AppendImportedTransfer(std::string* out, const files::Payment& payment, files::Part part,
                            const ImportTerms& terms);

}  // namespace paxledger
