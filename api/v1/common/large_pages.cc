#include "api/v1/common/large_pages.h"

#include <optional>
#include <utility>

namespace paxledger {

Task<HttpResponse> RenderLargePage(ApiContext& context, const Call& call, size_t items,
                                   absl::AnyInvocable<HttpResponse()> render) {
  constexpr size_t kRenderedPerTurn = 128;
  if (context.aside == nullptr || items <= kRenderedPerTurn) co_return render();
  const Answer<HttpResponse> answer(context.queue);
  context.aside->Post([render = std::move(render), done = answer.Callback()]() mutable { done(render()); });
  std::optional<HttpResponse> response = co_await answer;
  co_return response.has_value() ? *std::move(response) : AbandonedProblem(call.path);
}

}  // namespace paxledger
