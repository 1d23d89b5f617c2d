// The methods of Client, which pass each call to the pool of the current process.
#include <tuple>
#include <utility>

#include "clients/cpp/client.h"
#include "clients/cpp/src/pool.h"

namespace paxledger {

Client::Client(std::unique_ptr<Pool> pool) : pool_(std::move(pool)) {}

// Destroying an inherited pool would take the other process's sockets out of the epoll instance that both share.
Client::~Client() {
  if (pool_->is_inherited()) std::ignore = pool_.release();
}

Client::Pool& Client::OwnPool() {
  if (pool_->is_inherited()) pool_ = pool_.release()->Renewed();
  return *pool_;
}

absl::StatusOr<std::unique_ptr<Client>> Client::Create(ClientOptions options) {
  auto pool = std::make_unique<Pool>(std::move(options));
  absl::Status started = pool->Start();
  if (!started.ok()) return started;
  return std::unique_ptr<Client>(new Client(std::move(pool)));
}

void Client::Send(ClientRequest request, absl::AnyInvocable<void(ClientAnswer)> done) {
  OwnPool().Send(std::move(request), std::move(done));
}

ClientAnswer Client::Call(ClientRequest request) {
  std::optional<ClientAnswer> answer;
  OwnPool().Send(std::move(request), [&](ClientAnswer a) {
    answer = std::move(a);
    pool_->Stop();
  });
  while (!answer.has_value()) pool_->Run();
  return *std::move(answer);
}

void Client::After(absl::Duration delay, absl::AnyInvocable<void()> then) {
  OwnPool().After(delay, std::move(then));
}
void Client::Connect(size_t count) { OwnPool().Connect(count); }
void Client::Run() { OwnPool().Run(); }
void Client::Stop() { OwnPool().Stop(); }
size_t Client::endpoints() const { return pool_->endpoints(); }
const std::string& Client::endpoint(size_t i) const { return pool_->endpoint(i); }
const ClientCounters& Client::counters() const { return pool_->counters(); }

}  // namespace paxledger
