#include "ops/ledgerctl/import/request_import.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/container/flat_hash_set.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "api/http/wire/limits.h"
#include "base/bytes.h"
#include "base/json/json_member.h"
#include "base/text/url_encode.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/progress.h"
#include "ops/ledgerctl/import/request_file.h"
#include "ops/ledgerctl/import/request_rounds.h"
#include "ops/ledgerctl/import/request_trials.h"

namespace paxledger {
namespace {

using enum LineOutcome::Kind;
using LineKind = ImportLine::Kind;

// The lines that are in memory at one time.
constexpr size_t kWindowLinesMax = 16'000, kWindowBytesMax = 8 << 20;
// Listing accounts for the TrialFilter pays off only for many payments. Its memory is bounded too.
constexpr uint64_t kPaymentsForListingMin = 1000, kAccountsListedMax = 900'000;

/// A line on its way.
struct Job {
  uint64_t number = 0;
  std::string text{};
  ImportLine line{};
  ItemResult result{};     // of its last request
  std::string response{};  // of its last request; in a batch, only an item that has errors
  std::optional<LineOutcome::Kind> outcome{};
  std::string code{}, why{};

  void End(LineOutcome::Kind kind, std::string its_code = "", std::string reason = "") {
    outcome = kind;
    code = std::move(its_code);
    why = std::move(reason);
  }
  bool succeeded() const {
    return result.status == ItemStatus::kPosted || result.status == ItemStatus::kPending ||
           result.status == ItemStatus::kOpened || result.status == ItemStatus::kExists;
  }
};
using Jobs = std::vector<Job*>;

/// Those that have no outcome yet, and for which `wanted` is true.
template <class Wanted>
Jobs OpenJobs(const Jobs& jobs, Wanted wanted) {
  Jobs open;
  for (Job* job : jobs) {
    if (!job->outcome.has_value() && wanted(*job)) open.push_back(job);
  }
  return open;
}
Jobs OpenJobs(const Jobs& jobs) {
  return OpenJobs(jobs, [](const Job&) { return true; });
}

/// The code of a request that failed, and what its response adds.
std::string Explanation(const Job& job) {
  const boost::json::object problem = ParseJsonObject(job.response).value_or(boost::json::object());
  std::vector<std::string> parts;
  for (const boost::json::object& error : JsonObjects(problem, "errors"))
    parts.push_back(absl::StrCat(JsonText(error, "pointer"), " ", JsonText(error, "reason")));
  // A batch counts its own items, which says nothing about the file.
  for (std::string& part : parts) {
    if (job.line.kind == LineKind::kTransfer && part.starts_with("/transfers/"))
      part.erase(0, part.find_first_of("/ ", std::string_view("/transfers/").size()));
    if (part.starts_with(' ')) part.insert(0, "the request");
  }
  if (problem.contains("detail")) parts.assign({std::string(JsonText(problem, "detail"))});
  if (!job.result.first_open.empty() && parts.empty())
    parts.push_back("the first open day is " + job.result.first_open);
  return absl::StrCat(job.result.code, parts.empty() ? "" : ": ", absl::StrJoin(parts, "; "));
}

void Refuse(Job* job, std::string_view more = "") {
  if (job->result.code.empty()) job->result.code = "cancelled";
  job->End(kRefused, job->result.code, absl::StrCat(Explanation(*job), ToAbsl(more)));
}

void KeepResponses(const Jobs& jobs, std::span<const uint32_t> items, std::string_view batch) {
  if (batch.find("\"errors\"") == std::string_view::npos &&
      batch.find("\"detail\"") == std::string_view::npos)
    return;
  JsonDocument json;
  const std::optional<JsonValue> data =
      json.ParseRecord(batch).ok() ? JsonMember(json.root(), "data") : std::nullopt;
  if (!data.has_value()) return;
  size_t i = 0;
  for (auto at = data->begin(); at != data->end() && i < items.size(); ++at)
    jobs[items[i++]]->response = (*at).raw();
}

/// Sends one request for each job, and leaves its result in the job. After the first failure, it sends nothing more: later lines may
/// depend on the one whose outcome is unknown.
class JobSender {
 public:
  JobSender(Client& client, const RequestImport& import) : client_(client), import_(import) {}

