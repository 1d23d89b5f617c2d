#include "services/privacy/vault.h"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "base/bytes.h"
#include "base/log.h"

namespace paxledger {
namespace {

constexpr size_t kEntriesPerAnswer = 4096;  // 324 KiB
constexpr size_t kBucketsAtOnce = 16;       // the store serves nobody else meanwhile
constexpr size_t kWaitingForMirrorMax =
    16;  // a node answers only so many questions at a time, those about new keys too

absl::Status Copy(KeyStore& from, std::span<const Bucket> buckets, KeyStore& to) {
  absl::StatusOr<KeyEntries> entries = from.List(buckets, std::nullopt, SIZE_MAX);
  return entries.ok() ? to.Keep(*std::move(entries)) : entries.status();
}

}  // namespace

Vault::Vault(KeyStorePaths store, std::optional<KeyStorePaths> mirror, Metrics* metrics)
    : store_(std::move(store)),
      mirror_(mirror.has_value() ? std::make_unique<KeyStore>(*std::move(mirror)) : nullptr) {
  if (mirror_ == nullptr || metrics == nullptr) return;
  mirror_failing_ = &metrics->gauge("paxledger_key_mirror_failing");
  mirror_age_ = &metrics->gauge("paxledger_key_mirror_age_seconds");
}

absl::Status Vault::Open() {
  absl::Status opened = store_.Digests().status();
  if (opened.ok()) Reflect();
  return opened;
}

void Vault::WithStore(absl::AnyInvocable<void(KeyStore&)> work) {
  store_thread_.Post([this, work = std::move(work)]() mutable { work(store_); });
}

void Vault::Keep(KeyEntries entries, absl::AnyInvocable<void(absl::Status)> done) {
  store_thread_.Post([this, entries = std::move(entries), done = std::move(done)]() mutable {
    const absl::Status kept = store_.Keep(entries);
    if (!kept.ok())
      Log(LogLevel::kError, "keys", "cannot write the encryption keys of subjects")
          .With("why", ToStd(kept.message()));
    std::erase_if(entries, [](const KeyEntry& entry) { return entry.key.has_value(); });
    if (!kept.ok() || entries.empty() || mirror_ == nullptr) return done(kept);
    if (waiting_for_mirror_ >= kWaitingForMirrorMax)
      return done(absl::UnavailableError("the key mirror is lagging"));
    ++waiting_for_mirror_;
    mirror_thread_.Post([this, tombstones = std::move(entries), then = std::move(done)]() mutable {
      --waiting_for_mirror_;
      then(mirror_->Keep(std::move(tombstones)));
    });
  });
}

absl::StatusOr<KeyAnswer> Vault::Look(const KeyQuestion& question) {
  if (question.kind == KeyQuestion::Kind::kCompare) {
    absl::StatusOr<BucketDigests> digests = store_.Digests();
    if (!digests.ok()) return digests.status();
    if (DigestOfAll(*digests) == question.digest) return KeyAnswer{};
    heard_of_others_ = true;
    return KeyAnswer{{}, *std::move(digests)};
  }
  std::vector<SubjectId> subjects;
  subjects.reserve(question.entries.size());
  for (const KeyEntry& entry : question.entries) subjects.push_back(entry.subject);
  const std::optional<SubjectId> after = subjects.empty() ? std::nullopt : std::optional(subjects.front());
  absl::StatusOr<KeyEntries> entries = question.kind == KeyQuestion::Kind::kFind
                                           ? store_.Find(std::move(subjects))
                                           : store_.List(question.buckets, after, kEntriesPerAnswer);
  if (!entries.ok()) return entries.status();
  return KeyAnswer{*std::move(entries)};
}

void Vault::Answer(std::string_view question, absl::AnyInvocable<void(std::string)> reply) {
  std::optional<KeyQuestion> asked = DecodeKeyQuestion(question);
  if (!asked.has_value()) return reply("");
  if (asked->kind == KeyQuestion::Kind::kKeep) {
    return Keep(std::move(asked->entries), [reply = std::move(reply)](const absl::Status& kept) mutable {
      reply(kept.ok() ? EncodeKeyAnswer({}) : "");
    });
  }
  store_thread_.Post([this, asked = *std::move(asked), reply = std::move(reply)]() mutable {
    const absl::StatusOr<KeyAnswer> answer = Look(asked);
    reply(answer.ok() ? EncodeKeyAnswer(*answer) : "");
  });
}

absl::Status Vault::Exchange() {
  mirror_->CheckFiles();
  if (absl::Status recovered = mirror_->RecoverKeyFileFrom(store_); !recovered.ok()) return recovered;
  const absl::StatusOr<BucketDigests> here = store_.Digests();
  if (!here.ok()) return here.status();
  const absl::StatusOr<BucketDigests> there = mirror_->Digests();
  if (!there.ok()) return there.status();
  const std::vector<Bucket> buckets = BucketsThatDiffer(*here, *there);
  absl::Status done;
  for (size_t i = 0; i < buckets.size() && done.ok(); i += kBucketsAtOnce) {
    const std::span<const Bucket> some(&buckets[i], std::min(kBucketsAtOnce, buckets.size() - i));
    done = Copy(store_, some, *mirror_);
    if (done.ok()) done = Copy(*mirror_, some, store_);
  }
  return done;
}

void Vault::Reflect() {
  if (mirror_ == nullptr) return;
  // The age is set here, because the mirror's thread can hang on its disk.
  const auto now = std::chrono::steady_clock::now();
  const auto age = std::chrono::duration_cast<std::chrono::seconds>(now - mirror_current_at_.load());
  if (mirror_age_ != nullptr) mirror_age_->Set(age.count());
  if (reflecting_.exchange(true)) return;
  mirror_thread_.Post([this, now] {
    const absl::Status done = Exchange();
    if (done.ok()) mirror_current_at_ = now;
    if (mirror_failing_ != nullptr) mirror_failing_->Set(done.ok() ? 0 : 1);
    if (!done.ok() && !mirror_failed_)
      Log(LogLevel::kError, "keys", "cannot update the key mirror; erasures cannot finish until it works")
          .With("why", ToStd(done.message()));
    if (done.ok() && mirror_failed_) Log(LogLevel::kInfo, "keys", "the key mirror is up to date again");
    mirror_failed_ = !done.ok();
    reflecting_ = false;
  });
}

}  // namespace paxledger
