#include "backup/copy/copy_writer.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "backup/resend/change_sender.h"
#include "backup/resend/personal_data.h"
#include "backup/resend/recorded_request.h"
#include "base/json/exact_json.h"
#include "base/json/json_objects.h"
#include "base/status/cause.h"
#include "base/text/url_encode.h"
#include "clients/cpp/src/answer_status.h"

namespace paxledger::backup {

namespace {

constexpr size_t kCopyRequestsAtOnce = 32;
constexpr size_t kCopyBatchItems = 2048;
constexpr size_t kCopyBatchBytes = 1 << 20;

/// It fits into a batch, and its request states its amount.
bool IsPlain(const Transaction& transaction) {
  const Transfer& first = transaction.transfers.front();
  return transaction.transfers.size() == 1 && !transaction.derived.any() && FollowedId(first).empty() &&
         first.amount_mode == AmountMode::kExact && !first.extras->as_one;
}

bool WasSentBefore(const ClientAnswer& answer) {
  const std::string code = answer.http_status == 409 ? ProblemCode(answer.body) : "";
  return answer.replayed || code == "idempotency_conflict" || code == "account_exists_with_other_fields";
}

/// See `CopyRules::Accounts::kOfOriginal`.
bool MovesRecordedAmounts(const RecordedTransaction& recorded, boost::json::object dry_run) {
  const auto shorten = [](boost::json::object& transfer) {
    for (const char* side : {"debit_account", "credit_account"}) {
      if (JsonText(transfer, side).starts_with(kCopiedPrefix)) transfer[side] = kCopiedPrefix;
    }
  };
  if (!FollowedId(recorded.transaction.transfers.front()).empty()) {
    shorten(dry_run);
    if (boost::json::value* legs = dry_run.if_contains("transfers")) {
      for (boost::json::value& leg : legs->as_array()) shorten(leg.as_object());
    }
  }
  return !WouldMoveOtherAmounts(recorded, dry_run);
}

/// The objects of a request that can have a subject.
std::vector<boost::json::object*> LegsOf(boost::json::object& body) {
  std::vector<boost::json::object*> legs{&body};
  if (boost::json::value* list = body.if_contains("transfers"); list != nullptr && list->is_array()) {
    for (boost::json::value& leg : list->get_array()) legs.push_back(&leg.as_object());
  }
  std::erase_if(legs, [](const boost::json::object* leg) { return !leg->contains("subject"); });
  return legs;
}

}  // namespace

std::vector<ClientAnswer> CopyWriter::CallAll(std::vector<ClientRequest> requests) {
  std::vector<ClientAnswer> answers(requests.size());
  size_t sent = 0;
  size_t answered = 0;
  bool has_failed = false;
  std::function<void()> send_more = [&] {
    for (; sent < requests.size() && sent - answered < kCopyRequestsAtOnce && !has_failed; ++sent) {
      client_.Send(std::move(requests[sent]), [&, i = sent](ClientAnswer answer) {
        has_failed = has_failed || !answer.failure.ok();
        answers[i] = std::move(answer);
        ++answered;
        send_more();
        if (answered == sent) client_.Stop();
      });
    }
  };
  send_more();
  if (sent > 0) client_.Run();
  for (; sent < requests.size(); ++sent)
    answers[sent].failure = absl::UnavailableError("an earlier request failed");
  return answers;
}

absl::Status CopyWriter::AddPersonalData(const std::string& path, boost::json::object* body) {
  if (personal_.client == nullptr) {
    ++without_personal_data_;
    return absl::OkStatus();
  }
  const std::string target = absl::StrCat(LedgerPath(personal_.ledger), path, "/personal");
  const absl::StatusOr<boost::json::object> read = ReadObject(personal_.client->Call({.target = target}));
  if (!read.ok()) {
    return absl::FailedPreconditionError(
        absl::StrCat("unable to read the personal data at ", target, ": ", read.status().message(),
                     ". It needs the scope personal:read in the source's cluster. Give --source-endpoints, "
                     "or --without-personal-data"));
  }
  if (JsonTrue(*read, "forgotten")) {
    const RecordedChange erasure{
        .kind = RecordedChange::Kind::kErasure, .ledger = ledger_, .subject = JsonText(*read, "subject")};
    body->erase("subject");
    // The backup may be older than the erasure.
    return ChangeSender(client_, "", tally_).Send(erasure, "");
  }
  if (JsonText(*read, "subject") == JsonText(*body, "subject") && read->contains("personal") &&
      read->at("personal").is_object()) {
    (*body)["personal"] = read->at("personal");
  } else {
    ++without_personal_data_;  // the source has replaced it since
  }
  return absl::OkStatus();
}

absl::Status CopyWriter::OpenAccount(const std::string& id, AccountSpec spec) {
  spec.limit = LimitRule::kNone;
  spec.overdraft = 0;
  spec.extras = Boxed(AccountExtras{{}, {}, spec.extras->personal});
  ClientRequest request = RequestOf(LedgerKey{ledger_, id}, spec);
  if (!spec.extras->personal.sealed.empty()) {
    boost::json::object body = ParseJsonObject(request.body).value_or(boost::json::object());
    if (absl::Status added = AddPersonalData("/accounts/" + UrlEncode(id), &body); !added.ok()) return added;
    request.body = ExactJsonText(body);
  }
  accounts_.push_back({"account " + id, std::move(request)});
  return accounts_.size() < kCopyBatchItems ? absl::OkStatus() : Flush();
}

absl::Status CopyWriter::Queue(std::string what, ClientRequest request) {
  queue_.push_back({std::move(what), std::move(request)});
  return queue_.size() < kCopyBatchItems ? absl::OkStatus() : Flush();
}

absl::Status CopyWriter::Flush() {
  absl::Status opened = SendEach(SendBatch("accounts", std::exchange(accounts_, {}), nullptr), nullptr);
  return opened.ok() ? SendEach(std::exchange(queue_, {}), nullptr) : opened;
}

std::vector<CopyWriter::Item> CopyWriter::SendBatch(std::string_view list, std::vector<Item> items,
                                                    uint64_t* done) {
  std::vector<Item> left;
  for (size_t begin = 0, end = 0; begin < items.size(); begin = end) {
    ClientRequest batch{HttpMethod::kPost, absl::StrCat(LedgerPath(ledger_), "/", ToAbsl(list), "/batch"),
                        absl::StrCat("{\"", ToAbsl(list), "\":[")};
    for (; end < items.size() && end - begin < kCopyBatchItems && batch.body.size() < kCopyBatchBytes; ++end)
      batch.body.append(end == begin ? "" : ",").append(items[end].request.body);
    batch.body.append("]}");
    const ClientAnswer answer = client_.Call(std::move(batch));
    const std::vector<ItemResult> results =
        ParseBatchAnswer(answer.body, end - begin).value_or(std::vector<ItemResult>(end - begin));
    for (size_t i = begin; i < end; ++i) {
      const ItemResult& result = results[i - begin];
      const bool is_new = result.status == ItemStatus::kPosted || result.status == ItemStatus::kPending ||
                          result.status == ItemStatus::kOpened;
      if (!is_new && result.status != ItemStatus::kExists) {
        left.push_back(std::move(items[i]));
      } else if (done != nullptr) {
        ++(is_new && !result.replayed ? *done : tally_.there);
      }
    }
    if (answer.failure.ok()) continue;
    left.insert(left.end(), std::make_move_iterator(items.begin() + static_cast<ptrdiff_t>(end)),
                std::make_move_iterator(items.end()));
    break;
  }
  return left;
}

absl::Status CopyWriter::SendEach(std::vector<Item> items, uint64_t* done) {
  std::vector<ClientRequest> requests;
  requests.reserve(items.size());
  for (const Item& item : items) requests.push_back(item.request);
  std::vector<ClientAnswer> answers = CallAll(std::move(requests));
  for (size_t i = 0; i < items.size(); ++i) {
    ClientAnswer& answer = answers[i];
    if (RefusesSubject(answer)) {
      boost::json::object body = ParseJsonObject(items[i].request.body).value_or(boost::json::object());
      for (boost::json::object* leg : LegsOf(body)) {
        without_personal_data_ += leg->erase("personal");
        leg->erase("subject");
      }
      items[i].request.body = ExactJsonText(body);
      answer = client_.Call(items[i].request);
    }
    // A scheduled transfer that has ended is only a cancelled id in the copy.
    if (items[i].request.target.ends_with("/annotations") &&
        ProblemCode(answer.body) == "transfer_not_found") {
      ++without_annotations_;
      continue;
    }
    const bool is_there = answer.failure.ok() && WasSentBefore(answer) && answer.http_status != 422;
    if (!is_there && answer.http_status != 403 && tally_.NoteIfDeclined(items[i].what, answer)) continue;
    if (!is_there && !AnswerStatus(answer).ok()) return WithContext(items[i].what, AnswerStatus(answer));
    if (done != nullptr) ++(is_there ? tally_.there : *done);
  }
  return absl::OkStatus();
}

absl::StatusOr<ClientRequest> CopyWriter::RequestWithPersonalData(const Transaction& transaction,
                                                                  const std::vector<std::string>& original) {
  ClientRequest request = RequestOf(transaction, original);
  const auto is_sealed = [](const Transfer& transfer) { return !transfer.extras->personal.sealed.empty(); };
  if (std::ranges::none_of(transaction.transfers, is_sealed)) return request;
  boost::json::object body = ParseJsonObject(request.body).value_or(boost::json::object());
  const std::vector<boost::json::object*> legs = LegsOf(body);
  auto leg = legs.begin();
  for (const Transfer& transfer : transaction.transfers) {
    const std::string& subject = transfer.extras->personal.subject;
    const auto found =
        std::find_if(leg, legs.end(), [&](auto* one) { return JsonText(*one, "subject") == subject; });
    if (found == legs.end()) continue;
    leg = found + 1;
    if (!is_sealed(transfer)) continue;
    if (absl::Status added = AddPersonalData("/transfers/" + UrlEncode(transfer.id), *found); !added.ok())
      return added;
  }
  request.body = ExactJsonText(body);
  return request;
}

// A decline would use up the id, so each request that depends on state is tried first. The next form is for those that fail.
absl::Status CopyWriter::ChooseRequests(const std::vector<const RecordedTransaction*>& wave, int days_late,
                                        std::vector<Item>* items) {
  constexpr int kDaysLateMax = 2;  // the difference between two calendars
  std::vector<const RecordedTransaction*> open = wave;
  constexpr size_t kForms = 3;
  for (size_t form = 0; form < kForms && !open.empty(); ++form) {
    std::vector<ClientRequest> requests;
    std::vector<ClientRequest> dry_runs;
    for (const RecordedTransaction* recorded : open) {
      const Transfer& first = recorded->transaction.transfers.front();
      const bool skips_guards = form == 2 && (first.kind == TransferKind::kReverse || IsPendingRefund(first));
      // The rest of the wave changes the balances between the dry run and the request.
      const bool is_as_sent = form == 0 && !FollowedId(first).empty();
      absl::StatusOr<ClientRequest> request = RequestWithPersonalData(
          is_as_sent ? recorded->transaction
                     : WithRecordedAmounts(*recorded, skips_guards ? Guards::kSkip : Guards::kApply),
          recorded->original);
      if (!request.ok()) return request.status();
      dry_runs.emplace_back(*request).target.append("?dry_run=true");
      requests.push_back(*std::move(request));
    }
    const std::vector<ClientAnswer> answers = CallAll(std::move(dry_runs));
    std::vector<const RecordedTransaction*> failed;
    for (size_t i = 0; i < open.size(); ++i) {
      const std::string& id = open[i]->transaction.id;
      if (!answers[i].failure.ok()) return WithContext(id, answers[i].failure);
      const absl::StatusOr<boost::json::object> result = ReadObject(answers[i]);
      if (WasSentBefore(answers[i]) || RefusesSubject(answers[i]) ||
          (result.ok() && MovesRecordedAmounts(*open[i], *result))) {
        items->push_back({id, std::move(requests[i])});
        if (days_late > 0)
          tally_.notes.push_back(
              id +
              ": a change of the calendar had put this refund before its payment's day, so it has that day");
      } else if (ProblemCode(answers[i].body) == "dated_before_payment" && days_late < kDaysLateMax) {
        const RecordedTransaction later = OneDayLater(*open[i], calendar_);
        if (absl::Status chosen = ChooseRequests({&later}, days_late + 1, items); !chosen.ok()) return chosen;
      } else if (form + 1 < kForms) {
        failed.push_back(open[i]);
      } else if (!tally_.NoteIfDeclined(id, answers[i])) {
        if (!result.ok()) return WithContext(id, result.status());
        tally_.refused.push_back(id + ": it can no longer move the amounts that it moved before");
      }
    }
    open = std::move(failed);
  }
  return absl::OkStatus();
}

absl::Status CopyWriter::BookWave(const std::vector<const RecordedTransaction*>& wave) {
  std::vector<Item> items;
  std::vector<const RecordedTransaction*> others;
  for (const RecordedTransaction* recorded : wave) {
    if (!IsPlain(recorded->transaction)) {
      others.push_back(recorded);
      continue;
    }
    absl::StatusOr<ClientRequest> request = RequestWithPersonalData(recorded->transaction, {});
    if (!request.ok()) return request.status();
    items.push_back({recorded->transaction.id, *std::move(request)});
  }
  items = SendBatch("transfers", std::move(items), &tally_.posted);
  const absl::Status chosen = ChooseRequests(others, 0, &items);
  return chosen.ok() ? SendEach(std::move(items), &tally_.posted) : chosen;
}

absl::Status CopyWriter::Book(const std::vector<RecordedTransaction>& in_order) {
  std::vector<std::vector<const RecordedTransaction*>> waves;
  const std::vector<uint32_t> numbers = WavesOf(in_order);
  for (size_t i = 0; i < in_order.size(); ++i) {
    waves.resize(std::max<size_t>(waves.size(), numbers[i] + 1));
    waves[numbers[i]].push_back(&in_order[i]);
  }
  for (const std::vector<const RecordedTransaction*>& wave : waves) {
    if (absl::Status booked = BookWave(wave); !booked.ok()) return booked;
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
