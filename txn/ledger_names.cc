#include "txn/ledger_names.h"

#include <algorithm>
#include <memory>
#include <mutex>
#include <type_traits>
#include <utility>

#include "base/status/cause.h"
#include "txn/write/sandbox_names.h"

namespace paxledger {

namespace {

constexpr int64_t kEntryPatienceUs = 2'000'000;

/// The time that a request waits for events can be 0.
Deadline LookupDeadline(const EventsRequest& request) {
  return Deadline{std::min(request.wait.monotonic_us, INT64_MAX - kEntryPatienceUs) + kEntryPatienceUs};
}

// What the cluster keeps for itself has one name.
bool IsOwn(std::string_view ledger) { return ledger.empty() || ledger.front() == '!'; }

bool IsOfOneLedger(const TransactionBatch& batch) {
  for (const Transaction& transaction : batch.items()) {
    if (transaction.ledger != batch.items().front().ledger) return false;
    for (const Transfer& transfer : transaction.transfers) {
      if (!transfer.debit_ledger.empty() || !transfer.credit_ledger.empty()) return false;
    }
  }
  return !batch.empty();
}

template <class Type, class... Types>
constexpr bool kIsOneOf = (std::is_same_v<Type, Types> || ...);
/// The callers of `ReadHolds` convert its names.
template <class Result>
constexpr bool kHasNoLedgerName =
    kIsOneOf<Result, AccountRead, BalancesPage, ChangeAccountResult, ChartVersion, DaysPage, FollowUpPreview,
             HoldsPage, LedgerRules, TransactionResult, TreeRead, TrialBalance, UnclearedPage>;

/// The field of a request that names its ledger.
template <class Request>
auto& LedgerField(Request& request) {
  if constexpr (requires { request.ledger; }) {
    return request.ledger;
  } else if constexpr (requires { request.key; }) {
    return request.key.ledger;
  } else if constexpr (requires { request.account; }) {
    return request.account.ledger;
  } else {
    return request.debit_account.ledger;
  }
}

}  // namespace

/// The names that are known, while nobody changes them. Most requests name one ledger again and again.
class LedgerNames::View {
 public:
  explicit View(const LedgerNames& of) : of_(of), lock_(of.mutex_) {}

  /// Of a ledger that is not known: its own name.
  void ToBooks(std::string* ledger) {
    if (IsOwn(*ledger)) return;
    if (const Books* books = Find(*ledger)) *ledger = books->name;
  }
  void ToBooks(Transaction* transaction) {
    const Books* own = IsOwn(transaction->ledger) ? nullptr : Find(transaction->ledger);
    if (own != nullptr) transaction->ledger = own->name;
    for (Transfer& transfer : transaction->transfers) {
      for (std::string* other : {&transfer.debit_ledger, &transfer.credit_ledger}) {
        if (IsOwn(*other)) continue;
        // Nothing crosses the border of a sandbox. Under the clients' name of one there is no account.
        if (own != nullptr && own->generation != 0) {
          other->insert(0, kOutOfReach);
        } else if (const Books* books = Find(*other); books != nullptr && books->generation == 0) {
          *other = books->name;
        }
      }
    }
  }
  /// Copies the transactions only if they name several ledgers.
  void ToBooks(TransactionBatch* batch) {
    if (IsOfOneLedger(*batch)) {
      std::string ledger((*batch)[0].ledger);
      ToBooks(&ledger);
      return batch->RenameLedger(std::move(ledger));
    }
    std::vector<Transaction> transactions = batch->Own();
    ToBooks(&transactions);
    *batch = std::move(transactions);
  }
  void ToBooks(RelatedRequest* request) {
    ToBooks(&request->ledger);
    if (request->query.has_value()) ToBooks(&request->query->ledger);
  }
  void ToBooks(SourcedRequest* request) { ToBooks(&request->transaction); }
  template <class Request>
  void ToBooks(Request* request) {
    ToBooks(&LedgerField(*request));
  }
  template <class Request>
  void ToBooks(std::vector<Request>* requests) {
    for (Request& request : *requests) ToBooks(&request);
  }
  /// 0: it is no sandbox, or not known.
  uint64_t GenerationOf(const std::string& ledger) {
    const Books* books = Find(ledger);
    return books == nullptr ? 0 : books->generation;
  }
  void AddUnknown(const std::string& ledger, std::vector<std::string>* unknown) {
    // With a mark it is the books' name already.
    if (IsOwn(ledger) || Find(ledger) != nullptr || ledger.find('!') != std::string::npos) return;
    if (unknown->empty() || unknown->back() != ledger) unknown->push_back(ledger);
  }
  void AddUnknown(const Transaction& transaction, std::vector<std::string>* unknown) {
    AddUnknown(transaction.ledger, unknown);
    for (const Transfer& transfer : transaction.transfers) {
      AddUnknown(transfer.debit_ledger, unknown);
      AddUnknown(transfer.credit_ledger, unknown);
    }
  }
  void AddUnknown(const TransactionBatch& batch, std::vector<std::string>* unknown) {
    AddUnknown(batch.items(), unknown);
  }
  void AddUnknown(const RelatedRequest& request, std::vector<std::string>* unknown) {
    AddUnknown(request.ledger, unknown);
    if (request.query.has_value()) AddUnknown(request.query->ledger, unknown);
  }
  void AddUnknown(const SourcedRequest& request, std::vector<std::string>* unknown) {
    AddUnknown(request.transaction, unknown);
  }
  template <class Request>
  void AddUnknown(const Request& request, std::vector<std::string>* unknown) {
    AddUnknown(LedgerField(request), unknown);
  }
  template <class Request>
  void AddUnknown(const std::vector<Request>& requests, std::vector<std::string>* unknown) {
    for (const Request& request : requests) AddUnknown(request, unknown);
  }

