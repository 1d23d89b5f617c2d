// Blocks, run descriptions and pages of the id store, as a damaged disk or a peer's snapshot may hold them.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/check.h"
#include "txn/shard/id_store/id_store_check.h"
#include "txn/shard/state/history_layout.h"

namespace paxledger {
namespace {

void RewriteBlock(std::string_view bytes) {
  IdBlockWriter copy;
  for (IdBlockReader original(bytes); original.Next();)
    copy.Add(original.key(), original.now(), original.before());
  IdBlockReader again(copy.bytes());
  for (IdBlockReader original(bytes); original.Next();) {
    Check(again.Next() && again.key() == original.key() && again.now() == original.now() &&
              again.before() == original.before(),
          "a block loses nothing");
  }
  MultisetDigest digest;
  IdStoreCheck({.blocks = 1}).AddBlock(std::string(sizeof(uint64_t), '\0'), bytes, &digest).IgnoreError();
}

void ReadPage(std::string_view bytes) {
  ByteReader in(bytes);
  const IdRun run = IdRun::Decode(in.Bytes()).value_or(IdRun{0, {2, 9}, 5000, 7, 0});
  const uint32_t page = in.U8();
  std::vector<IdPointer> pointers;
  if (!run.ReadPage(page, in.Raw(in.remaining()), &pointers).ok()) return;
  for (const IdPointer& pointer : pointers) {
    Check(run.PageOf(pointer.fingerprint) == page &&
              IdPartition::Of(pointer.fingerprint, run.partition.depth) == run.partition,
          "a lookup finds each pointer of a valid page");
  }
}

void ReadLayout(std::string_view bytes) {
  ByteReader in(bytes);
  Conversion conversion = HistoryLayout::Read(in).conversion;
  for (int ranges = 0; in.ok() && !conversion.done(); conversion.Advance({}))
    Check(++ranges <= 3, "a conversion ends");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  paxledger::RewriteBlock(input);
  paxledger::ReadPage(input);
  paxledger::ReadLayout(input);
  return 0;
}
