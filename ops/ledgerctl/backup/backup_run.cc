#include <signal.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "audit/report/text.h"
#include "backup/writer/copier.h"
#include "base/json/json_fields.h"
#include "base/metrics/metrics.h"
#include "base/system_clock.h"
#include "base/text/fields.h"
#include "cluster/limits.h"
#include "ops/ledgerctl/backup/backup_writer.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/backup/https_journal_source.h"
#include "ops/ledgerctl/backup/metrics_server.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup run";
constexpr char kHelp[] = R"(Back up the cluster continuously.

Usage: ledgerctl backup run --to URL --recipient KEY,... [flags]

This copies the journal, which holds all data, and then follows it. An acknowledged write is in the backup about a second later.
You can interrupt it at any time: the next run resumes. Run it outside the cluster, ideally on two machines in different places.
Only a recipient's private key can decrypt the backup, and this machine does not need that key. See docs/operating/backup.md.

Examples:
  ledgerctl backup run --to file:/mnt/backup --recipient recipients.txt --once
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  it was stopped, or --once copied everything
  1  the store or the cluster rejected a request
  2  the command line is wrong
  4  no node responds (with --once)
  5  the cluster's history no longer matches the backup, so nothing more is written
)";

std::vector<Flag> RunFlags() {
  return WithConnectionFlags(
      {{"to", "URL", "", "the location of the backup (required)", Flag::Content::kTextOrPath},
       {"recipient", "KEY,...", "",
        "public keys from `backup key`, or a file with one on each line (required)",
        Flag::Content::kTextOrPath},
       {"every", "DURATION", "1s", "how often to check for new entries"},
       {"rate", "MIB", "32", "read at most this many MiB of journal per second"},
       {"data-centre", "NAME", "", "read only this data centre (default: the first that responds)"},
       {"metrics", "HOST:PORT", "", "serve Prometheus metrics here, such as paxledger_backup_age_seconds"},
       {"name", "ID", "backup", "the name of this process in GET /v1/backups; needs the scope audit:run"},
       {"once", "", "", "exit after copying the existing data"}});
}

constexpr int64_t kPatienceUs = 60'000'000;  // with --once

volatile sig_atomic_t stopped = 0;

/// The second time it ends at once.
void StopOnSignal() {
  struct sigaction action{};
  action.sa_handler = [](int) { stopped = 1; };
  action.sa_flags = static_cast<int>(SA_RESETHAND);
  sigaction(SIGINT, &action, nullptr);
  sigaction(SIGTERM, &action, nullptr);
}

void Wait(Client& client, int64_t micros) {
  constexpr int64_t kPartUs = 50'000;  // a signal is heard in between
  for (; micros > 0 && stopped == 0; micros -= kPartUs) {
    client.After(absl::Microseconds(std::min(micros, kPartUs)), [&client] { client.Stop(); });
    client.Run();
  }
}

/// The writer's client of the cluster. It is replaced when the CA file or the API key file changes.
class ReloadingClient {
 public:
  explicit ReloadingClient(const Arguments& arguments) : arguments_(arguments) {}

  /// Returns whether there is a new client. After an error, the previous one stays in use.
  absl::StatusOr<bool> Reload() {
    const std::vector<std::optional<std::string>> files = {Reread("ca"), Reread("api-key-file")};
    if (files == files_) return false;
    files_ = files;
    if (client_ == nullptr || files.back().has_value()) {
      absl::StatusOr<ClientOptions> options = ReadClientOptions(arguments_, 2);
      if (!options.ok()) return options.status();
      options_ = *std::move(options);
    }
    absl::StatusOr<std::unique_ptr<Client>> client = Client::Create(options_);
    if (!client.ok()) return client.status();
    client_ = *std::move(client);
    return true;
  }
  /// Calls `Reload` at most once a second, and logs the result.
  void Refresh(HttpsJournalSource& journals) {
    const int64_t now_us = SystemClock().MonotonicMicros();
    if (now_us - looked_us_ < 1'000'000) return;
    looked_us_ = now_us;
    const absl::StatusOr<bool> reloaded = Reload();
    if (!reloaded.ok()) {
      Complain("still using the previous CA file and API key: %s\n", reloaded.status().message());
    } else if (*reloaded) {
      journals.set_client(*client_);
      Complain("reloaded the CA file and the API key\n");
    }
  }
  /// Valid after the first successful `Reload`, until the next one.
  Client& get() const { return *client_; }

 private:
  /// Nothing for a file that is missing, or for a pipe, which can be read only once.
  std::optional<std::string> Reread(const char* flag) const {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(arguments_.Get(flag), ignored)) return std::nullopt;
    return ReadFile(arguments_.Get(flag)).value_or("");
  }

  const Arguments& arguments_;
  ClientOptions options_;
  std::unique_ptr<Client> client_;
  std::vector<std::optional<std::string>> files_;  // their contents at the last look
  int64_t looked_us_ = 0;
};

