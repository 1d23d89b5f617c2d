#include "api/http/server/background.h"

#include <utility>
#include <vector>

#include "api/v1/audit/jobs_anywhere.h"

namespace paxledger {
namespace {

Task<void> ReplyAboutStatus(StatusStore& store, std::string question,
                            absl::AnyInvocable<void(std::string)> reply) {
  std::string step = co_await store.Reply(std::move(question));
  reply(std::move(step));
}

}  // namespace

ApiBackground::ApiBackground(const ApiDependencies& shared, Tracer* tracer, uint64_t seed)
    : thread_(shared.clock), context_(shared, thread_.queue(), seed) {
  if (shared.vault != nullptr) key_repair_.emplace(context_.node, *shared.vault, shared.draining);
  if (shared.vault != nullptr)
    upload_expiry_.emplace(context_.node, *shared.vault, shared.jobs, context_.origin);
  if (tracer != nullptr) trace_flusher_.emplace(context_.node, *tracer);
}

void ApiBackground::Start() {
  std::vector<Worker*> workers;
  if (context_.node.has_cluster()) workers = workers_.all();
  if (key_repair_.has_value()) workers.push_back(&*key_repair_);
  if (upload_expiry_.has_value()) workers.push_back(&*upload_expiry_);
  if (trace_flusher_.has_value()) workers.push_back(&*trace_flusher_);
  thread_.Start(workers);
  // This runs on the node's event loop, possibly after `Stop`. Then the queue drops what is posted.
  context_.service.AnswerNeighbours([this, queue = thread_.queue(), vault = context_.vault](
                                        std::string question, absl::AnyInvocable<void(std::string)> reply) {
    if (vault != nullptr && IsAboutKeys(question)) return vault->Answer(question, std::move(reply));
    queue->Post([this, question = std::move(question), reply = std::move(reply)]() mutable {
      Reply(std::move(question), std::move(reply));
    });
  });
}

void ApiBackground::Stop() {
  context_.service.AnswerNeighbours(nullptr);
  thread_.Stop();
}

void ApiBackground::Reply(std::string question, absl::AnyInvocable<void(std::string)> reply) {
  if (LogRequestsOfNeighbour(question)) return reply("");
  if (question == SigningSecretCheck::kQuestion) return reply(workers_.signing_secret.Reply());
  if (question == AccessRefresher::kQuestion) return reply(workers_.access.Reply());
  if (question.starts_with(StatusRefresher::kQuestion)) return reply(workers_.statuses.Reply(question));
  if (question.starts_with(StatusStore::kQuestion))
    return thread_.Spawn(ReplyAboutStatus(context_.statuses, std::move(question), std::move(reply)));
  thread_.Spawn(AnswerNeighbour(context_, std::move(question), std::move(reply)));
}

}  // namespace paxledger
