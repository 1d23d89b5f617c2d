#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/state/stored_table.h"
#include "base/wide_amount.h"

namespace paxledger::audit {

/// Checks what a declared order promises its customer (orders.md rule 14): a request moves exactly its `amount`, a refund never charges the
/// customer, and refunds stay within what the customer paid. The legs of an order are on several shards, so it follows them all.
class DeclaredOrders {
 public:
  DeclaredOrders(Findings& findings, TableCache& cache)
      : findings_(findings), rows_(cache, TablePrefix(StateTable::kDeclaredOrders, 0)) {}

  /// For each shard that posts a transaction, of which only the first counts. `key` is its ledger key.
  /// `has_voted` says whether a shard's journal has been read up to its vote on the transaction.
  void Add(const Place& place, const std::string& key, const Body& body,
           absl::FunctionRef<bool(uint64_t)> has_voted);

 private:
  /// Of an order, or of a transaction that follows it.
  struct Row {
    std::string order;  // its ledger key
    /// Of the order: what the customer has paid and not got back. Of a pending refund: what it still holds for the customer.
    WideAmount open;
    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };

  void CheckAmount(const Place& place, const std::string& key, const Body& body, const WideAmount& net);
  void CheckRefund(const Place& place, const std::string& key, const Body& body, const WideAmount& net,
                   const WideAmount& open, absl::FunctionRef<bool(uint64_t)> has_voted);

  Findings& findings_;
  StoredTable<Row> rows_;
};

}  // namespace paxledger::audit
