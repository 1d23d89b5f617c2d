#pragma once

#include <unistd.h>

#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/async/asio_executor.h"
#include "gtest/gtest.h"
#include "replication/store/rocks_engine.h"

namespace paxledger {

namespace fs = std::filesystem;

/// The real engine in a folder of its own, on a disk that has as much room as the test says.
class RocksEngineTest : public testing::Test {
 protected:
  RocksEngineTest() : root_(fs::temp_directory_path() / absl::StrCat("rocks_engine_test.", ::getpid())) {
    fs::remove_all(root_);
    fs::create_directories(root_);
  }
  ~RocksEngineTest() override {
    engine_.reset();
    fs::remove_all(root_);
  }

  std::string Directory() const { return (root_ / "data").string(); }

  absl::Status TryOpen(size_t budget = size_t{96} << 20) {
    RocksEngineOptions options{.path = Directory(), .memory_budget_bytes = budget};
    options.min_free_bytes = kMinFree;
    options.measure = [this](const std::string&) -> absl::StatusOr<DiskSpace> {
      return DiskSpace{free_bytes_, free_inodes_};
    };
    absl::StatusOr<std::unique_ptr<RocksEngine>> opened =
        RocksEngine::Open(std::move(options), executor_, metrics_);
    if (!opened.ok()) return opened.status();
    engine_ = *std::move(opened);
    return absl::OkStatus();
  }

  void RunUntil(const std::function<bool()>& done) {
    auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (!done() && std::chrono::steady_clock::now() < deadline)
      context_.run_one_for(std::chrono::milliseconds(50));
    ASSERT_TRUE(done());
  }

  void WriteSynced(EngineBatch batch) {
    bool done = false;
    engine_->Write(std::move(batch), Durability::kSync, [&] { done = true; });
    RunUntil([&] { return done; });
  }

  void Ingest(Table table, std::vector<EngineRow> rows) {
    bool done = false;
    engine_->Ingest(table, std::move(rows), [&] { done = true; });
    RunUntil([&] { return done; });
  }

  void PutSynced(Table table, std::string key, std::string value) {
    bool done = false;
    EngineBatch batch;
    batch.Add(EngineBatch::Put{table, std::move(key), std::move(value)});
    engine_->Write(std::move(batch), Durability::kSync, [&] { done = true; });
    RunUntil([&] { return done; });
  }

  /// Names of the database's files of rows.
  std::set<std::string> SortedFiles() const {
    std::set<std::string> names;
    for (const auto& entry : fs::directory_iterator(Directory() + "/db")) {
      if (entry.path().extension() == ".sst") names.insert(entry.path().filename());
    }
    return names;
  }

  /// The only write-ahead log that holds anything.
  fs::path WriteAheadLog() const {
    fs::path largest;
    for (const auto& entry : fs::directory_iterator(Directory() + "/db")) {
      if (entry.path().extension() != ".log") continue;
      if (largest.empty() || entry.file_size() > fs::file_size(largest)) largest = entry.path();
    }
    return largest;
  }

  std::optional<std::string> Read(Table table, std::string_view key) {
    absl::StatusOr<std::optional<std::string>> row = engine_->Get(table, key);
    EXPECT_TRUE(row.ok()) << row.status();
    return row.ok() ? *row : std::nullopt;
  }

  static constexpr uint64_t kMinFree = uint64_t{64} << 20;
  std::atomic<uint64_t> free_bytes_{uint64_t{1} << 40};
  std::atomic<uint64_t> free_inodes_{1'000'000};
  fs::path root_;
  boost::asio::io_context context_;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard_{context_.get_executor()};
  AsioExecutor executor_{context_};
  Metrics metrics_;
  std::unique_ptr<RocksEngine> engine_;
};

}  // namespace paxledger
