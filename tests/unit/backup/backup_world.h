#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "backup/writer/copier.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/digest.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

inline constexpr char kCluster[] = "0123456789abcdef0123456789abcdef";

/// Objects in memory, with the ways in which a store can fail.
class MemoryStore : public ObjectStore {
 public:
  absl::Status Put(const std::string& name, std::string_view bytes) override {
    ++puts;
    if (!failure.ok()) return failure;
    if (loses_next) {
      loses_next = false;
      return absl::OkStatus();
    }
    objects[name] = std::string(bytes);
    return absl::OkStatus();
  }
  absl::StatusOr<std::string> Get(const std::string& name) override {
    if (!failure.ok()) return failure;
    const auto found = objects.find(name);
    if (found == objects.end()) return absl::NotFoundError(name);
    return found->second;
  }
  absl::StatusOr<std::string> GetStart(const std::string& name, size_t bytes) override {
    absl::StatusOr<std::string> object = Get(name);
    return object.ok() ? object->substr(0, bytes) : object;
  }
  absl::StatusOr<std::vector<StoredObject>> List(const std::string& prefix) override {
    if (!failure.ok()) return failure;
    std::vector<StoredObject> list;
    for (const auto& [name, bytes] : objects) {
      if (absl::StartsWith(name, prefix)) list.push_back({name, bytes.size()});
    }
    return list;
  }
  absl::Status Remove(const std::string& name) override {
    objects.erase(name);
    return failure;
  }

  std::map<std::string, std::string> objects;
  absl::Status failure = absl::OkStatus();
  bool loses_next = false;
  int puts = 0;
};

/// Journals as replicas answer with them.
class FakeCluster : public JournalSource {
 public:
  explicit FakeCluster(size_t shards) : journals(shards) {}

  absl::StatusOr<std::string> ReadPage(ShardId shard, LogIndex from) override {
    ++reads;
    if (!failure.ok()) return failure;
    const std::vector<std::string>& journal = journals[shard.value];
    const uint64_t applied = Applied(shard);
    std::string page;
    ByteWriter out(&page);
    out.U8(1);
    out.U8(0);
    out.Bytes(kCluster);
    out.Bytes("dc1");
    out.Varint(journals.size());
    out.Varint(shard.value);
    out.Varint(applied);
    out.Varint(1'000'000 + applied);
    out.Raw(ChainAt(shard, applied).view());
    out.Raw(Digest{}.view());
    out.Varint(from.value);
    for (uint64_t index = from.value; index <= applied && index < from.value + entries_per_page; ++index) {
      out.Bytes(journal[index - 1]);
      out.Bytes("row");
    }
    return page;
  }
  absl::StatusOr<BooksId> ReadBooks() override { return BooksId{kCluster, 0}; }
  absl::StatusOr<std::string> ReadTreeHeads() override { return std::string("heads"); }
  std::map<ShardId, LogIndex> ReadJournalEnds() override {
    std::map<ShardId, LogIndex> ends;
    for (ShardId shard; failure.ok() && shard.value < journals.size(); ++shard.value)
      ends[shard] = LogIndex{Applied(shard)};
    return ends;
  }
  void TakeAnother() override { ++moves; }
  std::optional<Hearsay> AskAll(ShardId shard, const Mark& last) override {
    if (!has_majority) return std::nullopt;
    const uint64_t size = journals[shard.value].size();
    return Hearsay{size >= last.index.value,
                   size >= last.index.value && ChainAt(shard, last.index.value) == last.chain};
  }

  Digest ChainAt(ShardId shard, uint64_t index) const {
    std::vector<Digest>& chains = chains_[shard.value];
    const std::vector<std::string>& journal = journals[shard.value];
    if (chains.empty()) chains.emplace_back();
    while (chains.size() <= index)
      chains.push_back(Sha256(chains.back().view(), Sha256(journal[chains.size() - 1]).view()));
    return chains[index];
  }
  void GoBack(uint32_t shard, size_t entries) {
    journals[shard].resize(entries);
    chains_.erase(shard);
  }
  void Append(uint32_t shard, size_t count, const std::string& what = "entry ") {
    for (size_t i = 0; i < count; ++i)
      journals[shard].push_back(absl::StrCat(what, shard, ".", journals[shard].size() + 1));
  }

  std::vector<std::vector<std::string>> journals;
  std::vector<uint64_t> seen;  // by shard, how many entries there are by now; empty: all
  uint64_t entries_per_page = 3;
  uint64_t late_by = 0;  // how many entries the replica that answers does not have yet
  bool has_majority = true;
  absl::Status failure = absl::OkStatus();
  int reads = 0;
  int moves = 0;

 private:
  uint64_t Applied(ShardId shard) const {
    const uint64_t there = seen.empty() ? journals[shard.value].size() : seen[shard.value];
    return there - std::min<uint64_t>(there, late_by);
  }

  mutable std::map<uint32_t, std::vector<Digest>> chains_;  // by shard, as far as they were asked for
};

class ManualClock : public Clock {
 public:
  int64_t WallMicros() override { return wall_us.value_or(1'700'000'000'000'000 + now_us); }
  int64_t MonotonicMicros() override { return now_us; }
  int64_t now_us = 1'000'000;
  std::optional<int64_t> wall_us;  // else it goes with `now_us`
};

}  // namespace paxledger::backup
