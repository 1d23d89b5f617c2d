#include "txn/read/account_slices.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace paxledger {

Task<absl::StatusOr<std::vector<AccountRow>>> AccountSlices::Next(size_t limit) {
  co_await YieldIfDue(*node_->ports().executor);
  if (!node_->Hosts(shard_)) co_return absl::UnavailableError("the shard moved to another node meanwhile");
  limit = std::min(limit, kSliceAccounts);
  std::vector<AccountRow> rows =
      node_->machine(shard_).ListAccounts(range_.ledger, range_.prefix, range_.after, limit);
  has_more_ = rows.size() == limit;
  if (!rows.empty()) range_.after = rows.back().key.id;
  co_return rows;
}

Task<absl::StatusOr<std::vector<AccountRow>>> MergeAccounts(NodeContext& node, std::vector<ShardId> shards,
                                                            AccountSlices::Range range, size_t limit) {
  struct Source {
    AccountSlices slices;
    std::vector<AccountRow> rows{};
    size_t next = 0;
  };
  // By the id of their next account. One that has to read more comes first.
  std::multimap<std::string_view, Source> sources;
  for (const ShardId shard : shards) sources.emplace("", Source{{node, shard, range}});
  std::vector<AccountRow> merged;
  while (merged.size() < limit && !sources.empty()) {
    const size_t wanted = limit - merged.size();
    const size_t share = std::min(wanted, (2 * wanted / sources.size()) + 1);
    auto first = sources.extract(sources.begin());
    Source& source = first.mapped();
    if (source.next < source.rows.size()) {
      merged.push_back(std::move(source.rows[source.next++]));
    } else {
      if (!source.slices.has_more()) continue;
      absl::StatusOr<std::vector<AccountRow>> rows = co_await source.slices.Next(share);
      if (!rows.ok()) co_return rows.status();
      source.rows = *std::move(rows);
      source.next = 0;
      if (source.slices.has_more()) merged.reserve(limit);
    }
    first.key() = source.next < source.rows.size() ? source.rows[source.next].key.id : std::string_view();
    sources.insert(std::move(first));
  }
  co_return merged;
}

}  // namespace paxledger
