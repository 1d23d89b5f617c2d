#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "ledger/account.h"
#include "ledger/limits.h"
#include "ledger/transaction_batch.h"
#include "ledger/transfer.h"

namespace paxledger {

struct ConditionView {
  std::string_view account;
  BalanceKind figure = BalanceKind::kAvailable;
  Comparison comparison = Comparison::kAtLeast;
  Amount amount = 0;
};

/// A transfer that points into the bytes it was decoded from. Fields as in `Transfer`.
struct TransferView {
  std::string_view id;  // empty: the derived one, see DerivedTransferId
  std::string_view debit_account;
  std::string_view credit_account;
  Amount amount = 0;
  std::string_view asset;
  int64_t effective_at_us = 0;
  std::string_view code;
  std::string_view reference;
  std::string_view metadata;
  TransferKind kind = TransferKind::kMove;
  AmountMode amount_mode = AmountMode::kExact;
  bool keeps_rest = false;
  int64_t timeout_us = 0;
  std::string_view of;
  std::string_view debit_ledger;
  std::string_view credit_ledger;
  std::vector<ConditionView> conditions;
  Boxed<TransferExtras> extras{};
};

/// The ledgers of its accounts; `own` is the transaction's.
inline std::string_view DebitLedger(const TransferView& t, std::string_view own) {
  return t.debit_ledger.empty() ? own : t.debit_ledger;
}
inline std::string_view CreditLedger(const TransferView& t, std::string_view own) {
  return t.credit_ledger.empty() ? own : t.credit_ledger;
}

/// A transaction that points into the bytes it was decoded from.
struct TransactionView {
  std::string_view ledger;
  std::string_view id;
  std::vector<TransferView> transfers;
  Boxed<Derivation> derived{};
  Boxed<Submission> submission{};

  Transaction Own() const;
};

/// The id of transfer `index` (from 0) in a transaction of `count`: the transaction's own where there is one,
/// else
/// "{transaction}~{index}".
std::string DerivedTransferId(std::string_view transaction_id, size_t index, size_t count);

/// One length byte and as many little-endian bytes, the last of them not zero: most amounts take four bytes,
/// not sixteen.
void WriteAmount(ByteWriter& out, Amount amount);
Amount ReadAmount(ByteReader& in);

/// A ledger, account or transaction id: 1..64 bytes, none a space or a control character, so that keys may
/// use those.
std::string_view ReadId(ByteReader& in);
/// The same for a ledger, of which the books may have a longer name than clients give it: up to limits::kLedgerBytesMax.
std::string_view ReadLedger(ByteReader& in);
/// The same for a transaction: up to limits::kTransactionIdBytesMax, since the cluster makes some itself.
std::string_view ReadTransactionId(ByteReader& in);

/// Each of these has one encoding per value. The readers check every bound (ledger/limits.h); what breaks one
/// makes `in.ok()` false.
/// Format:  docs/formats.md#canonical-encoding
void WriteAccountSpec(ByteWriter& out, const AccountSpec& spec);
AccountSpec ReadAccountSpec(ByteReader& in);
void WriteAccount(ByteWriter& out, const Account& account);
Account ReadAccount(ByteReader& in);
void WriteTransaction(ByteWriter& out, const Transaction& transaction);
/// The two parts of that encoding, which a command keeps apart.
void WriteSubmission(ByteWriter& out, const Submission& submission);
Submission ReadSubmission(ByteReader& in);
void WriteWithoutSubmission(ByteWriter& out, TransactionRef body);
/// The part of that encoding that the digest covers: no submission, and only the request of a derived transaction or a settlement.
void WriteDigestInput(ByteWriter& out, TransactionRef body);
/// Reuses the room of `view`.
void ReadTransaction(ByteReader& in, TransactionView* view);

/// `ledger`, a zero byte, `id`: how keys are hashed and stored.
void AppendLedgerKey(std::string* out, std::string_view ledger, std::string_view id);
LedgerKey SplitLedgerKey(std::string_view key);
inline std::string_view LedgerOfKey(std::string_view key) { return key.substr(0, key.find('\0')); }

}  // namespace paxledger
