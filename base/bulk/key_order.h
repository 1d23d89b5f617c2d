#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace paxledger {

/// The positions of `keys` in bytewise order; equal keys keep their order. Row keys share long prefixes and are scattered in memory, so this
/// compares eight bytes at a time as numbers, and reads each key only a few times.
std::vector<uint32_t> KeyOrder(std::span<const std::string_view> keys);

}  // namespace paxledger
