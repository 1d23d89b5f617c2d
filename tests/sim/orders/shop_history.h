#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/random.h"

/// Random orders of a marketplace, random requests on them, and the promises of orders.md rules 14 and 15. It knows only the API.
namespace paxledger::sim {

struct ShopRequest {
  std::string path;  // below the ledger
  std::string body;
};

struct ShopResponse {
  struct Leg {
    std::string id;
    std::string name;
    std::string debit;
    std::string credit;
    int64_t amount = 0;  // that it moves or holds
  };
  int status = 0;
  std::string problem{};  // for people
  std::vector<Leg> legs{};
};

/// A ledger whose accounts have no limits, and in which `goodwill` may pay refunds.
class Shop {
 public:
  static constexpr const char* kAccounts[] = {"buyer", "wallet", "via",   "a",   "b",       "c",
                                              "fees",  "tax",    "promo", "psp", "courier", "goodwill"};

  virtual ~Shop() = default;
  /// They run at the same time.
  virtual std::vector<ShopResponse> Send(const std::vector<ShopRequest>& requests) = 0;
  virtual bool has_sources() const = 0;
};

struct ShopCounts {
  int64_t requests = 0;
  int64_t booked = 0;
  std::map<std::string, int64_t> balances{};  // that the responses add up to
};

/// Plays one order with the id `id` until all of it is refunded. If a promise is broken, it prints the history and stops the process.
void PlayShopOrder(Shop& shop, Random& random, const std::string& id, ShopCounts* counts);

}  // namespace paxledger::sim
