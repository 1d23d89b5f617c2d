#include "txn/ledger_names.h"

#include <algorithm>
#include <memory>
#include <mutex>
#include <utility>

#include "txn/write/sandbox_names.h"

namespace paxledger {

namespace {

constexpr int64_t kEntryPatienceUs = 2'000'000;

// What the cluster keeps for itself has one name.
bool IsOwn(std::string_view ledger) { return ledger.empty() || ledger.front() == '!'; }

void ToClients(std::string* ledger) { ledger->resize(ClientsName(*ledger).size()); }

void ToClients(StatementLine* line) {
  ToClients(&line->counterpart_ledger);
  ToClients(&line->ledger);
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
  if (books.generation != 0) {
    books.name = SandboxName(ledger, books.generation, shards());
  } else if (PlacementOf(entry.spec) == LedgerPlacement::kTogether) {
    books.name = TogetherName(ledger, shards());
  }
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

void LedgerNames::Name(std::string ledger, Deadline deadline,
                       absl::AnyInvocable<void(absl::StatusOr<std::string>)> then) {
  std::vector<std::string> unknown;
  View(*this).AddUnknown(ledger, &unknown);
  LookUp(std::move(unknown), deadline,
         [this, ledger = std::move(ledger), then = std::move(then)](absl::Status known) mutable {
           if (!known.ok()) return then(std::move(known));
           View(*this).ToBooks(&ledger);
           then(std::move(ledger));
         });
}

void LedgerNames::ToClients(Transaction* transaction) {
  auto give_back = [this](std::string* ledger) {
    if (ledger->starts_with(kOutOfReach)) ledger->erase(0, kOutOfReach.size());
    const std::string_view clients = ClientsName(*ledger);
    if (clients.size() == ledger->size()) return;
    std::vector<std::string> unknown;
    // Only its entry says which books a sandbox has.
    if (!clients.starts_with(kSandboxPrefix)) View(*this).AddUnknown(std::string(clients), &unknown);
    if (!unknown.empty()) {
      const std::unique_lock<std::shared_mutex> lock(mutex_);
      names_.try_emplace(unknown.front(), Books{*ledger});
    }
    ledger->resize(clients.size());
  };
  give_back(&transaction->ledger);
  for (Transfer& transfer : transaction->transfers) {
    give_back(&transfer.debit_ledger);
    give_back(&transfer.credit_ledger);
  }
}

void LedgerNames::ToClients(Transaction* transaction, TransactionResult* result) {
  TellStaged(UnstageRefusal(transaction), result);
  ToClients(transaction);
}

void LedgerNames::ToClients(CommittedEvent* event) {
  const std::optional<Outcome> staged = UnstageRefusal(&event->transaction);
  if (staged.has_value()) TellStaged(staged, &event->notice.Edit().decision);
  ToClients(&event->transaction);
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
  std::vector<std::string> unknown;
  std::vector<std::string> created;
  {
    View view(*this);
    for (const OpenAccountRequest& request : requests) view.AddUnknown(request.key.ledger, &unknown);
  }
  for (const OpenAccountRequest& request : requests) {
    if (request.key.ledger == kBookOfLedgers) created.push_back(request.key.id);
  }
  LookUp(std::move(unknown), deadline,
         [this, requests = std::move(requests), created = std::move(created), deadline,
          done = std::move(done)](absl::Status known) mutable {
           if (!known.ok()) {
             std::vector<OpenAccountResult> failed(requests.size());
             for (OpenAccountResult& result : failed)
               result.failure = absl::UnavailableError(known.message());
             return done(std::move(failed));
           }
           {
             View view(*this);
             for (OpenAccountRequest& request : requests) view.ToBooks(&request.key.ledger);
           }
           if (created.empty()) return books_.OpenAccounts(std::move(requests), deadline, std::move(done));
           books_.OpenAccounts(std::move(requests), deadline,
                               [this, created = std::move(created),
                                done = std::move(done)](std::vector<OpenAccountResult> results) mutable {
                                 for (size_t i = 0; i < created.size() && i < results.size(); ++i) {
                                   if (results[i].failure.ok()) Learn(created[i], results[i].account);
                                 }
                                 done(std::move(results));
                               });
         });
}

void LedgerNames::Execute(std::vector<Transaction> transactions, LogTime after, Deadline deadline,
                          Done<std::vector<TransactionResult>> done) {
  std::vector<std::string> unknown;
  {
    View view(*this);
    for (const Transaction& transaction : transactions) view.AddUnknown(transaction, &unknown);
  }
  LookUp(std::move(unknown), deadline,
         [this, transactions = std::move(transactions), after, deadline,
          done = std::move(done)](absl::Status known) mutable {
           if (!known.ok()) {
             std::vector<TransactionResult> failed(transactions.size());
             for (TransactionResult& result : failed) {
               result.state = TransactionState::kUnavailable;
               result.reason = std::string(known.message());
             }
             return done(std::move(failed));
           }
           {
             View view(*this);
             for (Transaction& transaction : transactions) view.ToBooks(&transaction);
           }
           books_.Execute(std::move(transactions), after, deadline, std::move(done));
         });
}

void LedgerNames::ChangeAccount(ChangeAccountRequest request, Deadline deadline,
                                DoneOr<ChangeAccountResult> done) {
  std::string ledger = request.key.ledger;
  Name(std::move(ledger), deadline,
       [this, request = std::move(request), deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(absl::UnavailableError(name.status().message()));
         request.key.ledger = *std::move(name);
         books_.ChangeAccount(std::move(request), deadline, std::move(done));
       });
}

void LedgerNames::ExecuteFollowUp(FollowUpRequest request, LogTime after, Deadline deadline,
                                  DoneOr<FollowUpResult> done) {
  std::string ledger = request.ledger;
  Name(std::move(ledger), deadline,
       [this, request = std::move(request), after, deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(absl::UnavailableError(name.status().message()));
         request.ledger = *std::move(name);
         books_.ExecuteFollowUp(
             std::move(request), after, deadline,
             [this, done = std::move(done)](absl::StatusOr<FollowUpResult> result) mutable {
               if (result.ok()) ToClients(&result->transaction);
               done(std::move(result));
             });
       });
}

void LedgerNames::CancelTransaction(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
  Named(&LedgerService::CancelTransaction, std::move(key), deadline, std::move(done),
        [this](TransferRead& read) { ToClients(&read.transaction, &read.result); });
}

void LedgerNames::TryOut(Transaction transaction, Deadline deadline, DoneOr<TransactionResult> done) {
  std::vector<std::string> unknown;
  View(*this).AddUnknown(transaction, &unknown);
  LookUp(std::move(unknown), deadline,
         [this, transaction = std::move(transaction), deadline,
          done = std::move(done)](absl::Status known) mutable {
           if (!known.ok()) return done(std::move(known));
           View(*this).ToBooks(&transaction);
           books_.TryOut(std::move(transaction), deadline, std::move(done));
         });
}

void LedgerNames::TryOutFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpResult> done) {
  std::string ledger = request.ledger;
  Name(std::move(ledger), deadline,
       [this, request = std::move(request), deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         request.ledger = *std::move(name);
         books_.TryOutFollowUp(std::move(request), deadline,
                               [this, done = std::move(done)](absl::StatusOr<FollowUpResult> result) mutable {
                                 if (result.ok()) ToClients(&result->transaction);
                                 done(std::move(result));
                               });
       });
}

void LedgerNames::TryOutChange(ChangeAccountRequest request, Deadline deadline,
                               DoneOr<ChangeAccountResult> done) {
  std::string ledger = request.key.ledger;
  Name(std::move(ledger), deadline,
       [this, request = std::move(request), deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         request.key.ledger = *std::move(name);
         books_.TryOutChange(std::move(request), deadline, std::move(done));
       });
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
  Name(std::move(key.ledger), deadline,
       [this, id = std::move(key.id), mode, after, deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         books_.ReadAccount({*std::move(name), std::move(id)}, mode, after, deadline, std::move(done));
       });
}

void LedgerNames::ReadTransaction(LedgerKey key, std::string recovery_token, Deadline deadline,
                                  DoneOr<TransferRead> done) {
  Name(std::move(key.ledger), deadline,
       [this, id = std::move(key.id), token = std::move(recovery_token), deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         books_.ReadTransaction({*std::move(name), std::move(id)}, std::move(token), deadline,
                                [this, done = std::move(done)](absl::StatusOr<TransferRead> read) mutable {
                                  if (read.ok()) ToClients(&read->transaction, &read->result);
                                  done(std::move(read));
                                });
       });
}

void LedgerNames::ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit,
                               ReadMode mode, Deadline deadline, DoneOr<AccountPage> done) {
  Name(std::move(ledger), deadline,
       [this, prefix = std::move(prefix), after = std::move(after), limit, mode, deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         books_.ListAccounts(*std::move(name), std::move(prefix), std::move(after), limit, mode, deadline,
                             [done = std::move(done)](absl::StatusOr<AccountPage> page) mutable {
                               if (page.ok()) {
                                 for (AccountRow& row : page->accounts) paxledger::ToClients(&row.key.ledger);
                               }
                               done(std::move(page));
                             });
       });
}

void LedgerNames::ReadStatement(StatementRequest request, ReadMode mode, LogTime after, Deadline deadline,
                                DoneOr<StatementPage> done) {
  std::string ledger = request.account.ledger;
  Name(std::move(ledger), deadline,
       [this, request = std::move(request), mode, after, deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         request.account.ledger = *std::move(name);
         books_.ReadStatement(std::move(request), mode, after, deadline,
                              [done = std::move(done)](absl::StatusOr<StatementPage> page) mutable {
                                if (page.ok()) {
                                  for (StatementLine& line : page->lines) paxledger::ToClients(&line);
                                }
                                done(std::move(page));
                              });
       });
}

void LedgerNames::ListTransfers(TransferListRequest request, Deadline deadline, DoneOr<TransferPage> done) {
  std::string ledger = request.ledger;
  Name(std::move(ledger), deadline,
       [this, request = std::move(request), deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         request.ledger = *std::move(name);
         books_.ListTransfers(std::move(request), deadline,
                              [this, done = std::move(done)](absl::StatusOr<TransferPage> page) mutable {
                                if (page.ok()) {
                                  for (ListedTransfer& listed : page->transfers)
                                    ToClients(&listed.of.transaction, &listed.of.result);
                                }
                                done(std::move(page));
                              });
       });
}

void LedgerNames::ReadTrialBalance(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                                   DoneOr<TrialBalance> done) {
  Name(std::move(ledger), deadline,
       [this, at, deadline, done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         books_.ReadTrialBalance(*std::move(name), at, deadline, std::move(done));
       });
}

void LedgerNames::ReadMoment(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                             DoneOr<TrialBalance> done) {
  Name(std::move(ledger), deadline,
       [this, at, deadline, done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         books_.ReadMoment(*std::move(name), at, deadline, std::move(done));
       });
}

void LedgerNames::AwaitTime(LogTime at, Deadline deadline, DoneOr<bool> done) {
  books_.AwaitTime(at, deadline, std::move(done));
}

void LedgerNames::ReadTree(TreeRequest request, Deadline deadline, DoneOr<TreeRead> done) {
  std::string ledger = request.debit_account.ledger;
  Name(std::move(ledger), deadline,
       [this, request = std::move(request), deadline,
        done = std::move(done)](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(name.status());
         request.debit_account.ledger = *std::move(name);
         books_.ReadTree(std::move(request), deadline, std::move(done));
       });
}

void LedgerNames::ReadEvents(EventsRequest request, DoneOr<EventsPage> done) {
  std::string ledger = request.ledger;
  const Deadline deadline = request.wait;
  Name(
      std::move(ledger), deadline,
      [this, request = std::move(request), done = std::move(done)](absl::StatusOr<std::string> name) mutable {
        if (!name.ok()) return done(absl::UnavailableError(name.status().message()));
        if (View(*this).GenerationOf(request.ledger) != 0)
          done = UnlessEmptied(request, *name, std::move(done));
        request.ledger = *std::move(name);
        books_.ReadEvents(std::move(request),
                          [this, done = std::move(done)](absl::StatusOr<EventsPage> page) mutable {
                            if (page.ok()) {
                              for (CommittedEvent& event : page->events) ToClients(&event);
                            }
                            done(std::move(page));
                          });
      });
}

// Whoever follows events on his own, as a webhook does, would else go on past those of the new books.
DoneOr<EventsPage> LedgerNames::UnlessEmptied(EventsRequest request, std::string name,
                                              DoneOr<EventsPage> done) {
  return [this, request = std::move(request), name = std::move(name),
          done = std::move(done)](absl::StatusOr<EventsPage> page) mutable {
    if (!page.ok()) return done(std::move(page));
    const Deadline deadline{std::min(request.wait.monotonic_us, INT64_MAX - kEntryPatienceUs) +
                            kEntryPatienceUs};
    LedgerKey entry{std::string(kBookOfLedgers), request.ledger};
    ReadAccount(std::move(entry), ReadMode::kStrong, LogTime{}, deadline,
                [this, request = std::move(request), name = std::move(name), page = std::move(page),
                 done = std::move(done)](const absl::StatusOr<AccountRead>& read) mutable {
                  if (!read.ok()) return done(absl::UnavailableError(read.status().message()));
                  std::string now = request.ledger;
                  View(*this).ToBooks(&now);
                  if (now == name) return done(std::move(page));
                  ReadEvents(std::move(request), std::move(done));
                });
  };
}

// --- rules, days and search -----------------------------------------------------------------------------------------

template <class Request, class Answer, class GiveBack>
void LedgerNames::Named(void (LedgerService::*function)(Request, Deadline, DoneOr<Answer>), Request request,
                        Deadline deadline, DoneOr<Answer> done, GiveBack give_back) {
  std::string ledger = request.ledger;
  Name(std::move(ledger), deadline,
       [this, function, request = std::move(request), deadline, done = std::move(done),
        give_back](absl::StatusOr<std::string> name) mutable {
         if (!name.ok()) return done(absl::UnavailableError(name.status().message()));
         request.ledger = *std::move(name);
         (books_.*function)(std::move(request), deadline,
                            [done = std::move(done), give_back](absl::StatusOr<Answer> answer) mutable {
                              if (answer.ok()) give_back(*answer);
                              done(std::move(answer));
                            });
       });
}

void LedgerNames::ChangeRules(RulesRequest request, Deadline deadline, DoneOr<LedgerRules> done) {
  Named(&LedgerService::ChangeRules, std::move(request), deadline, std::move(done), [](LedgerRules&) {});
}

void LedgerNames::ClosePeriod(CloseRequest request, Deadline deadline, DoneOr<CloseResult> done) {
  Named(&LedgerService::ClosePeriod, std::move(request), deadline, std::move(done),
        [](CloseResult& result) { paxledger::ToClients(&result.period.ledger); });
}

void LedgerNames::ListPeriods(PeriodsRequest request, Deadline deadline, DoneOr<PeriodsPage> done) {
  Named(&LedgerService::ListPeriods, std::move(request), deadline, std::move(done), [](PeriodsPage& page) {
    for (ClosedPeriod& period : page.periods) paxledger::ToClients(&period.ledger);
  });
}

void LedgerNames::ReadDays(DaysRequest request, Deadline deadline, DoneOr<DaysPage> done) {
  Named(&LedgerService::ReadDays, std::move(request), deadline, std::move(done), [](DaysPage&) {});
}

void LedgerNames::ReadDayLines(DayLinesRequest request, Deadline deadline, DoneOr<DayLinesPage> done) {
  Named(&LedgerService::ReadDayLines, std::move(request), deadline, std::move(done), [](DayLinesPage& lines) {
    for (StatementLine& line : lines.page.lines) paxledger::ToClients(&line);
  });
}

void LedgerNames::Search(SearchRequest request, Deadline deadline, DoneOr<SearchPage> done) {
  Named(&LedgerService::Search, std::move(request), deadline, std::move(done), [this](SearchPage& page) {
    for (ListedTransfer& listed : page.transfers) ToClients(&listed.of.transaction, &listed.of.result);
    for (AccountRow& row : page.accounts) paxledger::ToClients(&row.key.ledger);
  });
}

void LedgerNames::ReadHolds(HoldsRequest request, Deadline deadline, DoneOr<HoldsPage> done) {
  Named(&LedgerService::ReadHolds, std::move(request), deadline, std::move(done), [](HoldsPage&) {});
}

// --- what names no ledger -------------------------------------------------------------------------------------------

void LedgerNames::ReadAuditPage(AuditPageRequest request, Deadline deadline, DoneOr<std::string> done) {
  books_.ReadAuditPage(std::move(request), deadline, std::move(done));
}
void LedgerNames::Report(std::vector<LogIndex> indexes, Done<NodeReport> done) {
  books_.Report(std::move(indexes), std::move(done));
}
void LedgerNames::CompareReplicas(Deadline deadline, Done<std::vector<ShardComparison>> done) {
  books_.CompareReplicas(deadline, std::move(done));
}
void LedgerNames::ReadCluster(Done<ClusterReport> done) { books_.ReadCluster(std::move(done)); }
void LedgerNames::ChangeCluster(DirectoryCommand command, Deadline deadline, DoneOr<DirectoryResult> done) {
  books_.ChangeCluster(std::move(command), deadline, std::move(done));
}
void LedgerNames::AcceptClock(std::string node, DoneOr<int64_t> done) {
  books_.AcceptClock(std::move(node), std::move(done));
}

void LedgerNames::TrustDisk(std::string node, DoneOr<DiskStanding> done) {
  books_.TrustDisk(std::move(node), std::move(done));
}
void LedgerNames::AskNeighbours(std::string question, std::optional<ReplicaId> only, Deadline deadline,
                                Done<std::vector<NeighbourAnswer>> done) {
  books_.AskNeighbours(std::move(question), only, deadline, std::move(done));
}
void LedgerNames::AnswerNeighbours(NeighbourHandler handler) { books_.AnswerNeighbours(std::move(handler)); }
void LedgerNames::Ready(Done<absl::Status> done) { books_.Ready(std::move(done)); }

}  // namespace paxledger
