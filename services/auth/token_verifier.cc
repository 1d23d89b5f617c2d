#include "services/auth/token_verifier.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/ascii.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/durable_file.h"
#include "base/log.h"
#include "services/auth/access_token.h"
#include "services/auth/issuer_keys.h"
#include "services/auth/providers.h"
#include "services/auth/small_file.h"
#include "services/http_client/outbound.h"
#include "services/http_client/url.h"

namespace paxledger {
namespace {

constexpr size_t kVerifiedMax = 8192;
constexpr int64_t kReadingUsMax = 10'000'000;
constexpr int64_t kDayS = 86'400;

using Claims = std::shared_ptr<const TokenClaims>;

bool IsOfBase64Url(char c) {
  return absl::ascii_isalnum(static_cast<unsigned char>(c)) || c == '-' || c == '_';
}

/// Empty: nothing.
std::string WhatIsWrong(const IssuerOptions& options) {
  const std::string& name = options.name;
  if (name.empty() || name.size() > 64 || !std::all_of(name.begin(), name.end(), IsOfBase64Url))
    return "`name` must be 1 to 64 letters, digits, '-' and '_'";
  if (options.issuer.empty() || options.audience.empty()) return "`issuer` and `audience` are required";
  if (options.key_set_file.empty() == options.key_set_url.empty())
    return "exactly one of `key_set_file` and `key_set_url` is required";
  if (options.life_s_max < 1 || options.life_s_max > 2 * kDayS)
    return "`life_s_max` must be from 1 s to 2 days";
  if (const absl::Status profile = CheckTokenProfile(options.profile); !profile.ok())
    return std::string(profile.message());
  if (options.outage_s_max < 1 || options.outage_s_max > 30 * kDayS)
    return "`outage_s_max` must be from 1 s to 30 days";
  if (options.reread_s < 1 || options.reread_s > kDayS || options.reread_s_min < 1 ||
      options.reread_s_min > kDayS)
    return "`reread_s` and `reread_s_min` must be from 1 s to 1 day";
  if (options.key_set_url.empty()) return "";
  const absl::StatusOr<HttpUrl> url = HttpUrl::Parse(options.key_set_url);
  if (!url.ok()) return absl::StrCat("`key_set_url`: ", url.status().message());
  return url->secure ? "" : "`key_set_url` must begin with https://";
}

absl::StatusOr<std::string> BodyOf(OutboundAnswer answer) {
  if (answer.status == 200) return std::move(answer.body);
  if (answer.status != 0) return absl::UnavailableError(absl::StrCat("status ", answer.status));
  return absl::UnavailableError(absl::StrCat("no response: ", ToAbsl(FailureName(answer.failure))));
}

}  // namespace

bool LooksLikeJwt(std::string_view text) {
  return text.starts_with("ey") && std::count(text.begin(), text.end(), '.') == 2 &&
         std::all_of(text.begin(), text.end(), [](char c) { return c == '.' || IsOfBase64Url(c); });
}

class TokenVerifier::State : public std::enable_shared_from_this<State> {
 public:
  State(std::vector<IssuerOptions> issuers, std::string folder, Outbound* outbound, Clock& clock)
      : options_(std::move(issuers)), folder_(std::move(folder)), outbound_(outbound), clock_(clock) {
    for (const IssuerOptions& options : options_) issuers_.emplace_back(options);
  }

  absl::Status Start();
  void Stop();
  absl::StatusOr<Claims> Verify(std::string_view text, const ClientCertificate* certificate);

  struct Issuer {
    explicit Issuer(const IssuerOptions& given) : options(given), keys(given) {}
    const IssuerOptions& options;
    IssuerKeys keys;                                  // guarded by mutex_
    std::optional<absl::StatusOr<std::string>> read;  // the same; what a reading brought
  };
  Issuer* Find(std::string_view iss);

 private:
  struct Verified {
    const Issuer* issuer = nullptr;
    TokenTerms terms;
    Claims claims;
  };

  absl::Status Prepare(Issuer& issuer);
  std::string KeptPath(const Issuer& issuer) const {
    return absl::StrCat(folder_, "/", issuer.options.name, ".keys");
  }
  void Restore(Issuer& issuer);
  void Run();
  void Read(Issuer& issuer);
  void Bring(Issuer& issuer, absl::StatusOr<std::string> text);
  absl::Status Take(Issuer& issuer, const absl::StatusOr<std::string>& text);
  absl::StatusOr<Claims> VerifyAnew(std::string_view text, const Digest& digest,
                                    const ClientCertificate* certificate);

