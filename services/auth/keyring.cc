#include "services/auth/keyring.h"

#include <algorithm>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "services/auth/client_certificate.h"
#include "services/auth/door_key.h"
#include "services/auth/key_forms.h"
#include "services/auth/token_verifier.h"

namespace paxledger {

struct Keyring::Entry {
  std::shared_ptr<const Principal> principal;
  ProofKind kind = ProofKind::kSecret;
  bool revoked = false;
  std::shared_ptr<ProofUse> use{};  // null: of the file
};

struct Keyring::Table {
  // How long a search takes tells of a digest at most, from which no secret follows.
  SharedMap<Digest, Entry> entries;
  SharedMap<std::string, std::vector<Digest>> by_name;  // the newest first
  SharedMap<std::pair<int64_t, std::string>, bool>
      ends;  // of the keys that are not revoked, with their names

  const Entry* Find(const Digest& digest) const {
    const auto found = entries.find(digest);
    return found == entries.end() ? nullptr : &found->second;
  }
  /// The DER of a certificate is public, and so is a name: as a bearer's secret neither shows anything.
  const Entry* Find(const Digest& digest, ProofKind kind) const {
    const Entry* entry = Find(digest);
    return entry != nullptr && entry->kind == kind ? entry : nullptr;
  }
  std::vector<const Entry*> Named(std::string_view name) const {
    std::vector<const Entry*> named;
    if (const auto found = by_name.find(name); found != by_name.end()) {
      for (const Digest& digest : found->second) named.push_back(&entries.at(digest));
    }
    return named;
  }
};

struct Keyring::Known {
  std::shared_ptr<const Table> file;
  std::shared_ptr<const Table> cluster;
  std::shared_ptr<const AccessList> list;

