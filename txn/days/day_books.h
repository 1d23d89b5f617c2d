#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "cluster/registrar.h"
#include "txn/context/node_context.h"
#include "txn/index/day_index.h"
#include "txn/index/indexer.h"
#include "txn/read/reader.h"
#include "txn/read/statement_reader.h"
#include "txn/read/trial_balance.h"
#include "txn/write/rules_keeper.h"

namespace paxledger {

/// Balances, statements and trial balances by business day, from the indexes of a ledger's shards (corrections.md rule 5).
/// Threads: the node's strand.
class DayBooks {
 public:
  struct Parts {
    Reader& reader;
    StatementReader& statements;
    RulesKeeper& rules;
    Indexer& indexer;
    const Registrar& registrar;
  };
  DayBooks(NodeContext& node, Parts parts) : node_(node), parts_(parts) {}

  /// kTwoDataCentres: in a cluster that has several, two of them must compute the same figures.
  enum class Confirmation : uint8_t { kNone, kTwoDataCentres };
  // See LedgerService.
  Task<absl::StatusOr<DaysPage>> ReadDays(DaysRequest request, Deadline deadline,
                                          Confirmation confirmation = Confirmation::kNone);
  Task<absl::StatusOr<DayLinesPage>> ReadLines(DayLinesRequest request, Deadline deadline);
  Task<absl::StatusOr<PeriodsPage>> ListPeriods(PeriodsRequest request, Deadline deadline);
  /// Gives a change that may be the account's first limits on spending what they count from (corrections.md rule 12).
  Task<absl::Status> AddBase(ChangeAccountRequest* request, Deadline deadline);

  // Of a shard that is hosted here.
  Task<absl::StatusOr<DaysAnswer>> SumHere(DaysQuestion question, Deadline deadline);
  Task<absl::StatusOr<DayLinesAnswer>> LinesHere(DayLinesRequest request, Deadline deadline);

  struct Standing {
    LedgerRules rules;
    bool is_final = false;
  };
  /// Before the cut is chosen, which then holds all that is of a closed period.
  Task<absl::StatusOr<Standing>> StandingOf(std::string ledger, Date through, Deadline deadline);
  /// A later page keeps the cut of the first, which may lack what a period has that was closed since.
  Task<bool> HoldsAllClosed(std::string ledger, LogTime cut, Deadline deadline);

 private:
  /// Those that `ReadDays` asks, and of `page` the cut and where it goes on.
  Task<absl::StatusOr<std::vector<DaysQuestion>>> QuestionsOf(DaysRequest request, Deadline deadline,
                                                              DaysPage* page);
  Task<absl::Status> AskConfirmed(DaysQuestion question, Deadline deadline, DaysAnswer* answer);
  Task<absl::Status> SumSome(const DaysQuestion* question, std::vector<AccountRow> rows, DayReader* days,
                             std::vector<DatedAccount>* dated);

  NodeContext& node_;
  Parts parts_;
};

}  // namespace paxledger
