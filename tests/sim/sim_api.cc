#include "tests/sim/sim_api.h"

#include <atomic>
#include <utility>
#include <variant>

#include "api/middleware/authentication/admission.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/routes.h"
#include "base/async/task.h"
#include "base/check.h"
#include "base/digest.h"
#include "services/auth/auth.h"

namespace paxledger::sim {
namespace {

constexpr char kKey[] = "simulated-key";
constexpr char kPayersKey[] = "simulated-payer";

Authenticator SimulatedKeys() {
  absl::StatusOr<Authenticator> authenticator =
      Authenticator::Create({ApiKey{"client", Sha256(kKey), {"*"}},
                             ApiKey{"payer", Sha256(kPayersKey), {"transfers:write", "transfers:read"}}});
  Check(authenticator.ok(), "the keys are valid");
  return *std::move(authenticator);
}

std::shared_ptr<HandoverQueue> QueueOf(SimExecutor& strand) {
  // The queue needs itself to run; it may be gone when the strand comes to it.
  auto self = std::make_shared<std::weak_ptr<HandoverQueue>>();
  auto queue = std::make_shared<HandoverQueue>([&strand, self] {
    strand.Post([self] {
      if (std::shared_ptr<HandoverQueue> alive = self->lock()) alive->Run();
    });
  });
  *self = queue;
  return queue;
}

}  // namespace

class SimApi::State {
 public:
  State(LedgerService& service, Clock& clock, Metrics& metrics, SimExecutor& strand, std::string data_centre,
        uint64_t seed)
      : clock_(clock),
        authenticator_(SimulatedKeys()),
        jobs_(clock),
        context_(
            {service, clock, metrics, jobs_, authenticator_, refusals_, draining_, std::move(data_centre)},
            QueueOf(strand), seed) {}
  ~State() {
    context_.queue->Close();
    tasks_.Abandon();
  }

  void Serve(HttpRequest request, absl::AnyInvocable<void(HttpResponse)> done) {
    tasks_.Spawn(AnswerTo(std::move(request), std::move(done)));
  }

 private:
  Task<void> AnswerTo(HttpRequest request, absl::AnyInvocable<void(HttpResponse)> done) {
    std::variant<Call, HttpResponse> admitted = Admit(request, Routes(), authenticator_, clock_);
    if (auto* refused = std::get_if<HttpResponse>(&admitted)) {
      done(std::move(*refused));
      co_return;
    }
    Call call = std::get<Call>(std::move(admitted));
    call.body = std::move(request.body);
    HttpResponse response = co_await Handle(context_, std::move(call));
    done(std::move(response));
  }

  Clock& clock_;
  std::atomic<bool> draining_ = false;
  Authenticator authenticator_;
  audit::JobTable jobs_;  // has no thread, since nobody simulated starts a job
  RefusalSums refusals_;
  ApiContext context_;
  TaskGroup tasks_;
};

SimApi::SimApi(LedgerService& service, Clock& clock, Metrics& metrics, SimExecutor& strand,
               std::string data_centre, uint64_t seed)
    : state_(std::make_unique<State>(service, clock, metrics, strand, std::move(data_centre), seed)) {}
SimApi::~SimApi() = default;

void SimApi::Serve(HttpRequest request, absl::AnyInvocable<void(HttpResponse)> done) {
  state_->Serve(std::move(request), std::move(done));
}

std::string SimApi::Authorization() { return std::string("Bearer ") + kKey; }
std::string SimApi::PayersAuthorization() { return std::string("Bearer ") + kPayersKey; }

}  // namespace paxledger::sim