  void InBatches(const Jobs& jobs, std::string_view route, std::string_view array) {
    BatchWork work;
    work.single_path = absl::StrCat(import_.ledger_path, ToAbsl(route));
    work.array = array;
    work.encode = [&](uint32_t item, std::string* out) { out->append(jobs[item]->line.body); };
    work.on_response = [&](std::span<const uint32_t> items, std::string_view body) {
      KeepResponses(jobs, items, body);
    };
    size_t longest = 0;
    for (const Job* job : jobs) longest = std::max(longest, job->line.body.size());
    BatchLimits limits = import_.limits;
    limits.batch = std::clamp<size_t>(limits.batch, 2, limits::kBodyBytesMax / (longest + 64));
    Send(jobs, std::move(work), limits);
  }

  /// `make` returns a request whose target is below the ledger's path.
  void OneByOne(const Jobs& jobs, absl::FunctionRef<ClientRequest(const ImportLine&)> make) {
    BatchWork work;
    work.make_single = [&](uint32_t item) {
      ClientRequest request = make(jobs[item]->line);
      request.target.insert(0, import_.ledger_path);
      return request;
    };
    work.on_response = [&](std::span<const uint32_t> items, std::string_view body) {
      jobs[items.front()]->response = body;
    };
    Send(jobs, std::move(work),
         {.clients = import_.single_requests, .batch = 1, .give_up = import_.limits.give_up});
  }

  void Fail(const absl::Status& status) { status_.Update(status); }
  const absl::Status& status() const { return status_; }
  uint64_t retried() const { return retried_; }

 private:
  void Send(const Jobs& jobs, BatchWork work, BatchLimits limits) {
    if (jobs.empty()) return;
    if (!status_.ok()) {
      for (Job* job : jobs) job->End(kUnknown, "not_sent", "not sent, because the import stopped");
      return;
    }
    for (Job* job : jobs) {
      job->result = {};
      job->response.clear();
    }
    const uint64_t retried_before = retried_;
    std::string no_outcome;
    work.items = jobs.size();
    work.order = RowOrder::Free(jobs.size());
    work.on_final = [&](uint32_t item, const ItemResult& result) { jobs[item]->result = result; };
    work.on_failed = [&](uint32_t, const std::string& why) { no_outcome = why; };
    work.on_tick = [&](uint64_t retried) { retried_ = retried_before + retried; };
    status_ = BatchSender(client_, std::move(work), limits).Run();
    for (Job* job : jobs) {
      if (job->result.status != ItemStatus::kInDoubt) continue;
      status_.Update(absl::UnknownError(no_outcome));
      job->End(kUnknown, absl::IsUnknown(status_) ? "outcome_unknown" : "not_sent",
               std::string(status_.message()));
    }
  }

  Client& client_;
  const RequestImport& import_;
  absl::Status status_;
  uint64_t retried_ = 0;
};

std::string AccountTarget(const ImportLine& line) { return "/accounts/" + UrlEncode(line.id); }

ClientRequest GetOfAccount(const ImportLine& line) {
  ClientRequest request;
  request.target = AccountTarget(line);
  return request;
}

/// Decides the lines of one window.
class WindowRun {
 public:
  WindowRun(JobSender& sender, const RequestImport& import, TrialFilter& filter)
      : sender_(sender), import_(import), filter_(filter) {}

  /// A job stays without an outcome if its account must still be closed.
  void Accounts(const Jobs& jobs) {
    for (const Jobs& round : Rounds(jobs, [](std::string_view) { return false; })) AccountRound(round);
  }

