#include "replication/store/checked_rows.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/random.h"
#include "gmock/gmock.h"
#include "gtest/gtest.h"

namespace paxledger {
namespace {

struct Row {
  std::string key;
  bool deleted = false;
  bool damaged = false;  // no read of it succeeds
  bool misses = false;   // the next read fails, of who does not see deleted rows
};

/// A library that keeps rows in blocks of one, and forgets the errors that it meets where it skips deleted rows.
class Library {
 public:
  class Stream {
   public:
    Stream(std::vector<Row>& rows, bool sees_deleted) : rows_(rows), sees_deleted_(sees_deleted) {}
    void Seek(std::string_view key) {
      failed_ = false;
      at_ = rows_.begin();
      while (at_ != rows_.end() && at_->key < key) ++at_;
      Settle();
    }
    void Next() {
      ++at_;
      Settle();
    }
    bool valid() const { return at_ != rows_.end() && !failed_; }
    std::string_view key() const { return at_->key; }
    std::string_view value() const { return at_->key; }
    absl::Status status() const {
      return failed_ && sees_deleted_ ? absl::DataLossError("a bad block") : absl::OkStatus();
    }

   private:
    void Settle() {
      for (; at_ != rows_.end(); ++at_) {
        if (at_->damaged || (!sees_deleted_ && std::exchange(at_->misses, false))) {
          if (sees_deleted_) {
            failed_ = true;
          } else {
            at_ = rows_.end();  // with all that comes after it
          }
          return;
        }
        if (sees_deleted_ || !at_->deleted) return;
      }
    }
    std::vector<Row>& rows_;
    std::vector<Row>::iterator at_;
    bool sees_deleted_;
    bool failed_ = false;
  };
  using All = Stream;
  using Live = Stream;

  explicit Library(std::vector<Row>& rows) : rows_(rows) {}
  Stream all() { return {rows_, true}; }
  Stream live() { return {rows_, false}; }
  bool deletions() const {
    return std::any_of(rows_.begin(), rows_.end(), [](const Row& row) { return row.deleted; });
  }

 private:
  std::vector<Row>& rows_;
};

std::vector<std::string> Scan(std::vector<Row>& rows, std::string_view begin, absl::Status* status) {
  std::vector<std::string> keys;
  CheckedRows<Library> cursor(begin, rows);
  for (; cursor.valid(); cursor.Next()) keys.emplace_back(cursor.key());
  *status = cursor.status();
  return keys;
}

TEST(CheckedRows, LeavesOutWhatIsDeletedAndNothingElse) {
  std::vector<Row> rows = {{"a", true}, {"b"}, {"c"}, {"d", true}, {"e", true}, {"f"}, {"g", true}};
  absl::Status status;
  EXPECT_THAT(Scan(rows, "", &status), testing::ElementsAre("b", "c", "f"));
  EXPECT_THAT(Scan(rows, "d", &status), testing::ElementsAre("f"));
  EXPECT_THAT(Scan(rows, "g", &status), testing::IsEmpty());
  EXPECT_TRUE(status.ok());
}

TEST(CheckedRows, AnErrorThatTheLibraryForgetsIsReported) {
  for (size_t bad = 0; bad < 6; ++bad) {
    std::vector<Row> rows = {{"a"}, {"b"}, {"c", true}, {"d"}, {"e"}, {"f"}};
    rows[bad].damaged = true;
    absl::Status status;
    const std::vector<std::string> keys = Scan(rows, "", &status);
    EXPECT_EQ(status.code(), absl::StatusCode::kDataLoss) << bad;
    EXPECT_EQ(keys.size(), std::min<size_t>(bad, 2) + (bad > 3 ? bad - 3 : 0)) << bad;
  }
}

TEST(CheckedRows, WhatWasMissedForAMomentIsFoundAgain) {
  Marks marks(1);
  Marks::Install(&marks);
  Random random(20261219);
  for (int round = 0; round < 2000; ++round) {
    std::vector<Row> rows = {{"0", true}};
    std::vector<std::string> expected;
    for (char key = 'a'; key < 'm'; ++key) {
      rows.push_back({std::string(1, key), random.Chance(1, 3)});
      if (!rows.back().deleted) expected.push_back(rows.back().key);
    }
    rows[random.Below(rows.size())].misses = true;
    absl::Status status;
    ASSERT_EQ(Scan(rows, "", &status), expected);
    ASSERT_TRUE(status.ok());
  }
  EXPECT_GT(marks.hits().at("engine.lost_rows_found"), 100u);
  Marks::Install(nullptr);
}

}  // namespace
}  // namespace paxledger
