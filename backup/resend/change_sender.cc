#include "backup/resend/change_sender.h"

#include <boost/json/object.hpp>
#include <utility>

#include "backup/replay/recorded_changes.h"
#include "backup/resend/personal_data.h"
#include "backup/resend/recorded_request.h"
#include "base/digest.h"
#include "base/json/exact_json.h"
#include "base/json/json_objects.h"
#include "base/text/url_encode.h"
#include "clients/cpp/src/answer_status.h"
#include "services/approvals/four_eyes.h"

namespace paxledger::backup {

namespace {

using ChangeKind = RecordedChange::Kind;
using ChangeAction = ChangeSeries::Step::Action;

bool IsOfSeries(ChangeKind kind) {
  return kind == ChangeKind::kSettings || kind == ChangeKind::kChart || kind == ChangeKind::kAccount ||
         kind == ChangeKind::kAnnotations;
}

bool CanBeUndone(ChangeKind kind) {
  return IsOfSeries(kind) || kind == ChangeKind::kTokenBlock || kind == ChangeKind::kApprovalRules ||
         kind == ChangeKind::kSuspension;
}

boost::json::object FieldsAfter(const RecordedChange& change) {
  return ParseJsonObject(change.after).value_or(boost::json::object());
}

/// Where the thing that the change is about can be read. Empty: the request is sent in any case.
std::string ReadPathOf(const RecordedChange& change) {
  const std::string target = RequestOf(change, change.ledger).target;
  if (change.kind == ChangeKind::kLedger || change.kind == ChangeKind::kPeriod)
    return LedgerPath(change.ledger);
  if (change.kind == ChangeKind::kApprovalDeclined) return target.substr(0, target.rfind('/'));
  return change.kind == ChangeKind::kTokenBlock ? "" : target;
}

/// For a change that belongs to no series. `current` is empty if the cluster does not have the thing.
ChangeAction ActionFor(const RecordedChange& change, const boost::json::object& current) {
  const auto send_if = [](const auto& is_due) {
    return is_due ? ChangeAction::kSend : ChangeAction::kNothing;
  };
  // A key or a webhook that was created after the restore can have the same name.
  const auto is_same = [&](std::string_view created) {
    return JsonText(current, created) == JsonText(FieldsAfter(change), created);
  };
  const std::string status = JsonText(current, "status");
  switch (change.kind) {
    case ChangeKind::kLedger:
      return send_if(current.empty());
    case ChangeKind::kPeriod:
      return send_if(JsonText(current, "closed_through") < change.subject);
    case ChangeKind::kKeyRevoked:
      return send_if(is_same("made_at") && status != "revoked");
    case ChangeKind::kWebhookEnded:
      return send_if(is_same("created_at") && (status == "active" || status == "paused"));
    case ChangeKind::kApprovalDeclined:
      if (status == "approved" || status == "done") return ChangeAction::kReportNewer;
      return send_if(status == "pending");
    case ChangeKind::kErasure:
      return send_if(status == "active" || current.empty());
    case ChangeKind::kSuspension:
      return send_if(status == "active");
    case ChangeKind::kApprovalRules: {
      const FourEyes rules = DecodeFourEyes(ExactJsonText(current)).value_or(FourEyes{});
      if (!rules.any()) return ChangeAction::kSend;
      return rules == DecodeFourEyes(change.after) ? ChangeAction::kNothing : ChangeAction::kReportNewer;
    }
    default:
      return ChangeAction::kSend;
  }
}

}  // namespace

ClientRequest RequestOf(const RecordedChange& change, std::string_view ledger) {
  using enum HttpMethod;
  const std::string path = LedgerPath(ledger);
  const std::string subject = UrlEncode(change.subject);
  switch (change.kind) {
    case ChangeKind::kLedger:
      return {kPost, "/v1/ledgers", change.after};
    case ChangeKind::kChart:
      return {kPut, path + "/chart", change.after};
    case ChangeKind::kAccount:
      return {kPatch, path + "/accounts/" + subject, change.after};
    case ChangeKind::kPeriod:
      return {kPost, path + "/periods", change.after};
    case ChangeKind::kAnnotations:
      return {kPatch, path + "/transactions/" + subject + "/annotations", change.after};
    case ChangeKind::kDeclinedId:
    case ChangeKind::kCancelledId:
      return CancelRequest(ledger, CancelTarget::kTransaction, change.subject);
    case ChangeKind::kKeyRevoked:
      return {kDelete, "/v1/access/keys/" + subject};
    case ChangeKind::kTokenBlock:
      return {kPost, "/v1/access/blocked-tokens", change.after};
    case ChangeKind::kApprovalDeclined:
      return {kPost, path + "/approvals/" + subject + "/decline", change.after};
    case ChangeKind::kWebhookEnded:
      return {kDelete, path + "/webhooks/" + subject};
    case ChangeKind::kErasure:
      return {kDelete, path + "/subjects/" + subject + "/key"};
    case ChangeKind::kApprovalRules: {
      boost::json::object rules = FieldsAfter(change);
      rules.erase("ledger");
      return {kPut, path + "/approval-rules", ExactJsonText(rules)};
    }
    case ChangeKind::kSuspension:
      return {kPut, path + "/status", change.after};
    default:
      return {kPatch, path, change.after};
  }
}

std::string ChangeSender::ReceiptPath(const RecordedChange& change) const {
  const Digest digest = Sha256(absl::StrCat(cluster_id_, " ", change.ledger, " ", change.id()));
  return absl::StrCat(LedgerPath(change.ledger.empty() ? "main" : change.ledger),
                      "/transactions/resent:", digest.hex().substr(0, 32));
}

absl::StatusOr<bool> ChangeSender::HasReceipt(const RecordedChange& change) {
  const ClientAnswer answer = client_.Call({.target = ReceiptPath(change)});
  if (!answer.failure.ok() || answer.http_status == 401 || answer.http_status > 422)
    return AnswerStatus(answer);
  return answer.http_status == 200;
}

absl::Status ChangeSender::WriteReceipt(const RecordedChange& change) {
  const ClientAnswer answer = client_.Call({HttpMethod::kPost, ReceiptPath(change) + "/cancel", "{}"});
  // An old format level cannot cancel ids. Without a receipt, a later run takes the change for somebody else's, and reports what follows it.
  return ProblemCode(answer.body) == "upgrade_unfinished" || answer.http_status == 403 ? absl::OkStatus()
                                                                                       : AnswerStatus(answer);
}

absl::Status ChangeSender::AddListed(const RecordedChange& change) {
  if (!IsOfSeries(change.kind)) return absl::OkStatus();
  const absl::StatusOr<bool> is_sent = HasReceipt(change);
  if (!is_sent.ok()) return is_sent.status();
  positions_[{change.ledger, change.id()}] = series_[{change.ledger, change.series()}].Add(
      change, *is_sent ? ChangeSeries::Role::kSent : ChangeSeries::Role::kListed);
  return absl::OkStatus();
}

void ChangeSender::AddSkipped(const RecordedChange& change) {
  if (IsOfSeries(change.kind))
    series_[{change.ledger, change.series()}].Add(change, ChangeSeries::Role::kSkipped);
}

absl::Status ChangeSender::OpenAccount(const LedgerKey& key, AccountSpec spec) {
  const bool sealed = !spec.extras->personal.sealed.empty();
  ClientAnswer answer = client_.Call(RequestOf(key, spec));
  if (RefusesSubject(answer)) {
    spec.extras.Edit().personal = {};
    answer = client_.Call(RequestOf(key, spec));
  }
  if (answer.http_status == 404)
    return absl::FailedPreconditionError(
        absl::StrCat("the cluster has no ledger ", key.ledger,
                     ": create it with `ledgerctl ledger create`, then run this command again"));
  if (answer.http_status == 403 && !IsLedgerInactive(answer)) return AnswerStatus(answer);
  if (answer.http_status == 201 && sealed) tally_.notes.push_back(SealedNote("account " + key.id));
  const auto exists = [&] {
    return client_.Call({.target = LedgerPath(key.ledger) + "/accounts/" + UrlEncode(key.id)}).http_status ==
           200;
  };
  if (answer.http_status == 409 || (IsLedgerInactive(answer) && exists())) return absl::OkStatus();
  return tally_.NoteIfDeclined("account " + key.id, answer) ? absl::OkStatus() : AnswerStatus(answer);
}

absl::StatusOr<ChangeSeries::Step> ChangeSender::Plan(const RecordedChange& change) {
  const bool is_of_series = IsOfSeries(change.kind);
  if (!is_of_series && CanBeUndone(change.kind)) {
    const absl::StatusOr<bool> is_sent = HasReceipt(change);
    if (!is_sent.ok()) return is_sent.status();
    if (*is_sent) return ChangeSeries::Step{};
  }
  const std::string body = RequestOf(change, change.ledger).body;
  const std::string path = ReadPathOf(change);
  if (path.empty()) return ChangeSeries::Step{ChangeAction::kSend, body};
  const ClientAnswer answer = client_.Call({.target = path});
  const bool is_missing = answer.http_status == 404;
  if (answer.http_status == 403 || answer.http_status == 410 ||
      (is_missing && is_of_series && change.kind != ChangeKind::kChart)) {
    tally_.NoteIfDeclined(change.id(), answer);
    return ChangeSeries::Step{};
  }
  if (RefusesSubject(answer)) return ChangeSeries::Step{};
  absl::StatusOr<boost::json::object> current = is_missing ? boost::json::object() : ReadObject(answer);
  if (!current.ok()) return current.status();
  // A ledger shows its settings only after their first change.
  if (change.kind == ChangeKind::kSettings && !current->contains("time_zone"))
    current = ParseJsonObject(LedgerSettingsJson({}));
  if (!is_of_series) return ChangeSeries::Step{ActionFor(change, *current), body};
  return series_.at({change.ledger, change.series()})
      .Plan(positions_.at({change.ledger, change.id()}), *current);
}

absl::Status ChangeSender::CancelId(const RecordedChange& change) {
  ClientRequest request = RequestOf(change, change.ledger);
  const ClientAnswer earlier = client_.Call({.target = request.target.substr(0, request.target.rfind('/'))});
  const ClientAnswer answer = client_.Call(std::move(request));
  if (tally_.NoteIfDeclined(change.id(), answer)) return absl::OkStatus();
  const absl::StatusOr<boost::json::object> outcome = ReadObject(answer);
  if (!outcome.ok()) return outcome.status();
  const std::string status = JsonText(*outcome, "status");
  if (status == "cancelled" && earlier.http_status == 404) ++tally_.changes;
  if (status != "cancelled" && status != "refused") {
    tally_.refused.push_back(absl::StrCat(change.id(),
                                          ": the old cluster booked nothing under this id, but it is ",
                                          status, " in this one. Void or refund it if it is not wanted"));
  }
  return absl::OkStatus();
}

absl::Status ChangeSender::Send(const RecordedChange& change, const std::string& waits_for) {
  if (change.kind == ChangeKind::kByHand) {
    tally_.by_hand.push_back(absl::StrCat(change.id(), ": ", change.effect));
    return absl::OkStatus();
  }
  if (change.kind == ChangeKind::kDeclinedId || change.kind == ChangeKind::kCancelledId)
    return CancelId(change);
  const absl::StatusOr<ChangeSeries::Step> step = Plan(change);
  if (!step.ok()) return step.status();
  if (change.has_personal_data) tally_.notes.push_back(SealedNote(change.id()));
  ClientRequest request = RequestOf(change, change.ledger);
  if (step->action == ChangeAction::kReportNewer) {
    tally_.refused.push_back(absl::StrCat(change.id(), ": not repeated, because ", ReadPathOf(change),
                                          " has changed since the restore. The old cluster set ",
                                          change.after));
  }
  if (step->action != ChangeAction::kSend) return absl::OkStatus();
  if (!waits_for.empty()) {
    tally_.refused.push_back(absl::StrCat(change.id(), ": ", waits_for));
    return absl::OkStatus();
  }
  request.body = step->body;
  if (step->if_version.has_value()) request.if_match = absl::StrCat("\"", *step->if_version, "\"");
  ClientAnswer answer = client_.Call(request);
  // The cluster may have fewer shards, or a format level at which nobody chooses one.
  if (change.kind == ChangeKind::kLedger && (answer.http_status == 400 || answer.http_status == 409)) {
    boost::json::object anywhere = FieldsAfter(change);
    anywhere.erase("shard");
    request.body = ExactJsonText(anywhere);
    answer = client_.Call(std::move(request));
  } else if (change.kind == ChangeKind::kErasure && ProblemCode(answer.body) == "subject_not_found") {
    request.target.append("?force=true");  // its name must not take new personal data
    answer = client_.Call(std::move(request));
  }
  if (tally_.NoteIfDeclined(change.id(), answer)) return absl::OkStatus();
  if (absl::Status sent = AnswerStatus(answer); !sent.ok()) return sent;
  ++tally_.changes;
  if (IsOfSeries(change.kind))
    series_.at({change.ledger, change.series()}).NoteSent(positions_.at({change.ledger, change.id()}));
  return CanBeUndone(change.kind) ? WriteReceipt(change) : absl::OkStatus();
}

}  // namespace paxledger::backup