  void Closures(const Jobs& jobs) {
    sender_.OneByOne(jobs, [](const ImportLine& line) -> ClientRequest {
      return {.method = HttpMethod::kPatch, .target = AccountTarget(line), .body = R"({"status":"closed"})"};
    });
    for (Job* job : OpenJobs(jobs)) job->succeeded() ? job->End(kAccepted) : Refuse(job);
  }

  void Payments(const Jobs& jobs) {
    Try(NeedingOwnTrial(jobs));
    if (checks()) {
      for (Job* job : OpenJobs(jobs)) job->End(kMissing, "missing", "is not in the ledger");
      return;
    }
    const Jobs fresh = OpenJobs(jobs);
    const absl::flat_hash_set<std::string> limited = SharedLimitedAccounts(fresh);
    const std::vector<Jobs> rounds = Rounds(fresh, [&](std::string_view account) {
      return (!limited.empty() && limited.contains(ToAbsl(account))) || import_.is_ordered(account);
    });
    for (const Jobs& round : rounds) {
      if (&round != &rounds.front()) {
        Try(OpenJobs(round, [](const Job& job) {
          return job.line.depends_on_balances || job.line.kind == LineKind::kRefund || !job.succeeded();
        }));
      }
      Book(round);
    }
  }

 private:
  enum class Effect : uint8_t { kTrial, kReal };

  bool checks() const { return import_.mode == RequestImport::Mode::kCheck; }

  static std::vector<const ImportLine*> LinesOf(const Jobs& jobs) {
    std::vector<const ImportLine*> lines;
    lines.reserve(jobs.size());
    for (const Job* job : jobs) lines.push_back(&job->line);
    return lines;
  }

  static std::vector<Jobs> Rounds(const Jobs& jobs, absl::FunctionRef<bool(std::string_view)> is_ordered) {
    std::vector<Jobs> rounds;
    for (const std::vector<size_t>& indexes : PlanRounds(LinesOf(jobs), is_ordered)) {
      Jobs& round = rounds.emplace_back();
      for (const size_t index : indexes) round.push_back(jobs[index]);
    }
    return rounds;
  }

  /// The jobs whose personal data differs from that of their account, which is in `response`. Only the cluster can encrypt it to tell.
  std::set<const Job*> WithOtherPersonalData(const Jobs& jobs) {
    const auto encrypted = [](const Job& job) {
      return std::string(
          JsonText(ParseJsonObject(job.response).value_or(boost::json::object()), "personal_sealed"));
    };
    std::vector<Job> trials;
    Jobs sent;
    for (const Job* job : jobs) trials.push_back({.line = job->line});
    for (Job& trial : trials) sent.push_back(&trial);
    sender_.OneByOne(sent, [](const ImportLine& line) -> ClientRequest {
      return {
          .method = HttpMethod::kPatch, .target = AccountTarget(line) + "?dry_run=true", .body = line.change};
    });
    std::set<const Job*> other;
    for (size_t i = 0; i < jobs.size(); ++i) {
      if (trials[i].outcome.has_value()) jobs[i]->End(kUnknown, trials[i].code, trials[i].why);
      if (!trials[i].succeeded() || encrypted(trials[i]) != encrypted(*jobs[i])) other.insert(jobs[i]);
    }
    return other;
  }

  /// Ends the job, unless its account needs a change or a closure. Returns whether it needs a change.
  bool Compare(Job* job, AccountDifferences differences) const {
    if (checks() && differences.needs_closing) differences.changeable.emplace_back("status");
    std::vector<std::string>& all = differences.changeable;
    if (checks()) all.insert(all.begin(), differences.fixed.begin(), differences.fixed.end());
    if (checks() && !all.empty()) {
      job->End(kDifferent, "different", "the account differs in " + absl::StrJoin(all, ", "));
    } else if (!differences.fixed.empty()) {
      job->End(kRefused, "account_exists_with_other_fields",
               absl::StrCat("the account exists with another ", absl::StrJoin(differences.fixed, " and "),
                            ", which cannot be changed"));
    } else if (all.empty() && !differences.needs_closing) {
      job->End(kAlreadyThere);
    }
    return !job->outcome.has_value() && !all.empty();
  }