  const Table& Of(Source source) const { return source == Source::kFile ? *file : *cluster; }
};

namespace {

constexpr int64_t kHourUs = 3'600'000'000;

int64_t WallOf(Clock* clock) { return clock == nullptr ? 0 : clock->WallMicros(); }

bool HasExpired(const Principal& principal, Clock* clock) {
  return principal.expires_us != 0 && WallOf(clock) >= principal.expires_us;
}

/// 0 is never.
int64_t Earlier(int64_t a_us, int64_t b_us) {
  return a_us == 0 || b_us == 0 ? a_us + b_us : std::min(a_us, b_us);
}

absl::StatusOr<Principal> PrincipalOf(const ApiKey& key) {
  const auto wrong = [&key](absl::string_view what) {
    return absl::InvalidArgumentError(absl::StrCat("API key '", key.name, "' has ", what));
  };
  if (key.sha256.none()) return wrong("no SHA-256 digest");
  const absl::StatusOr<Scopes> scopes = ReadRights(key.scopes);
  if (!scopes.ok()) return wrong(scopes.status().message());
  for (const std::string& ledger : key.ledgers) {
    if (!IsLedgerPattern(ledger))
      return wrong(absl::StrCat("an invalid ledger name or pattern '", ledger, "'"));
  }
  return Principal{.name = key.name,
                   .person = key.person.empty() ? key.name : key.person,
                   .ledgers = key.ledgers,
                   .quota = key.quota,
                   .scopes = *scopes,
                   .expires_us = key.expires_us,
                   .secret = key.sha256};
}

bool IsForTests(const Principal& key) {
  return key.source == Source::kFile ? LedgersInclude({std::string(kLedgersOfTests)}, key.ledgers)
                                     : key.sandboxes_only;
}

/// `source` with no more than a reference to it had; null: it has lost a ledger of those.
std::shared_ptr<Principal> Narrowed(const Principal& source, const Principal& reference) {
  auto principal = std::make_shared<Principal>(source);
  principal->scopes = source.scopes.Within(reference.scopes);
  if (!reference.by_short_token) return principal;
  if (!LedgersInclude(source.ledgers, reference.ledgers)) return nullptr;
  principal->ledgers = reference.ledgers;
  principal->by_short_token = true;
  principal->expires_us = Earlier(source.expires_us, reference.expires_us);
  return principal;
}

/// What a short token says, before anybody has asked whether it is true.
std::optional<Principal> ReadPayload(std::string_view payload) {
  std::string bytes;
  if (!absl::WebSafeBase64Unescape(ToAbsl(payload), &bytes)) return std::nullopt;
  ByteReader in(bytes);
  const int64_t expires_us = in.I64();
  std::optional<Principal> said = DecodeReference(in.Raw(in.remaining()));
  if (!in.ok() || !said.has_value() || !said->by_short_token || expires_us <= 0) return std::nullopt;
  said->expires_us = expires_us;
  return said;
}

}  // namespace

Keyring::Keyring()
    : known_(std::make_shared<const Known>(
          Known{std::make_shared<const Table>(), std::make_shared<const Table>(), nullptr})) {}

void Keyring::set_door_key(const DoorKey* key) {
  sealing_key_ = key == nullptr ? "" : key->Derive("paxledger short tokens 1");
}

std::shared_ptr<const Keyring::Known> Keyring::known() const {
  std::lock_guard lock(mutex_);
  return known_;
}

std::shared_ptr<const AccessList> Keyring::list() const { return known()->list; }

absl::Status Keyring::ReplaceFileKeys(const std::vector<ApiKey>& keys) {
  auto table = std::make_shared<Table>();
  for (const ApiKey& key : keys) {
    absl::StatusOr<Principal> principal = PrincipalOf(key);
    if (!principal.ok()) return principal.status();
    if (table->by_name.contains(key.name))
      return absl::InvalidArgumentError(absl::StrCat("API key '", key.name, "' is given twice"));
    principal->keyring = weak_from_this();
    // Under two names it is one key, which may do what either may.
    if (const Entry* same = table->Find(key.sha256)) {
      Principal both = *same->principal;
      if (both.ledgers != key.ledgers || both.expires_us != key.expires_us)
        return absl::InvalidArgumentError(
            absl::StrCat("API key '", key.name, "' has the same secret as '", both.name,
                         "', but different ledgers or a different expiry time"));
      both.scopes.Add(principal->scopes);
      *principal = std::move(both);
    }
    table->entries.Set(key.sha256, {std::make_shared<const Principal>(*std::move(principal))});
    table->by_name.Set(key.name, {key.sha256});
    if (key.expires_us != 0) table->ends.Set({key.expires_us, key.name}, true);
  }
  std::lock_guard changing(changing_);
  const std::shared_ptr<const Known> old = known();
  auto next = std::make_shared<const Known>(Known{std::move(table), old->cluster, old->list});
  std::lock_guard lock(mutex_);
  known_ = std::move(next);
  return absl::OkStatus();
}

void Keyring::Install(std::shared_ptr<const AccessList> list) {
  std::lock_guard changing(changing_);
  const std::shared_ptr<const Known> old = known();
  if (old->list != nullptr && old->list->complete_through >= list->complete_through) return;
  auto table = std::make_shared<Table>(*old->cluster);
  const std::vector<const KeyRecord*> changed =
      list->keys.NotIn(old->list == nullptr ? AccessList().keys : old->list->keys);
  // All first, because a proof that one key has dropped can be another's now.
  for (const KeyRecord* key : changed) {
    for (const Entry* entry : old->cluster->Named(key->name)) {
      table->entries.Erase(entry->principal->secret);
      table->ends.Erase({entry->principal->expires_us, key->name});
    }
  }
  for (const KeyRecord* key : changed) AddKey(*key, *old->cluster, table.get());
  auto next = std::make_shared<const Known>(Known{old->file, std::move(table), std::move(list)});
  std::lock_guard lock(mutex_);
  known_ = std::move(next);
}

void Keyring::AddKey(const KeyRecord& key, const Table& old, Table* table) {
  std::vector<Digest> digests;
  for (const KeyProof& proof : key.proofs) {
    Principal principal{.name = key.name,
                        .person = key.person,
                        .ledgers = key.ledgers,
                        .quota = key.quota,
                        .scopes = KnownRights(key.scopes),
                        .expires_us = Earlier(key.expires_us, proof.ends_us),
                        .source = Source::kKey,
                        .sandboxes_only = key.test,
                        .by_certificate = proof.kind != ProofKind::kSecret,
                        .secret = proof.digest(),
                        .keyring = weak_from_this()};
    const Digest digest = principal.secret;
    const Entry* was = old.Find(digest);
    const bool same = was != nullptr && was->use->key == key.name && was->use->number == proof.number;
    std::shared_ptr<ProofUse> use = same ? was->use : std::make_shared<ProofUse>();
    if (!same) {
      use->key = key.name;
      use->number = proof.number;
    }
    Entry entry{std::make_shared<const Principal>(std::move(principal)), proof.kind, key.revoked_at_us != 0,
                std::move(use)};
    if (table->entries.contains(digest)) continue;
    if (digests.empty() && !entry.revoked && entry.principal->expires_us != 0)
      table->ends.Set({entry.principal->expires_us, key.name}, true);
    table->entries.Set(digest, std::move(entry));
    digests.push_back(digest);
  }
  table->by_name.Set(key.name, std::move(digests));
}

void Keyring::Confirm(int64_t asked_at_us) {
  const int64_t until_us = asked_at_us + kAccessConfirmedForUs;
  std::lock_guard lock(mutex_);
  if (until_us > confirmed_until_us_) confirmed_until_us_ = until_us;
}

std::optional<Identity> Keyring::Withheld(const std::shared_ptr<const Principal>& principal,
                                          Clock* clock) const {
  // Read first, because the first confirmation follows the news that the cluster is closed.
  const bool is_confirmed = (clock == nullptr ? 0 : clock->MonotonicMicros()) < confirmed_until_us_;
  if (is_closed_) {
    return Identity{
        Access::kClosed, principal,
        "the operator has closed the cluster, and only the keys of its configuration file work; this "
        "attempt had no effect. Retry when the operator has opened the cluster"};
  }
  if (is_confirmed) return std::nullopt;
  return Identity{
      Access::kUnconfirmed, principal,
      "unable to verify the credential: this node has not refreshed its list of revoked keys recently; "
      "this attempt had no effect. Retry at another endpoint"};
}

Identity Keyring::Judge(const Entry& entry, Clock* clock) const {
  if (entry.revoked) return {Access::kUnauthenticated, entry.principal, "the key was revoked"};
  if (HasExpired(*entry.principal, clock))
    return {Access::kUnauthenticated, entry.principal, "the key has expired, or was rotated"};
  if (entry.use == nullptr) return {Access::kGranted, entry.principal};
  if (std::optional<Identity> withheld = Withheld(entry.principal, clock)) return *std::move(withheld);
  const int64_t hour_us = WallOf(clock) / kHourUs * kHourUs;
  if (entry.use->hour_us < hour_us) {
    const std::lock_guard lock(mutex_);
    entry.use->hour_us = hour_us;
    if (!std::exchange(entry.use->is_queued, true)) unnoted_.push_back(entry.use);
  }
  return {Access::kGranted, entry.principal};
}

Identity Keyring::JudgeIssued(std::shared_ptr<const Principal> principal, const Known& known,
                              Clock* clock) const {
  if (known.list != nullptr && known.list->Refuses(principal->issued, WallOf(clock)))
    return {Access::kUnauthenticated, std::move(principal), "the token has been blocked by an administrator"};
  if (std::optional<Identity> withheld = Withheld(principal, clock)) return *std::move(withheld);
  return {Access::kGranted, std::move(principal)};
}

/// Of what may be a key of the cluster: that it is none is known only with the list.
Identity Keyring::Unknown(Clock* clock) const { return Withheld(nullptr, clock).value_or(Identity{}); }

Identity Keyring::OfBearer(std::string_view token, const ClientCertificate* certificate, Clock* clock) const {
  const Digest digest = Sha256(token);
  const std::shared_ptr<const Known> now = known();
  const Entry* entry = now->file->Find(digest);
  if (entry == nullptr) entry = now->cluster->Find(digest, ProofKind::kSecret);
  const bool of_tests = token.starts_with(kTestKeyPrefix);
  if (entry != nullptr) {
    if (of_tests && !IsForTests(*entry->principal))
      return {Access::kUnauthenticated, entry->principal,
              "this is a test key, but it is configured with access to more than sandbox ledgers. Ask your "
              "administrator for a new key"};
    return Judge(*entry, clock);
  }
  if (token.starts_with(kShortTokenPrefix))
    return OfShortToken(token.substr(kShortTokenPrefix.size()), clock);
  if (tokens_ != nullptr && LooksLikeJwt(token)) return OfJwt(token, certificate, clock);
  // A client can choose its own secret, so a key of the cluster need not have a prefix.
  return follows_cluster_ || of_tests || token.starts_with(kLiveKeyPrefix) ? Unknown(clock) : Identity{};
}

Identity Keyring::OfCertificate(const ClientCertificate& certificate, Clock* clock) const {
  const std::shared_ptr<const Known> now = known();
  const Entry* entry = now->cluster->Find(certificate.sha256, ProofKind::kCertificate);
  for (size_t i = 0; entry == nullptr && i < certificate.names.size(); ++i)
    entry = now->cluster->Find(Sha256(certificate.names[i]), ProofKind::kCertificateName);
  return entry == nullptr ? Unknown(clock) : Judge(*entry, clock);
}

std::shared_ptr<Principal> Keyring::Issued(IssuedTo to) const {
  const IssuerOptions* issuer = tokens_ == nullptr ? nullptr : tokens_->FindIssuer(to.issuer);
  if (issuer == nullptr) return nullptr;
  return std::make_shared<Principal>(Principal{.name = absl::StrCat(issuer->name, "/", to.subject),
                                               .person = absl::StrCat(to.issuer, " ", to.subject),
                                               .ledgers = issuer->ledgers,
                                               .scopes = KnownRights(issuer->rights),
                                               .source = Source::kIssuer,
                                               .issued = std::move(to),
                                               .keyring = weak_from_this()});
}

Identity Keyring::OfJwt(std::string_view token, const ClientCertificate* certificate, Clock* clock) const {
  const absl::StatusOr<std::shared_ptr<const TokenClaims>> verified = tokens_->Verify(token, certificate);
  if (!verified.ok()) {
    return {absl::IsUnavailable(verified.status()) ? Access::kUnconfirmed : Access::kUnauthenticated, nullptr,
            std::string(verified.status().message())};
  }
  const TokenClaims& claims = **verified;
  std::shared_ptr<Principal> principal =
      Issued({claims.issuer->issuer, claims.subject, claims.client_id, claims.jti});
  if (principal == nullptr) return {};
  principal->scopes = principal->scopes.Within(KnownRights(claims.scopes));
  principal->expires_us = claims.expires_us + kTokenSkewUs;
  return JudgeIssued(std::move(principal), *known(), clock);
}

// The digest of the key goes into the seal and not into the token: so the token ends with that secret, and tells nothing of it.
std::string Keyring::Seal(std::string_view payload, const Digest& secret) const {
  return absl::WebSafeBase64Escape(HmacSha256(sealing_key_, std::string(secret.view()).append(payload)));
}

std::optional<std::string> Keyring::MakeShortToken(const Principal& bearer) const {
  if (sealing_key_.empty()) return std::nullopt;
  std::string bytes;
  ByteWriter out(&bytes);
  out.I64(bearer.expires_us);
  out.Raw(EncodeReference(bearer));
  const std::string payload = absl::WebSafeBase64Escape(bytes);
  return absl::StrCat(ToAbsl(kShortTokenPrefix), payload, ".", Seal(payload, bearer.secret));
}

Identity Keyring::OfShortToken(std::string_view token, Clock* clock) const {
  const size_t dot = token.find('.');
  if (sealing_key_.empty() || dot == std::string_view::npos) return {};
  const std::string_view payload = token.substr(0, dot);
  const std::optional<Principal> said = ReadPayload(payload);
  if (!said.has_value()) return {};
  const auto is_sealed = [&](const Digest& secret) {
    return SameSecret(Seal(payload, secret), token.substr(dot + 1));
  };
  const std::shared_ptr<const Known> now = known();
  Identity source;
  if (said->source == Source::kIssuer) {
    std::shared_ptr<Principal> issued = is_sealed(Digest{}) ? Issued(said->issued) : nullptr;
    if (issued != nullptr) source = JudgeIssued(std::move(issued), *now, clock);
  } else {
    for (const Entry* entry : now->Of(said->source).Named(said->name)) {
      if (is_sealed(entry->principal->secret)) source = Judge(*entry, clock);
    }
  }
  if (source.principal == nullptr) return said->source == Source::kKey ? Unknown(clock) : Identity{};
  if (source.access == Access::kUnauthenticated) return source;
  std::shared_ptr<const Principal> bearer = Narrowed(*source.principal, *said);
  if (bearer == nullptr || HasExpired(*bearer, clock))
    return {Access::kUnauthenticated, std::move(source.principal),
            "the short-lived token has expired or is no longer valid: request a new one"};
  source.principal = std::move(bearer);
  return source;
}

Identity Keyring::Recheck(const std::shared_ptr<const Principal>& principal) const {
  const bool is_token = principal->by_short_token || principal->source == Source::kIssuer;
  if (is_token && HasExpired(*principal, clock_))
    return {Access::kUnauthenticated, principal, "the token has expired: request a new one"};
  const std::shared_ptr<const Known> now = known();
  if (principal->source == Source::kIssuer) return JudgeIssued(principal, *now, clock_);
  const Entry* entry = now->Of(principal->source).Find(principal->secret);
  if (entry == nullptr) return {Access::kUnauthenticated, principal, "the key was removed, or was rotated"};
  Identity key = Judge(*entry, clock_);
  const bool has_lost = !key.principal->scopes.HasAll(principal->scopes) ||
                        !LedgersInclude(key.principal->ledgers, principal->ledgers);
  if (key.access == Access::kGranted && has_lost) key.access = Access::kForbidden;
  return key;
}

std::shared_ptr<const Principal> Keyring::Recall(const Principal& reference) const {
  const std::shared_ptr<const Known> now = known();
  if (reference.source == Source::kIssuer) {
    if (now->list != nullptr && now->list->Refuses(reference.issued, WallOf(clock_))) return nullptr;
    const std::shared_ptr<Principal> issued = Issued(reference.issued);
    return issued == nullptr ? nullptr : Narrowed(*issued, reference);
  }
  const std::vector<const Entry*> proofs = now->Of(reference.source).Named(reference.name);
  if (proofs.empty() || proofs.front()->revoked || HasExpired(*proofs.front()->principal, clock_))
    return nullptr;
  return Narrowed(*proofs.front()->principal, reference);
}

bool Keyring::KnowsIssuer(std::string_view iss) const {
  return tokens_ != nullptr && tokens_->FindIssuer(iss) != nullptr;
}

bool Keyring::FileHas(std::string_view name) const { return known()->file->by_name.contains(name); }

bool Keyring::FileHas(const Digest& secret) const { return known()->file->entries.contains(secret); }

bool Keyring::ClusterHas(const Digest& proof) const { return known()->cluster->entries.contains(proof); }

Keyring::Ends Keyring::FindEnds(int64_t now_us, int64_t soon_us) const {
  const std::shared_ptr<const Known> now = known();
  Ends ends;
  for (const Table* table : {now->file.get(), now->cluster.get()}) {
    auto at = table->ends.upper_bound(std::pair(now_us + 1, std::string()));
    if (at != table->ends.end()) ends.next_us = Earlier(ends.next_us, at->first.first);
    for (; at != table->ends.end() && at->first.first <= soon_us; ++at) ++ends.soon;
  }
  return ends;
}

std::shared_ptr<ProofUse> Keyring::NextUnnotedUse() {
  const std::lock_guard lock(mutex_);
  for (; !unnoted_.empty() && unnoted_.front()->hour_us <= unnoted_.front()->noted_hour_us;
       unnoted_.pop_front())
    unnoted_.front()->is_queued = false;
  return unnoted_.empty() ? nullptr : unnoted_.front();
}

}  // namespace paxledger
