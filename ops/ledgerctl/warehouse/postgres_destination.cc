// An export in PostgreSQL. Each window is one transaction, and the primary key of `export_windows` lets only one writer commit it.
#include <libpq-fe.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "ops/ledgerctl/warehouse/destination.h"
#include "ops/ledgerctl/warehouse/postgres_schema.h"
#include "txn/shard/placement.h"

namespace paxledger::warehouse {
namespace {

using Connection = std::unique_ptr<PGconn, decltype(&PQfinish)>;
using Result = std::unique_ptr<PGresult, decltype(&PQclear)>;

constexpr size_t kCopyPieceBytes = 1 << 20;
constexpr size_t kIdentifierBytesMax = 63;
constexpr std::string_view kLockTimeout = "55P03";  // an SQLSTATE

std::string OneLine(absl::string_view message) {
  return "PostgreSQL: " +
         absl::StrJoin(absl::StrSplit(message, absl::ByAnyChar(" \t\n"), absl::SkipEmpty()), " ");
}

/// Whether an SQLSTATE stands for a lost connection, a rollback, a lack of resources, a shutdown, or a server that is a standby now.
bool IsTransient(absl::string_view state) {
  constexpr std::array<absl::string_view, 7> kPrefixes = {"08", "40", "53", "57", "58", "25006", "25P03"};
  return state.empty() ||
         std::ranges::any_of(kPrefixes, [&](absl::string_view one) { return absl::StartsWith(state, one); });
}

class PostgresDestination : public Destination {
 public:
  explicit PostgresDestination(Connection connection) : connection_(std::move(connection)) {}

  RowFormat row_format() const override { return RowFormat::kCopyText; }
  bool keeps_proofs() const override { return false; }

  absl::Status Prepare(const std::string& schema) {
    const std::unique_ptr<char, decltype(&PQfreemem)> name(
        PQescapeIdentifier(connection_.get(), schema.data(), schema.size()), PQfreemem);
    if (name == nullptr) return absl::InvalidArgumentError(OneLine(PQerrorMessage(connection_.get())));
    const char* encoding = PQparameterStatus(connection_.get(), "server_encoding");
    if (encoding != nullptr && std::string_view(encoding) != "UTF8") {
      return absl::FailedPreconditionError(
          absl::StrCat("the database has the encoding ", encoding,
                       ", which cannot store all text. Use a database with the encoding UTF8"));
    }
    // The idle timeout keeps a frozen exporter from blocking another one for ever. The lock timeout turns a wait into a message.
    absl::Status done = Run(absl::StrCat(
        "SET search_path = ", name.get(),
        "; SET client_min_messages = warning; SET idle_in_transaction_session_timeout = '60s'; SET "
        "lock_timeout = '10s'; "
        "BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock(hashtext('paxledger export'))"));
    if (!done.ok()) return done;
    const absl::StatusOr<Result> found = Query(
        "SELECT EXISTS (SELECT FROM pg_tables WHERE schemaname = $1 AND tablename = 'export_windows'), "
        "(SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = $1)",
        {schema});
    if (!found.ok()) return found.status();
    if (*PQgetvalue(found->get(), 0, 1) == 'f')
      return absl::FailedPreconditionError(
          absl::StrCat("the database user lacks the USAGE privilege on the schema ", name.get()));
    // CREATE SCHEMA IF NOT EXISTS needs a privilege even if the schema exists.
    if (*PQgetvalue(found->get(), 0, 1) != 't') done = Run(absl::StrCat("CREATE SCHEMA ", name.get()));
    if (done.ok() && *PQgetvalue(found->get(), 0, 0) != 't')
      done = Run(PostgresTablesSql() + PostgresViewsSql(ExistingViews::kFail));
    if (absl::IsFailedPrecondition(done)) {
      return absl::FailedPreconditionError(absl::StrCat("cannot set up the schema ", name.get(),
                                                        "; you can choose another with --schema. ",
                                                        done.message()));
    }
    if (done.ok()) done = UpdateViews(name.get());
    return done.ok() ? Run("COMMIT") : done;
  }

