#pragma once

#include <boost/json.hpp>
#include <string>
#include <string_view>

namespace paxledger {

/// Writes the ids in an item of a list or an event as the user must read them: an id of another ledger than --ledger is LEDGER/ID.
/// Borrows: the item.
class QualifiedIds {
 public:
  /// `viewed`: the ledger that is listed.
  QualifiedIds(const boost::json::object& item, std::string viewed);
  /// For an object inside the item, which belongs to the item's ledger unless it names its own.
  QualifiedIds Of(const boost::json::object& part) const;

  /// The id in member `name`, which belongs to the item's `ledger`.
  std::string Id(std::string_view name) const;
  /// The account of a transfer or a notice. It belongs to the ledger in member `ledger_name`, or else to the viewed ledger.
  std::string Account(std::string_view name, std::string_view ledger_name) const;
  std::string Debit() const { return Account("debit_account", "debit_ledger"); }
  std::string Credit() const { return Account("credit_account", "credit_ledger"); }
  /// Of a statement line or a hold.
  std::string Counterpart() const;
  /// What a transfer or transaction did and what it follows, as in "void of h1" or "hold". Empty for a plain payment.
  std::string Kind() const;

 private:
  std::string In(const std::string& ledger, std::string_view name) const;

  const boost::json::object& item_;
  std::string viewed_;
  std::string owner_;  // empty: the viewed ledger
};

/// True for a void or an expiry. Its `amount` of 0 does not say how much it released, so it is not shown.
bool MovesNothing(const boost::json::object& transfer);

}  // namespace paxledger
