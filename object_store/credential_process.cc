#include "object_store/credential_process.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstring>

#include "absl/strings/str_cat.h"
#include "object_store/limits.h"

namespace paxledger::object_store {
namespace {

constexpr int kPollMillis = 20;

/// Returns 0 or an error number. The child gets its own process group, so that a timeout ends its children.
int Spawn(std::string command, int output, pid_t* child) {
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&attributes, &signals);
  sigaddset(&signals, SIGPIPE);
  posix_spawnattr_setsigdefault(&attributes, &signals);
  posix_spawnattr_setflags(&attributes,
                           POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  char shell[] = "/bin/sh";
  char flag[] = "-c";
  char* const arguments[] = {shell, flag, command.data(), nullptr};
  const int error = posix_spawn(child, shell, &files, &attributes, arguments, environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  return error;
}

/// Collects the child's output until it exits, or kills it.
absl::StatusOr<std::string> Collect(pid_t child, int pipe) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(kCredentialSecondsMax);
  std::string output;
  pollfd readable{pipe, POLLIN, 0};
  int status = 0;
  bool exited = false;
  while (output.size() <= kCredentialBytesMax && std::chrono::steady_clock::now() < deadline) {
    // The end of the pipe is no signal: a helper may leave an agent running that keeps it open.
    if (!exited) exited = ::waitpid(child, &status, WNOHANG) == child;
    const int ready = ::poll(&readable, 1, exited ? 0 : kPollMillis);
    if (ready > 0) {
      char buffer[4096];
      const ssize_t bytes = ::read(pipe, buffer, sizeof buffer);
      if (bytes > 0) output.append(buffer, static_cast<size_t>(bytes));
      if (bytes == 0) readable.fd = -1;
    } else if (ready == 0 && exited) {
      if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return output;
      return absl::PermissionDeniedError(absl::StrCat(
          "credential_process ", WIFEXITED(status) ? "exited with code " : "was killed by signal ",
          WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status), ": run it as this user to see why"));
    }
  }
  if (!exited) {
    ::kill(-child, SIGKILL);
    while (::waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  }
  if (output.size() > kCredentialBytesMax)
    return absl::PermissionDeniedError(
        absl::StrCat("credential_process printed more than ", kCredentialBytesMax, " bytes"));
  return absl::UnavailableError(
      absl::StrCat("credential_process did not finish within ", kCredentialSecondsMax, " s"));
}

}  // namespace

absl::StatusOr<std::string> RunCredentialProcess(const std::string& command) {
  const auto cannot_start = [](int error) {
    return absl::UnavailableError(absl::StrCat("cannot start credential_process: ", std::strerror(error)));
  };
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return cannot_start(errno);
  pid_t child = 0;
  const int error = Spawn(command, ends[1], &child);
  ::close(ends[1]);
  absl::StatusOr<std::string> output =
      error == 0 ? Collect(child, ends[0]) : absl::StatusOr<std::string>(cannot_start(error));
  ::close(ends[0]);
  return output;
}

}  // namespace paxledger::object_store