 private:
  const Books* Find(const std::string& ledger) {
    if (last_ != nullptr && last_->first == ledger) return &last_->second;
    const auto found = of_.names_.find(ledger);
    if (found == of_.names_.end()) return nullptr;
    last_ = &*found;
    return &last_->second;
  }

  const LedgerNames& of_;
  std::shared_lock<std::shared_mutex> lock_;
  const std::pair<const std::string, Books>* last_ = nullptr;
};

LedgerNames::LedgerNames(LedgerService& books, LedgerPlacement main) : books_(books), main_(main) {
  const bool together = main == LedgerPlacement::kTogether;
  names_.emplace(kMainLedger,
                 Books{together ? TogetherName(kMainLedger, books.shards()) : std::string(kMainLedger)});
}

void LedgerNames::Learn(std::string_view ledger, const Account& entry) {
  Books books{std::string(ledger), GenerationOf(entry)};
  if (const std::optional<ShardId> shard = ShardOfLedger(ledger, entry.spec, shards()))
    books.name =
        books.generation != 0 ? SandboxName(ledger, books.generation, *shard) : NameOnShard(ledger, *shard);
  const std::unique_lock<std::shared_mutex> lock(mutex_);
  Books& known = names_.try_emplace(std::string(ledger), books).first->second;
  if (known.generation < books.generation) known = std::move(books);
}

void LedgerNames::LookUp(std::vector<std::string> unknown, Deadline deadline,
                         absl::AnyInvocable<void(absl::Status)> then) {
  if (unknown.empty()) return then(absl::OkStatus());
  std::sort(unknown.begin(), unknown.end());
  unknown.erase(std::unique(unknown.begin(), unknown.end()), unknown.end());
  struct Wait {
    size_t open;
    absl::Status status;
    absl::AnyInvocable<void(absl::Status)> then;
  };
  auto wait = std::make_shared<Wait>(Wait{unknown.size(), absl::OkStatus(), std::move(then)});
  for (std::string& ledger : unknown) {
    ReadAccount({std::string(kBookOfLedgers), std::move(ledger)}, ReadMode::kStrong, LogTime{}, deadline,
                [wait](absl::StatusOr<AccountRead> read) {
                  if (!read.ok()) wait->status = read.status();
                  if (--wait->open == 0) wait->then(wait->status);
                });
  }
}

/// Puts the clients' ledger names into a result. A result must have an overload, or be listed in `kHasNoLedgerName`.
struct LedgerNames::ToClientNames {
  LedgerNames& names;

