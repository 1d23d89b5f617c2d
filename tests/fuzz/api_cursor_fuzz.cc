// Cursors and tokens, which clients send back: whatever they hold, what is read is within its bounds and can be written.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/strings/escaping.h"
#include "api/v1/requests/cursors.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"
#include "txn/write/recovery_token.h"

namespace paxledger {
namespace {

/// As the encoder ends them, or nearly all inputs would be turned away at the checksum.
std::string Sealed(std::string bytes) {
  ByteWriter(&bytes).U32(static_cast<uint32_t>(Checksum64(bytes)));
  return absl::WebSafeBase64Escape(bytes);
}

void DecodeAll(std::string_view text) {
  if (std::optional<StatementCursor> cursor = DecodeStatementCursor(text))
    Check(DecodeStatementCursor(EncodeStatementCursor(*cursor)).has_value(), "a cursor is read again");
  if (std::optional<EventsCursor> cursor = DecodeEventsCursor(text))
    Check(DecodeEventsCursor(EncodeEventsCursor(*cursor)).has_value(), "a cursor is read again");
  if (std::optional<TransferListRequest> cursor = DecodeTransfersCursor(text))
    Check(DecodeTransfersCursor(EncodeTransfersCursor(*cursor)).has_value(), "a cursor is read again");
  if (absl::StatusOr<RecoveryToken> token = DecodeRecoveryToken(text); token.ok())
    (void)EncodeTxnCommand(ResolveCommand{token->of, token->participants});
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  paxledger::DecodeAll(input);
  paxledger::DecodeAll(paxledger::Sealed(std::string(input)));
  return 0;
}
