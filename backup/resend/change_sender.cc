#include "backup/resend/change_sender.h"

#include <algorithm>

#include "backup/resend/personal_data.h"
#include "backup/resend/recorded_request.h"
#include "base/json/exact_json.h"
#include "base/json/json_objects.h"
#include "base/text/url_encode.h"
#include "clients/cpp/src/answer_status.h"

namespace paxledger::backup {

namespace {

using ChangeKind = RecordedChange::Kind;

boost::json::object FieldsOf(const std::string& json) {
  return ParseJsonObject(json).value_or(boost::json::object());
}

/// The merge patch (RFC 7396) from `before` to `after`.
boost::json::object PatchBetween(const boost::json::object& before, const boost::json::object& after) {
  boost::json::object patch;
  for (const auto& member : before) {
    if (!after.contains(member.key())) patch[member.key()] = nullptr;
  }
  for (const auto& member : after) {
    const boost::json::value* old = before.if_contains(member.key());
    if (old != nullptr && *old == member.value()) continue;
    const bool merges = old != nullptr && old->is_object() && member.value().is_object();
    patch[member.key()] =
        merges ? PatchBetween(old->get_object(), member.value().get_object()) : member.value();
  }
  return patch;
}

/// Whether `patch` would leave `current` as it is.
bool IsApplied(const boost::json::object& patch, const boost::json::object& current) {
  return std::all_of(patch.begin(), patch.end(), [&](const auto& member) {
    const boost::json::value found =
        current.contains(member.key()) ? current.at(member.key()) : boost::json::value();
    if (member.value().is_object())
      return IsApplied(member.value().get_object(), JsonObject(current, member.key()));
    return found == member.value() || (member.value().is_null() && found == boost::json::object());
  });
}

/// A chart is replaced as a whole, so an optional field that it lacks is null.
boost::json::object FieldsAfter(const RecordedChange& change) {
  boost::json::object after = FieldsOf(change.after);
  if (change.kind != ChangeKind::kChart) return after;
  for (const char* name : {"year_starts", "closing_code"}) after.emplace(name, nullptr);
  return after;
}

boost::json::object BodyOf(const RecordedChange& change) {
  const boost::json::object after = FieldsAfter(change);
  boost::json::object body = PatchBetween(FieldsOf(change.before), after);
  if (body.contains("search")) body["search"] = after.at("search");  // it is replaced as a whole
  return body;
}

ClientRequest RequestFor(const std::string& ledger_path, const RecordedChange& change) {
  if (change.kind == ChangeKind::kLedger) return {HttpMethod::kPost, "/v1/ledgers", change.after};
  if (change.kind == ChangeKind::kPeriod) return {HttpMethod::kPost, ledger_path + "/periods", change.after};
  if (change.kind == ChangeKind::kChart) return {HttpMethod::kPut, ledger_path + "/chart", change.after};
  if (change.kind == ChangeKind::kAnnotations)
    return {HttpMethod::kPatch, ledger_path + "/transactions/" + UrlEncode(change.subject) + "/annotations",
            ExactJsonText(BodyOf(change))};
  return {HttpMethod::kPatch,
          change.kind == ChangeKind::kAccount ? ledger_path + "/accounts/" + UrlEncode(change.subject)
                                              : ledger_path,
          ExactJsonText(BodyOf(change))};
}

/// Whether an earlier run has made the change. Making it again could undo a later one for a moment.
bool IsPast(const RecordedChange& change, const RecordedChange& last, const boost::json::object& current) {
  if (change.kind == ChangeKind::kLedger) return true;
  if (change.kind == ChangeKind::kPeriod) return JsonText(current, "closed_through") >= change.subject;
  // Versions prove nothing here, because others may have annotated the transaction since the restore.
  if (change.kind == ChangeKind::kAnnotations) {
    const boost::json::object newest = FieldsOf(last.after);
    return JsonObject(current, "annotations") == JsonObject(newest, "annotations") || BodyOf(change).empty();
  }
  if (IsApplied(BodyOf(change), current)) return true;
  const bool has_version = change.kind == ChangeKind::kSettings ||
                           static_cast<uint64_t>(JsonInteger(current, "version")) >= change.version;
  return has_version && IsApplied(FieldsAfter(last), current);
}

bool NoteIfDeclined(const std::string& what, const ClientAnswer& answer, ResendTally* tally) {
  const int status = answer.http_status;
  if (!answer.failure.ok() || (status != 400 && status != 404 && status != 409 && status != 422))
    return false;
  tally->refused.push_back(absl::StrCat(what, ": ", DescribeProblem(status, answer.body)));
  return true;
}

}  // namespace

absl::Status OpenAccount(Client& client, const LedgerKey& key, AccountSpec spec, ResendTally* tally) {
  const bool sealed = !spec.extras->personal.sealed.empty();
  ClientAnswer answer = client.Call(RequestOf(key, spec));
  if (RefusesSubject(answer)) {
    spec.extras.Edit().personal = {};
    answer = client.Call(RequestOf(key, spec));
  }
  if (answer.http_status == 404)
    return absl::FailedPreconditionError(
        absl::StrCat("the cluster has no ledger ", key.ledger,
                     ": create it with `ledgerctl ledger create`, then run this command again"));
  if (answer.http_status == 201 && sealed) tally->notes.push_back(SealedNote("account " + key.id));
  return answer.http_status == 409 || NoteIfDeclined("account " + key.id, answer, tally)
             ? absl::OkStatus()
             : AnswerStatus(answer);
}

absl::Status SendChange(Client& client, const std::string& ledger, const RecordedChange& change,
                        const RecordedChange& last, ResendTally* tally) {
  const std::string ledger_path = "/v1/ledgers/" + UrlEncode(ledger);
  ClientRequest request = RequestFor(ledger_path, change);
  const absl::StatusOr<boost::json::object> current =
      ReadObject(client.Call({.target = request.method == HttpMethod::kPost ? ledger_path : request.target}));
  if (!current.ok() && !absl::IsNotFound(current.status())) return current.status();
  if (change.has_personal_data) tally->notes.push_back(SealedNote(change.id()));
  if (current.ok() && IsPast(change, last, *current)) return absl::OkStatus();
  if (change.kind == ChangeKind::kPeriod && !tally->refused.empty()) {
    tally->refused.push_back(change.id() + ": the period stays open, because something else was declined");
    return absl::OkStatus();
  }
  const ClientAnswer answer = client.Call(std::move(request));
  if (NoteIfDeclined(change.id(), answer, tally)) return absl::OkStatus();
  absl::Status sent = AnswerStatus(answer);
  if (sent.ok()) ++tally->changes;
  return sent;
}

}  // namespace paxledger::backup
