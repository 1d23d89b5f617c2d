#pragma once

#include "base/bytes.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/transfer.h"

/// What level 5 added to transfers and accounts, as encoding.h has the rest: one encoding per value, and every bound checked.
/// Format:  docs/internals/formats.md#canonical-encoding
namespace paxledger {

/// Whether any field is set that needs level 8.
bool HasOrderFields(const TransferExtras& extras);

void WriteTransferExtras(ByteWriter& out, const TransferExtras& extras);
TransferExtras ReadTransferExtras(ByteReader& in);
void WriteAccountExtras(ByteWriter& out, const AccountExtras& extras);
AccountExtras ReadAccountExtras(ByteReader& in);
void WriteSpendingWindows(ByteWriter& out, const SpendingWindows& windows);
SpendingWindows ReadSpendingWindows(ByteReader& in);
void WriteSpendingOrigin(ByteWriter& out, const SpendingOrigin& base);
SpendingOrigin ReadSpendingOrigin(ByteReader& in);

}  // namespace paxledger
