#include "backup/copy/ledger_copy.h"

#include <algorithm>
#include <utility>

#include "absl/strings/match.h"
#include "absl/time/clock.h"
#include "audit/report/text.h"
#include "backup/replay/recorded_changes.h"
#include "backup/resend/change_sender.h"
#include "backup/resend/recorded_request.h"
#include "base/json/exact_json.h"
#include "base/json/json_fields.h"
#include "base/json/json_objects.h"
#include "base/status/cause.h"
#include "clients/cpp/src/answer_status.h"
#include "ledger/formats/request_fields.h"

namespace paxledger::backup {

namespace {

using CopiedKind = RecordedChange::Kind;

constexpr size_t kWindowTransfers = 8192;

std::string ReasonOfUnfinished(const CopyOptions& options) {
  return absl::StrCat("unfinished copy of ", options.ledger, " from cluster ", options.cluster_id);
}

std::string CopyIdOf(const CopyOptions& options, const boost::json::object& ledger) {
  return absl::StrCat(options.cluster_id, " ", options.ledger, " ", options.copy, " ",
                      JsonText(ledger, "created_at"));
}

bool HasOtherPayer(const RecordedTransaction& recorded) {
  return absl::StrContains(recorded.transaction.derived->request, "\"paid_by\"");
}

class CopyRun {
 public:
  CopyRun(Client& client, SourceLedger& source, const Cut& cut, const Workspace& workspace,
          const CopyOptions& options, CopyPosition position, CopyResult& result)
      : client_(client),
        source_(source),
        cut_(cut),
        show_progress_(workspace.show_progress),
        options_(options),
        position_(std::move(position)),
        result_(result),
        rules_(options.ledger, options.copy, source.rules().calendar,
               source.has_earlier_calendar() ? CopyRules::Times::kToDates : CopyRules::Times::kKeep),
        writer_(client, options.copy, source.rules().calendar, {options.personal_data, options.ledger},
                result.tally) {
    end_us_ = cut.at_us;
    for (const Mark& mark : cut.shards) end_us_ = std::max(end_us_, mark.clock_us);
  }

  absl::Status Run() {
    using Part = absl::Status (CopyRun::*)();
    for (const Part part : {&CopyRun::CreateLedger, &CopyRun::OpenAccounts, &CopyRun::SendHistory}) {
      if (absl::Status done = (this->*part)(); !done.ok()) return done;
    }
    if (options_.is_partial) return absl::OkStatus();
    result_.was_source_active =
        std::ranges::count(source_.changes(), CopiedKind::kSuspension, &RecordedChange::kind) == 0;
    // The last part cannot be undone, and the name cannot be used again.
    if (result_.was_source_active && (options_.copy == options_.ledger || position_.was_partial) &&
        options_.at.empty()) {
      return absl::FailedPreconditionError(
          "the source is still active at the end of the backup, so a move could lose writes. Suspend it, run "
          "`ledgerctl backup run --once`, and run this command again. To end the copy anyway, give --at");
    }
    for (const Part part : {&CopyRun::SendOpenTransfers, &CopyRun::Compare}) {
      if (absl::Status done = (this->*part)(); !done.ok()) return done;
    }
    if (!result_.comparison.differences.empty()) return absl::OkStatus();
    for (const Part part : {&CopyRun::SetTimeouts, &CopyRun::SendIdsAndAnnotations, &CopyRun::ApplySettings,
                            &CopyRun::SendChanges, &CopyRun::Finish}) {
      if (!result_.tally.refused.empty()) break;
      if (absl::Status done = (this->*part)(); !done.ok()) return done;
    }
    return absl::OkStatus();
  }

  uint64_t without_personal_data() const { return writer_.without_personal_data(); }

 private:
  std::string Path() const { return LedgerPath(options_.copy); }

  absl::Status Call(absl::string_view what, ClientRequest request) {
    return WithContext(what, AnswerStatus(client_.Call(std::move(request))));
  }

  std::string BodyOfCreation() const {
    boost::json::object body;
    for (const RecordedChange& change : source_.changes()) {
      if (change.kind == CopiedKind::kLedger) body = ParseJsonObject(change.after).value_or(body);
    }
    if (options_.is_sandbox) body.erase("placement");
    body.erase("shard");
    body["id"] = options_.copy;
    body["sandbox"] = options_.is_sandbox;
    if (options_.shard.has_value()) body["shard"] = *options_.shard;
    if (options_.shard.has_value()) body.erase("placement");
    return ExactJsonText(body);
  }