/// What people and Prometheus see of it.
class Display {
 public:
  Display(const backup::Copier& copier, Metrics& metrics)
      : copier_(copier),
        age_(metrics.gauge("paxledger_backup_age_seconds")),
        changed_(metrics.gauge("paxledger_backup_history_changed")),
        entries_(metrics.gauge("paxledger_backup_copied_entries")),
        bytes_(metrics.gauge("paxledger_backup_stored_bytes")),
        complete_at_us_(SystemClock().WallMicros()) {}

  void Show() {
    const int64_t now_us = clock_.WallMicros();
    // A writer that is started again and again must not make an old backup look new.
    const int64_t complete_at_us =
        copier_.complete_at_us() > 0 ? copier_.complete_at_us() : copier_.found_complete_at_us();
    if (complete_at_us > 0) complete_at_us_.store(complete_at_us, std::memory_order_relaxed);
    ever_whole_ = complete_at_us > 0;
    entries_.Set(static_cast<int64_t>(copier_.copied_entries()));
    bytes_.Set(static_cast<int64_t>(copier_.stored_bytes()));
    const bool up_to_date = copier_.complete_at_us() > 0 && now_us - copier_.complete_at_us() < kLateUs;
    if (copier_.trouble() != trouble_ || up_to_date != up_to_date_) {
      trouble_ = copier_.trouble();
      up_to_date_ = up_to_date;
      said_us_ = 0;
    }
    if (said_us_ != 0 && (up_to_date || now_us - said_us_ < kSayUs)) return;
    said_us_ = now_us;
    if (!trouble_.empty()) {
      Complain("waiting: %s\n", trouble_);
    } else if (up_to_date) {
      Complain("up to date: %s entries copied, %s MiB stored\n", Grouped(copier_.copied_entries()),
               Grouped(copier_.stored_bytes() >> 20));
    } else {
      Complain("copying: %s entries so far, %s MiB read, %s MiB stored\n", Grouped(copier_.copied_entries()),
               Grouped(copier_.copied_bytes() >> 20), Grouped(copier_.stored_bytes() >> 20));
    }
  }
  void NoteChanged() {
    changed_.Set(1);
    trouble_ = "the cluster no longer has entries that are in the backup";
    told_us_ = 0;
  }
  /// On any thread: a store that hangs must not hide how old the backup is.
  void RefreshAge() {
    const int64_t since_us = complete_at_us_.load(std::memory_order_relaxed);
    age_.Set(std::max<int64_t>(SystemClock().WallMicros() - since_us, 0) / 1'000'000);
  }
  /// Now and then, and without waiting: a node that does not hear it sees the backup grow old.
  void TellNodes(Client& client, const std::string& name) {
    if (clock_.MonotonicMicros() - told_us_ < kSayUs) return;
    told_us_ = clock_.MonotonicMicros();
    RefreshAge();
    const std::string trouble =
        trouble_.empty() && !ever_whole_ ? "the first copy is not finished" : trouble_;
    std::string body;
    {
      JsonFields to(&body);
      to.Number("age_seconds", age_.value()).Text("trouble", trouble.substr(0, limits::kRemarkBytesMax / 3));
      if (changed_.value() != 0) to.Flag("history_changed", true);  // older nodes reject the field
    }
    const auto warn_once = [warned = warned_](const ClientAnswer& answer) {
      if (answer.http_status != 403 || std::exchange(*warned, true)) return;
      Complain(
          "warning: the API key lacks the scope audit:run, so the nodes do not learn of this backup and will "
          "raise the alert BackupMissing\n");
    };
    for (size_t i = 0; i < client.endpoints(); ++i)
      client.Send({.method = HttpMethod::kPut,
                   .target = "/v1/backups/" + name,
                   .body = body,
                   .timeout = absl::Microseconds(kSayUs),
                   .only = i},
                  warn_once);
  }

 private:
  static constexpr int64_t kLateUs = 10'000'000;
  static constexpr int64_t kSayUs = 3'000'000;

  const backup::Copier& copier_;
  Gauge& age_;
  Gauge& changed_;
  Gauge& entries_;
  Gauge& bytes_;
  SystemClock clock_;
  std::atomic<int64_t> complete_at_us_;  // until a complete copy is known: when it began
  bool ever_whole_ = false;
  std::shared_ptr<bool> warned_ = std::make_shared<bool>(false);  // a request may outlive this
  int64_t said_us_ = 0;
  int64_t told_us_ = 0;
  bool up_to_date_ = false;
  std::string trouble_;
};

