#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tests/unit/audit/audit_world.h"

namespace paxledger {

/// Changes the commands of all journals. What the replicas say that those did stays the same.
inline void RewriteCommands(AuditedBooks* books, const std::function<void(TxnCommand&)>& edit) {
  for (AuditedBooks::Book& book : books->books) {
    for (AuditedBooks::Entry& entry : book.entries) {
      const absl::StatusOr<Envelope> envelope = DecodeEnvelope(entry.value);
      ASSERT_TRUE(envelope.ok());
      std::vector<std::string> encoded;
      for (const auto& written : envelope->commands) {
        if (written.machine == MachineId::kNoop) continue;  // names the level
        absl::StatusOr<TxnCommand> command = DecodeTxnCommand(written.bytes);
        ASSERT_TRUE(command.ok());
        edit(*command);
        encoded.push_back(EncodeCommand(MachineId::kTxn, EncodeTxnCommand(*command)));
      }
      const std::vector<std::string_view> views(encoded.begin(), encoded.end());
      entry.value = EncodeEnvelope(Owner{}, envelope->stamp_us, views, {}, envelope->level);
    }
  }
  books->Rehash();
}

/// The journals have each of `forged` in the place of the transaction of its id.
inline AuditedBooks ForgedBooks(const World& world, const std::vector<Transaction>& forged) {
  AuditedBooks books(world.shards);
  const auto replace = [&forged](auto& command) {
    if constexpr (requires { command.of; }) {
      for (const Transaction& body : forged) {
        if (command.of.key.id != body.id) continue;
        command.of = TryOf(body);
        if constexpr (requires { command.body; }) command.body = body;
      }
    }
  };
  RewriteCommands(&books, [&](TxnCommand& command) { std::visit(replace, command); });
  return books;
}

}  // namespace paxledger
