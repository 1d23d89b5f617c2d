#include "services/http_client/outbound.h"

#include <openssl/err.h>
#include <openssl/x509_vfy.h>

#include <atomic>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/host_port.h"
#include "base/system_clock.h"
#include "services/http_client/guard.h"
#include "services/http_client/resolver.h"
#include "services/http_client/transport.h"

namespace paxledger {
namespace {

constexpr int64_t kAddressesKeptUs = 1'000'000;
constexpr int64_t kNodesKeptUs = 10'000'000;
constexpr int kIdleMs = 60'000;
constexpr int kResolvingMs = 50;  // how late a call may time out that waits for a name

bool HoldsAuthorities(const std::string& path) {
  X509_STORE* store = X509_STORE_new();
  const bool read = store != nullptr && X509_STORE_load_file(store, path.c_str()) == 1;
  X509_STORE_free(store);
  ERR_clear_error();
  return read;
}

/// A call is resolved, judged, and only then given to the transport, with the addresses that were judged.
class NetworkOutbound final : public Outbound {
 public:
  NetworkOutbound(OutboundOptions options, AddressGuard guard)
      : guard_(std::move(guard)),
        under_way_max_(options.under_way_max),
        nodes_(std::move(options.nodes)),
        transport_(std::move(options.ca_file)),
        guarded_names_(options.resolver_for_tests, [this] { transport_.Wake(); }),
        operators_names_(options.resolver_for_tests, [this] { transport_.Wake(); }),
        thread_([this] { Run(); }) {}
  ~NetworkOutbound() override { Stop(); }

  void Send(OutboundRequest request, absl::AnyInvocable<void(OutboundAnswer)> done) override {
    absl::StatusOr<HttpUrl> url = HttpUrl::Parse(request.url);
    const bool guarded = request.reach == Reach::kGuarded;
    if (!url.ok() || (guarded && !guard_.CheckUrl(*url).ok()))
      return done({.failure = OutboundFailure::kNotAllowed});
    std::atomic<size_t>& under_way = guarded ? guarded_under_way_ : operators_under_way_;
    std::unique_lock lock(mutex_);
    if (stopped_ || under_way >= under_way_max_) {
      const OutboundFailure failure = stopped_ ? OutboundFailure::kStopped : OutboundFailure::kBusy;
      lock.unlock();
      return done({.failure = failure});
    }
    ++under_way;
    auto counted = [&under_way, tell = std::move(done)](OutboundAnswer answer) mutable {
      --under_way;
      tell(std::move(answer));
    };
    arrived_.push_back({std::move(request), *std::move(url), clock_.MonotonicMicros(), std::move(counted)});
    transport_.Wake();
  }

  absl::Status CheckUrl(std::string_view text) const override {
    const absl::StatusOr<HttpUrl> url = HttpUrl::Parse(text);
    return url.ok() ? guard_.CheckUrl(*url) : url.status();
  }

  size_t under_way_max() const override { return under_way_max_; }

  void Stop() override {
    std::call_once(stopping_, [this] {
      {
        std::lock_guard lock(mutex_);
        stopped_ = true;
      }
      transport_.Wake();
      thread_.join();
    });
  }

 private:
  void Run() {
    std::vector<OutboundCall> waiting;
    while (TakeArrived(&waiting)) {
      for (OutboundCall& call : std::exchange(waiting, {})) {
        if (!TryToBegin(call)) waiting.push_back(std::move(call));
      }
      transport_.Work(waiting.empty() ? kIdleMs : kResolvingMs);
    }
    for (OutboundCall& call : waiting) call.done({.failure = OutboundFailure::kStopped});
    transport_.Abandon();
  }

  /// False: these were the last.
  bool TakeArrived(std::vector<OutboundCall>* waiting) {
    std::lock_guard lock(mutex_);
    for (OutboundCall& call : arrived_) waiting->push_back(std::move(call));
    arrived_.clear();
    return !stopped_;
  }

  /// False: it waits for a name, and is as it was.
  bool TryToBegin(OutboundCall& call) {
    const auto fail = [&](OutboundFailure failure) {
      call.done({.failure = failure});
      return true;
    };
    const int64_t left_us = call.request.timeout_us - (clock_.MonotonicMicros() - call.begin_us);
    if (left_us <= 0) return fail(OutboundFailure::kTimeout);
    const bool guarded = call.request.reach == Reach::kGuarded;
    std::optional<Resolver::Addresses> addresses =
        call.url.address.has_value() ? Resolver::Addresses{*call.url.address}
                                     : (guarded ? guarded_names_ : operators_names_)
                                           .Fresh(call.url.host, call.begin_us - kAddressesKeptUs);
    if (!addresses.has_value()) return false;
    if (addresses->empty()) return fail(OutboundFailure::kNoAddress);
    if (guarded) {
      const std::optional<Resolver::Addresses> nodes = AddressesOfNodes(call.begin_us - kNodesKeptUs);
      if (!nodes.has_value()) return false;
      if (!guard_.Allows(call.url, *addresses, *nodes)) return fail(OutboundFailure::kNotAllowed);
    }
    transport_.Begin(std::move(call), *std::move(addresses), left_us);
    return true;
  }

  // The name of a node that is down may not resolve. It keeps the addresses that it had, and holds up nothing.
  std::optional<Resolver::Addresses> AddressesOfNodes(int64_t since_us) {
    Resolver::Addresses all;
    if (nodes_ == nullptr) return all;
    bool whole = true;
    for (const std::string& host : nodes_()) {
      const std::optional<IpAddress> address = IpAddress::Parse(WithoutBrackets(host));
      const std::optional<Resolver::Addresses> known =
          address.has_value() ? Resolver::Addresses{*address} : operators_names_.Known(host, since_us);
      whole = whole && known.has_value();
      if (known.has_value()) all.insert(all.end(), known->begin(), known->end());
    }
    if (!whole) return std::nullopt;
    return all;
  }

  const AddressGuard guard_;
  const size_t under_way_max_;
  const std::function<std::vector<std::string>()> nodes_;
  SystemClock clock_;
  std::atomic<size_t> guarded_under_way_ = 0;
  std::atomic<size_t> operators_under_way_ = 0;
  OutboundTransport transport_;
  Resolver guarded_names_;  // apart, so that names which others chose cannot use up all lookups
  Resolver operators_names_;
  std::mutex mutex_;
  std::vector<OutboundCall> arrived_;  // guarded by mutex_
  bool stopped_ = false;               // the same
  std::once_flag stopping_;
  std::thread thread_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<Outbound>> Outbound::Create(OutboundOptions options) {
  absl::StatusOr<AddressGuard> guard = AddressGuard::Of(options);
  if (!guard.ok()) return guard.status();
  if (!options.ca_file.empty() && !HoldsAuthorities(options.ca_file))
    return absl::InvalidArgumentError(
        absl::StrCat("ca_file: no certificate can be read from ", options.ca_file));
  return std::unique_ptr<Outbound>(std::make_unique<NetworkOutbound>(std::move(options), *std::move(guard)));
}

}  // namespace paxledger