  void operator()(std::string& ledger) const { ledger.resize(ClientsName(ledger).size()); }
  /// Also learns of ledgers that stay together.
  void operator()(Transaction& transaction) const {
    Learning(&transaction.ledger);
    for (Transfer& transfer : transaction.transfers) {
      Learning(&transfer.debit_ledger);
      Learning(&transfer.credit_ledger);
    }
  }
  void operator()(TransferRead& read) const {
    TellStaged(UnstageRefusal(&read.transaction), &read.result);
    Each(read.transaction);
  }
  void operator()(CommittedEvent& event) const {
    const std::optional<Outcome> staged = UnstageRefusal(&event.transaction);
    if (staged.has_value()) TellStaged(staged, &event.notice.Edit().decision);
    Each(event.transaction, event.ledger);
  }
  void operator()(FollowUpResult& result) const { Each(result.transaction); }
  void operator()(HoldBatchResult& batch) const {
    for (absl::StatusOr<FollowUpResult>& item : batch.items) {
      if (item.ok()) Each(*item);
    }
  }
  void operator()(RelatedPage& page) const {
    Each(page.transactions);
    if (!page.payers.has_value()) return;
    const auto named = [](const LedgerKey& account) {
      return LedgerKey{std::string(ClientsName(account.ledger)), account.id};
    };
    SharePayers payers;
    for (const LedgerKey& payer : page.payers->accounts) payers.accounts.insert(named(payer));
    for (const auto& [source, party] : page.payers->parties)
      payers.parties.emplace(named(source), named(party));
    page.payers = std::move(payers);
  }
  void operator()(AccountRow& row) const { Each(row.key.ledger); }
  void operator()(AccountPage& page) const { Each(page.accounts); }
  void operator()(StatementLine& line) const { Each(line.counterpart_ledger, line.ledger); }
  void operator()(StatementPage& page) const { Each(page.lines); }
  void operator()(DayLinesPage& lines) const { Each(lines.page); }
  void operator()(std::vector<ListedTransfer>& page) const {
    for (TransferRead* read : TransactionsOf(page)) Each(*read);
  }
  void operator()(TransferPage& page) const { Each(page.transfers); }
  void operator()(SearchPage& page) const { Each(page.transfers, page.accounts); }
  void operator()(EventsPage& page) const { Each(page.events); }
  void operator()(ClosedPeriod& period) const { Each(period.ledger); }
  void operator()(CloseResult& result) const { Each(result.period); }
  void operator()(PeriodsPage& page) const { Each(page.periods); }
  template <class Item>
  void operator()(std::vector<Item>& items) const {
    for (Item& item : items) Each(item);
  }

