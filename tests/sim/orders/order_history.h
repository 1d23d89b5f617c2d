#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tests/sim/orders/order_clients.h"

namespace paxledger::sim {

/// A request about an order, and what it must do if it is booked.
struct OrderStep {
  enum class Kind : uint8_t {
    kHold,
    kCapture,
    kVoid,
    kAdjust,
    kRefund,
    kRestore,    // the void of a pending refund, or the refund of a refund
    kOther,      // it changes none of the order's totals
    kForbidden,  // it must never be booked
  };
  Kind kind = Kind::kOther;
  std::string id;
  OrderRequest request;
  int64_t amount = 0;  // of the order's total; 0: all that is held or left
  bool keeps_rest = false;
  int64_t expected = -1;
  bool over_refund = false;
};

/// A figure of a JSON object, found by the names of the members that lead to it. An array stands for its first item. 0: it has none.
int64_t FigureOf(const std::string& json, const std::vector<std::string_view>& path);
bool IsBooked(const OrderStep& step);
std::string LegThatCredits(const OrderStep& step, std::string_view account);
/// What the accounts of the buyer paid or got back by a booked step.
int64_t BuyersAmount(const OrderStep& step);

/// Checks that the responses are those of the booked steps in the order of their commits, and that `order`, as it is read afterwards,
/// has the resulting totals. Nothing of it may be held any more.
void CheckOrder(const std::vector<const OrderStep*>& steps, const std::string& order);
/// Adds what a booked step moved to the accounts' balances.
void AddPostings(const OrderStep& step, std::map<std::string, int64_t>* balances);

}  // namespace paxledger::sim
