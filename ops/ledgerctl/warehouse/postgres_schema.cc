#include "ops/ledgerctl/warehouse/postgres_schema.h"

#include <array>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "ops/ledgerctl/warehouse/schema.h"

namespace paxledger::warehouse {
namespace {

// By ColumnType. Metadata is json, because jsonb rejects some valid documents and changes others.
constexpr std::array<absl::string_view, 7> kSqlTypes = {"text", "bigint",  "numeric(39)", "timestamptz",
                                                        "date", "boolean", "json"};

constexpr char kOtherObjects[] = R"sql(
CREATE TABLE export_windows (
  window_number bigint PRIMARY KEY,
  ledger text NOT NULL,
  until timestamptz NOT NULL,
  keeps_through bigint,
  written_at timestamptz NOT NULL DEFAULT now(),
  manifest json NOT NULL);

CREATE TABLE undone_transfers (LIKE transfers);

CREATE INDEX ON transfers (ledger, follows) WHERE follows IS NOT NULL;
CREATE INDEX ON transfers (committed_at) WHERE type = 'hold';

CREATE VIEW accounts AS
SELECT DISTINCT ON (account)
  account, asset, normal_side, status, frozen, balance_limit, overdraft, spending_payment, spending_day, spending_month, low_balance,
  subject, metadata, version, min(changed_at) OVER (PARTITION BY account) AS created_at, changed_at
FROM account_changes
ORDER BY account, version DESC;

CREATE VIEW transactions AS
SELECT ledger, transaction_id AS id, min(committed_at) AS committed_at, count(*) AS transfers, bool_or(posted) AS posted,
  (array_agg(type ORDER BY leg))[1] AS type,
  (array_agg(code ORDER BY leg))[1] AS code,
  (array_agg(reference ORDER BY leg))[1] AS reference
FROM transfers
GROUP BY ledger, transaction_id;

CREATE VIEW originals AS
WITH RECURSIVE chain AS (
  SELECT ledger, id, follows AS original_id FROM transfers WHERE follows IS NOT NULL
  UNION ALL
  SELECT c.ledger, c.id, t.follows FROM chain c JOIN transfers t ON t.ledger = c.ledger AND t.id = c.original_id WHERE t.follows IS NOT NULL
)
SELECT c.ledger, c.id, c.original_id, o.reference AS original_reference, o.code AS original_code, o.metadata AS original_metadata
FROM chain c JOIN transfers o ON o.ledger = c.ledger AND o.id = c.original_id
WHERE o.follows IS NULL;

CREATE VIEW open_holds AS
SELECT * FROM (
  SELECT h.ledger, h.id, h.transaction_id, h.committed_at, h.debit_ledger, h.debit_account, h.credit_ledger, h.credit_account,
    h.held_as_one, h.asset, h.amount,
    coalesce(adjusted.amount, h.amount) - (
      SELECT coalesce(sum(c.amount), 0) FROM transfers c
      WHERE c.ledger = h.ledger AND c.follows = h.id AND NOT c.final AND c.sequence > coalesce(adjusted.sequence, 0)) AS remaining_amount
  FROM transfers h
  LEFT JOIN LATERAL (
    SELECT a.amount, a.sequence FROM transfers a
    WHERE a.ledger = h.ledger AND a.follows = h.id AND a.type = 'adjustment' AND a.amount > 0
    ORDER BY a.sequence DESC LIMIT 1) adjusted ON true
  WHERE h.type = 'hold' AND NOT EXISTS (SELECT FROM transfers f WHERE f.ledger = h.ledger AND f.follows = h.id AND f.final)
) holds
WHERE remaining_amount > 0;

CREATE VIEW balances AS
WITH held AS (
  -- Legs that are held as one count only with their net effect on an account.
  SELECT side.account, sum(side.amount) AS net_debit
  FROM open_holds h,
    LATERAL (VALUES (h.debit_ledger, h.debit_account, h.remaining_amount), (h.credit_ledger, h.credit_account, -h.remaining_amount))
      side (ledger, account, amount)
  WHERE side.ledger = (SELECT ledger FROM export_windows LIMIT 1)
  GROUP BY side.account, h.ledger, CASE WHEN h.held_as_one THEN h.transaction_id ELSE h.id END
), pending AS (
  SELECT account, sum(greatest(net_debit, 0)) AS debits, sum(greatest(-net_debit, 0)) AS credits FROM held GROUP BY account
)
SELECT a.account, a.asset, a.normal_side,
  coalesce(l.debits_posted, 0) AS debits_posted, coalesce(l.credits_posted, 0) AS credits_posted,
  coalesce(p.debits, 0) AS debits_pending, coalesce(p.credits, 0) AS credits_pending,
  coalesce(l.balance, 0) AS balance,
  coalesce(l.balance, 0) - coalesce(CASE a.normal_side WHEN 'credit' THEN p.debits ELSE p.credits END, 0) AS available
FROM account_changes a
LEFT JOIN LATERAL (SELECT * FROM statement_lines WHERE account = a.account ORDER BY sequence DESC LIMIT 1) l ON true
LEFT JOIN pending p ON p.account = a.account
WHERE a.version = 1;

CREATE VIEW daily_balances AS
SELECT DISTINCT ON (account, day) account, asset, (committed_at AT TIME ZONE 'UTC')::date AS day, debits_posted, credits_posted, balance
FROM statement_lines
ORDER BY account, day, sequence DESC;
)sql";

}  // namespace

std::string PostgresSchemaSql() {
  std::string sql;
  for (const TableSchema& table : Tables()) {
    if (table.primary_key.empty()) continue;
    absl::StrAppend(&sql, "CREATE TABLE ", ToAbsl(table.name), " (");
    for (const Column& column : table.columns)
      absl::StrAppend(&sql, ToAbsl(column.name), " ", kSqlTypes.at(static_cast<size_t>(column.type)), ", ");
    absl::StrAppend(&sql, "PRIMARY KEY (", ToAbsl(table.primary_key), "));\n");
  }
  return sql + kOtherObjects;
}

}  // namespace paxledger::warehouse