  template <class... Parts>
  void Each(Parts&... parts) const {
    ((*this)(parts), ...);
  }
  void Learning(std::string* ledger) const {
    if (ledger->starts_with(kOutOfReach)) ledger->erase(0, kOutOfReach.size());
    const std::string_view clients = ClientsName(*ledger);
    if (clients.size() == ledger->size()) return;
    std::vector<std::string> unknown;
    // Only its entry says which books a sandbox has.
    if (!clients.starts_with(kSandboxPrefix)) View(names).AddUnknown(std::string(clients), &unknown);
    if (!unknown.empty()) {
      const std::unique_lock<std::shared_mutex> lock(names.mutex_);
      names.names_.try_emplace(unknown.front(), Books{*ledger});
    }
    ledger->resize(clients.size());
  }
};

template <class Result>
DoneOr<Result> LedgerNames::WithClientNames(DoneOr<Result> done) {
  if constexpr (!kHasNoLedgerName<Result>) {
    return [this, done = std::move(done)](absl::StatusOr<Result> result) mutable {
      if (result.ok()) ToClientNames{*this}(*result);
      done(std::move(result));
    };
  } else {
    return done;
  }
}

template <class Request, class Then>
void LedgerNames::Resolve(Request request, Deadline deadline, Then then) {
  std::vector<std::string> unknown;
  View(*this).AddUnknown(request, &unknown);
  LookUp(std::move(unknown), deadline,
         [this, request = std::move(request), then = std::move(then)](const absl::Status& known) mutable {
           if (known.ok()) View(*this).ToBooks(&request);
           then(known, std::move(request));
         });
}

template <class Method, class Result, class Request, class... Rest>
void LedgerNames::Forward(Method method, LookupError error, Deadline deadline, DoneOr<Result> done,
                          Request request, Rest... rest) {
  Resolve(std::move(request), deadline,
          [this, method, error, deadline, done = std::move(done), ... rest = std::move(rest)](
              const absl::Status& known, Request stored) mutable {
            if (!known.ok()) return done(error == LookupError::kAsItIs ? known : AsUnavailable(known));
            (books_.*method)(std::move(stored), std::move(rest)..., deadline,
                             WithClientNames<Result>(std::move(done)));
          });
}

ShardId LedgerNames::ShardOf(const LedgerKey& account) const {
  std::string ledger = account.ledger;
  View(*this).ToBooks(&ledger);
  return ShardOfAccount(ledger, account.id, shards());
}

Transaction LedgerNames::AsRecorded(Transaction transaction) const {
  View(*this).ToBooks(&transaction);
  return transaction;
}

// --- writes ---------------------------------------------------------------------------------------------------------

void LedgerNames::OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline deadline,
                               Done<std::vector<OpenAccountResult>> done) {
  Resolve(std::move(requests), deadline,
          [this, deadline, done = std::move(done)](const absl::Status& known,
                                                   std::vector<OpenAccountRequest> stored) mutable {
            if (!known.ok()) {
              std::vector<OpenAccountResult> failed(stored.size());
              for (OpenAccountResult& result : failed) result.failure = AsUnavailable(known);
              return done(std::move(failed));
            }
            std::vector<std::string> created;
            for (const OpenAccountRequest& request : stored) {
              if (request.key.ledger == kBookOfLedgers) created.push_back(request.key.id);
            }
            if (created.empty()) return books_.OpenAccounts(std::move(stored), deadline, std::move(done));
            books_.OpenAccounts(std::move(stored), deadline,
                                [this, created = std::move(created),
                                 done = std::move(done)](std::vector<OpenAccountResult> results) mutable {
                                  for (size_t i = 0; i < created.size() && i < results.size(); ++i) {
                                    if (results[i].failure.ok()) Learn(created[i], results[i].account);
                                  }
                                  done(std::move(results));
                                });
          });
}

void LedgerNames::Execute(TransactionBatch transactions, LogTime after, Deadline deadline,
                          Done<std::vector<TransactionResult>> done) {
  Resolve(std::move(transactions), deadline,
          [this, after, deadline, done = std::move(done)](const absl::Status& known,
                                                          TransactionBatch stored) mutable {
            if (known.ok()) return books_.Execute(std::move(stored), after, deadline, std::move(done));
            std::vector<TransactionResult> failed(stored.size());
            for (TransactionResult& result : failed) {
              result.state = TransactionState::kUnavailable;
              result.Explain(known);
            }
            done(std::move(failed));
          });
}

