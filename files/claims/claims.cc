#include "files/claims/claims.h"

#include <string_view>

namespace paxledger::files {
namespace {

constexpr uint64_t kStoredNumberMax = uint64_t{1} << 40;

template <class Integer>
void WriteOptional(ByteWriter& out, const std::optional<Integer>& value) {
  out.Varint(value.has_value() ? static_cast<uint64_t>(*value) + 1 : 0);
}

template <class Integer>
void ReadOptional(ByteReader& in, std::optional<Integer>* value) {
  if (const uint64_t stored = in.Varint(); stored != 0 && stored <= kStoredNumberMax)
    *value = static_cast<Integer>(stored - 1);
}

}  // namespace

void WriteClaims(ByteWriter& out, const Claims& claims) {
  for (const std::optional<Day>& day : {claims.first_day, claims.last_day}) WriteOptional(out, day);
  for (const std::optional<uint64_t>& number : {claims.number, claims.page}) WriteOptional(out, number);
  for (const std::optional<Number>& balance : {claims.opening, claims.closing})
    out.Bytes(balance.has_value() ? balance->Text(0) : "");
  out.U8(static_cast<uint8_t>(claims.finality));
  out.U8(claims.opens_midway ? 1 : 0);
  out.U8(claims.has_next_page ? 1 : 0);
}

Claims ReadClaims(ByteReader& in) {
  Claims claims;
  for (std::optional<Day>* day : {&claims.first_day, &claims.last_day}) ReadOptional(in, day);
  for (std::optional<uint64_t>* number : {&claims.number, &claims.page}) ReadOptional(in, number);
  for (std::optional<Number>* balance : {&claims.opening, &claims.closing})
    *balance = Number::Parse(in.Bytes());
  claims.finality = static_cast<Finality>(in.U8() % 3);
  claims.opens_midway = in.U8() != 0;
  claims.has_next_page = in.U8() != 0;
  return claims;
}

}  // namespace paxledger::files
