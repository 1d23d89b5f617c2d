#include "warehouse/destinations/postgres_schema.h"

#include <array>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "base/bytes.h"
#include "ledger/transfer_type.h"
#include "warehouse/windows/schema.h"

namespace paxledger::warehouse {
namespace {

// By ColumnType. Metadata is json, because jsonb rejects some valid documents and changes others.
constexpr std::array<absl::string_view, 7> kSqlTypes = {"text", "bigint",  "numeric(39)", "timestamptz",
                                                        "date", "boolean", "json"};

constexpr char kOtherTables[] = R"sql(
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
)sql";

constexpr char kRejectedRows[] =
    "CREATE TABLE rejected_rows (window_number bigint, table_name text, row_key text, column_name text, "
    "value text, reason text);";

constexpr char kCurrentAnnotations[] = R"sql(
CREATE VIEW transaction_annotations AS
SELECT DISTINCT ON (transaction_id) transaction_id, version, changed_at, caller, person, annotations
FROM annotation_changes
ORDER BY transaction_id, version DESC;
)sql";

// Whoever may use `transfers` may use a new table in the same way. Otherwise an exporter that does not own the schema would stop.
constexpr char kCopyGrants[] = R"sql(
DO $$ DECLARE given record; BEGIN
  FOR given IN SELECT (aclexplode(relacl)).* FROM pg_class WHERE oid = 'transfers'::regclass LOOP
    EXECUTE format('GRANT %s ON $table TO %s', given.privilege_type, CASE given.grantee WHEN 0 THEN 'PUBLIC' ELSE given.grantee::regrole::text END);
  END LOOP;
END $$;
)sql";

// Before format level 13, the exporter wrote a confirmed refund as `capture`, and an undone one as `refund`.
constexpr char kTypedTransfers[] = R"sql((
  SELECT t.*, CASE
    WHEN t.type = 'capture' AND parent.follows IS NOT NULL THEN 'refund'
    WHEN t.type = 'refund' AND (parent.type = 'refund' OR parent.type = 'capture' AND grandparent.follows IS NOT NULL) THEN 'refund_reversal'
    ELSE t.type END AS effective_type
  FROM transfers t
  LEFT JOIN transfers parent ON parent.ledger = t.ledger AND parent.id = t.follows
  LEFT JOIN transfers grandparent ON grandparent.ledger = parent.ledger AND grandparent.id = parent.follows))sql";

// Of the row `t` of `transfers`.
constexpr char kBusinessDate[] = R"sql(coalesce(t.effective_date, (
    SELECT least((coalesce(t.effective_at, t.committed_at) AT TIME ZONE 'UTC' - c.offset_seconds * interval '1 second')::date, c.last_date)
    FROM calendars c WHERE c.window_number = (SELECT max(window_number) FROM calendars) AND c.begins_at <= coalesce(t.effective_at, t.committed_at)
    ORDER BY c.begins_at DESC LIMIT 1), (coalesce(t.effective_at, t.committed_at) AT TIME ZONE 'UTC')::date))sql";

constexpr char kBusinessDayBalances[] = R"sql(
CREATE VIEW business_day_balances AS
WITH days AS (
  SELECT l.account, l.asset, $business_date AS business_date,
    coalesce(sum(l.amount) FILTER (WHERE l.side = 'debit'), 0) AS debits, coalesce(sum(l.amount) FILTER (WHERE l.side = 'credit'), 0) AS credits
  FROM statement_lines l JOIN transfers t ON t.ledger = l.ledger AND t.id = l.transfer_id
  GROUP BY 1, 2, 3
)
SELECT d.account, d.asset, d.business_date, d.debits, d.credits,
  sum(d.debits) OVER earlier AS debits_posted, sum(d.credits) OVER earlier AS credits_posted,
  sum(CASE a.normal_side WHEN 'credit' THEN d.credits - d.debits ELSE d.debits - d.credits END) OVER earlier AS balance
FROM days d JOIN account_changes a ON a.account = d.account AND a.version = 1
WINDOW earlier AS (PARTITION BY d.account ORDER BY d.business_date);
)sql";

// Users' views depend on these, so a view may only gain columns at its end. `posted_transfers` must not replace a user's view of that name.
constexpr char kViews[] = R"sql(
CREATE OR REPLACE VIEW accounts AS
SELECT DISTINCT ON (account)
  account, asset, normal_side, status, frozen, balance_limit, overdraft, spending_payment, spending_day, spending_month, low_balance,
  subject, metadata, version, min(changed_at) OVER (PARTITION BY account) AS created_at, changed_at
FROM account_changes
ORDER BY account, version DESC;

CREATE OR REPLACE VIEW transactions AS
SELECT ledger, transaction_id AS id, min(committed_at) AS committed_at, count(*) AS transfers, bool_or(posted) AS posted,
  (array_agg(effective_type ORDER BY array_position($types_by_precedence, effective_type)))[1] AS type,
  (array_agg(code ORDER BY leg))[1] AS code,
  (array_agg(reference ORDER BY leg))[1] AS reference