void LedgerNames::ChangeAccount(ChangeAccountRequest request, Deadline deadline,
                                DoneOr<ChangeAccountResult> done) {
  Forward(&AccountService::ChangeAccount, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ExecuteFollowUp(FollowUpRequest request, LogTime after, Deadline deadline,
                                  DoneOr<FollowUpResult> done) {
  Forward(&PaymentService::ExecuteFollowUp, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request), after);
}

void LedgerNames::CancelTransaction(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
  Forward(&PaymentService::CancelTransaction, LookupError::kUnavailable, deadline, std::move(done),
          std::move(key));
}

void LedgerNames::TryOut(Transaction transaction, Deadline deadline, DoneOr<TransactionResult> done) {
  Forward(&PaymentService::TryOut, LookupError::kAsItIs, deadline, std::move(done), std::move(transaction));
}

void LedgerNames::TryOutFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpResult> done) {
  Forward(&PaymentService::TryOutFollowUp, LookupError::kAsItIs, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::TryOutChange(ChangeAccountRequest request, Deadline deadline,
                               DoneOr<ChangeAccountResult> done) {
  Forward(&AccountService::TryOutChange, LookupError::kAsItIs, deadline, std::move(done), std::move(request));
}

// --- reads ----------------------------------------------------------------------------------------------------------

void LedgerNames::ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                              DoneOr<AccountRead> done) {
  if (key.ledger == kBookOfLedgers) {
    std::string ledger = key.id;
    return books_.ReadAccount(
        std::move(key), mode, after, deadline,
        [this, ledger = std::move(ledger), done = std::move(done)](absl::StatusOr<AccountRead> read) mutable {
          if (read.ok() && read->account.has_value()) Learn(ledger, *read->account);
          done(std::move(read));
        });
  }
  Forward(&AccountService::ReadAccount, LookupError::kAsItIs, deadline, std::move(done), std::move(key), mode,
          after);
}

void LedgerNames::ReadTransaction(LedgerKey key, std::string recovery_token, Deadline deadline,
                                  DoneOr<TransferRead> done) {
  Forward(&PaymentService::ReadTransaction, LookupError::kAsItIs, deadline, std::move(done), std::move(key),
          std::move(recovery_token));
}

void LedgerNames::ReadBody(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
  Forward(&PaymentService::ReadBody, LookupError::kAsItIs, deadline, std::move(done), std::move(key));
}

void LedgerNames::ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit,
                               ReadMode mode, Deadline deadline, DoneOr<AccountPage> done) {
  Forward(&AccountService::ListAccounts, LookupError::kAsItIs, deadline, std::move(done), std::move(ledger),
          std::move(prefix), std::move(after), limit, mode);
}

void LedgerNames::ReadStatement(StatementRequest request, ReadMode mode, LogTime after, Deadline deadline,
                                DoneOr<StatementPage> done) {
  Forward(&HistoryService::ReadStatement, LookupError::kAsItIs, deadline, std::move(done), std::move(request),
          mode, after);
}

