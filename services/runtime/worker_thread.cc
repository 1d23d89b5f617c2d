#include "services/runtime/worker_thread.h"

#include <chrono>

namespace paxledger {

namespace {

// Due times are of the node's clock, which a condition variable cannot wait for.
constexpr auto kTick = std::chrono::milliseconds(50);

}  // namespace

WorkerThread::WorkerThread(Clock& clock)
    : clock_(clock), queue_(std::make_shared<HandoverQueue>([this] { Wake(); })) {}

void WorkerThread::Start(const std::vector<Worker*>& workers) {
  for (Worker* worker : workers) schedules_.push_back({worker});
  thread_ = std::thread([this] { Run(); });
}

void WorkerThread::Stop() {
  stopping_ = true;
  Wake();
  if (thread_.joinable()) thread_.join();
  queue_->Close();
}

void WorkerThread::Wake() {
  std::lock_guard lock(mutex_);
  woken_ = true;
  changed_.notify_one();
}

void WorkerThread::Run() {
  auto tick = std::chrono::steady_clock::now();
  while (true) {
    queue_->Run();
    if (stopping_) {
      queue_->AbandonAll();
      if (tasks_.running() == 0) return;
    }
    if (const auto now = std::chrono::steady_clock::now(); now >= tick) {
      tick = now + kTick;
      for (Schedule& schedule : schedules_) {
        if (!stopping_ && clock_.MonotonicMicros() >= schedule.due_us) tasks_.Spawn(RunRound(schedule));
      }
    }
    std::unique_lock lock(mutex_);
    changed_.wait_until(lock, tick, [this] { return std::exchange(woken_, false); });
  }
}

Task<void> WorkerThread::RunRound(Schedule& schedule) {
  schedule.due_us = INT64_MAX;
  const int64_t pause_us = co_await schedule.worker->RunOnce();
  schedule.due_us = clock_.MonotonicMicros() + pause_us;
}

}  // namespace paxledger
