#include "ops/ledgerd/secret_files.h"

#include <sys/stat.h>

#include <chrono>
#include <filesystem>
#include <stop_token>
#include <system_error>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/log.h"

namespace paxledger {
namespace {

/// Kubernetes keeps the files of a Secret in a folder "..TIMESTAMP", beside a link "..data" to that folder.
bool IsInKubernetesVolume(const std::string& path) {
  std::error_code error;
  for (std::filesystem::path at = std::filesystem::canonical(path, error); at.has_relative_path();
       at = at.parent_path()) {
    if (at.filename().string().starts_with("..") &&
        std::filesystem::equivalent(at, at.parent_path() / "..data", error))
      return true;
  }
  return false;
}

bool IsExposed(const std::string& path, mode_t mode) {
  // Kubernetes mounts Secrets with mode 644 by default, but only into their own pod.
  return (mode & S_IWOTH) != 0 || ((mode & S_IROTH) != 0 && !IsInKubernetesVolume(path));
}

}  // namespace

SecretFileCheck::SecretFileCheck(const NodeConfig& config)
    : files_{{"https.private_key", config.https.private_key_path},
             {"peers.private_key", config.peers.private_key_path},
             {"signing_key", config.signing_key_path},
             {"signing_secret_file", config.door_key_path},
             {"master_key_file", config.master_key_path},
             {"key_mirror_key_file", config.key_mirror_key_path},
             {"archive.key_file", config.archive.key_path},
             {"traces.headers_file", config.traces.headers_path}} {
  std::erase_if(files_, [](const SecretFile& file) { return file.path.empty(); });
}

void SecretFileCheck::Start(Metrics& metrics) {
  thread_ = std::jthread([this, &metrics](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      Look();
      Publish(metrics);
      std::unique_lock lock(mutex_);
      stopped_.wait_for(lock, stop, std::chrono::seconds(1), [] { return false; });
    }
  });
}

void SecretFileCheck::Look() {
  for (SecretFile& file : files_) {
    struct stat status = {};
    if (::stat(file.path.c_str(), &status) != 0 || !IsExposed(file.path, status.st_mode)) {
      file.reported.clear();
      continue;
    }
    const std::string mode = absl::StrFormat("%03o", status.st_mode & 0777);
    const std::string state = absl::StrCat(mode, " ", status.st_ino, " ", status.st_mtime);
    if (std::exchange(file.reported, state) == state) continue;
    Log(LogLevel::kWarn, "ledgerd",
        "other users can read or write a secret file: run `chmod o-rwx` on it, and replace the secret if "
        "they may have seen it")
        .With("setting", file.setting)
        .With("file", file.path)
        .With("mode", mode);
  }
}

void SecretFileCheck::Publish(Metrics& metrics) const {
  for (const SecretFile& file : files_) {
    metrics.gauge(absl::StrCat("paxledger_secret_file_exposed{setting=\"", file.setting, "\"}"))
        .Set(file.reported.empty() ? 0 : 1);
  }
}

}  // namespace paxledger
