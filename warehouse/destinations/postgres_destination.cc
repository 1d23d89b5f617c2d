// An export in PostgreSQL. Each window is one transaction, and the primary key of `export_windows` lets only one writer commit it.
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "txn/shard/placement.h"
#include "warehouse/destinations/destination.h"
#include "warehouse/destinations/postgres_connection.h"
#include "warehouse/destinations/postgres_rows.h"
#include "warehouse/destinations/postgres_schema.h"

namespace paxledger::warehouse {
namespace {

using Result = PostgresConnection::Result;

constexpr size_t kIdentifierBytesMax = 63;

class PostgresDestination : public Destination {
 public:
  PostgresDestination(PostgresConnection database, Warn warn)
      : database_(std::move(database)), warn_(std::move(warn)) {}

  RowFormat row_format() const override { return RowFormat::kCopyText; }
  bool keeps_proofs() const override { return false; }

  absl::Status Prepare(const std::string& schema) {
    absl::StatusOr<std::string> quoted = database_.QuoteIdentifier(schema);
    if (!quoted.ok()) return quoted.status();
    schema_ = *std::move(quoted);
    absl::Status done = Begin();
    if (done.ok()) done = database_.Run("SELECT pg_advisory_xact_lock(hashtext('paxledger export'))");
    if (!done.ok()) return done;
    const absl::StatusOr<Result> found = database_.Query(
        "SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = $1", {schema});
    if (!found.ok()) return found.status();
    // CREATE SCHEMA IF NOT EXISTS needs a privilege even if the schema exists.
    if (PQntuples(found->get()) == 0) {
      done = database_.Run("CREATE SCHEMA " + schema_);
      if (absl::IsFailedPrecondition(done)) return CannotSetUp(done);
    } else if (*PQgetvalue(found->get(), 0, 0) == 'f') {
      return absl::FailedPreconditionError("the database user lacks the USAGE privilege on the schema " +
                                           schema_);
    }
    if (done.ok()) done = Migrate();
    return done.ok() ? database_.Run("COMMIT") : done;
  }

  absl::StatusOr<std::optional<WindowHead>> ReadLast() override {
    return ReadHead("SELECT manifest FROM export_windows ORDER BY window_number DESC LIMIT 1", {});
  }

  absl::StatusOr<WindowHead> Read(uint64_t number) override {
    absl::StatusOr<std::optional<WindowHead>> head =
        ReadHead("SELECT manifest FROM export_windows WHERE window_number = $1", {absl::StrCat(number)});
    if (!head.ok()) return head.status();
    if (!head->has_value())
      return absl::DataLossError(absl::StrCat("the table export_windows lacks window ", number));
    return **std::move(head);
  }

  absl::Status CheckLast(uint64_t number) override {
    const absl::StatusOr<std::optional<WindowHead>> last = ReadLast();
    if (!last.ok() || last->value_or(WindowHead{}).number == number) return last.status();
    return absl::AlreadyExistsError("the position in the database has changed");
  }

  absl::Status Commit(const Window& window) override {
    const WindowHead& head = window.head;
    absl::Status done = Begin();
    if (!done.ok()) return done;
    const absl::StatusOr<Result> inserted = database_.Query(
        "INSERT INTO export_windows (window_number, ledger, until, keeps_through, manifest) "
        "SELECT $1::bigint, $2::text, $3::timestamptz, nullif($4, '')::bigint, $5::json "
        "WHERE $1::bigint = 1 + (SELECT coalesce(max(window_number), 0) FROM export_windows) "
        "AND NOT EXISTS (SELECT FROM export_windows WHERE window_number = 1 AND ledger <> $2::text) ON "
        "CONFLICT DO "
        "NOTHING RETURNING 1",
        {absl::StrCat(head.number), std::string(ClientsName(head.position.stored_ledger)),
         TimeText(head.position.until),
         head.keeps_through.has_value() ? absl::StrCat(*head.keeps_through) : "",
         boost::json::serialize(ManifestOf(window))});
    if (!inserted.ok()) return inserted.status();
    if (PQntuples(inserted->get()) == 0)
      return absl::AlreadyExistsError("the position in the database has changed");
    if (head.keeps_through.has_value()) done = Undo(*head.keeps_through);
    for (const TableNumber table : kDataTables) {
      if (done.ok() && window.rows[table].rows() > 0)
        done = CopyRows(database_, Tables()[table], window.rows[table].text(), warn_);
    }
    return done.ok() ? database_.Run("COMMIT") : done;
  }