  absl::Status CreateLedger() {
    ClientAnswer found = client_.Call({.target = Path()});
    if (found.http_status == 404) found = client_.Call({HttpMethod::kPost, "/v1/ledgers", BodyOfCreation()});
    const absl::StatusOr<boost::json::object> ledger = ReadObject(found);
    if (!ledger.ok()) return WithContext("creating ledger " + options_.copy, ledger.status());
    result_.has_begun = true;
    position_.was_partial = position_.was_partial || options_.is_partial;
    position_.copy_id = CopyIdOf(options_, *ledger);
    ClientRequest suspend{HttpMethod::kPut, Path() + "/status"};
    JsonFields(&suspend.body)
        .Text("status", "suspended")
        .Text("reason", ReasonOfUnfinished(options_))
        .Flag("allow_caller", true)
        .Text("copy_of", options_.ledger);
    if (absl::Status suspended = SetStatus(std::move(suspend)); !suspended.ok()) return suspended;
    return source_.rules().version == 0 ? absl::OkStatus() : SetSettings();
  }

  absl::Status SetSettings() {
    return Call("the ledger's settings", {HttpMethod::kPatch, Path(), LedgerSettingsJson(source_.rules())});
  }

  /// A node that is down delays the confirmation for long, and the copy does not need it: the comparison finds the writes of others.
  absl::Status SetStatus(ClientRequest request) {
    const absl::Time deadline = absl::Now() + absl::Seconds(3);
    for (ClientAnswer answer = client_.Call(std::move(request));;
         answer = client_.Call({.target = Path() + "/status"})) {
      const absl::StatusOr<boost::json::object> status = ReadObject(answer);
      if (!status.ok()) return WithContext("the status of " + options_.copy, status.status());
      if (JsonText(*status, "status") != "suspending" || absl::Now() > deadline) return absl::OkStatus();
      absl::SleepFor(absl::Milliseconds(50));  // tidy:allow(sleep) only a read shows the confirmation
    }
  }

  absl::Status OpenAccounts() {
    RunProgress progress{"accounts", 0, source_.accounts()};
    const absl::Status opened = source_.ForEachAccount([&](const AccountRow& row) {
      ++progress.done;
      show_progress_(progress);
      return row.account.opened_at.value <= position_.sent_until_us
                 ? absl::OkStatus()
                 : writer_.OpenAccount(row.key.id, row.account.spec);
    });
    return opened.ok() ? writer_.Flush() : opened;
  }

  absl::Status Book(std::vector<RecordedTransaction>* window) {
    for (const auto& [id, asset] : rules_.TakeStandIns()) {
      if (absl::Status opened = writer_.OpenAccount(id, {.asset = asset, .metadata = ""}); !opened.ok())
        return opened;
    }
    absl::Status opened = writer_.Flush();
    // `paid_by` needs a class that allows it. The source's chart, which may have changed since, replaces this one at the end.
    if (opened.ok() && !position_.is_compared && std::ranges::any_of(*window, HasOtherPayer)) {
      opened = Call("the chart", {HttpMethod::kPut, Path() + "/chart",
                                  R"({"classes":[{"match":"**","type":"liability","pays_refunds":true}]})"});
    }
    return opened.ok() ? writer_.Book(std::exchange(*window, {})) : opened;
  }

  /// A later run tries again what was declined. It can also find more transactions after the time up to which this replay is complete.
  absl::Status SaveSentUntil(int64_t at_us) {
    if (result_.tally.refused.empty())
      position_.sent_until_us = std::max(position_.sent_until_us, std::min(at_us, cut_.at_us));
    return options_.save(position_);
  }

  absl::Status SendHistory() {
    RunProgress progress{"copy", 0, source_.transfers()};
    std::vector<RecordedTransaction> window;
    size_t transfers = 0;
    absl::Status sent = source_.ForEachTransaction([&](SourceTransaction transaction) {
      const int64_t at_us = transaction.recorded.at_us;
      transfers += static_cast<size_t>(
          std::ranges::count_if(transaction.legs, [](const auto& leg) { return !leg.asset.empty(); }));
      if (std::optional<RecordedTransaction> copy = rules_.CopyOf(std::move(transaction)))
        window.push_back(*std::move(copy));
      if (transfers < kWindowTransfers) return absl::OkStatus();
      if (absl::Status booked = Book(&window); !booked.ok()) return booked;
      progress.done += std::exchange(transfers, 0);
      progress.problems = result_.tally.refused.size();
      show_progress_(progress);
      return SaveSentUntil(at_us - 1);
    });
    if (sent.ok()) sent = Book(&window);
    return sent.ok() ? SaveSentUntil(INT64_MAX) : sent;
  }

