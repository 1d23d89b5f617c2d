-- Defines DuckDB views of an export that `ledgerctl export run` wrote to a folder. Run it in that folder. See docs/guides/warehouse.md.
--
-- Amounts are text, because they have up to 39 digits. No numeric type that DuckDB can write to Parquet holds them all: DECIMAL ends at 38
-- digits, and HUGEINT is written as a floating-point number. In queries, cast them: sum(amount::BIGNUM).

-- read_json needs at least one file. In place of none, it gets the first manifest, whose row is left out afterwards.
CREATE OR REPLACE TEMP MACRO at_least_one(names) AS coalesce(names, ['manifests/000000000001.json']);

SET VARIABLE day_indexes = (SELECT at_least_one(list(file)) FROM glob('days/' || repeat('[0-9]', 12) || '.json'));
CREATE OR REPLACE TEMP TABLE export_days AS
FROM read_json(getvariable('day_indexes'), columns = {first_window: 'BIGINT', last_window: 'BIGINT', files: 'STRUCT("table" VARCHAR, name VARCHAR)[]'})
WHERE last_window IS NOT NULL;
-- If a day is missing, the windows take over from there.
DELETE FROM export_days WHERE first_window >= (
  SELECT min(first_window) FROM export_days WHERE first_window > 1 AND first_window - 1 NOT IN (SELECT last_window FROM export_days));

-- Listing all manifests would take seconds. They are numbered without gaps, so looking for a few names finds a bound on the last one.
CREATE OR REPLACE TEMP MACRO manifest_names(numbers) AS [printf('manifests/%012d.json', n) FOR n IN numbers];
CREATE OR REPLACE TEMP MACRO merged_through() AS (SELECT coalesce(max(last_window), 0) FROM export_days);
SET VARIABLE merged = merged_through();
SET VARIABLE bound = (
  SELECT getvariable('merged') + 2 * coalesce(max(file[-17:-6]::BIGINT) - getvariable('merged'), 1)
  FROM glob(manifest_names([getvariable('merged') + (1::BIGINT << n) FOR n IN range(32)])));
CREATE OR REPLACE TEMP MACRO read_manifests(first, last) AS TABLE
SELECT unnest(from_json_strict(content, '{"window_number": "BIGINT", "keeps_through": "BIGINT", "files": [{"table": "VARCHAR", "name": "VARCHAR"}]}'))
-- The list gathers the texts, which would otherwise be parsed one file at a time. There is no manifest 0, but read_text needs a name.
FROM (SELECT unnest(list(content)) AS content FROM read_text(manifest_names([0] || range(first, last + 1))));
CREATE OR REPLACE TEMP TABLE export_manifests AS FROM read_manifests(getvariable('merged') + 1, getvariable('bound'));
CREATE OR REPLACE TEMP TABLE export_check AS
SELECT error('a manifest is missing: run ledgerctl export verify') FROM export_manifests HAVING max(window_number) <> merged_through() + count(*);

-- The windows also take over for the days that a restore has undone.
DELETE FROM export_days WHERE last_window > (SELECT min(keeps_through) FROM export_manifests);
SET VARIABLE still_merged = merged_through();
INSERT INTO export_manifests FROM read_manifests(getvariable('still_merged') + 1, getvariable('merged'));

-- Only the files that a day or a manifest names count, and only if no restore has undone their window.
CREATE OR REPLACE TEMP TABLE export_files AS
WITH manifests AS (SELECT *, min(keeps_through) OVER (ORDER BY window_number DESC) AS last_kept FROM export_manifests)
SELECT unnest(files, recursive := true) FROM export_days
UNION ALL SELECT unnest(files, recursive := true) FROM manifests WHERE last_kept IS NULL OR window_number <= last_kept;

CREATE OR REPLACE TEMP MACRO files_of(wanted) AS (SELECT at_least_one(list(name)) FROM export_files WHERE "table" = wanted);
SET VARIABLE transfer_files = files_of('transfers');
SET VARIABLE line_files = files_of('statement_lines');
SET VARIABLE account_files = files_of('account_changes');
SET VARIABLE calendar_files = files_of('calendars');
SET VARIABLE annotation_files = files_of('annotation_changes');

