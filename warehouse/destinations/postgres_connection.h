#pragma once

#include <libpq-fe.h>

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxledger::warehouse {

/// A connection to the primary of a PostgreSQL cluster.
/// Errors: kUnavailable         try again later, with a new connection
///         kOutOfRange          a type, constraint, index or trigger does not accept a value
///         kFailedPrecondition  anything else that the server reports
class PostgresConnection {
 public:
  using Result = std::unique_ptr<PGresult, decltype(&PQclear)>;

  /// Errors: also kInvalidArgument  the URL is wrong
  [[nodiscard]] static absl::StatusOr<PostgresConnection> Open(const std::string& url);

  [[nodiscard]] absl::Status Run(const std::string& sql);
  [[nodiscard]] absl::StatusOr<Result> Query(const char* sql, const std::vector<std::string>& parameters);
  /// `into` is a table with its list of columns.
  [[nodiscard]] absl::Status Copy(const std::string& into, std::string_view rows);
  /// Errors: kInvalidArgument
  [[nodiscard]] absl::StatusOr<std::string> QuoteIdentifier(const std::string& name);

 private:
  using Handle = std::unique_ptr<PGconn, decltype(&PQfinish)>;

  explicit PostgresConnection(Handle connection) : connection_(std::move(connection)) {}
  absl::StatusOr<Result> Checked(PGresult* raw);

  Handle connection_;
};

}  // namespace paxledger::warehouse