FROM $typed_transfers t
GROUP BY ledger, transaction_id;

CREATE OR REPLACE VIEW originals AS
WITH RECURSIVE chain AS (
  SELECT ledger, id, id AS follower_id, follows AS original_id, NULL::text AS latest_code FROM transfers WHERE follows IS NOT NULL
  UNION ALL
  SELECT c.ledger, c.id, t.id, t.follows, coalesce(c.latest_code, t.code)
  FROM chain c JOIN transfers t ON t.ledger = c.ledger AND t.id = c.original_id WHERE t.follows IS NOT NULL
), standby AS (
  -- The leg of a source that was first needed later has no row. It has the notes of the leg that it was drawn for.
  SELECT DISTINCT ledger, follows AS id, (options->>'drawn_for') AS drawn_for
  FROM transfers WHERE follows IS NOT NULL AND (options->>'drawn_for') IS NOT NULL
)
SELECT c.ledger, c.id, c.original_id, o.reference AS original_reference, o.code AS original_code, o.metadata AS original_metadata,
  c.latest_code
FROM chain c
LEFT JOIN standby s ON s.ledger = c.ledger AND s.id = c.original_id
JOIN transfers o ON o.ledger = c.ledger AND o.id = coalesce(s.drawn_for, c.original_id)
WHERE o.follows IS NULL
UNION ALL
-- A leg that was 0 has no row either. The transfers that follow it have its code and reference, unless they have their own.
-- Nor has a payment in other ledgers, whose refund this ledger paid. That refund has the `original` in its options.
SELECT c.ledger, c.id, coalesce(t.options->'original'->>'id', c.original_id), t.options->'original'->>'reference', t.options->'original'->>'code',
  CASE WHEN t.options->'original'->>'metadata' <> '{}' THEN t.options->'original'->'metadata' END,
  coalesce(c.latest_code, t.options->'original'->>'latest_code')
FROM chain c JOIN transfers t ON t.ledger = c.ledger AND t.id = c.follower_id
WHERE ((t.options->>'leg_was_zero') IS NOT NULL OR (t.options->>'original') IS NOT NULL)
  AND NOT EXISTS (SELECT FROM transfers o WHERE o.ledger = c.ledger AND o.id = c.original_id);

CREATE VIEW posted_transfers AS
SELECT t.sequence, t.ledger, t.id, t.transaction_id, t.leg, t.effective_type AS type, t.committed_at, t.effective_at, t.effective_date,
  t.debit_ledger, t.debit_account, t.credit_ledger, t.credit_account, t.asset, t.amount,
  CASE t.effective_type WHEN 'refund' THEN -t.amount ELSE t.amount END AS net_amount,
  coalesce(t.code, o.latest_code, o.original_code) AS code, coalesce(t.reference, o.original_reference) AS reference,
  o.original_id, o.original_code, o.original_reference,
  $business_date AS business_date,
  t.name
FROM $typed_transfers t LEFT JOIN originals o ON o.ledger = t.ledger AND o.id = t.id
WHERE t.posted;

CREATE OR REPLACE VIEW open_holds AS
WITH legs AS (
  SELECT ledger, id, transaction_id, committed_at, debit_ledger, debit_account, credit_ledger, credit_account, held_as_one, asset, amount
  FROM transfers WHERE type = 'hold'
  UNION ALL
  -- The leg of a source that was first needed later has no row.
  SELECT DISTINCT a.ledger, a.follows, booked.transaction_id, booked.committed_at, a.debit_ledger, a.debit_account, a.credit_ledger,
    a.credit_account, booked.held_as_one, a.asset, 0::numeric(39)
  FROM transfers a JOIN transfers booked ON booked.ledger = a.ledger AND booked.id = (a.options->>'drawn_for')
  WHERE a.follows IS NOT NULL AND a.type = 'adjustment'
  UNION ALL
  -- Nor has a leg that was 0. The other legs of its order have rows only if they touch this ledger.
  SELECT a.ledger, a.follows, split_part(a.follows, '~', 1), min(coalesce(booked.committed_at, a.committed_at)), a.debit_ledger, a.debit_account,
    a.credit_ledger, a.credit_account, true, a.asset, 0::numeric(39)
  FROM transfers a LEFT JOIN transfers booked
    ON booked.ledger = a.ledger AND booked.transaction_id = split_part(a.follows, '~', 1) AND booked.type = 'hold'
  WHERE a.follows IS NOT NULL AND a.type = 'adjustment' AND (a.options->>'leg_was_zero') IS NOT NULL
  GROUP BY a.ledger, a.follows, a.debit_ledger, a.debit_account, a.credit_ledger, a.credit_account, a.asset
)
SELECT * FROM (
  SELECT h.*,
    coalesce(adjusted.amount, h.amount) - (
      SELECT coalesce(sum(c.amount), 0) FROM transfers c
      WHERE c.ledger = h.ledger AND c.follows = h.id AND NOT c.final AND c.sequence > coalesce(adjusted.sequence, 0)) AS remaining_amount
  FROM legs h
  LEFT JOIN LATERAL (
    SELECT a.amount, a.sequence FROM transfers a
    WHERE a.ledger = h.ledger AND a.follows = h.id AND a.type = 'adjustment' AND a.amount > 0
    ORDER BY a.sequence DESC LIMIT 1) adjusted ON true
  -- An adjustment can reopen a leg that has ended.
  WHERE NOT EXISTS (
    SELECT FROM transfers f
    WHERE f.ledger = h.ledger AND f.follows = h.id AND f.final AND NOT EXISTS (
      SELECT FROM transfers a WHERE a.ledger = f.ledger AND a.follows = f.follows AND a.type = 'adjustment' AND a.sequence > f.sequence))
) holds
WHERE remaining_amount > 0;