 private:
  /// Behind a pooler, each transaction may get another session, which others use too. So no setting may outlive a transaction.
  absl::Status Begin() {
    // The idle timeout keeps a frozen exporter from blocking another one for ever. The lock timeout turns a wait into a message.
    return database_.Run(
        absl::StrCat("BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL search_path = ", schema_,
                     ", pg_temp; SET LOCAL client_min_messages = warning; SET LOCAL "
                     "idle_in_transaction_session_timeout = '60s'; SET LOCAL lock_timeout = '10s'"));
  }

  absl::StatusOr<std::optional<WindowHead>> ReadHead(const char* sql,
                                                     const std::vector<std::string>& parameters) {
    if (absl::Status begun = Begin(); !begun.ok()) return begun;
    const absl::StatusOr<Result> rows = database_.Query(sql, parameters);
    if (absl::Status ended = rows.ok() ? database_.Run("COMMIT") : rows.status(); !ended.ok()) return ended;
    if (PQntuples(rows->get()) == 0) return std::nullopt;
    return ParseWindowHead(PQgetvalue(rows->get(), 0, 0));
  }

  /// Adds the tables and columns that the schema lacks, and updates its views. Older views would compute wrong balances from new rows.
  absl::Status Migrate() {
    const absl::StatusOr<Result> rows = database_.Query(kListColumnsSql, {});
    if (!rows.ok()) return rows.status();
    ExistingColumns existing;
    for (int row = 0; row < PQntuples(rows->get()); ++row)
      existing[PQgetvalue(rows->get(), row, 0)].insert(PQgetvalue(rows->get(), row, 1));
    const std::string sql = PostgresMigrationSql(existing);
    absl::Status done = sql.empty() ? absl::OkStatus() : database_.Run(sql);
    if (!absl::IsFailedPrecondition(done)) return done;
    if (!existing.contains("export_windows")) return CannotSetUp(done);
    return absl::FailedPreconditionError(
        absl::StrCat("cannot update the tables and views of the schema ", schema_,
                     "; nothing was changed. Run the exporter once as their owner, and rename any object of "
                     "your own that is named posted_transfers, calendars, rejected_rows, "
                     "annotation_changes or transaction_annotations. ",
                     done.message()));
  }

  absl::Status CannotSetUp(const absl::Status& why) const {
    return absl::FailedPreconditionError(absl::StrCat(
        "cannot set up the schema ", schema_, "; you can choose another with --schema. ", why.message()));
  }

  absl::Status Undo(uint64_t keeps_through) {
    const std::string later = absl::StrCat(" WHERE window_number > ", keeps_through, "; ");
    const std::string columns = ColumnList(Tables()[kTransfers]);
    std::string sql = absl::StrCat("INSERT INTO undone_transfers (", columns, ") SELECT ", columns,
                                   " FROM transfers", later, "DELETE FROM rejected_rows", later);
    for (const TableNumber table : kDataTables)
      absl::StrAppend(&sql, "DELETE FROM ", ToAbsl(Tables()[table].name), later);
    return database_.Run(sql);
  }

  PostgresConnection database_;
  Warn warn_;
  std::string schema_;  // quoted
};

}  // namespace

bool IsPostgresUrl(std::string_view url) {
  return url.starts_with("postgresql://") || url.starts_with("postgres://");
}

absl::StatusOr<std::unique_ptr<Destination>> OpenPostgresDestination(const std::string& url,
                                                                     const std::string& schema, Warn warn) {
  if (schema.empty() || schema.size() > kIdentifierBytesMax)
    return absl::InvalidArgumentError("--schema must have 1 to 63 bytes");
  absl::StatusOr<PostgresConnection> connection = PostgresConnection::Open(url);
  if (!connection.ok()) return connection.status();
  auto destination = std::make_unique<PostgresDestination>(*std::move(connection), std::move(warn));
  if (absl::Status prepared = destination->Prepare(schema); !prepared.ok()) return prepared;
  return destination;
}

}  // namespace paxledger::warehouse