void LedgerNames::ListTransfers(TransferListRequest request, Deadline deadline, DoneOr<TransferPage> done) {
  Forward(&HistoryService::ListTransfers, LookupError::kAsItIs, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ReadTrialBalance(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                                   DoneOr<TrialBalance> done) {
  Forward(&AccountingService::ReadTrialBalance, LookupError::kAsItIs, deadline, std::move(done),
          std::move(ledger), at);
}

void LedgerNames::ReadFeedStart(std::string ledger, Deadline deadline, DoneOr<TrialBalance> done) {
  Forward(&HistoryService::ReadFeedStart, LookupError::kAsItIs, deadline, std::move(done), std::move(ledger));
}

void LedgerNames::EndEventWaits() { books_.EndEventWaits(); }

void LedgerNames::ReadChanges(ChangesRequest request, Deadline deadline, DoneOr<ChangesPage> done) {
  books_.ReadChanges(std::move(request), deadline, std::move(done));
}

void LedgerNames::ReadTransactions(std::vector<LedgerKey> keys, Deadline deadline,
                                   DoneOr<std::vector<TransferRead>> done) {
  Forward(&HistoryService::ReadTransactions, LookupError::kAsItIs, deadline, std::move(done),
          std::move(keys));
}

void LedgerNames::ReadMoment(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                             DoneOr<TrialBalance> done) {
  Forward(&HistoryService::ReadMoment, LookupError::kAsItIs, deadline, std::move(done), std::move(ledger),
          at);
}

void LedgerNames::ReadTree(TreeRequest request, Deadline deadline, DoneOr<TreeRead> done) {
  Forward(&AuditService::ReadTree, LookupError::kAsItIs, deadline, std::move(done), std::move(request));
}

void LedgerNames::ReadEvents(EventsRequest request, DoneOr<EventsPage> done) {
  std::string ledger = request.ledger;
  const Deadline deadline = LookupDeadline(request);
  Resolve(std::move(ledger), deadline,
          [this, request = std::move(request), done = std::move(done)](const absl::Status& known,
                                                                       std::string name) mutable {
            if (!known.ok()) return done(AsUnavailable(known));
            if (View(*this).GenerationOf(request.ledger) != 0)
              done = UnlessEmptied(request, name, std::move(done));
            request.ledger = std::move(name);
            books_.ReadEvents(std::move(request), WithClientNames<EventsPage>(std::move(done)));
          });
}

// Whoever follows events on his own, as a webhook does, would else go on past those of the new books.
DoneOr<EventsPage> LedgerNames::UnlessEmptied(EventsRequest request, std::string name,
                                              DoneOr<EventsPage> done) {
  return [this, request = std::move(request), name = std::move(name),
          done = std::move(done)](absl::StatusOr<EventsPage> page) mutable {
    if (!page.ok()) return done(std::move(page));
    const Deadline deadline = LookupDeadline(request);
    LedgerKey entry{std::string(kBookOfLedgers), request.ledger};
    ReadAccount(std::move(entry), ReadMode::kStrong, LogTime{}, deadline,
                [this, request = std::move(request), name = std::move(name), page = std::move(page),
                 done = std::move(done)](const absl::StatusOr<AccountRead>& read) mutable {
                  if (!read.ok()) return done(AsUnavailable(read.status()));
                  std::string now = request.ledger;
                  View(*this).ToBooks(&now);
                  if (now == name) return done(std::move(page));
                  ReadEvents(std::move(request), std::move(done));
                });
  };
}

// --- orders ---------------------------------------------------------------------------------------------------------

void LedgerNames::ReadOrder(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
  Forward(&PaymentService::ReadOrder, LookupError::kAsItIs, deadline, std::move(done), std::move(key));
}

void LedgerNames::PreviewFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpPreview> done) {
  Forward(&PaymentService::PreviewFollowUp, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ReadRelated(RelatedRequest request, Deadline deadline, DoneOr<RelatedPage> done) {
  Forward(&HistoryService::ReadRelated, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ResolveHolds(HoldBatchRequest request, LogTime after, Deadline deadline,
                               DoneOr<HoldBatchResult> done) {
  Forward(&PaymentService::ResolveHolds, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request), after);
}

void LedgerNames::DrawFromSources(SourcedRequest request, LogTime after, Deadline deadline,
                                  DoneOr<FollowUpResult> done) {
  Forward(&PaymentService::DrawFromSources, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request), after);
}

// --- rules, days and search -----------------------------------------------------------------------------------------

void LedgerNames::ChangeRules(RulesRequest request, Deadline deadline, DoneOr<LedgerRules> done) {
  Forward(&AccountingService::ChangeRules, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ClosePeriod(CloseRequest request, Deadline deadline, DoneOr<CloseResult> done) {
  Forward(&AccountingService::ClosePeriod, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ListPeriods(PeriodsRequest request, Deadline deadline, DoneOr<PeriodsPage> done) {
  Forward(&AccountingService::ListPeriods, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ReadDays(DaysRequest request, Deadline deadline, DoneOr<DaysPage> done) {
  Forward(&AccountingService::ReadDays, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ReadDayLines(DayLinesRequest request, Deadline deadline, DoneOr<DayLinesPage> done) {
  Forward(&AccountingService::ReadDayLines, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::Search(SearchRequest request, Deadline deadline, DoneOr<SearchPage> done) {
  Forward(&HistoryService::Search, LookupError::kUnavailable, deadline, std::move(done), std::move(request));
}

void LedgerNames::ReadChart(ChartRequest request, Deadline deadline, DoneOr<ChartVersion> done) {
  Forward(&AccountingService::ReadChart, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ReadBalances(BalancesRequest request, Deadline deadline, DoneOr<BalancesPage> done) {
  Forward(&AccountingService::ReadBalances, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ListUncleared(UnclearedRequest request, Deadline deadline, DoneOr<UnclearedPage> done) {
  Forward(&AccountingService::ListUncleared, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

void LedgerNames::ReadHolds(HoldsRequest request, Deadline deadline, DoneOr<HoldsPage> done) {
  Forward(&HistoryService::ReadHolds, LookupError::kUnavailable, deadline, std::move(done),
          std::move(request));
}

}  // namespace paxledger
