#include "services/auth/access_list.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/json/json_document.h"
#include "base/json/json_fields.h"
#include "base/text/hex.h"
#include "cluster/limits.h"

namespace paxledger {

namespace {

constexpr std::array<std::string_view, 3> kProofKinds = {"sha256", "certificate_sha256", "certificate_name"};

/// The members of a stored object. One that is missing or of another type makes `ok` false.
class StoredMembers {
 public:
  StoredMembers(JsonValue object, bool* ok) : ok_(*ok) {
    if (!object.is_object()) return;
    for (auto at = object.begin(); at != object.end(); ++at) {
      const std::string_view name = (*at).text();
      members_.emplace(name, *++at);
    }
  }

  bool Has(std::string_view name) const { return members_.contains(name); }
  std::string Text(std::string_view name) {
    const JsonValue* value = Find(name, JsonKind::kString);
    return value == nullptr ? "" : std::string(value->text());
  }
  template <class Integer>
  void Number(std::string_view name, Integer* out) {
    const JsonValue* value = Find(name, JsonKind::kNumber);
    if (value != nullptr && !absl::SimpleAtoi(ToAbsl(value->raw()), out)) ok_ = false;
  }
  std::vector<JsonValue> List(std::string_view name) {
    std::vector<JsonValue> items;
    if (const JsonValue* list = Find(name, JsonKind::kArray)) {
      for (const JsonValue item : *list) items.push_back(item);
    }
    return items;
  }
  std::vector<std::string> Texts(std::string_view name) {
    std::vector<std::string> texts;
    for (const JsonValue item : List(name)) {
      if (!item.is_string()) ok_ = false;
      texts.emplace_back(item.text());
    }
    return texts;
  }

 private:
  const JsonValue* Find(std::string_view name, JsonKind kind) {
    const auto found = members_.find(name);
    if (found != members_.end() && found->second.kind() == kind) return &found->second;
    ok_ = false;
    return nullptr;
  }