CREATE OR REPLACE TEMP VIEW transfers AS
FROM read_json(getvariable('transfer_files'), format = 'newline_delimited', hive_partitioning = false, columns = {
  window_number: 'BIGINT', sequence: 'BIGINT', ledger: 'VARCHAR', id: 'VARCHAR', transaction_id: 'VARCHAR', leg: 'BIGINT', type: 'VARCHAR',
  posted: 'BOOLEAN', committed_at: 'TIMESTAMPTZ', debit_ledger: 'VARCHAR', debit_account: 'VARCHAR', credit_ledger: 'VARCHAR',
  credit_account: 'VARCHAR', asset: 'VARCHAR', amount: 'VARCHAR', code: 'VARCHAR', reference: 'VARCHAR', metadata: 'JSON',
  effective_at: 'TIMESTAMPTZ', effective_date: 'DATE', concerns: 'DATE', follows: 'VARCHAR', final: 'BOOLEAN', held_as_one: 'BOOLEAN',
  subject: 'VARCHAR', options: 'JSON', shard: 'BIGINT', leaf_index: 'BIGINT', transaction_digest: 'VARCHAR', name: 'VARCHAR'})
WHERE id IS NOT NULL;

CREATE OR REPLACE TEMP VIEW statement_lines AS
FROM read_json(getvariable('line_files'), format = 'newline_delimited', hive_partitioning = false, columns = {
  window_number: 'BIGINT', sequence: 'BIGINT', account: 'VARCHAR', asset: 'VARCHAR', ledger: 'VARCHAR', transfer_id: 'VARCHAR',
  committed_at: 'TIMESTAMPTZ', side: 'VARCHAR', amount: 'VARCHAR', counterpart_ledger: 'VARCHAR', counterpart: 'VARCHAR',
  debits_posted: 'VARCHAR', credits_posted: 'VARCHAR', balance: 'VARCHAR'})
WHERE account IS NOT NULL;

CREATE OR REPLACE TEMP VIEW account_changes AS
FROM read_json(getvariable('account_files'), format = 'newline_delimited', hive_partitioning = false, columns = {
  window_number: 'BIGINT', account: 'VARCHAR', version: 'BIGINT', changed_at: 'TIMESTAMPTZ', asset: 'VARCHAR', normal_side: 'VARCHAR',
  status: 'VARCHAR', frozen: 'VARCHAR', balance_limit: 'VARCHAR', overdraft: 'VARCHAR', spending_payment: 'VARCHAR', spending_day: 'VARCHAR',
  spending_month: 'VARCHAR', low_balance: 'VARCHAR', subject: 'VARCHAR', metadata: 'JSON'})
WHERE account IS NOT NULL;

CREATE OR REPLACE TEMP VIEW calendars AS
FROM read_json(getvariable('calendar_files'), format = 'newline_delimited', hive_partitioning = false, columns = {
  window_number: 'BIGINT', time_zone: 'VARCHAR', begins_at: 'TIMESTAMPTZ', offset_seconds: 'BIGINT', last_date: 'DATE'})
WHERE begins_at IS NOT NULL;

CREATE OR REPLACE TEMP VIEW annotation_changes AS
FROM read_json(getvariable('annotation_files'), format = 'newline_delimited', hive_partitioning = false, columns = {
  window_number: 'BIGINT', transaction_id: 'VARCHAR', version: 'BIGINT', changed_at: 'TIMESTAMPTZ', caller: 'VARCHAR', person: 'VARCHAR',
  annotations: 'JSON'})
WHERE transaction_id IS NOT NULL;

CREATE OR REPLACE TEMP VIEW transaction_annotations AS
SELECT * EXCLUDE (window_number) FROM annotation_changes QUALIFY version = max(version) OVER (PARTITION BY transaction_id);

