#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "audit/fold/books.h"
#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/state/stored_table.h"
#include "audit/report/report.h"

namespace paxledger::audit {

/// The open holds of one shard: each is captured, adjusted, voided or expires while something is held, and in time. Only an
/// advice can capture a hold later, and only what it released.
class OpenHolds {
 public:
  OpenHolds(ShardId shard, Findings& findings, TableCache& cache)
      : findings_(findings), ended_(cache, TablePrefix(StateTable::kEndedHolds, shard.value)) {}

  /// How the transfer that is carried out stands to this shard.
  struct Here {
    bool debit = false;       // its debit account is here, which makes the shard the hold's arbiter
    int64_t voted_at_us = 0;  // when it was judged here
    std::string_view transaction;
    uint32_t asset = 0;
    int64_t committed_at_us = 0;
    bool ignores_expiry = false;
  };
  Moved Open(const Place& place, const Here& here, std::string_view key, const BodyTransfer& transfer,
             Amount amount);
  /// `key`: of the hold. `decided`: what all participants agreed to post; 0: the body says it.
  Moved Change(const Place& place, const Here& here, std::string_view key, const BodyTransfer& transfer,
               Amount decided);
  /// What the open legs of a transaction that is held as one take from an account and give to it.
  struct Flow {
    WideAmount debits;
    WideAmount credits;
    /// By how much that side exceeds the other.
    Amount Net(Side side) const;
  };
  using Flows = std::map<std::string, Flow>;  // by the account's key
  Flows FlowsOf(std::string_view transaction) const;
  bool HasLegOf(std::string_view transaction) const;
  /// When this shard voted on the hold; 0: not known.
  int64_t VotedAt(std::string_view key) const;
  /// Adds the holds whose debit accounts are here, by age.
  /// `only_ledger`: empty for all.
  void Report(const AssetNames& assets, int64_t now_us, std::string_view only_ledger,
              AuditReport* report) const;
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in, uint8_t version);

 private:
  struct Hold {
    uint32_t asset = 0;
    Amount remaining = 0;
    int64_t opened_at_us = 0;
    int64_t expires_at_us = 0;  // where its debit account is here; 0: never
    int64_t voted_at_us = 0;
    bool debit = false;
    std::string debit_account{};  // keys; empty unless it is held as one with others
    std::string credit_account{};
  };
  struct EndedHold {
    Amount uncaptured = 0;

    void Write(ByteWriter& out) const { out.U128(uncaptured); }
    void Read(ByteReader& in) { uncaptured = in.U128(); }
  };
  void CheckLateCapture(const Place& place, const Here& here, std::string_view key,
                        const BodyTransfer& transfer);
  void CheckChange(const Place& place, const Here& here, std::string_view key, const BodyTransfer& transfer,
                   const Hold& hold);

  Findings& findings_;
  std::map<std::string, Hold, std::less<>> open_;
  StoredTable<EndedHold> ended_;  // those whose debit account is here
  bool knows_all_ended_ =
      true;  // false: it continues a checkpoint, which an earlier release may have written
};

}  // namespace paxledger::audit