  absl::StatusOr<std::optional<WindowHead>> ReadLast() override {
    const absl::StatusOr<Result> rows =
        Query("SELECT manifest FROM export_windows ORDER BY window_number DESC LIMIT 1", {});
    if (!rows.ok()) return rows.status();
    if (PQntuples(rows->get()) == 0) return std::nullopt;
    return ParseWindowHead(PQgetvalue(rows->get(), 0, 0));
  }

  absl::StatusOr<WindowHead> Read(uint64_t number) override {
    const absl::StatusOr<Result> rows =
        Query("SELECT manifest FROM export_windows WHERE window_number = $1", {absl::StrCat(number)});
    if (!rows.ok()) return rows.status();
    if (PQntuples(rows->get()) == 0)
      return absl::DataLossError(absl::StrCat("the table export_windows lacks window ", number));
    return ParseWindowHead(PQgetvalue(rows->get(), 0, 0));
  }

  absl::Status CheckLast(uint64_t number) override {
    const absl::StatusOr<std::optional<WindowHead>> last = ReadLast();
    if (!last.ok() || last->value_or(WindowHead{}).number == number) return last.status();
    return absl::AlreadyExistsError("the position in the database has changed");
  }

  absl::Status Commit(const Window& window) override {
    const WindowHead& head = window.head;
    absl::Status done = Run("BEGIN ISOLATION LEVEL READ COMMITTED");
    if (!done.ok()) return done;
    const absl::StatusOr<Result> inserted = Query(
        "INSERT INTO export_windows (window_number, ledger, until, keeps_through, manifest) "
        "SELECT $1::bigint, $2::text, $3::timestamptz, nullif($4, '')::bigint, $5::json "
        "WHERE $1::bigint = 1 + (SELECT coalesce(max(window_number), 0) FROM export_windows) ON CONFLICT DO "
        "NOTHING RETURNING 1",
        {absl::StrCat(head.number), std::string(ClientsName(head.position.stored_ledger)),
         TimeText(head.position.until),
         head.keeps_through.has_value() ? absl::StrCat(*head.keeps_through) : "",
         boost::json::serialize(ManifestOf(window))});
    if (!inserted.ok()) return inserted.status();
    if (PQntuples(inserted->get()) == 0)
      return absl::AlreadyExistsError("the position in the database has changed");
    if (head.keeps_through.has_value()) done = Undo(*head.keeps_through);
    for (const TableNumber table : {kTransfers, kStatementLines, kAccountChanges}) {
      if (done.ok() && window.rows[table].rows() > 0) done = Copy(Tables()[table], window.rows[table].text());
    }
    return done.ok() ? Run("COMMIT") : done;
  }

 private:
  absl::StatusOr<Result> Checked(PGresult* raw) {
    Result result(raw, PQclear);
    const ExecStatusType status = PQresultStatus(raw);
    if (status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK || status == PGRES_COPY_IN) return result;
    const char* state = PQresultErrorField(raw, PG_DIAG_SQLSTATE);
    const std::string message = OneLine(PQerrorMessage(connection_.get()));
    if (state != nullptr && std::string_view(state) == kLockTimeout)
      return absl::UnavailableError(
          "PostgreSQL: another session, such as one that runs CREATE INDEX, has locked a table or view of "
          "the "
          "export");
    return IsTransient(state == nullptr ? "" : state) ? absl::UnavailableError(message)
                                                      : absl::FailedPreconditionError(message);
  }

  absl::Status Run(const std::string& sql) {
    return Checked(PQexec(connection_.get(), sql.c_str())).status();
  }

  absl::StatusOr<Result> Query(const char* sql, const std::vector<std::string>& parameters) {
    std::vector<const char*> values;
    values.reserve(parameters.size());
    for (const std::string& parameter : parameters) values.push_back(parameter.c_str());
    return Checked(PQexecParams(connection_.get(), sql, static_cast<int>(values.size()), nullptr,
                                values.data(), nullptr, nullptr, 0));
  }