  void AccountRound(const Jobs& jobs) {
    sender_.OneByOne(jobs, GetOfAccount);
    const std::set<const Job*> other_personal = WithOtherPersonalData(
        OpenJobs(jobs, [](const Job& job) { return job.succeeded() && job.line.has_personal; }));
    Jobs to_create, to_change;
    for (Job* job : OpenJobs(jobs)) {
      if (job->result.code == "account_not_found") {
        checks() ? job->End(kMissing, "missing", "is not in the ledger") : to_create.push_back(job);
      } else if (!job->succeeded()) {
        Refuse(job);
      } else if (auto differences = CompareWithAccount(job->line, job->response); differences.ok()) {
        if (other_personal.contains(job)) differences->changeable.emplace_back("personal");
        if (Compare(job, *std::move(differences))) to_change.push_back(job);
      } else {
        sender_.Fail(absl::InternalError(differences.status().message()));
        job->End(kUnknown, "outcome_unknown", std::string(differences.status().message()));
      }
    }
    const auto is_batched = [](const Job& job) { return job.line.fits_in_batch; };
    sender_.InBatches(OpenJobs(to_create, is_batched), "/accounts", "accounts");
    sender_.OneByOne(OpenJobs(to_create, std::not_fn(is_batched)), [](const ImportLine& line) {
      return ClientRequest{.method = HttpMethod::kPost, .target = "/accounts", .body = line.body};
    });
    for (Job* job : OpenJobs(to_create)) {
      if (!job->succeeded()) Refuse(job);
      if (job->succeeded() && job->line.freezes) to_change.push_back(job);
    }
    sender_.OneByOne(to_change, [](const ImportLine& line) -> ClientRequest {
      return {.method = HttpMethod::kPatch, .target = AccountTarget(line), .body = line.change};
    });
    for (Job* job : OpenJobs(jobs)) {
      if (!job->succeeded()) Refuse(job);
      if (job->succeeded() && !job->line.closes) job->End(kAccepted);
    }
  }

  void SendPayments(const Jobs& jobs, Effect effect) {
    const auto is_batched = [](const Job& job) {
      return job.line.kind == LineKind::kTransfer && job.line.fits_in_batch;
    };
    sender_.InBatches(OpenJobs(jobs, is_batched), effect == Effect::kTrial ? "/trials" : "/transfers",
                      "transfers");
    sender_.OneByOne(OpenJobs(jobs, std::not_fn(is_batched)), [effect](const ImportLine& line) {
      // The refund of a transaction also takes a single transfer, but not a leg.
      const bool is_transfer = line.kind == LineKind::kTransfer || line.of.find('~') != std::string::npos;
      std::string target = is_transfer ? "/transfers" : "/transactions";
      if (line.kind == LineKind::kRefund) absl::StrAppend(&target, "/", UrlEncode(line.of), "/refund");
      if (effect == Effect::kTrial) target += "?dry_run=true";
      return ClientRequest{.method = HttpMethod::kPost, .target = std::move(target), .body = line.body};
    });
  }

  /// Ends the jobs whose id has an outcome already. The others keep the result of their trial.
  void Try(const Jobs& jobs) {
    SendPayments(jobs, Effect::kTrial);
    for (Job* job : OpenJobs(jobs)) {
      if (job->result.code == "idempotency_conflict") {
        checks() ? job->End(kDifferent, "different", Explanation(*job)) : Refuse(job);
      } else if (job->result.replayed && job->succeeded()) {
        job->End(kAlreadyThere);
      } else if (job->result.replayed) {
        Refuse(job, ". The ledger declined this id earlier, which is final: give the line a new id");
        if (checks()) job->outcome = kMissing;
      } else if (checks() && job->result.status == ItemStatus::kInvalid) {
        Refuse(job);  // the id was not looked up
      }
    }
  }

