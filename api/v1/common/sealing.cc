#include "api/v1/common/sealing.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ledger/encoding.h"
#include "ledger/settings.h"
#include "services/privacy/key_coordinator.h"
#include "services/runtime/gather.h"

namespace paxledger {
namespace {

// Each body is looked for in the journal, on the strand: so many at a time, so that payments pass between them.
constexpr size_t kRecordedAtOnce = 16;

/// A text that waits to be sealed.
struct Text {
  Personal* personal = nullptr;
  TextPlace place;
  std::string request;  // the id under which it may be recorded already; empty: it is new in any case
  size_t transfer = 0;
  SubjectId subject{};
};

const Subject& SubjectOf(const Text& text, const std::vector<Subject>& subjects) {
  return *std::ranges::lower_bound(subjects, text.subject, {}, &Subject::id);
}

/// What takes the place of a text whose key is destroyed, so that the id decides the response; nothing if the id is not in use.
void ReadRecorded(LedgerService& service, const Text& text, Deadline deadline, DoneOr<Personal> done) {
  LedgerKey key{text.place.ledger, text.request};
  Personal erased;
  erased.subject = text.personal->subject;
  erased.sealed = kErasedText;
  if (text.place.kind == TextPlace::Kind::kAccount) {
    return service.ReadAccount(std::move(key), ReadMode::kSnapshot, LogTime{}, deadline,
                               [erased, done = std::move(done)](absl::StatusOr<AccountRead> read) mutable {
                                 if (!read.ok()) return done(read.status());
                                 done(read->account.has_value() ? erased : Personal{});
                               });
  }
  service.ReadTransaction(
      std::move(key), "", deadline,
      [erased, n = text.transfer, done = std::move(done)](absl::StatusOr<TransferRead> read) mutable {
        if (!read.ok()) return absl::IsNotFound(read.status()) ? done(Personal{}) : done(read.status());
        const std::vector<Transfer>& transfers = read->transaction.transfers;
        if (transfers.empty() && read->result.state != TransactionState::kCancelled) return done(Personal{});
        const Personal recorded = n < transfers.size() ? transfers[n].extras->personal : Personal{};
        done(recorded.subject == erased.subject && !recorded.sealed.empty() ? recorded : erased);
      });
}

HttpResponse Forgotten(const Call& call, const Text& text) {
  return ProblemAt(
      ApiCode::kSubjectForgotten, call.path,
      absl::StrCat("the encryption key of the subject ", text.personal->subject, " was destroyed, so ",
                   text.place.id,
                   " cannot have personal data for that subject; nothing in this request was booked"));
}

/// Of subjects that are forgotten: a repetition gets the bytes that it had, and so is answered from the books.
Task<std::optional<HttpResponse>> TakeRecorded(ApiContext& context, const Call& call,
                                               std::vector<Text> texts) {
  for (const Text& text : texts) {
    if (text.request.empty()) co_return Forgotten(call, text);
  }
  for (size_t first = 0; first < texts.size(); first += kRecordedAtOnce) {
    const auto read = [&](size_t i, auto done) {
      ReadRecorded(context.service, texts[first + i], call.deadline, std::move(done));
    };
    const size_t count = std::min(kRecordedAtOnce, texts.size() - first);
    auto found = co_await Gather<absl::StatusOr<Personal>>(context.queue, count, read);
    if (!found.ok()) co_return AbandonedProblem(call.path);
    for (size_t i = 0; i < count; ++i) {
      absl::StatusOr<Personal>& recorded = (*found)[i];
      const Text& text = texts[first + i];
      if (!recorded.ok()) co_return ReadProblem(recorded.status(), ApiCode::kUnavailable, call.path);
      if (recorded->sealed.empty()) co_return Forgotten(call, text);
      *text.personal = *std::move(recorded);
    }
  }
  co_return std::nullopt;
}

/// It owns all that it needs, since it may outlive the call.
struct Sealing {
  std::optional<SecretKey> key;  // nullopt: of a dry run, for a subject that has none
  TextPlace place;
  std::string clear;
};

absl::StatusOr<std::vector<std::string>> SealAll(const std::vector<Sealing>& work) {
  const SecretKey thrown_away = NewSecretKey();
  std::vector<std::string> all;
  for (const Sealing& one : work) {
    std::optional<std::string> sealed = SealText(one.key.value_or(thrown_away), one.place, one.clear);
    if (!sealed.has_value())
      return absl::InvalidArgumentError(
          absl::StrCat("the personal data of ", one.place.id, " is too long after encryption"));
    all.push_back(*std::move(sealed));
  }
  return all;
}

Task<std::optional<HttpResponse>> SealWith(ApiContext& context, const Call& call, std::vector<Text> texts,
                                           const std::vector<Subject>& subjects) {
  std::vector<Sealing> work;
  for (Text& text : texts) {
    const SecretKey* key = SubjectOf(text, subjects).key();
    work.push_back({key == nullptr ? std::nullopt : std::optional(*key), std::move(text.place),
                    std::exchange(text.personal->clear, "")});
  }
  const auto seal = [&](auto done) {
    context.vault->Compute(
        [taken = std::move(work), done = std::move(done)]() mutable { done(SealAll(taken)); });
  };
  auto sealed = co_await Await<absl::StatusOr<std::vector<std::string>>>(context.queue, seal);
  if (absl::IsCancelled(sealed.status())) co_return AbandonedProblem(call.path);
  if (!sealed.ok())
    co_return ProblemAt(ApiCode::kInvalidField, call.path, std::string(sealed.status().message()));
  for (size_t i = 0; i < texts.size(); ++i) texts[i].personal->sealed = std::move((*sealed)[i]);
  co_return std::nullopt;
}

Task<std::optional<HttpResponse>> Seal(ApiContext& context, const Call& call, std::vector<Text> texts) {
  if (texts.empty()) co_return std::nullopt;
  if (context.vault == nullptr) co_return ProblemAt(ApiCode::kNoKeyStore, call.path);
  std::vector<Subject> subjects;
  for (Text& text : texts) {
    text.subject = IdOfSubject(context.cluster_id, call.ledger, text.personal->subject);
    subjects.push_back({text.subject});
  }
  std::ranges::sort(subjects, {}, &Subject::id);
  subjects.erase(std::ranges::unique(subjects, {}, &Subject::id).begin(), subjects.end());

  KeyCoordinator key_coordinator(context.service, *context.vault, context.clock, context.queue,
                                 call.deadline);
  absl::Status status = co_await key_coordinator.LookUp(subjects);
  if (status.ok() && !call.dry_run) status = co_await key_coordinator.Provide(subjects);
  if (status.ok()) status = co_await key_coordinator.Fetch(subjects);
  if (!status.ok()) co_return ReadProblem(status, ApiCode::kUnavailable, call.path);

  std::vector<Text> forgotten, living;
  for (Text& text : texts)
    (SubjectOf(text, subjects).forgotten ? forgotten : living).push_back(std::move(text));
  std::optional<HttpResponse> refused = co_await TakeRecorded(context, call, std::move(forgotten));
  if (!refused.has_value()) refused = co_await SealWith(context, call, std::move(living), subjects);
  co_return refused;
}

}  // namespace

Task<std::optional<HttpResponse>> SealTransactions(ApiContext& context, const Call& call,
                                                   std::span<Transaction> transactions) {
  std::vector<Text> texts;
  for (Transaction& transaction : transactions) {
    for (size_t n = 0; n < transaction.transfers.size(); ++n) {
      Boxed<TransferExtras>& extras = transaction.transfers[n].extras;
      if (extras->personal.clear.empty()) continue;
      TextPlace place{call.ledger, TextPlace::Kind::kTransfer,
                      DerivedTransferId(transaction.id, n, transaction.transfers.size())};
      texts.push_back({&extras.Edit().personal, std::move(place), transaction.id, n});
    }
  }
  return Seal(context, call, std::move(texts));
}

Task<std::optional<HttpResponse>> SealAccounts(ApiContext& context, const Call& call,
                                               std::span<OpenAccountRequest> accounts) {
  std::vector<Text> texts;
  for (OpenAccountRequest& account : accounts) {
    if (account.spec.extras->personal.clear.empty()) continue;
    texts.push_back({&account.spec.extras.Edit().personal,
                     {call.ledger, TextPlace::Kind::kAccount, account.key.id},
                     account.key.id});
  }
  return Seal(context, call, std::move(texts));
}

// A change has no id by which a repetition could be told from a new text.
Task<std::optional<HttpResponse>> SealChange(ApiContext& context, const Call& call, Personal* personal) {
  std::vector<Text> texts;
  if (personal != nullptr && !personal->clear.empty())
    texts.push_back({personal, {call.ledger, TextPlace::Kind::kAccount, call.id}, ""});
  return Seal(context, call, std::move(texts));
}

}  // namespace paxledger
