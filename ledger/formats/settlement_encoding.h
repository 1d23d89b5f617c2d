#pragma once

#include <vector>

#include "base/bytes.h"
#include "ledger/encoding.h"

/// The bytes of settlements. The readers check every bound, as in ledger/encoding.h.
/// Format:  docs/internals/formats.md#settlements
namespace paxledger {

/// The cut-off and the reserve. They are among the extras of the requested transfer, and so in the digest.
void WriteSettlementTerms(ByteWriter& out, const SettlementTerms& terms);
SettlementTerms ReadSettlementTerms(ByteReader& in);
/// The terms that came with format level 14.
void WritePayoutRules(ByteWriter& out, const SettlementTerms& terms);
void ReadPayoutRules(ByteReader& in, SettlementTerms* terms);

/// The amount and the figures, which follow the requested transfer and are outside the digest.
void WriteSettlementResult(ByteWriter& out, const Transfer& settlement);
/// Turns the requested transfer into the calculated one. Fails if its other fields do not fit a settlement.
void ReadSettlementResult(ByteReader& in, TransferView* settlement);

void WriteSettlementLink(ByteWriter& out, const SettlementLink& link);
SettlementLink ReadSettlementLink(ByteReader& in);
void WriteSettlementFigures(ByteWriter& out, const SettlementFigures& figures);
SettlementFigures ReadSettlementFigures(ByteReader& in);
void WriteFailedSettlements(ByteWriter& out, const std::vector<FailedSettlement>& failed);
std::vector<FailedSettlement> ReadFailedSettlements(ByteReader& in);

}  // namespace paxledger
