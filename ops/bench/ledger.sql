-- A payment ledger as users of PostgreSQL write it: limits are checks, an id has one effect, and statements have an index.
create table accounts (
  id integer primary key,
  debits bigint not null default 0,
  credits bigint not null default 0,
  debits_pending bigint not null default 0,
  credits_pending bigint not null default 0,
  check (debits + debits_pending <= credits)
) with (fillfactor = 80);

create table transfers (
  id uuid primary key,
  debit integer not null references accounts,
  credit integer not null references accounts,
  amount bigint not null check (amount > 0),
  made_at timestamptz not null default now()
);
create index on transfers (debit, made_at);
create index on transfers (credit, made_at);

-- One payment. Accounts are locked in one order, so that no two wait for each other.
create function transfer(p_id uuid, p_debit integer, p_credit integer, p_amount bigint) returns boolean
language plpgsql as $$
begin
  insert into transfers (id, debit, credit, amount) values (p_id, p_debit, p_credit, p_amount) on conflict do nothing;
  if not found then
    return false;
  end if;
  if p_debit < p_credit then
    update accounts set debits = debits + p_amount where id = p_debit;
    update accounts set credits = credits + p_amount where id = p_credit;
  else
    update accounts set credits = credits + p_amount where id = p_credit;
    update accounts set debits = debits + p_amount where id = p_debit;
  end if;
  return true;
end $$;

-- Many at once, drawn here, so that no client has to make or send them. p_hot: so many accounts are in every transfer; 0: even.
create function transfer_batch(p_count integer, p_accounts integer, p_hot integer) returns void
language plpgsql as $$
declare
  v_debits integer[];
  v_credits integer[];
  v_amounts bigint[];
begin
  select array_agg(1 + floor(random() * p_accounts)::integer),
         array_agg(case when p_hot > 0 then p_accounts + 1 + floor(random() * p_hot)::integer
                        else 1 + floor(random() * p_accounts)::integer end),
         array_agg(1 + floor(random() * 200)::bigint)
    into v_debits, v_credits, v_amounts
    from generate_series(1, p_count);
  perform 1 from accounts where id = any (v_debits || v_credits) order by id for update;
  insert into transfers (id, debit, credit, amount)
    select gen_random_uuid(), d, c, a from unnest(v_debits, v_credits, v_amounts) as t (d, c, a);
  update accounts set debits = accounts.debits + moved.debits, credits = accounts.credits + moved.credits
    from (select id, sum(debits) as debits, sum(credits) as credits
            from (select d as id, a as debits, 0 as credits from unnest(v_debits, v_amounts) as t (d, a)
                  union all
                  select c, 0, a from unnest(v_credits, v_amounts) as t (c, a)) as legs
           group by id) as moved
   where accounts.id = moved.id;
end $$;

-- Open holds can be found by account and by expiry. A hold stays after its capture, so that its id has one effect.
create table holds (
  id uuid primary key,
  debit integer not null references accounts,
  credit integer not null references accounts,
  amount bigint not null check (amount > 0),
  expires_at timestamptz not null,
  capture uuid
);
create index on holds (debit) where capture is null;
create index on holds (credit) where capture is null;
create index on holds (expires_at) where capture is null;

-- Adds the amounts to the accounts' pending totals p_pending times, and to their posted totals p_posted times.
create function book(p_debits integer[], p_credits integer[], p_amounts bigint[], p_pending integer, p_posted integer) returns void
language plpgsql as $$
begin
  perform 1 from accounts where id = any (p_debits || p_credits) order by id for no key update;
  update accounts set debits = accounts.debits + p_posted * moved.debits, credits = accounts.credits + p_posted * moved.credits,
                      debits_pending = debits_pending + p_pending * moved.debits, credits_pending = credits_pending + p_pending * moved.credits
    from (select id, sum(debits) as debits, sum(credits) as credits
            from (select d as id, a as debits, 0 as credits from unnest(p_debits, p_amounts) as t (d, a)
                  union all
                  select c, 0, a from unnest(p_credits, p_amounts) as t (c, a)) as legs
           group by id) as moved
   where accounts.id = moved.id;
end $$;

create function hold_batch(p_count integer, p_accounts integer, p_timeout_seconds integer) returns void
language sql as $$
  with placed as (
    insert into holds (id, debit, credit, amount, expires_at)
      select gen_random_uuid(), 1 + floor(random() * p_accounts), 1 + floor(random() * p_accounts), 1 + floor(random() * 200),
             now() + make_interval(secs => p_timeout_seconds)
        from generate_series(1, p_count)
      returning debit, credit, amount)
  select book(array_agg(debit), array_agg(credit), array_agg(amount), 1, 0) from placed
$$;

-- Captures the oldest holds that no other client is capturing.
create function capture_batch(p_count integer) returns void
language sql as $$
  with captured as (
    update holds set capture = gen_random_uuid()
     where id = any (array(select id from holds where capture is null and expires_at > now()
                            order by expires_at limit p_count for update skip locked))
    returning capture, debit, credit, amount),
  posted as (insert into transfers (id, debit, credit, amount) select * from captured returning debit, credit, amount)
  select book(array_agg(debit), array_agg(credit), array_agg(amount), -1, 1) from posted
$$;