CREATE OR REPLACE VIEW balances AS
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

CREATE OR REPLACE VIEW daily_balances AS
SELECT DISTINCT ON (account, day) account, asset, (committed_at AT TIME ZONE 'UTC')::date AS day, debits_posted, credits_posted, balance
FROM statement_lines
ORDER BY account, day, sequence DESC;
)sql";

std::string Declaration(const Column& column) {
  return absl::StrCat(ToAbsl(column.name), " ", kSqlTypes.at(static_cast<size_t>(column.type)));
}

std::string CreateTableSql(const TableSchema& table) {
  std::string sql = absl::StrCat("CREATE TABLE ", ToAbsl(table.name), " (");
  for (const Column& column : table.columns) absl::StrAppend(&sql, Declaration(column), ", ");
  return absl::StrCat(sql, "PRIMARY KEY (", ToAbsl(table.primary_key), "));\n");
}

std::string AddColumnsSql(const std::string& name, const TableSchema& table,
                          const std::set<std::string>& existing) {
  std::string sql;
  for (const Column& column : table.columns) {
    if (!existing.contains(std::string(column.name)))
      absl::StrAppend(&sql, "ALTER TABLE ", name, " ADD COLUMN ", Declaration(column), ";\n");
  }
  return sql;
}

std::string ViewsSql() {
  std::vector<std::string> types;
  for (int type = 0; type <= static_cast<int>(TransferType::kScheduledVoid); ++type)
    types.emplace_back(TypeName(static_cast<TransferType>(type)));
  return absl::StrReplaceAll(
      kViews, {{"$typed_transfers", kTypedTransfers},
               {"$business_date", kBusinessDate},
               {"$types_by_precedence", absl::StrCat("ARRAY['", absl::StrJoin(types, "', '"), "']")}});
}

}  // namespace

std::string PostgresMigrationSql(ExistingColumns existing) {
  std::string sql;
  const std::string day_balances =
      absl::StrReplaceAll(kBusinessDayBalances, {{"$business_date", kBusinessDate}});
  if (!existing.contains("export_windows")) {
    for (const TableNumber table : kDataTables) sql += CreateTableSql(Tables()[table]);
    return absl::StrCat(sql, kOtherTables, kRejectedRows, kCurrentAnnotations, day_balances,
                        absl::StrReplaceAll(ViewsSql(), {{" OR REPLACE", ""}}));
  }
  // Each of our tables has this column. Creating one whose name a user has taken fails.
  const auto lacks = [&existing](const std::string& name) {
    return !existing[name].contains("window_number");
  };
  const auto grants = [](const std::string& name) {
    return absl::StrReplaceAll(kCopyGrants, {{"$table", name}});
  };
  for (const TableNumber number : kDataTables) {
    const TableSchema& table = Tables()[number];
    const std::string name(table.name);
    // The other tables cannot start empty.
    const bool is_new = (number == kCalendars || number == kAnnotationChanges) && lacks(name);
    sql += is_new ? CreateTableSql(table) + grants(name) : AddColumnsSql(name, table, existing[name]);
  }
  if (lacks("annotation_changes")) sql += kCurrentAnnotations + grants("transaction_annotations");
  if (!lacks("undone_transfers"))
    sql += AddColumnsSql("undone_transfers", Tables()[kTransfers], existing["undone_transfers"]);
  if (lacks("rejected_rows")) sql += kRejectedRows + grants("rejected_rows");
  // A user's own view of this name stays.
  if (!existing.contains("business_day_balances")) sql += day_balances + grants("business_day_balances");
  // The columns of this view say whether it is ours, and whether the views are the current ones.
  const std::set<std::string>& posted = existing["posted_transfers"];
  if (!posted.contains("business_date")) return sql + ViewsSql();
  if (posted.contains("name")) return sql;
  return sql + absl::StrReplaceAll(ViewsSql(), {{"CREATE VIEW", "CREATE OR REPLACE VIEW"}});
}

}  // namespace paxledger::warehouse
