#include "services/approvals/approval.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "base/bytes.h"
#include "base/json/canonical_json.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/limits.h"
#include "base/text/clipped.h"
#include "base/text/fields.h"
#include "cluster/limits.h"
#include "services/approvals/visible_body.h"

namespace paxledger {
namespace {

constexpr uint8_t kFormat = 1;
// With these an approval fits a row, though escapes may double a text.
constexpr size_t kNameBytesMax = 160;
constexpr size_t kReasonBytesMax = 200;
constexpr int kTimeDigits = 14;
constexpr size_t kDigestDigits = Approval::kIdBytes - kTimeDigits;
constexpr std::array<std::string_view, 6> kStatusNames = {"pending", "approved", "done",
                                                          "failed",  "declined", "expired"};

/// All but body and reference.
void WriteHead(ByteWriter& out, const WaitingRequest& request) {
  out.U8(kFormat);
  for (const std::string* text : {&request.method, &request.pattern, &request.ledger, &request.id,
                                  &request.idempotency_key, &request.asker.name, &request.asker.person})
    out.Bytes(*text);
  out.U32(request.asker.scopes.Without(WaitingRequest::kLaterScopes).bits());
  out.U32(request.asker.quota.rate);
  out.U32(request.asker.quota.burst);
  out.U8(request.asker.by_short_token ? 1 : 0);
  out.U8(request.asker.sandboxes_only ? 1 : 0);
  out.Varint(request.asker.ledgers.size());
  for (const std::string& ledger : request.asker.ledgers) out.Bytes(ledger);
  out.Varint(request.if_match.has_value() ? request.if_match->size() + 1 : 0);
  for (const uint64_t version : request.if_match.value_or(std::vector<uint64_t>())) out.Varint(version);
  out.Varint(request.generation);
}

std::string TimeText(int64_t at_us) {
  std::string text;
  AppendTime(&text, at_us);
  return text;
}

void AddAct(JsonFields& to, std::string_view name, const Approval::Act& act) {
  if (act.at_us == 0) return;
  JsonFields(to.Value(name))
      .Text("caller", act.caller)
      .Text("person", act.person)
      .Text("at", TimeText(act.at_us))
      .TextIfAny("remark", act.remark);
}

Approval::Act ReadAct(JsonValue approval, std::string_view name) {
  const JsonValue act = JsonMember(approval, name).value_or(approval);  // which has none of these
  return {std::string(JsonMemberText(act, "caller")), std::string(JsonMemberText(act, "person")),
          ParseTime(JsonMemberText(act, "at")).value_or(0), std::string(JsonMemberText(act, "remark"))};
}

void AddShown(JsonFields& to, const Approval& approval, ApprovalStatus status) {
  to.Text("id", approval.id).Text("ledger", approval.ledger).Text("status", ApprovalStatusName(status));
  to.Text("digest", approval.digest).TextIfAny("reason", Clipped(approval.reason, kReasonBytesMax));
  to.Text("method", approval.method).Text("path", approval.path);
  AddAct(to, "asked", approval.asked);
  AddAct(to, "decided", approval.decided);
  to.TextIfAny("replaced_by", approval.replaced_by);
}

}  // namespace

std::string WaitingRequest::Path() const {
  return absl::StrReplaceAll(pattern, {{"{ledger}", ledger}, {"{id}", id}});
}

Digest WaitingRequest::Meaning() const {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteHead(out, *this);
  JsonDocument document;
  if (!document.ParseRecord(body).ok()) return Sha256(bytes, body);
  std::string canonical;
  AppendCanonicalJson(&canonical, document.root());
  return Sha256(bytes, canonical);
}

std::string WaitingRequest::Encode() const {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteHead(out, *this);
  out.Bytes(body);
  out.Bytes(reference);
  return bytes;
}

std::optional<WaitingRequest> WaitingRequest::Decode(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kFormat) return std::nullopt;
  WaitingRequest request;
  for (std::string* text : {&request.method, &request.pattern, &request.ledger, &request.id,
                            &request.idempotency_key, &request.asker.name, &request.asker.person})
    *text = in.Bytes();
  request.asker.scopes = Scopes::OfBits(in.U32());
  request.asker.quota = {in.U32(), in.U32()};
  request.asker.by_short_token = in.U8() != 0;
  request.asker.sandboxes_only = in.U8() != 0;
  for (uint64_t count = in.Varint(); count > 0 && in.ok(); --count)
    request.asker.ledgers.emplace_back(in.Bytes());
  if (uint64_t count = in.Varint(); count > 0) {
    std::vector<uint64_t>& versions = request.if_match.emplace();
    while (--count > 0 && in.ok()) versions.push_back(in.Varint());
  }
  request.generation = in.Varint();
  request.body = in.Bytes();
  request.reference = in.Bytes();
  if (!in.AtEnd()) return std::nullopt;
  return request;
}

std::string_view ApprovalStatusName(ApprovalStatus status) {
  return kStatusNames[static_cast<size_t>(status)];
}