  /// Tries the samples of the filter, and gives their result to the jobs that they stand for.
  Jobs NeedingOwnTrial(const Jobs& jobs) {
    const TrialFilter::Selection selection = filter_.Select(LinesOf(jobs));
    Jobs samples;
    for (const size_t index : selection.samples) samples.push_back(jobs[index]);
    Try(samples);
    if (OpenJobs(samples, std::mem_fn(&Job::succeeded)).size() < samples.size()) return jobs;
    for (const size_t index : selection.covered) jobs[index]->result.status = ItemStatus::kPosted;
    return OpenJobs(jobs, std::not_fn(&Job::succeeded));
  }

  void Book(const Jobs& jobs) {
    for (Job* job : OpenJobs(jobs)) {
      if (!job->succeeded()) Refuse(job, ". The line was only tried, so its id is still free");
    }
    SendPayments(jobs, Effect::kReal);
    for (Job* job : OpenJobs(jobs)) {
      job->succeeded() ? job->End(job->result.replayed ? kAlreadyThere : kAccepted) : Refuse(job);
      if (job->code == "account_closed") filter_.ForgetAccounts();
    }
  }

  /// The accounts on which one line can make another one fail after both passed their trials.
  absl::flat_hash_set<std::string> SharedLimitedAccounts(const Jobs& jobs) {
    using enum AccountUse::Check;
    struct Uses {
      size_t count = 0;
      std::set<AccountUse::Check> checks{};
    };
    absl::flat_hash_set<std::string> limited;
    if (std::ranges::none_of(jobs, [](const Job* job) { return job->line.depends_on_balances; }))
      return limited;
    absl::flat_hash_map<std::string, Uses> uses;
    for (const Job* job : jobs) {
      for (const AccountUse& use : job->line.accounts) {
        Uses& of_account = uses[use.id];
        ++of_account.count;
        if (use.check != kNone) of_account.checks.insert(use.check);
      }
    }
    std::vector<Job> reads;
    for (const auto& [id, of_account] : uses) {
      if (of_account.count < 2 || of_account.checks.empty()) continue;
      if (of_account.checks.contains(kAlways)) limited.insert(id);
      if (!of_account.checks.contains(kAlways)) reads.push_back({.line = {.id = id}});
    }
    Jobs sent;
    for (Job& read : reads) sent.push_back(&read);
    sender_.OneByOne(sent, GetOfAccount);
    for (const Job& read : reads) {
      const boost::json::object account = ParseJsonObject(read.response).value_or(boost::json::object());
      const std::string limit(JsonText(account, "limit"));
      const std::set<AccountUse::Check>& checks = uses[read.line.id].checks;
      const AccountUse::Check spends = JsonText(account, "normal_side") == "debit" ? kCredit : kDebit;
      if ((checks.contains(kDebit) && limit.starts_with("debits_")) ||
          (checks.contains(kCredit) && limit.starts_with("credits_")) ||
          (checks.contains(spends) && account.contains("spending")))
        limited.insert(read.line.id);
    }
    return limited;
  }

  JobSender& sender_;
  const RequestImport& import_;
  TrialFilter& filter_;
};

void Enqueue(uint64_t number, std::string_view text, files::Spool* queue) {
  std::string item;
  ByteWriter(&item).U64(number);
  queue->AppendItem(item.append(text));
}

/// Keeps the lines of each pass in a temporary file, and takes them from there a window at a time.
class Passes {
 public:
  Passes(Client& client, const RequestImport& import, const files::Spool& file)
      : client_(client),
        import_(import),
        sender_(client, import),
        file_(file),
        accounts_(file.Another()),
        payments_(file.Another()),
        refunds_(file.Another()),
        closures_(file.Another()),
        invalid_(file.Another()) {}

