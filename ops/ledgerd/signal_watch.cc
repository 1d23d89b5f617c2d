#include "ops/ledgerd/signal_watch.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/log.h"
#include "ops/ledgerd/node_exit.h"

namespace paxledger {
namespace {

constexpr int kEnds[] = {SIGTERM, SIGINT, SIGQUIT, SIGPWR, SIGXCPU};
constexpr int kNoted[] = {SIGHUP, SIGUSR1, SIGUSR2, SIGALRM, SIGVTALRM, SIGPROF, SIGPOLL, SIGSTKFLT};
constexpr int kIgnored[] = {SIGPIPE, SIGXFSZ, SIGTTIN, SIGTTOU};

std::string NameOf(int signal) {
  const char* name = ::sigabbrev_np(signal);
  return name == nullptr ? absl::StrCat("signal ", signal) : absl::StrCat("SIG", name);
}

}  // namespace

SignalWatch::SignalWatch() {
  for (int signal : kIgnored) ::signal(signal, SIG_IGN);
  sigemptyset(&heard_);
  for (int signal : kEnds) sigaddset(&heard_, signal);
  for (int signal : kNoted) sigaddset(&heard_, signal);
  for (int signal = SIGRTMIN; signal <= SIGRTMAX; ++signal) sigaddset(&heard_, signal);
  pthread_sigmask(SIG_BLOCK, &heard_, nullptr);
  thread_ = std::thread([this] { Run(); });
}

SignalWatch::~SignalWatch() {
  {
    std::lock_guard lock(mutex_);
    over_ = true;
  }
  pthread_kill(thread_.native_handle(), SIGUSR1);
  thread_.join();
}

void SignalWatch::OnHangUp(std::function<void()> read_again) {
  std::lock_guard lock(mutex_);
  on_hang_up_.push_back(std::move(read_again));
}

void SignalWatch::BeginServing() {
  std::lock_guard lock(mutex_);
  serving_ = true;
}

std::string SignalWatch::AwaitEnd() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return ends_; });
  return by_;
}

void SignalWatch::End() {
  {
    std::lock_guard lock(mutex_);
    ends_ = true;
  }
  changed_.notify_all();
}

void SignalWatch::Run() {
  while (true) {
    int signal = 0;
    if (::sigwait(&heard_, &signal) != 0) continue;
    {
      std::lock_guard lock(mutex_);
      if (over_) return;
    }
    Hear(signal);
  }
}

void SignalWatch::Hear(int signal) {
  if (std::find(std::begin(kEnds), std::end(kEnds), signal) != std::end(kEnds))
    return AskForEnd(NameOf(signal));
  if (signal == SIGHUP) return HangUp();
  Log(LogLevel::kInfo, "ledgerd", "ignoring a signal").With("signal", NameOf(signal));
}

void SignalWatch::AskForEnd(const std::string& name) {
  std::lock_guard lock(mutex_);
  if (!serving_ && !ends_) {
    {
      Log(LogLevel::kInfo, "ledgerd", "stopped during startup").With("signal", name);
    }
    ::_exit(static_cast<int>(NodeExit::kOk));  // as if killed, which loses nothing
  }
  if (ends_) {
    Log(LogLevel::kInfo, "ledgerd", "already shutting down; the node will exit within seconds")
        .With("signal", name);
    return;
  }
  ends_ = true;
  by_ = name;
  changed_.notify_all();
}

void SignalWatch::HangUp() {
  Log(LogLevel::kInfo, "ledgerd", "reloading the configuration; the node keeps running")
      .With("signal", "SIGHUP");
  std::vector<std::function<void()>> all;
  {
    std::lock_guard lock(mutex_);
    all = on_hang_up_;
  }
  for (const std::function<void()>& read_again : all) read_again();
}

}  // namespace paxledger
