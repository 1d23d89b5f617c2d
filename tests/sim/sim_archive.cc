#include "tests/sim/sim_archive.h"

#include <algorithm>
#include <utility>

namespace paxledger::sim {

void SimObjectStore::StartFaults(const Scheduler& scheduler, uint32_t per_thousand) {
  scheduler_ = per_thousand == 0 ? nullptr : &scheduler;
  per_thousand_ = per_thousand;
  down_until_us_ = 0;
}

SimObjectStore::Fault SimObjectStore::Draw() {
  constexpr int64_t kOutageUsMax = 2'000'000;
  if (scheduler_ == nullptr) return Fault::kNone;
  if (scheduler_->now_us() < down_until_us_) return Fault::kDown;
  if (!random_.Chance(per_thousand_, 1000)) return Fault::kNone;
  if (!random_.Chance(1, 8)) return random_.Chance(1, 2) ? Fault::kDamage : Fault::kLoss;
  down_until_us_ = scheduler_->now_us() + random_.Between(0, kOutageUsMax);
  return Fault::kDown;
}

void SimObjectStore::Damage(std::string* bytes) {
  if (bytes->empty()) return;
  const size_t at = random_.Below(bytes->size());
  if (random_.Chance(1, 4)) return bytes->resize(at);
  (*bytes)[at] = static_cast<char>((*bytes)[at] ^ (1 << random_.Below(8)));
}

absl::Status SimObjectStore::Put(const std::string& name, std::string_view bytes) {
  const Fault fault = Draw();
  if (fault == Fault::kLoss) return absl::OkStatus();
  // A failed call may have stored the object all the same.
  if (fault == Fault::kDown && random_.Chance(1, 2)) return absl::UnavailableError("the store is down");
  const auto [object, is_new] = objects_.try_emplace(name, bytes);
  if (!is_new && object->second != bytes) return absl::AlreadyExistsError("the name has other content");
  if (is_new && fault == Fault::kDamage) Damage(&object->second);
  return fault == Fault::kDown ? absl::UnavailableError("the store is down") : absl::OkStatus();
}

absl::StatusOr<std::string> SimObjectStore::GetRange(const std::string& name, uint64_t offset,
                                                     uint64_t bytes) {
  const Fault fault = Draw();
  if (fault == Fault::kDown) return absl::UnavailableError("the store is down");
  const auto object = objects_.find(name);
  if (fault == Fault::kLoss || object == objects_.end())
    return absl::NotFoundError("there is no such object");
  std::string part = object->second.substr(std::min<size_t>(offset, object->second.size()), bytes);
  if (fault == Fault::kDamage) Damage(&part);
  return part;
}

void SimObjectStore::RemoveFolder(const std::string& folder) {
  std::erase_if(objects_, [&folder](const auto& object) { return object.first.starts_with(folder + "/"); });
}

absl::Duration SimArchiveWorkers::Latency() {
  constexpr int64_t kStallUsMax = 3'000'000;
  const bool stalls = store_.faulty() && random_.Chance(1, 300);
  return absl::Microseconds(random_.Between(0, stalls ? kStallUsMax : latency_us_max_ / 2));
}

void SimArchiveWorkers::Run(Lane /*lane*/, absl::AnyInvocable<void(ObjectStore&)> job,
                            absl::AnyInvocable<void()> done) {
  if (immediate_) {
    job(store_);
    return done();
  }
  ++running_;
  strand_.After(Latency(), [this, job = std::move(job), done = std::move(done)]() mutable {
    job(store_);
    strand_.After(Latency(), [this, done = std::move(done)]() mutable {
      --running_;
      done();
    });
  });
}

}  // namespace paxledger::sim
