#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/client/requests.h"
#include "base/json_fields.h"
#include "ops/ledgerctl/backup_books.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/id_list.h"
#include "ops/ledgerctl/progress.h"
#include "ops/ledgerctl/read_file.h"
#include "ops/ledgerctl/recorded_request.h"
#include "ops/ledgerctl/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup resend";
constexpr char kHelp[] =
    R"(ledgerctl backup resend --from URL --identity KEY --scratch DIR --ids FILE [--ledger NAME]

Posts transactions that a restore left out to the restored cluster, under their own ids and in their order, and opens the accounts that they need.
FILE is what `ledgerctl backup read --format csv --after TIME` wrote, less the rows that shall stay out; or it has one id a line.
Each is judged anew. One that would be refused is named and not sent, so its id stays free. To run it again does no harm.

)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 all are in the books; 1 some would be refused, or the store refuses; 2 wrong usage, or FILE names what the backup has not;
            3 an outcome is not known: run it again; 4 no data centre answers
)";

struct Tally {
  uint64_t posted = 0;
  uint64_t there = 0;  // before
  std::vector<std::string> refused;
};

/// In the order of their commits.
absl::StatusOr<std::vector<Transaction>> Find(const backup::BuiltBooks& books, const std::string& ledger,
                                              std::map<std::string, size_t> ids) {
  std::multimap<int64_t, Transaction> found;
  absl::Status read = books.ForEachTransfer([&](const backup::BuiltBooks::Booked& booked) {
    if (booked.transaction.ledger != ledger || ids.erase(booked.transaction.id) == 0) return;
    found.emplace(booked.committed_at_us, booked.transaction);
  });
  if (!read.ok()) return read;
  if (!ids.empty()) {
    const auto first = std::min_element(ids.begin(), ids.end(),
                                        [](const auto& a, const auto& b) { return a.second < b.second; });
    return absl::InvalidArgumentError(
        absl::StrCat("--ids, line ", first->second, ": the backup has no committed transaction \"",
                     first->first, "\" in ledger ", ledger, "; nothing was sent"));
  }
  std::vector<Transaction> transactions;
  for (auto& [at_us, transaction] : found) transactions.push_back(std::move(transaction));
  return transactions;
}

/// Those that are there stay as they are.
absl::Status OpenAccounts(Client& client, const backup::BuiltBooks& books,
                          const std::vector<Transaction>& transactions) {
  std::map<std::string, std::set<std::string>> needed;  // by ledger
  for (const Transaction& transaction : transactions) {
    for (const Transfer& transfer : transaction.transfers) {
      for (const LedgerKey& key : {DebitKey(transaction, transfer), CreditKey(transaction, transfer)})
        needed[key.ledger].insert(key.id);
      for (const Condition& condition : transfer.conditions)
        needed[transaction.ledger].insert(condition.account);
    }
  }
  for (const auto& [ledger, ids] : needed) {
    for (const auto& [id, account] : books.AccountsOf(ledger)) {
      if (!ids.contains(id)) continue;
      const ClientAnswer answer = client.Call(RequestOf({ledger, id}, account.spec));
      if (answer.http_status == 404)
        return absl::FailedPreconditionError(
            absl::StrCat("the cluster has no ledger ", ledger, ": `ledgerctl ledger create` makes it"));
      if (absl::Status opened = AnswerStatus(answer); !opened.ok() && answer.http_status != 409)
        return opened;
    }
  }
  return absl::OkStatus();
}

absl::Status Send(Client& client, const Transaction& transaction, Tally* tally) {
  ClientAnswer answer;
  for (const char* query : {"?dry_run=true", ""}) {
    ClientRequest request = RequestOf(transaction);
    request.target.append(query);
    answer = client.Call(std::move(request));
    if (transaction.transfers.front().kind == TransferKind::kExpire &&
        ProblemCode(answer.body) == "pending_expired") {
      ++tally->there;
      return absl::OkStatus();
    }
    if (answer.http_status == 404 || answer.http_status == 409 || answer.http_status == 422) {
      tally->refused.push_back(
          absl::StrCat(transaction.id, ": ", DescribeProblem(answer.http_status, answer.body)));
      return absl::OkStatus();
    }
    if (absl::Status sent = AnswerStatus(answer); !sent.ok()) return sent;
  }
  if (answer.http_status == 202)
    return absl::DeadlineExceededError(
        absl::StrCat("the outcome of ", transaction.id, " is not known yet: run it again"));
  ++(answer.replayed ? tally->there : tally->posted);
  return absl::OkStatus();
}

absl::Status Resend(const Arguments& arguments, Tally* tally) {
  if (!arguments.Given("ids"))
    return absl::InvalidArgumentError("--ids is missing: the file that says which transactions");
  const absl::StatusOr<std::string> file = ReadFile(arguments.Get("ids"));
  if (!file.ok()) return file.status();
  absl::StatusOr<std::map<std::string, size_t>> ids = ReadIdList(*file);
  if (!ids.ok())
    return absl::InvalidArgumentError(absl::StrCat(arguments.Get("ids"), ": ", ids.status().message()));
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return client.status();
  const absl::StatusOr<BackupBooks> books = BackupBooks::Open(arguments);
  if (!books.ok()) return books.status();
  const absl::StatusOr<backup::Cut> cut = books->FindCut("");
  if (!cut.ok()) return cut.status();
  const absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> built = books->Build(*cut);
  if (!built.ok()) return built.status();
  const absl::StatusOr<std::vector<Transaction>> transactions =
      Find(**built, arguments.Get("ledger"), *std::move(ids));
  if (!transactions.ok()) return transactions.status();
  if (absl::Status opened = OpenAccounts(**client, **built, *transactions); !opened.ok()) return opened;
  Progress progress("resend", transactions->size(), {"transactions", "refused"});
  for (const Transaction& transaction : *transactions) {
    if (absl::Status sent = Send(**client, transaction, tally); !sent.ok()) return sent;
    progress.Show({tally->posted + tally->there + tally->refused.size(), tally->refused.size(), 0});
  }
  return absl::OkStatus();
}

ExitCode Run(const Arguments& arguments) {
  Tally tally;
  const absl::Status resent = Resend(arguments, &tally);
  if (!resent.ok() && !absl::IsDeadlineExceeded(resent)) return ReportBackupTrouble(kName, resent);
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out)
        .Number("posted", tally.posted)
        .Number("there_before", tally.there)
        .TextList("refused", tally.refused);
    WriteJson(out);
  } else {
    for (const std::string& refusal : tally.refused) Say("refused: %s\n", refusal);
    Say("%s posted, %s were there before, %s refused\n", Grouped(tally.posted), Grouped(tally.there),
        Grouped(tally.refused.size()));
  }
  if (!resent.ok()) {
    Complain("%s: not finished: %s\n", kName, resent.message());
    return ExitCode::kUnfinished;
  }
  return tally.refused.empty() ? ExitCode::kOk : ExitCode::kRefused;
}

}  // namespace

ExitCode RunBackupResend(const Words& words) {
  const std::string help = absl::StrCat(kHelp, backup::kStoreHelp, "\nFlags:\n");
  return RunCommand(
      {kName, help, WithBackupFlags(WithConnectionFlags({{"ids", "FILE", "", "which transactions"}})),
       kExitCodes},
      words, Run);
}

}  // namespace paxledger
