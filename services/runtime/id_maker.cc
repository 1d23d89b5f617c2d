#include "services/runtime/id_maker.h"

#include "base/text/fields.h"

namespace paxledger {

std::string IdMaker::Uuid7(int64_t wall_us) {
  const auto ms = static_cast<uint64_t>(wall_us / 1000);
  const uint64_t high = (ms << 16) | 0x7000 | (random_.Next() & 0x0FFF);
  const uint64_t low = (uint64_t{1} << 63) | (random_.Next() >> 2);
  std::string id;
  AppendHex(&id, high >> 32, 8);
  id.push_back('-');
  AppendHex(&id, (high >> 16) & 0xFFFF, 4);
  id.push_back('-');
  AppendHex(&id, high & 0xFFFF, 4);
  id.push_back('-');
  AppendHex(&id, low >> 48, 4);
  id.push_back('-');
  AppendHex(&id, low & 0xFFFF'FFFF'FFFF, 12);
  return id;
}

std::string IdMaker::RequestId() {
  std::string id;
  AppendHex(&id, random_.Next(), 16);
  return id;
}

}  // namespace paxledger