ExitCode ReportDone(const Arguments& arguments, const backup::Copier& copier) {
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out)
        .Text("cluster_id", copier.cluster_id())
        .TextOrNull("complete_at",
                    copier.complete_at_us() > 0 ? audit::TimeText(copier.complete_at_us()) : "")
        .Number("entries", copier.copied_entries())
        .Number("stored_bytes", copier.stored_bytes());
    WriteJson(out);
  }
  return ExitCode::kOk;
}

ExitCode Follow(const Arguments& arguments, ReloadingClient& client, HttpsJournalSource& journals,
                backup::Copier& copier, Display& display) {
  const bool once = arguments.Given("once");
  SystemClock clock;
  int64_t helped_us = clock.MonotonicMicros();  // when it last had no trouble, or stored something
  while (stopped == 0) {
    client.Refresh(journals);
    const uint64_t stored_before = copier.stored_bytes();
    const absl::StatusOr<int64_t> wait_us = copier.Turn();
    if (absl::IsAborted(wait_us.status())) {
      display.NoteChanged();
      Complain(
          "%s: %s. The writer has stopped, and keeps everything that it copied. Compare the cluster with the "
          "backup "
          "before you resume payments\n",
          kName, wait_us.status().message());
      // The nodes must hear it, and whoever watches the metrics must see it.
      for (bool first = !once; stopped == 0 && (first || arguments.Given("metrics")); first = false) {
        if (!once) display.TellNodes(client.get(), arguments.Get("name"));
        Wait(client.get(), 2'000'000);
      }
      return ExitCode::kDifference;
    }
    if (!wait_us.ok()) return ReportFailure(kName, wait_us.status());
    display.Show();
    if (!once) display.TellNodes(client.get(), arguments.Get("name"));
    if (once && copier.complete_at_us() > 0) return ReportDone(arguments, copier);
    if (copier.trouble().empty() || copier.stored_bytes() > stored_before)
      helped_us = clock.MonotonicMicros();
    if (once && clock.MonotonicMicros() - helped_us > kPatienceUs)
      return ReportFailure(kName, absl::UnavailableError(copier.trouble()));
    Wait(client.get(), *wait_us);
  }
  return ReportDone(arguments, copier);
}

ExitCode RunBackup(const Arguments& arguments) {
  if (!arguments.Given("to"))
    return ReportUsage(kName,
                       absl::InvalidArgumentError("--to is required: give the location of the backup"));
  if (!IsId(arguments.Get("name")))
    return ReportUsage(kName,
                       absl::InvalidArgumentError("--name must be 1 to 64 letters, digits or . _ : @ -"));
  absl::StatusOr<std::vector<backup::Recipient>> recipients = ReadRecipients(arguments.Get("recipient"));
  if (!recipients.ok()) return ReportUsage(kName, recipients.status());
  const absl::StatusOr<absl::Duration> every = arguments.GetDuration("every");
  if (!every.ok()) return ReportUsage(kName, every.status());
  const absl::StatusOr<uint64_t> rate = arguments.GetNumber("rate", 1, 100'000);
  if (!rate.ok()) return ReportUsage(kName, rate.status());
  const auto open = [&] { return OpenStore(arguments.Get("to"), StoreUse::kWriter); };
  const absl::StatusOr<std::unique_ptr<ObjectStore>> store = open();
  if (!store.ok()) return ReportUsage(kName, store.status());
  const absl::StatusOr<std::unique_ptr<ObjectStore>> upkeep_store = open();
  if (!upkeep_store.ok()) return ReportUsage(kName, upkeep_store.status());
  ReloadingClient client(arguments);
  if (const absl::StatusOr<bool> loaded = client.Reload(); !loaded.ok())
    return ReportUsage(kName, loaded.status());
  StopOnSignal();
  HttpsJournalSource journals(client.get(), arguments.Get("data-centre"));
  SystemClock clock;
  backup::Copier copier(journals, **store, clock,
                        {*std::move(recipients), absl::ToInt64Microseconds(*every), *rate << 20, NameWriter,
                         upkeep_store->get()});
  Metrics metrics;
  Display display(copier, metrics);
  std::unique_ptr<MetricsServer> door;
  if (arguments.Given("metrics")) {
    absl::StatusOr<std::unique_ptr<MetricsServer>> opened =
        MetricsServer::Open(arguments.Get("metrics"), metrics, [&display] { display.RefreshAge(); });
    if (!opened.ok()) return ReportUsage(kName, opened.status());
    door = *std::move(opened);
  }
  return Follow(arguments, client, journals, copier, display);
}

}  // namespace

CliCommand BackupRunCommand() {
  return {kName,
          absl::StrCat(kHelp, kBackupUrlHelp),
          RunFlags(),
          kExitCodes,
          {{"", kEveryFlag, RunBackup, {Excludes("name", "once")}}}};
}

}  // namespace paxledger
