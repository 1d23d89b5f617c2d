#include "ops/ledgerd/key_watch.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/bytes.h"
#include "base/log.h"
#include "cluster/json_document.h"
#include "cluster/node_config.h"

namespace paxledger {
namespace {

constexpr std::chrono::seconds kLookEvery{1};

/// Names of the keys in `some` that `others` has not as they are there.
std::vector<std::string> NamesBeyond(const std::vector<ApiKey>& some, const std::vector<ApiKey>& others) {
  std::vector<std::string> names;
  for (const ApiKey& key : some) {
    const bool is_there = std::any_of(others.begin(), others.end(), [&key](const ApiKey& other) {
      return other.name == key.name && other.sha256 == key.sha256 && other.scopes == key.scopes &&
             other.ledgers == key.ledgers && other.expires_us == key.expires_us;
    });
    if (!is_there) names.push_back(key.name);
  }
  return names;
}

}  // namespace

std::vector<ApiKey> KeysOf(const NodeConfig& config) {
  std::vector<ApiKey> keys;
  for (const ApiKeyConfig& given : config.api_keys) {
    ApiKey& key = keys.emplace_back(ApiKey{given.name, given.sha256, given.scopes});
    key.ledgers = given.ledgers;
    key.person = given.person;
    key.expires_us = given.expires_us;
    key.quota = {given.rate, given.burst};
  }
  return keys;
}

KeyWatch::KeyWatch(std::string config_path, Replace replace, Metrics& metrics)
    : config_path_(std::move(config_path)),
      replace_(std::move(replace)),
      known_(metrics.gauge("paxledger_api_keys")),
      unread_(metrics.gauge("paxledger_api_keys_unread")),
      changes_(metrics.counter("paxledger_api_key_changes_total")) {}

void KeyWatch::Start() {
  thread_ = std::jthread([this](const std::stop_token& stop) { Run(stop); });
}

void KeyWatch::Run(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    Look();
    std::unique_lock lock(mutex_);
    stopped_.wait_for(lock, stop, kLookEvery, [] { return false; });
  }
}

void KeyWatch::Look() {
  const absl::Status followed = Follow();
  unread_.Set(followed.ok() ? 0 : 1);
  const std::string wrong(followed.message());
  if (wrong == wrong_) return;
  if (followed.ok()) {
    Log(LogLevel::kInfo, "ledgerd", "the API keys can be read from the configuration file again");
  } else {
    Log(LogLevel::kWarn, "ledgerd",
        "the API keys cannot be read from the configuration file: the earlier keys stay valid until it is "
        "corrected")
        .With("status", wrong);
  }
  wrong_ = wrong;
}

absl::Status KeyWatch::Follow() {
  // A few KiB. Its times would not tell of a change within the same tick, nor through a link that was set anew.
  absl::StatusOr<std::string> text = ReadTextFile(config_path_);
  if (!text.ok()) return text.status();
  if (begun_ && *text == seen_) return absl::OkStatus();
  const absl::StatusOr<NodeSetup> setup = LoadNodeSetup(config_path_);
  if (!setup.ok()) return setup.status();
  std::vector<ApiKey> keys = KeysOf(setup->config);
  if (absl::Status replaced = replace_(keys); !replaced.ok()) return replaced;
  if (on_change_ != nullptr) on_change_(setup->config);
  NoteChange(std::move(keys));
  // Where it was written again meanwhile, the next look finds another text.
  seen_ = *std::move(text);
  return absl::OkStatus();
}

void KeyWatch::NoteChange(std::vector<ApiKey> keys) {
  known_.Set(static_cast<int64_t>(keys.size()));
  const std::vector<std::string> gone = NamesBeyond(keys_, keys);
  const std::vector<std::string> come = NamesBeyond(keys, keys_);
  const bool is_first = !std::exchange(begun_, true);
  keys_ = std::move(keys);
  if (is_first || (gone.empty() && come.empty())) return;
  changes_.Add();
  Log(LogLevel::kInfo, "ledgerd", "the API keys were changed")
      .With("in_force", absl::StrJoin(come, " "))
      .With("no_more_in_force", absl::StrJoin(gone, " "));
}

}  // namespace paxledger
