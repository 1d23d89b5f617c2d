#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/random.h"

namespace paxledger::sim {

/// An order of one to three sellers. The name of a leg that belongs to one seller ends in that seller's account, as `fee_a` does.
struct ShopOrder {
  struct Rated {
    std::string name;
    std::vector<std::string> of;
    int64_t numerator = 0;
    int64_t denominator = 1;
  };
  bool is_declared = false;
  bool is_held = false;
  bool has_clearing = false;
  bool has_other_payers = false;  // the platform pays a leg that can exceed what it earns
  std::string fields;             // of the request, after its id
  std::vector<std::string> sellers;
  std::map<std::string, int64_t> items;
  std::vector<std::string> fees;  // shares that a refund may keep
  std::vector<Rated> rated;       // shares that must stay at their rate
};

enum class ShopSources : uint8_t { kNever, kSometimes };
ShopOrder DrawShopOrder(Random& random, ShopSources sources);

/// `["a","b"]`
std::string JsonNames(const std::vector<std::string>& names);

}  // namespace paxledger::sim
