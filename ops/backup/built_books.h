#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/fold/auditor.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/merkle.h"
#include "base/strong_id.h"

namespace paxledger::backup {

class BookBuilder;

/// All shards of some books, made anew from their journals to be read here: what the tools need of a BookBuilder.
/// Owns:    a database in `folder`.
/// Threads: one.
class BuiltBooks {
 public:
  struct Options {
    std::string folder;  // not there yet
    std::string cluster_id;
    uint32_t shards = 0;
    std::string books;        // id of the cluster in which they began
    size_t memory_bytes = 0;  // for caches
  };
  /// Errors: as of BookBuilder::Open
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<BuiltBooks>> Open(Options options);
  ~BuiltBooks();
  BuiltBooks(const BuiltBooks&) = delete;
  BuiltBooks& operator=(const BuiltBooks&) = delete;

  /// See BookBuilder.
  [[nodiscard]] absl::Status Add(ShardId shard, std::string_view value);
  void Finish();

  LogIndex applied(ShardId shard) const;
  Digest StateOf(ShardId shard) const;
  /// Of the transfers that debit accounts of the shard (docs/proofs.md).
  /// Errors: kDataLoss  a row is damaged
  absl::StatusOr<merkle::Tree> TreeOf(ShardId shard) const;
  /// As a data centre answers auditors. After `Finish`.
  absl::StatusOr<std::string> ReadPage(const audit::PageWish& wish) const;

  struct AccountLine {
    std::string id;
    std::string asset;
    Uint128 debits_posted = 0;
    Uint128 credits_posted = 0;
    Uint128 debits_pending = 0;
    Uint128 credits_pending = 0;
  };
  /// By id. `ledger`: as clients call it.
  std::vector<AccountLine> AccountsOf(std::string_view ledger) const;

 private:
  BuiltBooks(Options options, std::unique_ptr<BookBuilder> builder);
  Options options_;
  std::unique_ptr<BookBuilder> builder_;
};

}  // namespace paxledger::backup
