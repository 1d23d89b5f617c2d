#include "txn/write/body_reader.h"

#include <utility>

#include "base/mark.h"

namespace paxledger {

BodyReader::BodyReader(NodeContext& node, ShardId shard)
    : node_(node),
      shard_(shard),
      lookup_([&node, shard](LogIndex index) { return node.replica().ReadEntry(shard, index); }) {}

absl::StatusOr<const TransactionView*> BodyReader::Read(LogIndex index, uint32_t command) {
  const absl::StatusOr<const CommandView*> found = lookup_.FindBody(index, command);
  if (absl::IsNotFound(found.status()))
    return absl::UnavailableError("this data centre does not have that older part of the journal");
  if (!found.ok()) return found.status();
  return &(*found)->body;
}

Task<absl::Status> BodyReader::Fetch(LogIndex index, Deadline deadline) {
  Mark("feeds.body_fetched");
  absl::StatusOr<SharedBytes> value = co_await node_.replica().FetchEntry(shard_, index, deadline);
  co_return lookup_.Add(index, std::move(value)).status();
}

}  // namespace paxledger