  absl::Status SendOpenTransfers() {
    position_.end = cut_;
    position_.end_as_given = options_.at;
    if (absl::Status saved = options_.save(position_); !saved.ok()) return saved;
    std::vector<RecordedTransaction> window;
    const absl::Status sent = source_.ForEachOpen([&](SourceTransaction open) {
      const Transfer transfer = open.recorded.transaction.transfers.front();
      if (auto copy = rules_.CopyOfOpen(std::move(open), LogTime{absl::ToUnixMicros(absl::Now())})) {
        if (!window.empty() && window.back().transaction.id == copy->transaction.id) {
          JoinHeldLeg(*std::move(copy), &window.back());
          return absl::OkStatus();
        }
        // A full window is booked only now, because its last order may have got more legs.
        absl::Status booked = window.size() < kWindowTransfers ? absl::OkStatus() : Book(&window);
        window.push_back(*std::move(copy));
        return booked;
      }
      if (transfer.kind == TransferKind::kPlan) {
        result_.tally.by_hand.push_back(
            absl::StrCat("scheduled transfer ", transfer.id, " was open, but its last day ",
                         "is over: create a transfer if the money is still owed"));
        return writer_.Queue(transfer.id, CancelRequest(options_.copy, CancelTarget::kTransfer, transfer.id));
      }
      return absl::OkStatus();
    });
    return sent.ok() ? Book(&window) : sent;
  }

  absl::Status Compare() {
    absl::StatusOr<AccountComparison> comparison =
        CompareAccounts(client_, options_.copy, source_, show_progress_);
    if (!comparison.ok()) return comparison.status();
    result_.comparison = *std::move(comparison);
    if (position_.is_compared) result_.comparison.differences.clear();
    position_.is_compared = result_.comparison.differences.empty() && result_.tally.refused.empty();
    return options_.save(position_);
  }

  absl::Status SetTimeouts() {
    std::string last_target;  // the legs of an order share a timeout
    const absl::Status sent = source_.ForEachOpen([&](const SourceTransaction& open) {
      std::optional<ClientRequest> request = rules_.TimeoutRequest(open, end_us_);
      if (!request.has_value() || std::exchange(last_target, request->target) == request->target)
        return absl::OkStatus();
      return writer_.Queue("the timeout of " + open.recorded.transaction.id, *std::move(request));
    });
    return sent.ok() ? writer_.Flush() : sent;
  }

  absl::Status SendIdsAndAnnotations() {
    absl::Status sent = source_.ForEachIdAndAnnotation([&](const RecordedChange& change) {
      return writer_.Queue(change.id(), RequestOf(change, options_.copy));
    });
    if (sent.ok()) sent = writer_.Flush();
    if (const uint64_t count = writer_.without_annotations(); count > 0)
      result_.tally.notes.push_back(
          absl::StrCat("the annotations of ", count, " cancelled ids were not copied"));
    return sent;
  }

  absl::Status ApplySettings() {
    absl::Status applied =
        ApplyAccountSettings(client_, options_.copy, source_, writer_, show_progress_, &result_.tally);
    if (!applied.ok() || source_.rules().chart_version == 0) return applied;
    ClientRequest chart{HttpMethod::kPut, Path() + "/chart"};
    {
      JsonFields to(&chart.body);
      AddChartFields(to, source_.rules().chart);
    }
    return Call("the chart", std::move(chart));
  }

  absl::Status SendChanges() {
    ChangeSender sender(client_, position_.copy_id, result_.tally);
    absl::Status erased = source_.ForEachErasure([&](RecordedChange change) {
      change.ledger = options_.copy;
      return sender.Send(change, "");
    });
    if (!erased.ok()) return erased;
    // Approval rules come last, because they would hold back the others.
    for (const CopiedKind kind : {CopiedKind::kPeriod, CopiedKind::kApprovalRules}) {
      for (RecordedChange change : source_.changes()) {
        if (change.kind != kind) continue;
        change.ledger = options_.copy;
        absl::Status sent =
            kind == CopiedKind::kPeriod ? ClosePeriod(sender, change) : sender.Send(change, "");
        if (!sent.ok()) return sent;
      }
    }
    return absl::OkStatus();
  }