  absl::Status Run() {
    uint64_t total = 0, payments = 0;
    absl::Status readable = ForEachRequestLine(file_, [&](uint64_t number, std::string_view text) {
      files::Spool* queue = QueueOf(text);
      ++total;
      payments += queue == &payments_;
      Enqueue(number, text, queue);
    });
    if (!readable.ok()) return readable;
    Progress progress(import_.mode == RequestImport::Mode::kCheck ? "checking" : "importing", total,
                      {.unit = "lines"});
    RunPass(invalid_, nullptr, progress);
    RunPass(accounts_, &WindowRun::Accounts, progress);
    ListOpenAccounts(payments);
    RunPass(payments_, &WindowRun::Payments, progress);
    RunPass(refunds_, &WindowRun::Payments, progress);
    RunPass(closures_, &WindowRun::Closures, progress);
    return file_.status().ok() ? sender_.status() : file_.status();
  }

 private:
  using Step = void (WindowRun::*)(const Jobs&);

  /// Lists no more accounts than there are payments. If the list fails, more lines get their own dry run.
  void ListOpenAccounts(uint64_t payments) {
    if (import_.mode == RequestImport::Mode::kCheck || payments < kPaymentsForListingMin ||
        !sender_.status().ok())
      return;
    uint64_t left = std::min(payments, kAccountsListedMax);
    ForEachListed(client_, import_.ledger_path + "/accounts?limit=1000",
                  [&](const boost::json::object& account) {
                    if (JsonText(account, "status") == "open")
                      filter_.AddOpenAccount(JsonText(account, "id"), JsonText(account, "asset"));
                    return --left > 0;
                  })
        .IgnoreError();
  }

  files::Spool* QueueOf(std::string_view text) {
    if (text.starts_with(R"({"transfer")"))
      return &payments_;  // most lines; their pass finds the invalid ones
    const absl::StatusOr<ImportLine> line = ParseRequestLine(text, import_.ledger, &json_);
    if (!line.ok()) return &invalid_;
    if (line->kind == LineKind::kAccount) return &accounts_;
    return line->kind == LineKind::kRefund ? &refunds_ : &payments_;
  }

  std::vector<Job> NextWindow(files::SpoolReader& reader) {
    std::vector<Job> window;
    for (size_t bytes = 0; window.size() < kWindowLinesMax && bytes < kWindowBytesMax;) {
      const std::optional<std::string_view> item = reader.NextItem();
      if (!item.has_value()) break;
      bytes += item->size();
      if (window.empty()) window.reserve(kWindowLinesMax);
      Job& job = window.emplace_back();
      job.number = ByteReader(*item).U64();
      job.text = item->substr(sizeof(job.number));
      if (absl::StatusOr<ImportLine> line = ParseRequestLine(job.text, import_.ledger, &json_); line.ok()) {
        job.line = *std::move(line);
      } else {
        job.End(kRefused, "invalid_line", std::string(line.status().message()));
      }
    }
    return window;
  }

  void RunPass(const files::Spool& queue, Step step, Progress& progress) {
    for (files::SpoolReader reader(queue);;) {
      std::vector<Job> window = NextWindow(reader);
      if (window.empty()) return;
      Jobs jobs;
      for (Job& job : window) jobs.push_back(&job);
      WindowRun run(sender_, import_, filter_);
      if (step != nullptr) (run.*step)(jobs);
      for (const Job& job : window) {
        if (!job.outcome.has_value()) {
          Enqueue(job.number, job.text, &closures_);
          continue;
        }
        ++counts_.done;
        counts_.refused += *job.outcome == kRefused;
        import_.on_outcome({*job.outcome, job.number, job.text, job.line.id, job.code, job.why});
      }
      counts_.retried = sender_.retried();
      progress.Show(counts_);
    }
  }

  Client& client_;
  const RequestImport& import_;
  JobSender sender_;
  TrialFilter filter_;
  const files::Spool& file_;
  files::Spool accounts_, payments_, refunds_, closures_, invalid_;
  JsonDocument json_;
  Progress::Counts counts_;
};

}  // namespace

absl::Status RunRequestImport(Client& client, const RequestImport& import, const files::Spool& file) {
  return Passes(client, import, file).Run();
}

}  // namespace paxledger