  /// Older views would compute wrong balances from new rows, so the export does not go on without this.
  absl::Status UpdateViews(const char* schema) {
    const absl::StatusOr<Result> current = Query(kFindCurrentViewsSql, {});
    if (!current.ok() || PQntuples(current->get()) > 0) return current.status();
    absl::Status done = Run(PostgresViewsSql(ExistingViews::kReplace));
    if (!absl::IsFailedPrecondition(done)) return done;
    return absl::FailedPreconditionError(
        absl::StrCat("cannot update the views of the schema ", schema,
                     "; nothing was changed. Run the exporter once as their owner, and rename any object of "
                     "your own that is named posted_transfers. ",
                     done.message()));
  }

  absl::Status Undo(uint64_t keeps_through) {
    const std::string later = absl::StrCat(" WHERE window_number > ", keeps_through, "; ");
    return Run(absl::StrCat("INSERT INTO undone_transfers SELECT ", ColumnList(Tables()[kTransfers]),
                            " FROM transfers", later, "DELETE FROM transfers", later,
                            "DELETE FROM statement_lines", later, "DELETE FROM account_changes", later));
  }

  static std::string ColumnList(const TableSchema& table) {
    return absl::StrJoin(table.columns, ", ",
                         [](std::string* out, const Column& column) { out->append(column.name); });
  }

  absl::Status Copy(const TableSchema& table, std::string_view rows) {
    absl::Status done =
        Run(absl::StrCat("COPY ", ToAbsl(table.name), " (", ColumnList(table), ") FROM STDIN"));
    if (!done.ok()) return done;
    bool is_sent = true;
    for (size_t at = 0; is_sent && at < rows.size(); at += kCopyPieceBytes) {
      const std::string_view piece = rows.substr(at, kCopyPieceBytes);
      is_sent = PQputCopyData(connection_.get(), piece.data(), static_cast<int>(piece.size())) == 1;
    }
    is_sent = is_sent && PQputCopyEnd(connection_.get(), nullptr) == 1;
    if (!is_sent) return absl::UnavailableError(OneLine(PQerrorMessage(connection_.get())));
    while (PGresult* result = PQgetResult(connection_.get())) done.Update(Checked(result).status());
    return done;
  }

  Connection connection_;
};

}  // namespace

bool IsPostgresUrl(std::string_view url) {
  return url.starts_with("postgresql://") || url.starts_with("postgres://");
}

absl::StatusOr<std::unique_ptr<Destination>> OpenPostgresDestination(const std::string& url,
                                                                     const std::string& schema) {
  if (schema.empty() || schema.size() > kIdentifierBytesMax)
    return absl::InvalidArgumentError("--schema must have 1 to 63 bytes");
  // libpq's own message would repeat the URL, which may have a password.
  const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> parsed(
      PQconninfoParse(url.c_str(), nullptr), PQconninfoFree);
  if (parsed == nullptr)
    return absl::InvalidArgumentError("the URL is not valid; use postgresql://USER@HOST:PORT/DATABASE");
  // The URL overrides what stands before it.
  const std::array<const char*, 7> keywords = {"connect_timeout",
                                               "tcp_user_timeout",
                                               "keepalives_idle",
                                               "application_name",
                                               "dbname",
                                               "client_encoding",
                                               nullptr};
  const std::array<const char*, 7> values = {"10",        "60000", "30",   "ledgerctl export",
                                             url.c_str(), "UTF8",  nullptr};
  Connection connection(PQconnectdbParams(keywords.data(), values.data(), 1), PQfinish);
  if (PQstatus(connection.get()) != CONNECTION_OK) {
    const std::string message = OneLine(PQerrorMessage(connection.get()));
    // A server that runs and still rejects us has a reason that waiting does not fix, unless it has no free connection.
    const bool runs = PQpingParams(keywords.data(), values.data(), 1) == PQPING_OK;
    const bool may_pass =
        absl::StrContains(message, "too many") || absl::StrContains(message, "connection slots") ||
        absl::StrContains(message, "database system is") || !absl::StrContains(message, "FATAL");
    if (runs && (!may_pass || PQconnectionNeedsPassword(connection.get()) != 0))
      return absl::FailedPreconditionError(message);
    return absl::UnavailableError(message);
  }
  auto destination = std::make_unique<PostgresDestination>(std::move(connection));
  if (absl::Status prepared = destination->Prepare(schema); !prepared.ok()) return prepared;
  return destination;
}

}  // namespace paxledger::warehouse
