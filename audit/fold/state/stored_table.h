#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "audit/fold/state/row_store.h"
#include "base/bytes.h"

namespace paxledger::audit {

/// Bounds the memory of all tables of one audit together.
class TableCache {
 public:
  explicit TableCache(RowStore& rows) : rows_(rows) {}
  RowStore& rows() { return rows_; }

  /// Both invalidate all pointers into the tables.
  void Flush() {
    for (const std::function<void()>& flush : tables_) flush();
  }
  void FlushIfFull() {
    if (cached_ > kRowsMax) Flush();
  }

 private:
  template <class Value>
  friend class StoredTable;
  static constexpr size_t kRowsMax = 65'536;

  RowStore& rows_;
  std::vector<std::function<void()>> tables_;
  size_t cached_ = 0;
};

inline std::string TablePrefix(StateTable table, uint32_t number) {
  std::string prefix(1, static_cast<char>(table));
  AppendBigEndian32(&prefix, number);
  return prefix;
}

/// A sorted map in a RowStore, behind a write-back cache. `Value` has `Write(ByteWriter&)` and `Read(ByteReader&)`.
/// Pointers and references are valid until the next `Scan`, or the next flush of the cache.
template <class Value>
class StoredTable {
 public:
  class Cursor {
   public:
    Cursor(std::unique_ptr<RowCursor> rows, size_t prefix_bytes)
        : rows_(std::move(rows)), prefix_bytes_(prefix_bytes) {
      Next();
    }
    bool valid() const { return valid_; }
    void Next() {
      valid_ = rows_->Next();
      if (valid_) value_ = Decode(rows_->value());
    }
    /// Without the prefix that was scanned.
    std::string_view key() const { return rows_->key().substr(prefix_bytes_); }
    const Value& value() const { return value_; }

   private:
    Value value_;
    std::unique_ptr<RowCursor> rows_;
    size_t prefix_bytes_;
    bool valid_ = false;
  };

  /// The table must live as long as `cache` is used.
  StoredTable(TableCache& cache, std::string prefix) : cache_(cache), prefix_(std::move(prefix)) {
    cache_.tables_.emplace_back([this] { Flush(); });
  }
  StoredTable(const StoredTable&) = delete;
  StoredTable& operator=(const StoredTable&) = delete;

  /// nullptr: there is none.
  Value* Find(std::string_view key) {
    std::optional<Value>& value = Load(key);
    return value.has_value() ? &*value : nullptr;
  }
  Value& operator[](std::string_view key) {
    std::optional<Value>& value = Load(key);
    return value.has_value() ? *value : value.emplace();
  }
  /// A copy, which takes no room in the cache. It is empty if there is none.
  Value Get(std::string_view key) {
    if (const auto at = cached_.find(key); at != cached_.end()) return at->second.value.value_or(Value());
    const std::string bytes = cache_.rows_.GetRow(prefix_ + std::string(key));
    return bytes.empty() ? Value() : Decode(bytes);
  }
  /// Writes a row under a key that was never used, and takes no room in the cache.
  void Insert(std::string_view key, const Value& value) {
    std::string bytes;
    ByteWriter out(&bytes);
    value.Write(out);
    cache_.rows_.PutRow(prefix_ + std::string(key), bytes, RowAge::kNew);
  }
  void Erase(std::string_view key) { Load(key).reset(); }

  /// The rows that start with `prefix`, from `prefix + first` on.
  Cursor Scan(std::string_view prefix, std::string_view first = {}) {
    Flush();
    return {cache_.rows_.ScanRows(prefix_ + std::string(prefix), first), prefix_.size() + prefix.size()};
  }
  /// Changes each row that starts with `prefix`.
  void Update(std::string_view prefix, const std::function<void(Value&)>& change) {
    for (Cursor rows = Scan(prefix); rows.valid(); rows.Next()) {
      change((*this)[std::string(prefix).append(rows.key())]);
      Flush();
    }
  }

 private:
  struct Cached {
    std::optional<Value> value;
    bool is_stored = false;
  };

  static Value Decode(std::string_view bytes) {
    ByteReader in(bytes);
    Value value;
    value.Read(in);
    return value;
  }

  std::optional<Value>& Load(std::string_view key) {
    auto at = cached_.lower_bound(key);
    if (at != cached_.end() && at->first == key) return at->second.value;
    at = cached_.emplace_hint(at, key, Cached());
    ++cache_.cached_;
    if (const std::string bytes = cache_.rows_.GetRow(prefix_ + at->first); !bytes.empty())
      at->second = {Decode(bytes), true};
    return at->second.value;
  }

  void Flush() {
    std::string bytes;
    for (const auto& [key, row] : cached_) {
      bytes.clear();
      ByteWriter out(&bytes);
      if (row.value.has_value()) row.value->Write(out);
      if (row.is_stored || !bytes.empty())
        cache_.rows_.PutRow(prefix_ + key, bytes, row.is_stored ? RowAge::kStored : RowAge::kNew);
    }
    cache_.cached_ -= cached_.size();
    cached_.clear();
  }

  TableCache& cache_;
  const std::string prefix_;
  std::map<std::string, Cached, std::less<>> cached_;
};

}  // namespace paxledger::audit
