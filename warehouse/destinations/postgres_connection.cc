#include "warehouse/destinations/postgres_connection.h"

#include <algorithm>
#include <array>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "warehouse/destinations/postgres_ca_file.h"

namespace paxledger::warehouse {
namespace {

constexpr size_t kCopyPieceBytes = 1 << 20;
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

/// Whether it stands for a data exception, a violated constraint, an exceeded limit, or an error that a trigger raised.
bool IsAboutValue(std::string_view state) {
  return state.starts_with("22") || state.starts_with("23") || state.starts_with("54") ||
         state.starts_with("P0");
}

}  // namespace

absl::StatusOr<PostgresConnection> PostgresConnection::Open(const std::string& url) {
  // libpq's own message would repeat the URL, which may have a password.
  const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> parsed(
      PQconninfoParse(url.c_str(), nullptr), PQconninfoFree);
  if (parsed == nullptr)
    return absl::InvalidArgumentError("the URL is not valid; use postgresql://USER@HOST:PORT/DATABASE");
  const PostgresCaFile ca_file(parsed.get());
  // The URL overrides what stands before it.
  const std::array<const char*, 9> keywords = {"connect_timeout",  "tcp_user_timeout",     "keepalives_idle",
                                               "application_name", "target_session_attrs", "dbname",
                                               "client_encoding",  "sslrootcert",          nullptr};
  const std::array<const char*, 9> values = {"10",         "60000",     "30",   "ledgerctl export",
                                             "read-write", url.c_str(), "UTF8", ca_file.path().c_str(),
                                             nullptr};
  Handle connection(PQconnectdbParams(keywords.data(), values.data(), 1), PQfinish);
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
  const char* encoding = PQparameterStatus(connection.get(), "server_encoding");
  if (encoding != nullptr && std::string_view(encoding) != "UTF8") {
    return absl::FailedPreconditionError(
        absl::StrCat("the database has the encoding ", encoding,
                     ", which cannot store all text. Use a database with the encoding UTF8"));
  }
  return PostgresConnection(std::move(connection));
}

absl::StatusOr<PostgresConnection::Result> PostgresConnection::Checked(PGresult* raw) {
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
  if (state != nullptr && IsAboutValue(state)) return absl::OutOfRangeError(message);
  return IsTransient(state == nullptr ? "" : state) ? absl::UnavailableError(message)
                                                    : absl::FailedPreconditionError(message);
}

absl::Status PostgresConnection::Run(const std::string& sql) {
  return Checked(PQexec(connection_.get(), sql.c_str())).status();
}

absl::StatusOr<PostgresConnection::Result> PostgresConnection::Query(
    const char* sql, const std::vector<std::string>& parameters) {
  std::vector<const char*> values;
  values.reserve(parameters.size());
  for (const std::string& parameter : parameters) values.push_back(parameter.c_str());
  return Checked(PQexecParams(connection_.get(), sql, static_cast<int>(values.size()), nullptr, values.data(),
                              nullptr, nullptr, 0));
}

absl::Status PostgresConnection::Copy(const std::string& into, std::string_view rows) {
  absl::Status done = Run(absl::StrCat("COPY ", into, " FROM STDIN"));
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

absl::StatusOr<std::string> PostgresConnection::QuoteIdentifier(const std::string& name) {
  const std::unique_ptr<char, decltype(&PQfreemem)> quoted(
      PQescapeIdentifier(connection_.get(), name.data(), name.size()), PQfreemem);
  if (quoted == nullptr) return absl::InvalidArgumentError(OneLine(PQerrorMessage(connection_.get())));
  return std::string(quoted.get());
}

}  // namespace paxledger::warehouse
