#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "audit/fold/books.h"
#include "audit/fold/journal_format.h"
#include "audit/report/report.h"

namespace paxledger::audit {

/// What moved, counted once: where it was debited.
class FlowBook {
 public:
  static constexpr size_t kLargestOfAsset = 10;
  static constexpr size_t kForcedKept = 1000;

  struct Movement {
    uint32_t asset = 0;
    Amount amount = 0;
    int64_t committed_at_us = 0;
    std::string_view ledger;
    std::string_view id;
    std::string_view debit_account;
    std::string_view credit_account;
    std::string_view reference;
  };
  void Add(const Movement& movement);
  void AddForced(const Movement& movement);
  void AddAdvice(const Movement& movement);
  void Report(const AssetNames& assets, AuditReport* report) const;
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);
  /// Of the largest transfers that `Write` wrote, and `Read` has read.
  void WriteReferences(ByteWriter& out) const;
  void ReadReferences(ByteReader& in);
  void WriteForced(ByteWriter& out) const;
  void ReadForced(ByteReader& in, size_t assets);
  /// What the sums have above 128 bits. Nothing is written if no sum is that large.
  void WriteCarries(ByteWriter& out) const;
  void ReadCarries(ByteReader& in);

 private:
  struct Flow {
    uint64_t transfers = 0;
    WideAmount amount;
  };
  std::map<std::pair<uint32_t, int64_t>, Flow> flows_;     // by asset and hour
  std::vector<std::vector<LargeTransfer>> largest_;        // by asset, largest first
  std::deque<std::pair<uint32_t, LargeTransfer>> forced_;  // the newest, each with its asset
  uint64_t forced_total_ = 0;
  uint64_t advice_total_ = 0;
};

/// The figures that the report of one ledger needs from all of its history.
struct LedgerFacts {
  FlowBook flows;
  std::map<ShardId, uint64_t> transfers;

  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);
};

}  // namespace paxledger::audit