  /// The source may have closed the period under an earlier calendar, by which it was over sooner.
  absl::Status ClosePeriod(ChangeSender& sender, const RecordedChange& period) {
    ClientRequest dry_run = RequestOf(period, options_.copy);
    dry_run.target.append("?dry_run=true");
    absl::CivilDay day;
    if (ProblemCode(client_.Call(std::move(dry_run)).body) != "period_not_over" ||
        !absl::ParseCivilTime(period.subject, &day))
      return sender.Send(period, "");
    const Date through{static_cast<int32_t>(day - absl::CivilDay(1970, 1, 1))};
    absl::Status done =
        Call("the calendar of a closed period",
             {HttpMethod::kPatch, Path(), SettingsWithEndOf(through, source_.rules().calendar)});
    if (done.ok()) done = sender.Send(period, "");
    return done.ok() ? SetSettings() : done;
  }

  absl::Status Finish() {
    constexpr std::pair<std::string_view, std::string_view> kNotCopied[] = {
        {"create_key", "API key"},
        {"create_webhook", "webhook"},
        {"request_approval", "pending approval"},
        {"change_setting", "cluster setting"},
        {"set_reconciliation_settings", "reconciliation settings of account"}};
    for (const RecordedChange& change : source_.changes()) {
      for (const auto& [name, words] : kNotCopied) {
        if (change.name == name)
          result_.tally.by_hand.push_back(absl::StrCat("not copied: ", ToAbsl(words), " ", change.subject));
      }
    }
    ClientRequest request{HttpMethod::kPut, Path() + "/status"};
    JsonFields(&request.body)
        .Text("status", "suspended")
        .Text("reason", absl::StrCat("copy of ", options_.ledger, " at ", audit::TimeText(end_us_)));
    if (options_.is_sandbox) request.body = R"({"status":"active","force":true})";
    absl::Status set = SetStatus(std::move(request));
    result_.is_complete = set.ok();
    return set;
  }

  Client& client_;
  SourceLedger& source_;
  const Cut& cut_;
  const ShowProgress& show_progress_;
  const CopyOptions& options_;
  CopyPosition position_;
  CopyResult& result_;
  CopyRules rules_;
  CopyWriter writer_;
  int64_t end_us_ = 0;  // nothing in the replay is later
};

}  // namespace

absl::Status CheckCopyName(Client& client, const CopyOptions& options, CopyPosition* position) {
  const std::string path = LedgerPath(options.copy);
  const absl::StatusOr<boost::json::object> ledger = ReadObject(client.Call({.target = path}));
  if (!ledger.ok() || CopyIdOf(options, *ledger) != position->copy_id) *position = {};
  if (!ledger.ok()) return absl::IsNotFound(ledger.status()) ? absl::OkStatus() : ledger.status();
  const absl::StatusOr<boost::json::object> status = ReadObject(client.Call({.target = path + "/status"}));
  if (!status.ok()) return status.status();
  const absl::StatusOr<boost::json::object> page =
      ReadObject(client.Call({.target = path + "/accounts?limit=1"}));
  if (!page.ok()) return page.status();
  const bool is_empty = JsonArray(*page, "data").empty();
  if (is_empty) *position = {};
  if (JsonTrue(*ledger, "sandbox") != options.is_sandbox) {
    return absl::AlreadyExistsError(absl::StrCat("ledger ", options.copy,
                                                 options.is_sandbox ? " is not" : " is",
                                                 " a sandbox, and nothing was copied: check --sandbox"));
  }
  if (is_empty ||
      (JsonText(*status, "status") != "active" && JsonText(*status, "reason") == ReasonOfUnfinished(options)))
    return absl::OkStatus();
  return absl::AlreadyExistsError(
      absl::StrCat("ledger ", options.copy, " already has accounts, and is not an unfinished ", "copy of ",
                   options.ledger, ". Nothing was copied: give another name with --as"));
}

absl::Status CopyLedger(Client& client, Replayer& replayed, const Cut& cut, const Workspace& workspace,
                        const CopyOptions& options, CopyPosition position, CopyResult* result) {
  absl::StatusOr<SourceLedger> source =
      SourceLedger::Read(replayed, options.ledger, position.sent_until_us, workspace);
  if (!source.ok()) return source.status();
  CopyRun run(client, *source, cut, workspace, options, std::move(position), *result);
  absl::Status done = run.Run();
  workspace.show_progress({});
  if (run.without_personal_data() > 0) {
    result->tally.notes.push_back(absl::StrCat(
        run.without_personal_data(), " accounts and transfers were copied without their personal data"));
  }
  return done;
}

}  // namespace paxledger::backup