  bool& ok_;
  std::map<std::string_view, JsonValue> members_;
};

void AddKey(const KeyRecord& key, JsonFields& to) {
  to.Text("key", key.name).Text("person", key.person);
  to.TextList("scopes", key.scopes).TextList("ledgers", key.ledgers).Text("mode", key.test ? "test" : "live");
  to.Number("expires_us", key.expires_us).Number("rate", key.quota.rate).Number("burst", key.quota.burst);
  to.Number("made_at_us", key.made_at_us).Text("made_by", key.made_by);
  to.Number("revoked_at_us", key.revoked_at_us);
  to.List("proofs", key.proofs, [](const KeyProof& proof, std::string* out) {
    JsonFields one(out);
    one.Text("kind", ProofKindName(proof.kind)).Text("value", proof.value).Number("number", proof.number);
    one.Number("made_at_us", proof.made_at_us).Number("ends_us", proof.ends_us);
  });
}

KeyRecord ReadKey(StoredMembers& from, bool* ok) {
  KeyRecord key{from.Text("key"), from.Text("person"), from.Texts("scopes"), from.Texts("ledgers")};
  key.test = from.Text("mode") == "test";
  from.Number("expires_us", &key.expires_us);
  from.Number("rate", &key.quota.rate);
  from.Number("burst", &key.quota.burst);
  from.Number("made_at_us", &key.made_at_us);
  key.made_by = from.Text("made_by");
  from.Number("revoked_at_us", &key.revoked_at_us);
  for (const JsonValue item : from.List("proofs")) {
    StoredMembers one(item, ok);
    const std::optional<ProofKind> kind = ProofKindNamed(one.Text("kind"));
    KeyProof proof{kind.value_or(ProofKind::kSecret), one.Text("value")};
    one.Number("number", &proof.number);
    one.Number("made_at_us", &proof.made_at_us);
    one.Number("ends_us", &proof.ends_us);
    if (!kind.has_value() || !proof.IsWellFormed()) *ok = false;
    key.proofs.push_back(std::move(proof));
  }
  if (key.proofs.empty() || key.proofs.size() > 2) *ok = false;
  return key;
}

std::string RefusalName(std::string_view issuer, std::string_view claim, std::string_view value) {
  return absl::StrCat(ToAbsl(claim), " ", issuer.size(), " ", ToAbsl(issuer), ToAbsl(value));
}

}  // namespace

std::string_view ProofKindName(ProofKind kind) { return kProofKinds[static_cast<size_t>(kind)]; }

std::optional<ProofKind> ProofKindNamed(std::string_view name) {
  const auto found = std::ranges::find(kProofKinds, name);
  if (found == kProofKinds.end()) return std::nullopt;
  return static_cast<ProofKind>(found - kProofKinds.begin());
}

bool KeyProof::IsWellFormed() const {
  if (kind != ProofKind::kCertificateName)
    return value.size() == 64 && value.find_first_not_of("0123456789abcdef") == std::string::npos;
  return !value.empty() && value.size() <= limits::kRemarkBytesMax &&
         std::ranges::all_of(value, [](char c) { return c > 0x20 && c < 0x7F; });
}

Digest KeyProof::digest() const {
  return kind == ProofKind::kCertificateName ? Sha256(value) : Digest::FromRaw(FromHex(value));
}

std::string TokenRefusal::name() const { return RefusalName(issuer, claim, value); }

std::string AccessChange::row_id() const {
  constexpr size_t kDigits = 32;
  const KeyRecord* key = std::get_if<KeyRecord>(&record);
  const Digest name = Sha256(key != nullptr ? key->name : std::get<TokenRefusal>(record).name());
  return std::string(key != nullptr ? kRowsOfKeys : kRowsOfRefusals) + name.hex().substr(0, kDigits);
}

std::string EncodeAccessChange(const AccessChange& change) {
  std::string json;
  {
    JsonFields to(&json);
    to.Number("change", change.number);
    if (const KeyRecord* key = std::get_if<KeyRecord>(&change.record)) {
      AddKey(*key, to);
    } else {
      const TokenRefusal& refusal = std::get<TokenRefusal>(change.record);
      to.Text("issuer", refusal.issuer).Text("claim", refusal.claim).Text("value", refusal.value);
      to.Number("until_us", refusal.until_us);
    }
  }
  return json;
}

std::optional<AccessChange> DecodeAccessChange(std::string_view json) {
  JsonDocument document;
  if (!document.Parse(json).ok()) return std::nullopt;
  bool ok = true;
  StoredMembers from(document.root(), &ok);
  AccessChange change;
  from.Number("change", &change.number);
  if (from.Has("key")) {
    change.record = ReadKey(from, &ok);
  } else {
    TokenRefusal refusal{from.Text("issuer"), from.Text("claim"), from.Text("value")};
    from.Number("until_us", &refusal.until_us);
    change.record = std::move(refusal);
  }
  if (!ok || change.number == 0) return std::nullopt;
  return change;
}

void AccessList::Take(AccessChange change) {
  std::string row = change.row_id();
  if (const auto has = changes.find(row); has != changes.end() && has->second >= change.number) return;
  changes.Set(std::move(row), change.number);
  if (const KeyRecord* key = std::get_if<KeyRecord>(&change.record)) return keys.Set(key->name, *key);
  const TokenRefusal& refusal = std::get<TokenRefusal>(change.record);
  refusals.Set(refusal.name(), refusal);
}

bool AccessList::Refuses(const IssuedTo& token, int64_t now_us) const {
  const auto refuses = [&](std::string_view claim, std::string_view value) {
    const auto found = refusals.find(RefusalName(token.issuer, claim, value));
    return found != refusals.end() && found->second.InForce(now_us);
  };
  return !refusals.empty() && (refuses("sub", token.subject) || refuses("client_id", token.client_id) ||
                               refuses("jti", token.jti));
}

bool NodesConfirm(uint64_t complete_through, std::span<const HeardAccess> doors) {
  std::set<std::string_view> all;
  std::set<std::string_view> heard;
  for (const HeardAccess& door : doors) {
    all.insert(door.data_centre);
    if (!door.complete_through.has_value()) continue;
    if (*door.complete_through > complete_through) return false;
    heard.insert(door.data_centre);
  }
  return 2 * heard.size() > all.size();
}

}  // namespace paxledger
