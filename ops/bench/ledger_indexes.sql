-- Adds to ledger.sql what a ledger with a time zone and search has: the same fields, and an index for each way to find a transfer.
-- It keeps no sums by day or by class, so it does less than PaxLedger.
alter table transfers
  add code text default 'sale',
  add reference text default 'INV-' || floor(random() * 1e9)::bigint,
  add metadata jsonb default jsonb_build_object('channel', 'web', 'customer', 'cus_' || floor(random() * 1e4)::integer),
  add business_day date default (now() at time zone 'Europe/Berlin')::date;
create index on transfers (code, made_at);
create index on transfers (reference);
create index on transfers using gin (to_tsvector('simple', replace(reference, '-', ' ')));
create index on transfers (amount);
create index on transfers (business_day);
create index on transfers (debit, business_day, made_at) include (amount);
create index on transfers (credit, business_day, made_at) include (amount);
