#include "backup/copy/copy_position.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "base/digest.h"

namespace paxledger::backup {

namespace {
constexpr uint8_t kPositionVersion = 1;
}

std::string EncodeCopyPosition(const CopyPosition& position) {
  std::string bytes;
  ByteWriter out(&bytes);
  const Cut end = position.end.value_or(Cut{});
  out.U8(kPositionVersion);
  out.Bytes(position.copy_id);
  out.I64(position.sent_until_us);
  out.U8(position.is_compared ? 1 : 0);
  out.U8(position.was_partial ? 1 : 0);
  out.Bytes(position.end_as_given);
  out.I64(end.at_us);
  out.Varint(end.shards.size());
  for (const Mark& mark : end.shards) {
    out.Varint(mark.index.value);
    out.Raw(mark.chain.view());
    out.Raw(mark.chain_before.view());
    out.I64(mark.clock_us);
  }
  const Digest checksum = Sha256(bytes);
  return bytes.append(checksum.view());
}

absl::StatusOr<CopyPosition> DecodeCopyPosition(std::string_view bytes) {
  absl::Status damaged = absl::DataLossError("it is damaged, or was written by a newer release");
  const size_t size = bytes.size() - std::min(bytes.size(), sizeof(Digest));
  ByteReader in(bytes.substr(0, size));
  if (in.U8() != kPositionVersion) return damaged;
  CopyPosition position{std::string(in.Bytes()), in.I64()};
  position.is_compared = in.U8() != 0;
  position.was_partial = in.U8() != 0;
  position.end_as_given = in.Bytes();
  Cut end{{}, in.I64()};
  const auto read_digest = [&in] {
    const std::string_view raw = in.Raw(sizeof(Digest));
    return in.ok() ? Digest::FromRaw(raw) : Digest{};
  };
  for (uint64_t count = in.Varint(); count > 0 && in.ok(); --count)
    end.shards.push_back({LogIndex{in.Varint()}, read_digest(), read_digest(), in.I64()});
  if (!in.AtEnd() || Sha256(bytes.substr(0, size)).view() != bytes.substr(size)) return damaged;
  if (!end.shards.empty()) position.end = std::move(end);
  return position;
}

}  // namespace paxledger::backup