  const std::vector<IssuerOptions> options_;
  const std::string folder_;
  Outbound* const outbound_;
  Clock& clock_;
  std::deque<Issuer> issuers_;
  std::mutex mutex_;  // never held over a signature, a file or a request
  std::condition_variable changed_;
  absl::flat_hash_map<Digest, Verified> verified_;  // guarded by mutex_
  bool stopped_ = false;                            // the same
  std::thread thread_;
};

TokenVerifier::State::Issuer* TokenVerifier::State::Find(std::string_view iss) {
  for (Issuer& issuer : issuers_) {
    if (issuer.options.issuer == iss) return &issuer;
  }
  return nullptr;
}

absl::Status TokenVerifier::State::Start() {
  for (Issuer& issuer : issuers_) {
    if (const absl::Status prepared = Prepare(issuer); !prepared.ok())
      return absl::InvalidArgumentError(
          absl::StrCat("issuer ", issuer.options.name, ": ", prepared.message()));
  }
  if (!issuers_.empty()) thread_ = std::thread([this] { Run(); });
  return absl::OkStatus();
}

absl::Status TokenVerifier::State::Prepare(Issuer& issuer) {
  const IssuerOptions& options = issuer.options;
  if (const std::string wrong = WhatIsWrong(options); !wrong.empty())
    return absl::InvalidArgumentError(wrong);
  for (const Issuer& other : issuers_) {
    if (&other != &issuer && (other.options.name == options.name || other.options.issuer == options.issuer))
      return absl::InvalidArgumentError("another issuer has the same `name` or `issuer`");
  }
  if (options.key_set_url.empty()) {
    {
      std::lock_guard lock(mutex_);
      issuer.keys.Begin();
    }
    return Take(issuer, ReadSmallFile(options.key_set_file, KeySet::kBytesMax));
  }
  if (outbound_ == nullptr)
    return absl::InvalidArgumentError("this process cannot fetch a URL: use `key_set_file`");
  if (folder_.empty()) return absl::OkStatus();
  Restore(issuer);
  return MakeFolder(folder_, 0700);
}

// The file: the URL, a line feed, the wall time of the reading in microseconds, a line feed, the set as it came.
void TokenVerifier::State::Restore(Issuer& issuer) {
  const absl::StatusOr<std::string> kept = ReadSmallFile(KeptPath(issuer), 2 * KeySet::kBytesMax);
  if (!kept.ok()) return;
  absl::string_view rest = *kept;
  if (!absl::ConsumePrefix(&rest, issuer.options.key_set_url + "\n")) return;
  const size_t end = rest.find('\n');
  int64_t read_us = 0;
  if (end == absl::string_view::npos || !absl::SimpleAtoi(rest.substr(0, end), &read_us) || read_us < 0)
    return;
  const int64_t age_us = clock_.WallMicros() - read_us;
  absl::StatusOr<KeySet> set = KeySet::Parse(ToStd(rest.substr(end + 1)));
  if (!set.ok() || age_us < -kTokenSkewUs) return;
  std::lock_guard lock(mutex_);
  issuer.keys.Restore(std::make_unique<const KeySet>(*std::move(set)), clock_.MonotonicMicros() - age_us);
}

void TokenVerifier::State::Stop() {
  {
    std::lock_guard lock(mutex_);
    stopped_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void TokenVerifier::State::Run() {
  const auto urgency = [](const Issuer& issuer) {
    return issuer.read.has_value() ? INT64_MIN : issuer.keys.due_us();
  };
  std::unique_lock lock(mutex_);
  while (!stopped_) {
    Issuer& next = *std::min_element(issuers_.begin(), issuers_.end(), [&](const Issuer& a, const Issuer& b) {
      return urgency(a) < urgency(b);
    });
    const int64_t now_us = clock_.MonotonicMicros();
    if (const std::optional<absl::StatusOr<std::string>> text = std::exchange(next.read, std::nullopt)) {
      lock.unlock();
      if (const absl::Status taken = Take(next, *text); !taken.ok()) {
        Log(LogLevel::kWarn, "tokens", "the key set could not be read")
            .With("issuer", next.options.name)
            .With("why", ToStd(taken.message()));
      }
      lock.lock();
    } else if (next.keys.due_us() <= now_us) {
      next.keys.Begin();
      lock.unlock();
      Read(next);
      lock.lock();
    } else {
      changed_.wait_for(
          lock, std::chrono::microseconds(std::min(next.keys.due_us(), now_us + kReadingUsMax) - now_us));
    }
  }
}

void TokenVerifier::State::Read(Issuer& issuer) {
  const IssuerOptions& options = issuer.options;
  if (options.key_set_url.empty())
    return Bring(issuer, ReadSmallFile(options.key_set_file, KeySet::kBytesMax));
  outbound_->Send({.url = options.key_set_url,
                   .headers = "Accept: application/jwk-set+json, application/json\r\n",
                   .reach = Reach::kOperators,
                   .ca_file = options.ca_file,
                   .timeout_us = kReadingUsMax,
                   .answer_bytes_max = KeySet::kBytesMax + 1},
                  [weak = weak_from_this(), &issuer](OutboundAnswer answer) {
                    if (const std::shared_ptr<State> state = weak.lock())
                      state->Bring(issuer, BodyOf(std::move(answer)));
                  });
}

void TokenVerifier::State::Bring(Issuer& issuer, absl::StatusOr<std::string> text) {
  std::lock_guard lock(mutex_);
  issuer.read = std::move(text);
  changed_.notify_one();
}

absl::Status TokenVerifier::State::Take(Issuer& issuer, const absl::StatusOr<std::string>& text) {
  absl::StatusOr<KeySet> set = text.ok() ? KeySet::Parse(*text) : text.status();
  std::unique_lock lock(mutex_);
  if (!set.ok()) {
    issuer.keys.End(nullptr, clock_.MonotonicMicros());
    return set.status();
  }
  const bool is_new = set->digest != issuer.keys.digest();
  const size_t keys = set->keys.size();
  if (is_new) absl::erase_if(verified_, [&](const auto& entry) { return entry.second.issuer == &issuer; });
  issuer.keys.End(std::make_unique<const KeySet>(*std::move(set)), clock_.MonotonicMicros());
  lock.unlock();
  const IssuerOptions& options = issuer.options;
  if (is_new)
    Log(LogLevel::kInfo, "tokens", "loaded a new key set").With("issuer", options.name).With("keys", keys);
  if (options.key_set_url.empty() || folder_.empty()) return absl::OkStatus();
  const absl::Status kept = ReplaceFile(
      KeptPath(issuer), absl::StrCat(options.key_set_url, "\n", clock_.WallMicros(), "\n", *text), 0600);
  if (!kept.ok())
    Log(LogLevel::kWarn, "tokens", "the key set could not be saved to disk")
        .With("why", ToStd(kept.message()));
  return absl::OkStatus();
}

absl::StatusOr<Claims> TokenVerifier::State::Verify(std::string_view text,
                                                    const ClientCertificate* certificate) {
  const Digest digest = Sha256(text);
  const int64_t wall_us = clock_.WallMicros();
  const int64_t now_us = clock_.MonotonicMicros();
  {
    std::lock_guard lock(mutex_);
    const auto found = verified_.find(digest);
    if (found != verified_.end() && found->second.issuer->keys.Serves(now_us)) {
      if (absl::Status use = found->second.terms.CheckUse(wall_us, certificate); !use.ok()) return use;
      return found->second.claims;
    }
  }
  return VerifyAnew(text, digest, certificate);
}

absl::StatusOr<Claims> TokenVerifier::State::VerifyAnew(std::string_view text, const Digest& digest,
                                                        const ClientCertificate* certificate) {
  Issuer* issuer = nullptr;
  absl::StatusOr<AccessToken> token = AccessToken::Parse(text, [&](std::string_view iss) {
    issuer = Find(iss);
    return issuer == nullptr ? nullptr : &issuer->options.profile;
  });
  if (!token.ok()) return token.status();
  Check(issuer != nullptr, "a token that was parsed has a known issuer");
  // What would be refused anyway costs neither a signature nor a reading.
  if (absl::Status grant = token->CheckGrant(issuer->options); !grant.ok()) return grant;
  if (absl::Status use = token->terms.CheckUse(clock_.WallMicros(), certificate); !use.ok()) return use;

  std::unique_lock lock(mutex_);
  const int64_t due_us = issuer->keys.due_us();
  const absl::StatusOr<IssuerKey> key =
      issuer->keys.Find(token->kid, token->algorithm, clock_.MonotonicMicros());
  if (issuer->keys.due_us() != due_us) changed_.notify_one();
  const Digest set = issuer->keys.digest();
  lock.unlock();
  if (!key.ok()) return key.status();
  if (!key->HasSigned(token->signed_text, token->signature))
    return absl::UnauthenticatedError("the token's signature is invalid");

  token->claims.issuer = &issuer->options;
  Claims claims = std::make_shared<const TokenClaims>(std::move(token->claims));
  lock.lock();
  if (verified_.size() >= kVerifiedMax) verified_.clear();
  // The key may have been withdrawn meanwhile.
  if (issuer->keys.digest() == set) verified_.try_emplace(digest, Verified{issuer, token->terms, claims});
  return claims;
}

TokenVerifier::TokenVerifier(std::vector<IssuerOptions> issuers, std::string folder, Outbound* outbound,
                             Clock& clock)
    : state_(std::make_shared<State>(std::move(issuers), std::move(folder), outbound, clock)) {}

TokenVerifier::~TokenVerifier() { Stop(); }

absl::Status TokenVerifier::Start() { return state_->Start(); }

void TokenVerifier::Stop() { state_->Stop(); }

absl::StatusOr<Claims> TokenVerifier::Verify(std::string_view token, const ClientCertificate* certificate) {
  return state_->Verify(token, certificate);
}

const IssuerOptions* TokenVerifier::FindIssuer(std::string_view iss) const {
  const State::Issuer* issuer = state_->Find(iss);
  return issuer == nullptr ? nullptr : &issuer->options;
}

}  // namespace paxledger
