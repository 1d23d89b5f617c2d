// The commands of the archive, and the index, blocks and key file of its segments.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/check.h"
#include "object_store/failing_store.h"
#include "txn/segments/segment_format.h"

namespace {

struct StoreOfOneObject : paxledger::FailingStore {
  explicit StoreOfOneObject(std::string bytes)
      : FailingStore(absl::NotFoundError("")), object(std::move(bytes)) {}
  absl::StatusOr<std::string> Get(const std::string& /*name*/) override { return object; }
  std::string object;
};

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  if (const std::optional<ArchiveCommand> command = DecodeArchiveCommand(bytes))
    Check(EncodeArchiveCommand(*command) == bytes, "a command has one encoding");
  ParseArchiveKeys(bytes).IgnoreError();

  const ArchiveKeys keys = {std::string(32, 'k')};
  SegmentRows rows;
  if (ParseHistoryRows(bytes).ok()) RowsOf(rows, Series::kEvents) = bytes;
  SegmentRecord segment;
  const std::string object = EncodeSegment(rows, {keys[0], 16, 0}, &segment);
  const absl::StatusOr<SegmentIndex> own =
      DecodeSegmentIndex(object.substr(0, segment.index_bytes), segment, keys);
  Check(own.ok(), "an index that was written can be read");
  std::string read;
  for (size_t i = 0; i < own->blocks.size(); ++i) {
    const SegmentIndex::Block& place = own->blocks[i];
    read += DecodeSegmentBlock(*own, i, object.substr(place.offset, place.stored_bytes)).value()->bytes;
  }
  Check(read == RowsOf(rows, Series::kEvents), "a segment gives back its rows");
  StoreOfOneObject store(object);
  Check(FetchNamedSegment(store, segment.name.hex(), keys).value() == rows,
        "an object can be read without its record");

  // With a valid beginning and a matching name, so that the list of blocks is parsed.
  constexpr size_t kFixedBytes = 60;
  const std::string index = object.substr(0, kFixedBytes) + std::string(bytes);
  segment.name = Sha256(index);
  store.object = index;
  FetchNamedSegment(store, segment.name.hex(), keys).IgnoreError();
  segment.bytes = 2 * index.size();
  const absl::StatusOr<SegmentIndex> forged = DecodeSegmentIndex(index, segment, keys);
  if (forged.ok() && !forged->blocks.empty()) DecodeSegmentBlock(*forged, 0, index).IgnoreError();
  return 0;
}
