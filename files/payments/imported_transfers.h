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

/// Whether the row needs a time that is not in the plain form. Release 0.10.0 booked such rows without their time, so an importer
/// should first try the row after `DropTime`: if that transfer exists, it is this row.
bool NeedsOtherTime(const files::Payment& payment, LedgerDays days);
void DropTime(files::Payment* payment);
/// Drops a time in another form that is not needed, and rejects the row if a time that is needed cannot be read.
void SettleTime(files::Payment* payment, LedgerDays days);

/// Borrows all. Its amount is 0 where the row has no such part.
TransferFields TransferOf(const files::Payment& payment, files::Part part, std::string_view asset);
/// Appends a JSON object.
void AppendImportedTransfer(std::string* out, const files::Payment& payment, files::Part part,
                            const ImportTerms& terms);

}  // namespace paxledger
