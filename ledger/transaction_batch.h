#pragma once

#include <cstddef>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ledger/transfer.h"

namespace paxledger {

/// A transaction whose ledger may have another name than `fields.ledger`. Borrows both.
struct TransactionRef {
  // NOLINTNEXTLINE(google-explicit-constructor) it stands for the transaction
  TransactionRef(const Transaction& transaction) : ledger(transaction.ledger), fields(transaction) {}
  TransactionRef(std::string_view name, const Transaction& transaction) : ledger(name), fields(transaction) {}

  Transaction Own() const {
    Transaction owned = fields;
    owned.ledger = ledger;
    return owned;
  }
  /// The ledger of an account, where `named` is what its transfer says.
  std::string_view LedgerOf(const std::string& named) const { return named.empty() ? ledger : named; }
  LedgerKey DebitKey(const Transfer& transfer) const {
    return {std::string(LedgerOf(transfer.debit_ledger)), transfer.debit_account};
  }
  LedgerKey CreditKey(const Transfer& transfer) const {
    return {std::string(LedgerOf(transfer.credit_ledger)), transfer.credit_account};
  }

  std::string_view ledger;
  const Transaction& fields;
};

/// The transactions of one request. Copies share them, and nobody changes them, so an API thread and the event loop can both read them.
class TransactionBatch {
 public:
  // NOLINTBEGIN(google-explicit-constructor) it stands for its transactions
  TransactionBatch(std::vector<Transaction> items = {})
      : items_(std::make_shared<const std::vector<Transaction>>(std::move(items))) {}
  TransactionBatch(std::initializer_list<Transaction> items) : TransactionBatch(std::vector(items)) {}
  // NOLINTEND(google-explicit-constructor)

  static TransactionBatch Of(Transaction only) {
    std::vector<Transaction> items;
    items.push_back(std::move(only));
    return items;
  }

  size_t size() const { return items_->size(); }
  bool empty() const { return items_->empty(); }
  TransactionRef operator[](size_t item) const {
    const Transaction& fields = (*items_)[item];
    return {ledger_.empty() ? fields.ledger : ledger_, fields};
  }
  /// As they were given, without the effect of `RenameLedger`.
  const std::vector<Transaction>& items() const { return *items_; }
  std::vector<Transaction> Own() const {
    std::vector<Transaction> owned;
    owned.reserve(size());
    for (size_t item = 0; item < size(); ++item) owned.push_back((*this)[item].Own());
    return owned;
  }
  /// From now on, this copy has all transactions in the ledger of that name.
  void RenameLedger(std::string ledger) { ledger_ = std::move(ledger); }

 private:
  std::shared_ptr<const std::vector<Transaction>> items_;
  std::string ledger_;  // empty: each has its own
};

}  // namespace paxledger