std::optional<ApprovalStatus> ApprovalStatusNamed(std::string_view name) {
  const auto found = std::ranges::find(kStatusNames, name);
  if (found == kStatusNames.end()) return std::nullopt;
  return static_cast<ApprovalStatus>(found - kStatusNames.begin());
}

Approval::Act Approval::Act::Of(const Permit& permit, int64_t at_us, std::string_view remark) {
  return {Clipped(permit.key_name, kNameBytesMax),
          permit.principal == nullptr ? "" : Clipped(permit.principal->person, kNameBytesMax), at_us,
          Clipped(remark, limits::kRemarkBytesMax)};
}

std::string Approval::IdOf(int64_t asked_us, std::string_view digest) {
  std::string id;
  AppendHex(&id, (uint64_t{1} << 4 * kTimeDigits) - 1 - static_cast<uint64_t>(asked_us), kTimeDigits);
  return id.append(digest.substr(0, kDigestDigits));
}

ApprovalStatus Approval::StatusAt(int64_t now_us) const {
  return status == ApprovalStatus::kPending && now_us >= expires_us() ? ApprovalStatus::kExpired : status;
}

std::string Approval::Url() const { return absl::StrCat("/v1/ledgers/", ledger, "/approvals/", id); }

std::string Approval::Encode() const {
  std::string json;
  {
    JsonFields to(&json);
    if (event.has_value()) AddRowEvent(to, *event);
    AddShown(to, *this, status);
    amounts.Encode(to);
    if (reported) to.Flag("reported", true);
    if (later_scopes != Scopes()) to.Number("later_scopes", later_scopes.bits());
    to.Text("document", document).Number("fences", fences).Number("ended_with", ending.status);
    to.TextIfAny("code", ending.code).TextIfAny("title", ending.title).TextIfAny("detail", ending.detail);
    if (at_version.has_value()) to.Number("at_version", *at_version);
  }
  if (json.size() <= limits::kMetadataBytesMax || (ending.detail.empty() && decided.remark.empty()))
    return json;
  // Only if every text is long and full of escapes.
  Approval shorter = *this;
  shorter.ending.detail = Clipped(ending.detail, ending.detail.size() / 2);
  shorter.decided.remark = Clipped(decided.remark, decided.remark.size() / 2);
  return shorter.Encode();
}

std::optional<Approval> Approval::Decode(std::string_view json) {
  JsonDocument parsed;
  if (!parsed.ParseRecord(json).ok()) return std::nullopt;
  const auto text = [&](std::string_view name) { return std::string(JsonMemberText(parsed.root(), name)); };
  const std::optional<ApprovalStatus> status = ApprovalStatusNamed(text("status"));
  const std::optional<uint64_t> ended_with = ParseUint64(text("ended_with"));
  if (!status.has_value() || !ended_with.has_value() || *ended_with > 599) return std::nullopt;
  return Approval{text("ledger"),
                  text("id"),
                  *status,
                  text("digest"),
                  text("document"),
                  text("reason"),
                  text("method"),
                  text("path"),
                  ReadAct(parsed.root(), "asked"),
                  ReadAct(parsed.root(), "decided"),
                  ParseUint64(text("at_version")),
                  {static_cast<int>(*ended_with), text("code"), text("title"), text("detail")},
                  ParseUint64(text("fences")).value_or(0),
                  0,
                  ApprovedAmounts::Decode(parsed.root()),
                  text("replaced_by"),
                  JsonMember(parsed.root(), "reported").has_value(),
                  Scopes::OfBits(static_cast<uint32_t>(ParseUint64(text("later_scopes")).value_or(0)))};
}

void Approval::AppendTo(std::string* out, int64_t now_us, const WaitingRequest* request,
                        const Permit& reader) const {
  JsonFields to(out);
  AddShown(to, *this, StatusAt(now_us));
  to.Text("expires_at", TimeText(expires_us()));
  amounts.AddTo(to, [&reader](std::string_view one) { return reader.Covers(one); });
  if (ending.status != 0)
    JsonFields(to.Value("outcome")).Number("status", ending.status).TextIfAny("code", ending.code);
  if (request == nullptr) return;
  JsonFields asked_for(to.Value("request"));
  const VisibleBody body = VisibleBodyOf(*request, reader);
  asked_for.Json("body", body.json).TextIfAny("idempotency_key", request->idempotency_key);
  if (body.is_partly_hidden) asked_for.Flag("partly_hidden", true);
  if (request->if_match.has_value())
    asked_for.List("if_match", *request->if_match,
                   [](uint64_t one, std::string* list) { AppendUint64(list, one); });
}

void Approval::AppendEvent(std::string* out) const {
  Approval shown = *this;
  shown.reason.clear();
  Principal reader;
  reader.ledgers = {ledger};
  shown.AppendTo(out, asked.at_us, nullptr,
                 {.principal = std::make_shared<const Principal>(std::move(reader))});
}

}  // namespace paxledger