CREATE OR REPLACE TEMP VIEW originals AS
WITH RECURSIVE chain AS (
  SELECT ledger, id, id AS follower_id, follows AS original_id, NULL::VARCHAR AS latest_code FROM transfers WHERE follows IS NOT NULL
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
SELECT c.ledger, c.id, coalesce((t.options->>'$.original.id'), c.original_id), (t.options->>'$.original.reference'), (t.options->>'$.original.code'),
  CASE WHEN (t.options->>'$.original.metadata') <> '{}' THEN (t.options->'$.original.metadata') END,
  coalesce(c.latest_code, (t.options->>'$.original.latest_code'))
FROM chain c JOIN transfers t ON t.ledger = c.ledger AND t.id = c.follower_id
WHERE ((t.options->>'leg_was_zero') IS NOT NULL OR (t.options->>'original') IS NOT NULL)
  AND NOT EXISTS (SELECT 1 FROM transfers o WHERE o.ledger = c.ledger AND o.id = c.original_id);

-- Before format level 13, the exporter wrote a confirmed refund as `capture`, and an undone one as `refund`.
CREATE OR REPLACE TEMP VIEW typed_transfers AS
SELECT t.*, CASE
  WHEN t.type = 'capture' AND parent.follows IS NOT NULL THEN 'refund'
  WHEN t.type = 'refund' AND (parent.type = 'refund' OR parent.type = 'capture' AND grandparent.follows IS NOT NULL) THEN 'refund_reversal'
  ELSE t.type END AS effective_type
FROM transfers t
LEFT JOIN transfers parent ON parent.ledger = t.ledger AND parent.id = t.follows
LEFT JOIN transfers grandparent ON grandparent.ledger = parent.ledger AND grandparent.id = parent.follows;

CREATE OR REPLACE TEMP VIEW transactions AS
SELECT ledger, transaction_id AS id, min(committed_at) AS committed_at, count(*) AS transfers, bool_or(posted) AS posted,
  arg_min(effective_type, list_position(
    ['refund_reversal', 'refund', 'capture', 'payment', 'hold', 'adjustment', 'expiry', 'void', 'scheduled', 'scheduled_void'],
    effective_type)) AS type,
  first(code ORDER BY leg) AS code, first(reference ORDER BY leg) AS reference
FROM typed_transfers
GROUP BY ledger, transaction_id;

CREATE OR REPLACE TEMP VIEW posted_transfers AS
SELECT t.sequence, t.ledger, t.id, t.transaction_id, t.leg, t.effective_type AS type, t.committed_at, t.effective_at, t.effective_date,
  t.debit_ledger, t.debit_account, t.credit_ledger, t.credit_account, t.asset, t.amount,
  CASE t.effective_type WHEN 'refund' THEN '-' || t.amount ELSE t.amount END AS net_amount,
  coalesce(t.code, o.latest_code, o.original_code) AS code, coalesce(t.reference, o.original_reference) AS reference,
  o.original_id, o.original_code, o.original_reference,
  coalesce(t.effective_date, least(
    make_timestamp(epoch_us(coalesce(t.effective_at, t.committed_at)) - coalesce(c.offset_seconds, 0) * 1000000)::DATE, c.last_date)) AS business_date,
  t.name
FROM typed_transfers t LEFT JOIN originals o ON o.ledger = t.ledger AND o.id = t.id
ASOF LEFT JOIN (FROM calendars QUALIFY window_number = max(window_number) OVER ()) c ON coalesce(t.effective_at, t.committed_at) >= c.begins_at
WHERE t.posted;

-- In DuckDB 1.5.1, subtracting a BIGNUM of 256 or more from an equal one returns an arbitrary number.
CREATE OR REPLACE TEMP MACRO difference(a, b) AS CASE WHEN a::BIGNUM = b::BIGNUM THEN 0::BIGNUM ELSE a::BIGNUM - b::BIGNUM END;

CREATE OR REPLACE TEMP VIEW business_day_balances AS
WITH days AS (
  SELECT l.account, l.asset, t.business_date,
    coalesce(sum(l.amount::BIGNUM) FILTER (l.side = 'debit'), 0::BIGNUM) AS debits,
    coalesce(sum(l.amount::BIGNUM) FILTER (l.side = 'credit'), 0::BIGNUM) AS credits
  FROM statement_lines l JOIN posted_transfers t ON t.ledger = l.ledger AND t.id = l.transfer_id GROUP BY ALL
), totals AS (
  SELECT *, sum(debits) OVER earlier AS debits_posted, sum(credits) OVER earlier AS credits_posted
  FROM days WINDOW earlier AS (PARTITION BY account ORDER BY business_date)
)
SELECT account, d.asset, business_date, debits::VARCHAR AS debits, credits::VARCHAR AS credits,
  d.debits_posted::VARCHAR AS debits_posted, d.credits_posted::VARCHAR AS credits_posted,
  (CASE a.normal_side WHEN 'credit' THEN difference(d.credits_posted, d.debits_posted)
   ELSE difference(d.debits_posted, d.credits_posted) END)::VARCHAR AS balance
FROM totals d JOIN account_changes a USING (account)
WHERE a.version = 1;

CREATE OR REPLACE TEMP VIEW open_holds AS
WITH changes AS MATERIALIZED (
  -- This reads the files once.
  SELECT sequence, ledger, id, transaction_id, type, committed_at, debit_ledger, debit_account, credit_ledger, credit_account, held_as_one, asset,
    amount, follows, final, options
  FROM transfers WHERE type <> 'payment'
), legs AS (
  SELECT ledger, id, transaction_id, committed_at, debit_ledger, debit_account, credit_ledger, credit_account, held_as_one, asset, amount
  FROM changes WHERE type = 'hold'
  UNION ALL
  -- The leg of a source that was first needed later has no row.
  SELECT DISTINCT a.ledger, a.follows, booked.transaction_id, booked.committed_at, a.debit_ledger, a.debit_account, a.credit_ledger,
    a.credit_account, booked.held_as_one, a.asset, '0'
  FROM changes a JOIN changes booked ON booked.ledger = a.ledger AND booked.id = (a.options->>'drawn_for')
  WHERE a.follows IS NOT NULL AND a.type = 'adjustment'
  UNION ALL
  -- Nor has a leg that was 0. The other legs of its order have rows only if they touch this ledger.
  SELECT a.ledger, a.follows, split_part(a.follows, '~', 1), min(coalesce(booked.committed_at, a.committed_at)), a.debit_ledger, a.debit_account,
    a.credit_ledger, a.credit_account, true, a.asset, '0'
  FROM changes a LEFT JOIN changes booked
    ON booked.ledger = a.ledger AND booked.transaction_id = split_part(a.follows, '~', 1) AND booked.type = 'hold'
  WHERE a.follows IS NOT NULL AND a.type = 'adjustment' AND (a.options->>'leg_was_zero') IS NOT NULL
  GROUP BY a.ledger, a.follows, a.debit_ledger, a.debit_account, a.credit_ledger, a.credit_account, a.asset
), adjusted AS (
  SELECT ledger, follows, arg_max(amount, sequence) AS amount, max(sequence) AS sequence
  FROM changes WHERE type = 'adjustment' AND amount <> '0' GROUP BY ALL
), resolved AS (
  -- Only what came after the last adjustment counts, because that can reopen a leg that has ended.
  SELECT r.ledger, r.follows, bool_or(r.final) AS final, sum(r.amount::BIGNUM) AS amount
  FROM changes r LEFT JOIN adjusted a USING (ledger, follows)
  WHERE r.final IS NOT NULL AND r.sequence > coalesce(a.sequence, 0) GROUP BY ALL
), holds AS (
  SELECT h.*, difference(coalesce(a.amount, h.amount), coalesce(r.amount, 0::BIGNUM)) AS remaining_amount
  FROM legs h
  LEFT JOIN adjusted a ON a.ledger = h.ledger AND a.follows = h.id
  LEFT JOIN resolved r ON r.ledger = h.ledger AND r.follows = h.id
  WHERE r.final IS NOT true
)
SELECT * REPLACE (remaining_amount::VARCHAR AS remaining_amount) FROM holds WHERE remaining_amount > 0::BIGNUM;

CREATE OR REPLACE TEMP VIEW balances AS
WITH holds AS MATERIALIZED (FROM open_holds), sides AS (
  SELECT *, debit_ledger AS side_ledger, debit_account AS account, remaining_amount::BIGNUM AS debit FROM holds
  UNION ALL SELECT *, credit_ledger, credit_account, -remaining_amount::BIGNUM FROM holds
), held AS (
  -- Legs that are held as one count only with their net effect on an account.
  SELECT account, sum(debit) AS net FROM sides
  WHERE side_ledger = (SELECT ledger FROM read_json('manifests/000000000001.json'))
  GROUP BY account, ledger, CASE WHEN held_as_one THEN transaction_id ELSE id END
), pending AS (
  SELECT account, sum(net) FILTER (net > 0::BIGNUM) AS debits, sum(-net) FILTER (net < 0::BIGNUM) AS credits FROM held GROUP BY account
), posted AS (
  SELECT account, unnest(arg_max({debits_posted: debits_posted, credits_posted: credits_posted, balance: balance}, sequence))
  FROM statement_lines GROUP BY account
)
SELECT account, a.asset, a.normal_side,
  coalesce(l.debits_posted, '0') AS debits_posted, coalesce(l.credits_posted, '0') AS credits_posted,
  coalesce(p.debits::VARCHAR, '0') AS debits_pending, coalesce(p.credits::VARCHAR, '0') AS credits_pending,
  coalesce(l.balance, '0') AS balance,
  difference(coalesce(l.balance, '0'), coalesce(CASE a.normal_side WHEN 'credit' THEN p.debits ELSE p.credits END, 0::BIGNUM))::VARCHAR AS available
FROM account_changes a LEFT JOIN posted l USING (account) LEFT JOIN pending p USING (account)
WHERE a.version = 1;
