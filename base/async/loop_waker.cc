#include "base/async/loop_waker.h"

#include <sys/eventfd.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <utility>

#include "base/check.h"

namespace paxledger {
namespace {

int OpenEventFd() {
  const int descriptor = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
  Check(descriptor >= 0, "cannot create an eventfd; raise the limit on open files");
  return descriptor;
}

}  // namespace

struct LoopWaker::State : std::enable_shared_from_this<LoopWaker::State> {
  State(boost::asio::io_context& loop, absl::AnyInvocable<void()> function)
      : context(loop), on_wake(std::move(function)), event(loop, descriptor) {}

  void Listen() {
    event.async_read_some(boost::asio::buffer(&count, sizeof(count)),
                          [self = shared_from_this()](const boost::system::error_code& error, size_t) {
                            if (self->stopped) return;
                            Check(!error, "cannot read an eventfd");
                            self->on_wake();
                            if (!self->stopped) self->Listen();
                          });
  }

  boost::asio::io_context& context;
  absl::AnyInvocable<void()> on_wake;
  const int descriptor = OpenEventFd();  // owned by `event`, which other threads must not touch
  boost::asio::posix::stream_descriptor event;
  eventfd_t count = 0;
  bool stopped = false;
};

LoopWaker::LoopWaker(boost::asio::io_context& context, absl::AnyInvocable<void()> on_wake)
    : state_(std::make_shared<State>(context, std::move(on_wake))) {
  state_->Listen();
}

LoopWaker::~LoopWaker() { Stop(); }

void LoopWaker::Wake() {
  if (!state_->context.get_executor().running_in_this_thread()) {
    Check(::eventfd_write(state_->descriptor, 1) == 0, "cannot write to an eventfd");
    return;
  }
  boost::asio::post(state_->context, [state = state_] {
    if (!state->stopped) state->on_wake();
  });
}

void LoopWaker::Stop() {
  state_->stopped = true;
  boost::system::error_code ignored;
  state_->event.cancel(ignored);
}

}  // namespace paxledger
