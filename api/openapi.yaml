openapi: 3.1.0
info:
  title: PaxLedger
  version: 0.1.0
  summary: A transactional payment ledger, replicated across data centres.
  description: |
    A transfer is booked completely or not at all, and every data centre has a copy of the books. Any data centre answers any request.
    The books are split into parts, which are called shards.

    * **Amounts** are decimal strings of integer minor units (`"1050"`); JSON integers are accepted up to 2^53.
    * **Unknown fields and parameters are errors**: a misspelt `timeout` must not be ignored in a payment.
    * **Idempotency**: the `id` in the body, or else the `Idempotency-Key` header. The same id and body again answer the
      recorded outcome, with `Idempotent-Replayed: true`, however soon and through whichever data centre; an id never takes another body.
      Bodies are the same where they mean the same: the order of members, white space, escapes, `1.0` for `1` and defaults that are left out
      make no difference.
    * **Scopes**: who may write and not read is told the outcome, the ids and what the request said. Dry runs and conditions that would tell
      what accounts hold need `accounts:read` too, dry runs of what follows up a transfer also `transfers:read`.
    * **202 means unknown**: whether it was booked was not known within the deadline. Read the `Location`, or send the same again
      under the same id.
    * **Errors** are problem documents (RFC 9457) with a stable `code` and with `retryable`.
    * **Deadlines**: 5 s, or `Request-Timeout-Ms`; `Prefer: wait=n` bounds the wait before a 202.
    * **Holds**: a transfer with `pending` is held until it is posted, voided or expired; each of these is a transfer too.
    * **Dry runs**: `?dry_run=true` on any write to a ledger but a batch answers what would happen, and changes nothing.
    * **Consistency**: reads are strong. Answers carry a `Consistency-Token`; a request that carries it is ordered after.
    * **Dates** (`2026-03-31`) are business days of a ledger, which has a time zone and an hour at which its day ends; without them, days of UTC.
    * **Level 5**: refunds in parts, dates, plans, periods, limits on spending, search, typed events and personal data are a 409
      `upgrade_unfinished` until the upgrade of an older cluster is finished. Their members appear in answers only where they are used.

    The order of checks is fixed: form of the header (400), path (404), method (405), key (401, 403), parameters
    and headers (400), media type (415), size (413), ledger (404), JSON (400), fields (400), then what the books say.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: https://127.0.0.1:7101
    description: A development data centre
security:
  - bearer: []
tags:
  - name: ledgers
    description: Namespaces of accounts and transactions
  - name: accounts
    description: What holds money
  - name: transfers
    description: What moves money
  - name: periods
    description: Days of a ledger that are closed for ever
  - name: personal
    description: What belongs to a person, and can be forgotten
  - name: operations
    description: What operators and auditors read
paths:
  /v1/ledgers:
    get:
      operationId: listLedgers
      summary: List the ledgers
      description: Needs the scope `ledgers:read`. `main` comes first, the others in order of their ids.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The ledgers
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LedgerPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createLedger
      summary: Create a ledger
      description: |
        Needs the scope `ledgers:write`. A ledger is a namespace of accounts and transactions, for ever. The same again is a 200; other
        metadata or another placement under the id is a 409.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [id]
              additionalProperties: false
              properties:
                id: {$ref: "#/components/schemas/Id"}
                metadata: {$ref: "#/components/schemas/Metadata"}
                placement:
                  description: >-
                    For ever. `together`, the default: on one shard, so that a transfer within the ledger is one entry of one journal. `spread`: over
                    all shards, so that several nodes of a data centre share the work; each transfer costs about twice as much.
                  type: [string, "null"]
                  enum: [together, spread, null]
                time_zone: {$ref: "#/components/schemas/TimeZone"}
                day_ends: {$ref: "#/components/schemas/DayEnds"}
                search: {$ref: "#/components/schemas/SearchRules"}
            example: {id: shop-eu, metadata: {owner: payments}}
      responses:
        "201": {$ref: "#/components/responses/Ledger"}
        "200": {$ref: "#/components/responses/Ledger"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: readLedger
      summary: Read a ledger
      description: Needs the scope `ledgers:read`.
      tags: [ledgers]
      responses:
        "200":
          description: The ledger
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ledger"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeLedger
      summary: Set a ledger's time zone, the end of its day, and what it is searched by
      description: |
        Needs the scope `ledgers:write`. What is left out stays. The answer comes when every shard has the change; after a 503 send the same
        again. A new calendar holds for the past too, but for days that are closed. Indexes are then made anew, and what needs them is a 503
        `index_building` meanwhile.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LedgerChange"}
            example: {time_zone: America/New_York, day_ends: "17:00", search: {metadata: [order], reference: true}}
          application/merge-patch+json:
            schema: {$ref: "#/components/schemas/LedgerChange"}
      responses:
        "200": {$ref: "#/components/responses/Ledger"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts:
    parameters:
      - $ref: "#/components/parameters/ledger"
    post:
      operationId: openAccount
      summary: Open an account
      description: Needs the scope `accounts:write`. The same again is a 200; the same id with other fields a 409.
      tags: [accounts]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewAccount"}
            examples:
              customer:
                value: {id: alice, asset: USD/2, normal_side: credit, limit: debits_must_not_exceed_credits}
      responses:
        "201": {$ref: "#/components/responses/WrittenAccount"}
        "200": {$ref: "#/components/responses/WrittenAccount"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    get:
      operationId: listAccounts
      summary: List accounts in order of their ids
      description: |
        Needs the scope `accounts:read`. A cursor keeps its filter. With `metadata.NAME` or `subject` it is a search, as that of transfers:
        newest first, and a page may be empty though `has_more`.
      tags: [accounts]
      parameters:
        - name: prefix
          in: query
          description: Only ids that begin so
          schema: {$ref: "#/components/schemas/Id"}
        - $ref: "#/components/parameters/metadata"
        - $ref: "#/components/parameters/subject"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AccountPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts/batch:
    parameters:
      - $ref: "#/components/parameters/ledger"
    post:
      operationId: openAccounts
      summary: Open up to 8192 accounts
      description: |
        Needs the scope `accounts:write`. A result each, in the order of the request; one that is refused or malformed
        never hides the others.
      tags: [accounts]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [accounts]
              additionalProperties: false
              properties:
                accounts:
                  type: array
                  maxItems: 8192
                  items: {$ref: "#/components/schemas/NewAccount"}
      responses:
        "200":
          description: A result for each account
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/OpenedItem"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts/{id}:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/account"
    get:
      operationId: readAccount
      summary: Read an account with its balances
      description: Needs the scope `accounts:read`.
      tags: [accounts]
      parameters:
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Account"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeAccount
      summary: Change an account's metadata, limits, freeze or status
      description: |
        Needs the scope `accounts:write`. A merge patch (RFC 7396): what is left out stays, `metadata` is merged member by member,
        and null removes one. The answer comes when the change is in force. `If-Match` with the `ETag` that was read makes it
        conditional: 412 `precondition_failed` where another request changed the account first; without it the change is made of the
        account as it is then. What the account has already is a 200, whatever its version, so the same may always be sent again.

        422 where the books forbid it: `account_not_empty` (to close it), `insufficient_funds` or `credit_limit_exceeded` (a limit that
        the account is past). 202 where the outcome was not known within the deadline: read the account, or send the same again.
      tags: [accounts]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AccountChange"}
            examples:
              freeze:
                summary: Let nothing leave it
                value: {frozen: debits}
              limit:
                summary: Let it be overdrawn by 50.00
                value: {limit: debits_must_not_exceed_credits, overdraft: "5000"}
              metadata:
                summary: Set one member and remove another
                value: {metadata: {tier: gold, trial: null}}
              spending:
                summary: At most 500.00 at once and 1,000.00 a day
                value: {spending: {payment: "50000", day: "100000", month: null}}
              close:
                value: {status: closed}
          application/merge-patch+json:
            schema: {$ref: "#/components/schemas/AccountChange"}
      responses:
        "200": {$ref: "#/components/responses/WrittenAccount"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts/{id}/balance:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/account"
    get:
      operationId: readBalance
      summary: Read the balances of an account, now or in the past
      description: |
        Needs the scope `accounts:read`. With `at` the posted totals as they stood then, which no later transfer changes; what was pending
        then is not kept. A `local` read may answer for an earlier moment, which its `at` names.

        With `on` the posted totals of all that is dated on that business day or before, whenever it was booked; they may change until
        the day is closed (`final`).
      tags: [accounts]
      parameters:
        - name: at
          in: query
          description: A time not later than now; left out, the balances are those of now
          schema: {type: string, format: date-time}
          example: "2026-01-31T23:59:59.999999Z"
        - $ref: "#/components/parameters/on"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The balances
          headers:
            Request-Id: {$ref: "#/components/headers/Request-Id"}
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
            Staleness-Ms: {$ref: "#/components/headers/Staleness-Ms"}
          content:
            application/json:
              schema:
                type: object
                required: [account, asset, at, balances]
                properties:
                  account: {$ref: "#/components/schemas/Id"}
                  asset: {$ref: "#/components/schemas/Asset"}
                  "on": {$ref: "#/components/schemas/Date"}
                  final: {$ref: "#/components/schemas/Final"}
                  at:
                    description: The moment that the balances are of
                    type: [string, "null"]
                    format: date-time
                  balances:
                    anyOf:
                      - {$ref: "#/components/schemas/Balances"}
                      - {$ref: "#/components/schemas/PastBalances"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts/{id}/postings:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/account"
    get:
      operationId: listPostings
      summary: Read an account's statement
      description: |
        Needs the scope `accounts:read`. Lines in the order of `committed_at`, then transaction, then its transfers; from the
        oldest or from the newest on, committed from `from` to `until`, both included. A strong read holds every transfer
        that was acknowledged before it. A page ends at `closed_until`: no line up to there will ever be added, so pages
        read one after the other neither skip nor repeat a line, from whichever data centres. A cursor keeps its filters.

        With `on`, `from_date` or `until_date` the statement is by business day, and within a day as above; oldest first only, and not with
        `from` or `until`. The totals of a line are those in this order.
      tags: [accounts]
      parameters:
        - name: from
          in: query
          schema: {type: string, format: date-time}
        - name: until
          in: query
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/on"
        - $ref: "#/components/parameters/from_date"
        - $ref: "#/components/parameters/until_date"
        - name: order
          in: query
          schema: {type: string, enum: [oldest_first, newest_first], default: oldest_first}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of lines
          headers:
            Request-Id: {$ref: "#/components/headers/Request-Id"}
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
            Staleness-Ms: {$ref: "#/components/headers/Staleness-Ms"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StatementPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts/{id}/holds:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/account"
    get:
      operationId: listHolds
      summary: Read an account's balances and its open holds, of one moment
      description: Needs the scopes `accounts:read` and `transfers:read`. Each page is of a moment of its own.
      tags: [accounts]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HoldPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/events:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: listEvents
      summary: Follow what is committed
      description: |
        Needs the scope `events:read`. Every committed transaction once: those of one shard in the order of its journal, those of
        several about in the order of their commits. An event appears when the shard has finished the transaction,
        some milliseconds after the client was answered. The cursor names a place in every shard's journal, so it goes on in any
        data centre, after any crash, without a gap or a repetition. A shard keeps its newest 1,048,576 events at least; a
        cursor older than what is kept is a 410 `cursor_expired`. After the books were restored from a backup, a cursor that lies behind them
        is a 410 `books_restored`: what came after the place of its `next_cursor` is not in the books any more, and `next_cursor` goes on there.

        `wait` holds the answer back until there is an event, for so many seconds at most. With `Accept: text/event-stream` the
        events are streamed (Server-Sent Events) until the client or the server ends it, with the cursor after each event as
        its id: `Last-Event-ID` goes on there. After 10 s without an event a comment is sent, and the cursor.

        With `types` each event says what happened, and there are more of them: plans, refusals, low balances, holds about to expire, closed
        periods. A cursor keeps no filter: send `types` and `account` again with it.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/cursor"
        - name: types
          in: query
          description: "`all`, or some of `EventType` with commas between. Left out, every committed transaction but plans and their voids"
          schema: {type: string}
          example: refund,balance_low
        - name: account
          in: query
          description: Only what concerns this account
          schema: {$ref: "#/components/schemas/Id"}
        - name: start
          in: query
          description: Where to begin without a cursor
          schema: {type: string, enum: [oldest, newest], default: oldest}
        - $ref: "#/components/parameters/limit"
        - name: wait
          in: query
          description: Seconds
          schema: {type: integer, minimum: 0, maximum: 30, default: 0}
        - name: Last-Event-ID
          in: header
          description: Of a stream, instead of the cursor
          schema: {type: string}
      responses:
        "200":
          description: A page of events, or the stream of them
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EventPage"}
            text/event-stream:
              schema:
                description: Server-Sent Events whose data is an `Event` or a `TypedEvent`, and whose type is that of the data
                type: string
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/trial-balance:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: readTrialBalance
      summary: Sum all accounts of a ledger at one moment
      description: |
        Needs the scope `accounts:read`. A snapshot over all shards: every account stands at `at`, or, where that is left out, at a time that
        holds all that was acknowledged before the call. Debits and credits are equal but for transfers to and from other ledgers.
      tags: [accounts]
      parameters:
        - name: at
          in: query
          description: Not later than now
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/on"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The sums
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TrialBalance"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/trial-balance/accounts:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: listTrialBalanceAccounts
      summary: List each account of a ledger as it stood at one moment
      description: |
        Needs the scope `accounts:read`. The rows that the trial balance at the same `at` sums, in order of id. A cursor keeps the moment and
        the filter. Accounts that were opened later are left out, so a page may be short, or empty, though `has_more`.
      tags: [accounts]
      parameters:
        - name: at
          in: query
          description: Not later than now; left out, a time that holds all that was acknowledged before the first page
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/on"
        - name: prefix
          in: query
          description: Only ids that begin so
          schema: {$ref: "#/components/schemas/Id"}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TrialBalanceAccounts"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/periods:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: listPeriods
      summary: List the closed periods, newest first
      description: Needs the scope `ledgers:read`.
      tags: [periods]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PeriodPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: closePeriod
      summary: Close all days up to one, for ever
      description: |
        Needs the scope `periods:close`. From then on what is dated into them is refused (422 `period_closed`); payments without a date go on.
        201 closed, 200 closed before, 202 the report is still being made: read the `Location`, or send the same again. 422 `period_not_over`
        where the day has not ended, `period_closed` where it lies within a closed period.
      tags: [periods]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [through]
              additionalProperties: false
              properties:
                through: {description: The last day, $ref: "#/components/schemas/Date"}
            example: {through: "2026-03-31"}
      responses:
        "201": {$ref: "#/components/responses/Period"}
        "200": {$ref: "#/components/responses/Period"}
        "202": {$ref: "#/components/responses/Period"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/periods/{id}:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/period"
    get:
      operationId: readPeriod
      summary: Read a period, with the signature of its report
      description: Needs the scope `ledgers:read`. 404 `period_not_found` where none ends on that day.
      tags: [periods]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Period"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/periods/{id}/report:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/period"
    get:
      operationId: readPeriodReport
      summary: Read the report of a closed period
      description: Needs the scope `accounts:read`. The same bytes for ever, from every data centre; their SHA-256 is the period's `report_sha256`.
      tags: [periods]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The report
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PeriodReport"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts/{id}/personal:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/account"
    get:
      operationId: readAccountPersonal
      summary: Read the personal data of an account in clear
      description: Needs the scope `personal:read`. All other answers, events and exports have them sealed.
      tags: [personal]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The data, unless they were forgotten
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PersonalData"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/personal:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/transfer"
    get:
      operationId: readTransferPersonal
      summary: Read the personal data of a transfer in clear
      description: Needs the scope `personal:read`. All other answers, events and exports have them sealed.
      tags: [personal]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The data, unless they were forgotten
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PersonalData"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/subjects/{id}/key:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/subjectOfPath"
    get:
      operationId: readSubjectKey
      summary: Whether a person's key is there
      description: Needs the scope `personal:read`. 404 `subject_not_found` where it never had one.
      tags: [personal]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/SubjectKey"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: forgetSubject
      summary: Destroy a person's key, for ever
      description: |
        Needs the scope `personal:forget`. Nobody can open what was sealed with it any more; amounts, digests and proofs stay. 202 while nodes
        have not yet said that their copy is gone, 200 once all have. New personal data of the subject are a 410 `subject_forgotten`.
      tags: [personal]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/SubjectKey"}
        "202": {$ref: "#/components/responses/SubjectKey"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/export:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: exportBooks
      summary: The books of a ledger or an account, for other programs
      description: |
        Needs the scope `audit:read`. Streamed, however much it is. All of it is of one moment, `until` or a time that holds all that was
        acknowledged before the call, which the `Consistency-Token` names. Where the books cannot be read to their end the connection is
        closed before the end of the body.

        `hledger`, `ledger` and `beancount` are journals of plain text: every posted transfer once, and the balance of every account, which
        these programs check. They stand by account, not by time. Debits are positive, so that what customers have is negative. An
        account is called `{ledger}:{id}`, and for beancount `Liabilities:{Ledger}:{Id}`; docs/exports.md has the rest. With `from`,
        balances before are brought forward.

        `camt.053` is one account's statement as ISO 20022 has it (camt.053.001.08), for assets with a code of three letters.
      tags: [operations]
      parameters:
        - name: format
          in: query
          required: true
          schema: {type: string, enum: [hledger, ledger, beancount, camt.053]}
        - name: account
          in: query
          description: Only the transfers of this account, and its balance
          schema: {$ref: "#/components/schemas/Id"}
        - name: from
          in: query
          description: Only what was committed then or later
          schema: {type: string, format: date-time}
        - name: until
          in: query
          description: Only what was committed then or before; not later than now
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The journal, or the statement
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            text/plain:
              schema: {type: string}
            application/xml:
              schema: {type: string}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: listTransfers
      summary: Find transfers by account, code, reference, metadata, amount, day or status
      description: |
        Needs the scope `transfers:read` and at least one of `account`, `code`, `reference` and `status=pending`; given together, all must
        fit, exactly. In the order of their commit times, open holds in that of their ids. Shows all that was acknowledged before the call. A
        cursor keeps its filters; where several are given a page may be short, or empty, though `has_more` is true. All that is
        committed comes at `/events`.

        Any of the filters from `metadata.NAME` on, or the status `refused`, `planned`, `executed` or `lapsed`, makes it a search, which needs
        no other filter: newest first, but transfers that ran at the same time in any order. A page takes a bounded time, so it may be empty
        though `has_more`; `searched_to` says how far it came.
        `follows`, `subject` and plans are always found; for the rest the ledger's `search` must be set, or a 400 says what to set.
        503 `index_building` while the index is made; 410 `cursor_expired` after the ledger's rules changed.
      tags: [transfers]
      parameters:
        - name: account
          in: query
          description: On either side
          schema: {$ref: "#/components/schemas/Id"}
        - name: status
          in: query
          schema: {type: string, enum: [pending, posted, voided, expired, refused, planned, executed, lapsed]}
        - name: code
          in: query
          schema: {type: string, maxLength: 64}
        - name: reference
          in: query
          schema: {type: string, maxLength: 256}
        - $ref: "#/components/parameters/metadata"
        - name: reference_prefix
          in: query
          description: Each of its words begins a word of the reference
          schema: {type: string, maxLength: 256}
        - {name: amount, in: query, schema: {$ref: "#/components/schemas/Total"}}
        - {name: amount_min, in: query, description: Included, schema: {$ref: "#/components/schemas/Total"}}
        - {name: amount_max, in: query, description: Included, schema: {$ref: "#/components/schemas/Total"}}
        - $ref: "#/components/parameters/on"
        - $ref: "#/components/parameters/from_date"
        - $ref: "#/components/parameters/until_date"
        - name: follows
          in: query
          description: The id of a transfer; finds its posts, voids and refunds, and the payment of a plan
          schema: {type: string}
        - $ref: "#/components/parameters/subject"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TransferPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: postTransfer
      summary: Post one transfer
      description: |
        Needs the scope `transfers:write`. 201 posted or pending, 200 the same before under the same id and body, 202 outcome unknown,
        422 refused for good (nothing was booked; a new try needs a new id), 409 the id was used for another request.

        With `pending` the amount is held: it counts as gone from the debit account, and has not reached the credit account, until the
        hold is posted, voided, or expired after `timeout_seconds`. With `amount_mode: up_to` as much is moved as both accounts can
        bear, and the answer's `amount` says how much; nothing at all is `insufficient_funds`.

        With `execute_on` it is a plan: nothing is held or judged. When that day begins the cluster posts the payment, and where that is
        refused tries again each hour until the day ends, or `retry_until`. A day that is over is a 422 `day_is_over`.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewTransfer"}
            examples:
              payment:
                value: {id: pay-1, debit_account: alice, credit_account: bob, amount: "1050", asset: USD/2}
              hold:
                summary: Hold 80.00 for up to a week
                value: {id: hotel-7, debit_account: alice, credit_account: hotel, amount: "8000", pending: true, timeout_seconds: 604800}
              sweep:
                summary: Move what is there, up to 500.00
                value: {debit_account: till-3, credit_account: safe, amount: "50000", amount_mode: up_to}
              plan:
                summary: Pay on the first of April, or as soon as the money is there until the third
                value: {id: rent-4, debit_account: alice, credit_account: bob, amount: "90000", execute_on: "2026-04-01", retry_until: "2026-04-03"}
              condition:
                summary: Pay only if 1.00 was there before
                value:
                  debit_account: alice
                  credit_account: bob
                  amount: "50"
                  conditions: [{account: alice, available: {gte: "100"}}]
      responses:
        "201": {$ref: "#/components/responses/Transfer"}
        "200": {$ref: "#/components/responses/Transfer"}
        "202": {$ref: "#/components/responses/TransferInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/batch:
    parameters:
      - $ref: "#/components/parameters/ledger"
    post:
      operationId: postTransfers
      summary: Post up to 8192 independent transfers
      description: |
        Needs the scope `transfers:write`. A result each, in the order of the request; effects in any order, as if sent at
        the same moment. A transfer that depends on another belongs in a later call. Where nothing happened to any of them,
        because the servers were busy or too few data centres were up, the answer is the 429 or 503 that says so.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [transfers]
              additionalProperties: false
              properties:
                transfers:
                  type: array
                  maxItems: 8192
                  items: {$ref: "#/components/schemas/NewTransfer"}
      responses:
        "200":
          description: A result for each transfer
          headers:
            Request-Id: {$ref: "#/components/headers/Request-Id"}
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/PostedItem"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/transfer"
    get:
      operationId: readTransfer
      summary: Read a transfer, its outcome and what became of it
      description: |
        Needs the scope `transfers:read`. A hold is `pending` until it is `posted`, `voided` or `expired`; `resolved_by` names the
        transfer that did it. A transfer that was reversed stays `posted` and has `reversed_by`.
        A plan is `planned` until it is `executed`, `voided` or `lapsed`.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/recovery"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Transfer"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/post:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/transfer"
    post:
      operationId: postHold
      summary: Post a hold, whole or in part
      description: |
        Needs the scope `transfers:write`. Moves what is held for good and answers with the transfer that did it. Without a body all that
        is held is posted; with an `amount` that much, and the rest is given up, unless `final` is false: then it stays held, and the
        request needs an `id` (or `Idempotency-Key`), so that it is not done twice.

        Posting a hold again that was posted so is a 200. One that was resolved otherwise is a 409 `already_resolved`; what expired is a
        422 `pending_expired`, what never was a hold `not_pending`, more than is held `amount_exceeds_pending`.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/HoldPosting"}
            examples:
              all:
                value: {}
              part:
                summary: Post 60.00 and give up the rest
                value: {amount: "6000", reference: bill-7}
              step:
                summary: Post 20.00 and keep the rest held
                value: {id: hotel-7-minibar, amount: "2000", final: false}
      responses:
        "201": {$ref: "#/components/responses/Transfer"}
        "200": {$ref: "#/components/responses/Transfer"}
        "202": {$ref: "#/components/responses/TransferInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/void:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/transfer"
    post:
      operationId: voidHold
      summary: Give up a hold or a plan
      description: |
        Needs the scope `transfers:write`. What is held is available again. Voiding again is a 200; a hold that was posted is a 409
        `already_resolved`. It works on frozen accounts.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/FollowUp"}
            examples:
              plain:
                value: {}
              referenced:
                value: {id: hotel-7-void, code: cancelled}
      responses:
        "201": {$ref: "#/components/responses/Transfer"}
        "200": {$ref: "#/components/responses/Transfer"}
        "202": {$ref: "#/components/responses/TransferInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/reverse:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/transfer"
    post:
      operationId: reverseTransfer
      summary: Move a posted transfer back, whole or in parts
      description: |
        Needs the scope `transfers:write`. Moves the whole amount from the credit account back to the debit account, by the rules of any
        transfer. Reversing again is a 200 where it is the same request, else a 409 `already_reversed`. Only what is posted can be
        reversed (422 `not_posted`): a hold is voided, and once it is posted, the transfer that posted it is reversed.

        With `amount` a part is refunded, as often as wanted up to what was paid (422 `refund_exceeds_payment`); with `rest`, what is left.
        Both need an `id` (or `Idempotency-Key`), since two equal parts are normal. After a part the whole is a 409 `already_reversed`. A
        refund is not dated before its payment (422 `dated_before_payment`).
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Reversal"}
            examples:
              plain:
                value: {}
              refund:
                value: {id: pay-1-refund, code: refund, reference: dispute-7}
              part:
                value: {id: pay-1-r1, amount: "500", effective_date: "2026-04-02"}
              rest:
                value: {id: pay-1-r2, rest: true}
      responses:
        "201": {$ref: "#/components/responses/Transfer"}
        "200": {$ref: "#/components/responses/Transfer"}
        "202": {$ref: "#/components/responses/TransferInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions:
    parameters:
      - $ref: "#/components/parameters/ledger"
    post:
      operationId: postTransaction
      summary: Post up to 1000 transfers, all or nothing
      description: |
        Needs the scope `transfers:write`. The transfers count in their order, and a limit must hold after each. 201 done, 200 done before
        under the same id and body, 202 outcome unknown, 409 the id was used for another request. 422: one was refused and none was done;
        `errors` names the transfer by its place and its id. Their ids are `{transaction}~{n}`, from 0; a transfer that is alone has the
        transaction's. The body has up to 256 KiB.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewTransaction"}
            examples:
              fee:
                summary: A payment and its fee
                value:
                  id: order-77
                  transfers:
                    - {debit_account: alice, credit_account: shop, amount: "1050"}
                    - {debit_account: shop, credit_account: fees, amount: "30", code: fee}
      responses:
        "201": {$ref: "#/components/responses/Transaction"}
        "200": {$ref: "#/components/responses/Transaction"}
        "202": {$ref: "#/components/responses/TransactionInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - name: id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    get:
      operationId: readTransaction
      summary: Read a transaction, its outcome and its transfers
      description: |
        Needs the scope `transfers:read`. Its `status` is `pending` while one of its transfers is.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/recovery"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Transaction"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}/reverse:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Id"}}
    post:
      operationId: reverseTransaction
      summary: Refund the transfers of a transaction, all or nothing
      description: |
        Needs the scope `transfers:write`, and an `id` (or `Idempotency-Key`). One transaction of refunds, the last transfer first. Those that
        `transfers` does not name go back in full, so one that was refunded in part refuses all.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TransactionReversal"}
            example: {id: order-77-r, transfers: {order-77~0: "400", order-77~1: "0"}}
      responses:
        "201": {$ref: "#/components/responses/Transaction"}
        "200": {$ref: "#/components/responses/Transaction"}
        "202": {$ref: "#/components/responses/TransactionInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/reconciliations:
    get:
      operationId: listReconciliations
      summary: The reconciliations of all data centres, newest first
      description: Needs the scope `audit:read`. The newest hundred that are done, and what the nodes have in memory.
      tags: [operations]
      responses:
        "200":
          description: The jobs, without their results
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: "#/components/schemas/Job"}}
                  silent: {$ref: "#/components/schemas/Silent"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: reconcile
      summary: Match another party's statement of an account with ours
      description: |
        Needs the scope `audit:run`. A job, which the node that took it runs: ask any data centre for the Location until the status is `done`
        or `failed`. Lines that name each other are matched; what agrees in amount and day alone is proposed (docs/files.md).
        A transfer without a reference is known by its id. It stands alone: nothing is carried from or to other statements. The result is kept
        in the cluster. Up to 200,000 lines on either side, and in the file 256 columns and 64 KiB in a field. The same `id` and body again are the same job;
        another body under the id is a 409.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReconciliationInput"}
      responses:
        "202":
          description: The job was taken
          headers:
            Request-Id: {$ref: "#/components/headers/Request-Id"}
            Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
            Location: {$ref: "#/components/headers/Location"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Job"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/reconciliations/{id}:
    parameters:
      - name: id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Id"}
    get:
      operationId: readReconciliation
      summary: A reconciliation, with its result once it is done
      description: |
        Needs the scope `audit:read`. With `Accept` of text/csv or text/html, the result in that form; a 503 until there is one. A 503 also where no node that
        answers knows it, and one that does not may.
      tags: [operations]
      responses:
        "200":
          description: The job
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Reconciliation"}
            text/html:
              schema: {type: string}
            text/csv:
              schema: {type: string}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/reconciliations/{id}/decisions:
    parameters:
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Id"}}
    post:
      operationId: decide
      summary: Settle open lines of a reconciliation
      description: |
        Needs the scope `audit:run`. All or none: a 400 where one does not apply, as when it was made before. They hold in every
        reconciliation of the account that has these lines.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Decisions"}
      responses:
        "200":
          description: They are kept
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/statements:
    post:
      operationId: reconcileFile
      summary: Reconcile a statement as the bank gave it
      description: |
        Needs the scope `audit:run`. As `POST /v1/audit/reconciliations`, with the file as the body: CSV, TSV, XLSX, camt.052, camt.053,
        camt.054, MT940, OFX or BAI2, up to 64 MiB, of any Content-Type. It goes on from what the statement before left open.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - {name: account, in: query, required: true, schema: {$ref: "#/components/schemas/Id"}}
        - {name: ledger, in: query, description: "Without it, main", schema: {$ref: "#/components/schemas/Id"}}
        - {name: from, in: query, schema: {type: string, format: date-time}}
        - {name: until, in: query, schema: {type: string, format: date-time}}
        - {name: days_apart_max, in: query, schema: {type: integer, minimum: 0, maximum: 366, default: 3}}
        - {name: perspective, in: query, schema: {type: string, enum: [same, opposite], default: same}}
        - {name: alone, in: query, description: "Takes nothing from earlier statements, and leaves nothing to later ones", schema: {type: boolean, default: false}}
        - {name: mapping, in: query, description: "Lines such as `amount = {Betrag}`; the rest is found from the file", schema: {type: string, maxLength: 8192}}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "202":
          description: The job was taken
          headers:
            Request-Id: {$ref: "#/components/headers/Request-Id"}
            Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
            Location: {$ref: "#/components/headers/Location"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Job"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/trials/batch:
    parameters:
      - $ref: "#/components/parameters/ledger"
    post:
      operationId: tryTransfers
      summary: Say what up to 8192 transfers would come to
      description: Needs the scope `transfers:write`. Each is tried alone, as with `dry_run`; nothing is written.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [transfers]
              additionalProperties: false
              properties:
                transfers:
                  type: array
                  maxItems: 8192
                  items: {$ref: "#/components/schemas/NewTransfer"}
      responses:
        "200":
          description: A result for each transfer
          headers:
            Request-Id: {$ref: "#/components/headers/Request-Id"}
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/PostedItem"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/imports:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: listImports
      summary: The reports of imports, newest first
      description: |
        Needs the scope `transfers:read`.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: A page
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: keepImport
      summary: Add to the reports of imports
      description: |
        Needs the scope `transfers:write`. Up to 2 MiB. What is the newest already is not kept twice.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ImportRecord"}
      responses:
        "200":
          description: It is kept
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/import-marks/{id}:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Id"}}
    get:
      operationId: listImportMarks
      summary: The marks of the rows that were imported from one source, newest first
      description: |
        Needs the scope `transfers:read`. Those that touch these days.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - {name: first_day, in: query, schema: {type: string, format: date}}
        - {name: last_day, in: query, schema: {type: string, format: date}}
      responses:
        "200":
          description: A page
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: keepImportMark
      summary: Add to the marks of the rows that were imported from one source
      description: |
        Needs the scope `transfers:write`. Up to 2 MiB. What is the newest already is not kept twice.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MarksRecord"}
      responses:
        "200":
          description: It is kept
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/mappings:
    get:
      operationId: listMappings
      summary: The shared mappings, newest first
      description: |
        Needs the scope `ledgers:read`. Of one name the newest holds.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: A page
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: keepMapping
      summary: Add to the shared mappings
      description: |
        Needs the scope `ledgers:write`. Up to 2 MiB. What is the newest already is not kept twice.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MappingRecord"}
      responses:
        "200":
          description: It is kept
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/status:
    get:
      operationId: readAuditStatus
      summary: What this data centre holds of every shard
      description: |
        Needs the scope `audit:read`. Replicas at the same index of a shard must show equal hashes and digests; posted debits
        and credits are equal per shard and asset.
      tags: [operations]
      parameters:
        - name: indexes
          in: query
          description: A log index per shard, with commas between; `digests_at` is of it where it is still known
          schema: {type: string, pattern: "^[0-9]+(,[0-9]+)*$"}
      responses:
        "200":
          description: The status
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AuditStatus"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/reports:
    get:
      operationId: listAuditReports
      summary: The reports of all data centres, newest first
      description: Needs the scope `audit:read`. Each node keeps its newest hundred.
      tags: [operations]
      responses:
        "200":
          description: The reports
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data: {type: array, items: {$ref: "#/components/schemas/AuditReportName"}}
                  silent: {$ref: "#/components/schemas/Silent"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: runAudit
      summary: Audit the books and make a report
      description: |
        Needs the scope `audit:run`. Takes as long as reading all journals does; `Location` says how far it is. Where the disk of the node
        has too little room for it, a 503. The `Idempotency-Key` becomes the id of the job: the same key again, at any data centre, is the same
        job, as long as its node answers and knows it.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody: {content: {application/json: {schema: {description: Nothing is read of it, type: object}}}}
      responses:
        "202":
          description: It will be made
          headers:
            Request-Id: {$ref: "#/components/headers/Request-Id"}
            Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
            Location: {description: The job, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Job"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/reports/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: Of a report, or of the job that makes one
        schema: {type: string}
    get:
      operationId: readAuditReport
      summary: A report, or the job that makes it
      description: |
        Needs the scope `audit:read`. `Accept` picks the form of a report: JSON (`docs/audit-report.schema.json`), CSV, or a page for
        people. Its id is the SHA-256 of its JSON. Where the data centre that made it has a key, `Report-Signature` is its signature of the id, in
        hexadecimal; `docs/proofs.md` says of which bytes. A 503 where no node that answers knows it, and one that does not may.
      tags: [operations]
      responses:
        "200":
          description: The report, or the job
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: "#/components/schemas/AuditJob"}
                  - {description: "docs/audit-report.schema.json", type: object, required: [format, verdict]}
            text/csv: {schema: {type: string}}
            text/html: {schema: {type: string}}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/journal/{id}:
    parameters:
      - $ref: "#/components/parameters/Shard"
    get:
      operationId: readAuditJournal
      summary: The journal of a shard, as it is hashed
      description: |
        Needs the scope `audit:read`. A page as `docs/formats.md#audit-pages` has it: entries of the journal, with what this data
        centre says that each did, and the digests at the index that it had applied. `ledgerctl audit run` adds them up.
      tags: [operations]
      parameters:
        - name: from
          in: query
          description: The first entry that is wanted
          schema: {type: integer, minimum: 1, default: 1}
        - $ref: "#/components/parameters/limit"
      responses:
        "200": {$ref: "#/components/responses/AuditPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/accounts/{id}:
    parameters:
      - $ref: "#/components/parameters/Shard"
    get:
      operationId: readAuditAccounts
      summary: The accounts of a shard at one index
      description: |
        Needs the scope `audit:read`. A page as `docs/formats.md#audit-pages` has it: accounts of all ledgers, clearing accounts
        included, in order of their ledger keys, all as of the index that the page names.
      tags: [operations]
      parameters:
        - name: after
          in: query
          description: "The ledger key of the last account of the page before: ledger, a zero byte, id"
          schema: {type: string}
        - $ref: "#/components/parameters/limit"
      responses:
        "200": {$ref: "#/components/responses/AuditPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/tree-heads:
    get:
      operationId: readTreeHeads
      summary: The signed heads of the trees of transfers
      description: |
        Needs the scope `audit:read`. Each shard has a Merkle tree (RFC 9162) of the transfers that debit its accounts. Whoever keeps a head can
        later have it proven that nothing before it was changed. `docs/proofs.md` has the exact bytes.
      tags: [operations]
      parameters:
        - name: shard
          in: query
          description: Only of this one
          schema: {type: integer}
      responses:
        "200":
          description: The heads
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TreeHeads"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/tree-heads/consistency:
    get:
      operationId: readTreeConsistency
      summary: Prove that a tree of transfers only grew
      description: |
        Needs the scope `audit:read`. The path shows that the first `from` transfers of the tree of `to` are those of the tree of `from`.
      tags: [operations]
      parameters:
        - name: shard
          in: query
          required: true
          schema: {type: integer}
        - name: from
          in: query
          required: true
          description: Size of the older tree, as its head says
          schema: {type: integer, minimum: 1}
        - name: to
          in: query
          description: Size of the newer tree; left out, that of the head in the answer
          schema: {type: integer, minimum: 1}
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The proof
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConsistencyProof"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/proofs/transfers/{ledger}/{id}:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/transfer"
    get:
      operationId: readTransferProof
      summary: Prove that a transfer is in the books
      description: |
        Needs the scope `audit:read`. As soon as a transfer is acknowledged it can be proven. `ledgerctl proof verify` checks the answer without a
        network. A hold posts nothing: ask for the transaction that posted it.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The proof
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TransferProof"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster:
    get:
      operationId: readCluster
      summary: The cluster as this data centre sees it
      description: Needs the scope `cluster:read`.
      tags: [operations]
      responses:
        "200":
          description: The cluster
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/nodes:
    get:
      operationId: listNodes
      summary: The nodes of the cluster
      description: Those that are gone are left out. Needs the scope `cluster:read`.
      tags: [operations]
      responses:
        "200":
          description: The nodes
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ClusterNodes"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/nodes/{id}:
    put:
      operationId: putNode
      summary: Add a node, or set its state or addresses
      description: |
        With `data_centre` and `peer_address` the node is added under the next number; the same again changes nothing. With `state`
        it is set to `draining` (its replicas go elsewhere), back to `active`, or, once drained, to `gone`, for ever. With
        addresses alone those are set. Replicas then move by themselves; `GET /v1/cluster` shows how far they are. A 503 leaves it
        unknown whether it was done: the same again is harmless. Needs the scope `cluster:write`.
      tags: [operations]
      parameters: [{$ref: "#/components/parameters/NodeName"}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NodeWish"}
      responses:
        "200": {$ref: "#/components/responses/ClusterChange"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/nodes/{id}/replace:
    post:
      operationId: replaceNode
      summary: Give a node a new number, since its disk is lost
      description: |
        The old number is never used again; under the new one the node gets its data from the others. With the
        same `request` (or `Idempotency-Key`) again no second number is given out. Needs the scope `cluster:write`.
      tags: [operations]
      parameters: [{$ref: "#/components/parameters/NodeName"}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NodeReplacement"}
      responses:
        "200": {$ref: "#/components/responses/ClusterChange"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/nodes/{id}/trust-disk:
    post:
      operationId: trustDisk
      summary: Say that a node's disk is the newest that there was
      description: |
        For a node whose machine started anew while another one is lost for good, so that nobody can say whether its disk was put back from a
        copy. If it ever was, payments that were confirmed can be lost. Ask the node itself; refused with a 409 where its disk is
        known to be an older copy. Needs the scope `cluster:write`.
      tags: [operations]
      parameters: [{$ref: "#/components/parameters/NodeName"}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
      responses:
        "200":
          description: It votes again
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DiskTrust"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/level:
    put:
      operationId: putClusterLevel
      summary: Finish an upgrade
      description: |
        From then on the nodes store and say what only releases know that know the level; none can go back to an older one. Refused
        with a 409 while a node runs a release that does not know it, or was not heard for a minute and is not left out. The same
        again changes nothing. Needs the scope `cluster:write`.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LevelWish"}
      responses:
        "200": {$ref: "#/components/responses/ClusterChange"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/shards/{id}:
    put:
      operationId: putShard
      summary: Choose the node that holds a shard, or leave that to the cluster
      description: |
        A pin says which node of its data centre holds the shard while it is active. Needs the scope `cluster:write`.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Shard"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ShardWish"}
      responses:
        "200": {$ref: "#/components/responses/ClusterChange"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/doors:
    get:
      operationId: listDoors
      summary: Where the nodes take requests
      description: |
        Every answer of a node has the header `Doors-Version`: ask again when it has grown. A node that is about to stop adds `Door-Closing:
        true`. Send `books` as the header `Books-Id` with every request, and a cluster with other books answers 503 and books nothing. Needs
        the scope `doors:read`, which every key has.
      tags: [operations]
      responses:
        "200":
          description: The list
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DoorList"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/settings:
    get:
      operationId: listSettings
      summary: The settings of the cluster
      description: |
        `values` has those that were set, without a release that is under way. Needs the scope `cluster:read`.
      tags: [operations]
      responses:
        "200":
          description: The list
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SettingList"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/settings/{id}:
    put:
      operationId: putSetting
      summary: Change a setting
      description: |
        The value is released in steps, and taken back if payments get worse. One release runs at a time (409). The name `node.program`
        begins the watch of the next node of an upgrade; its value names the new program. Needs the scope `cluster:write`.
      tags: [operations]
      parameters:
        - {name: id, in: path, required: true, description: The name of the setting, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SettingWish"}
      responses:
        "200": {$ref: "#/components/responses/ClusterChange"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/changes:
    get:
      operationId: listChanges
      summary: Who changed which setting, and what became of it
      description: |
        The last 100, newest first. Needs the scope `cluster:read`.
      tags: [operations]
      responses:
        "200":
          description: The list
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SettingChangeList"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/changes/{id}/undo:
    post:
      operationId: undoChange
      summary: Take a change back
      description: |
        Sets the old value at once, as a new change; 409 where the setting was changed again since. Needs the scope `cluster:write`.
      tags: [operations]
      parameters:
        - {name: id, in: path, required: true, description: The version of the change, schema: {type: string}}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/UndoWish"}
      responses:
        "200": {$ref: "#/components/responses/ClusterChange"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/alerts:
    get:
      operationId: listAlerts
      summary: The open alerts of this node
      description: |
        `docs/runbook.md` says what to do about each. Needs the scope `metrics:read`.
      tags: [operations]
      responses:
        "200":
          description: The list
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AlertList"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/figures:
    get:
      operationId: listFigures
      summary: A day of figures of this node
      description: |
        By minute, oldest first, since the node started. Needs the scope `metrics:read`.
      tags: [operations]
      responses:
        "200":
          description: The list
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MinuteList"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/in-doubt:
    get:
      operationId: listInDoubt
      summary: Transactions without an outcome after their time limit
      description: |
        Those that have reserved money in the shards of this node, oldest first, 1,000 at most. One within a single shard reserves nothing
        and is not listed: its client reads it by its id. Needs the scope `audit:read`.
      tags: [operations]
      responses:
        "200":
          description: The list
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DoubtList"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/drills:
    get:
      operationId: listDrills
      summary: The drills of this cluster
      description: |
        The last 32, newest first. Needs the scope `cluster:read`.
      tags: [operations]
      responses:
        "200":
          description: The list
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DrillList"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: postDrill
      summary: Record how a drill ended
      description: |
        Needs the scope `cluster:write`.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DrillReport"}
      responses:
        "200": {$ref: "#/components/responses/ClusterChange"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/backups:
    get:
      operationId: listBackups
      summary: What backup writers told this node
      description: |
        Since it started; 16 writers at most. Needs the scope `cluster:read`.
      tags: [operations]
      responses:
        "200":
          description: The list
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BackupList"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/backups/{id}:
    put:
      operationId: putBackup
      summary: Tell this node how old a backup is
      description: |
        Needs the scope `audit:run`.
      tags: [operations]
      parameters:
        - {name: id, in: path, required: true, description: The name of the writer, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BackupReport"}
      responses:
        "200":
          description: Noted
          content:
            application/json:
              schema: {type: object}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /livez:
    get:
      operationId: live
      summary: Whether the process answers
      tags: [operations]
      security: []
      responses:
        "200": {$ref: "#/components/responses/Health"}
        4XX: {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /readyz:
    get:
      operationId: ready
      summary: Whether this data centre takes requests
      tags: [operations]
      security: []
      responses:
        "200": {$ref: "#/components/responses/Health"}
        4XX: {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /metrics:
    get:
      operationId: metrics
      summary: Metrics for Prometheus
      description: Needs the scope `metrics:read`.
      tags: [operations]
      responses:
        "200":
          description: Prometheus text format 0.0.4
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            text/plain:
              schema: {type: string}
        4XX: {$ref: "#/components/responses/Problem"}
  /openapi.json:
    get:
      operationId: contract
      summary: This document
      tags: [operations]
      security: []
      responses:
        "200":
          description: OpenAPI 3.1
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            application/json:
              schema: {type: object}
        4XX: {$ref: "#/components/responses/Problem"}
  /:
    get:
      operationId: frontPage
      summary: What this is
      tags: [operations]
      security: []
      responses:
        "200":
          description: A page of text
          headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
          content:
            text/plain:
              schema: {type: string}
        4XX: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: |
        An API key. Its scopes: ledgers:read, ledgers:write, accounts:read, accounts:write, transfers:read, transfers:write,
        events:read, audit:read, audit:run, cluster:read, cluster:write, metrics:read, periods:close, personal:read, personal:forget.
        Every key has doors:read.
  parameters:
    NodeName:
      name: id
      in: path
      required: true
      description: The node's name
      schema: {type: string, pattern: "^[A-Za-z0-9_-]{1,32}$"}
    ledger:
      name: ledger
      in: path
      required: true
      description: "`main` exists from the start"
      schema: {$ref: "#/components/schemas/Id"}
    account:
      name: id
      in: path
      required: true
      schema: {$ref: "#/components/schemas/Id"}
    transfer:
      name: id
      in: path
      required: true
      description: Of the transfer; within a transaction of several, `{transaction}~{n}`
      schema: {type: string, pattern: "^[A-Za-z0-9._:@-]{1,64}(~[0-9]+)?$"}
    period:
      name: id
      in: path
      required: true
      description: The period's last day
      schema: {$ref: "#/components/schemas/Date"}
    subjectOfPath:
      name: id
      in: path
      required: true
      description: The subject
      schema: {$ref: "#/components/schemas/Id"}
    subject:
      name: subject
      in: query
      description: Only what belongs to this person
      schema: {$ref: "#/components/schemas/Id"}
    metadata:
      name: metadata.*
      in: query
      description: Only where a member of the metadata has this value, as `metadata.order=77`; for names in the ledger's `search`
      schema: {type: string}
    "on":
      name: "on"
      in: query
      description: A business day; not with `at`
      schema: {$ref: "#/components/schemas/Date"}
    from_date:
      name: from_date
      in: query
      description: The first business day
      schema: {$ref: "#/components/schemas/Date"}
    until_date:
      name: until_date
      in: query
      description: The last business day
      schema: {$ref: "#/components/schemas/Date"}
    Shard:
      name: id
      in: path
      required: true
      description: The shard
      schema: {type: integer, minimum: 0, maximum: 1023}
    limit:
      name: limit
      in: query
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    cursor:
      name: cursor
      in: query
      description: The `next_cursor` of the page before
      schema: {type: string}
    dry_run:
      name: dry_run
      in: query
      description: |
        Answer what would happen now, and change nothing: 200 with `"dry_run": true`, or the refusal. It binds nobody: what others do
        meanwhile may change it. For single requests; `true` on a batch is a 400.
      schema: {type: boolean, default: false}
    consistency:
      name: consistency
      in: query
      description: |
        `strong` shows every transfer acknowledged before the read began; `local` answers from the copy in this data centre, which may be
        older
      schema: {type: string, enum: [strong, local], default: strong}
    recovery:
      name: recovery
      in: query
      description: The token in the Location of a 202; with it, reading also brings the transaction to its outcome
      schema: {type: string}
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: The id, where the body has none
      schema: {$ref: "#/components/schemas/Id"}
    Consistency-Token:
      name: Consistency-Token
      in: header
      description: Of an earlier answer; this request is ordered after it
      schema: {type: string}
    If-Match:
      name: If-Match
      in: header
      description: The `ETag` that the account must still have
      schema: {type: string}
      example: '"7"'
    Request-Timeout-Ms:
      name: Request-Timeout-Ms
      in: header
      schema: {type: integer, minimum: 50, maximum: 60000, default: 5000}
    Prefer:
      name: Prefer
      in: header
      description: "`wait=n` bounds the wait before a 202, by 0 to 60 seconds (RFC 7240)"
      schema: {type: string}
      example: wait=2
  headers:
    Request-Id:
      description: The request's own, or one made for it
      schema: {type: string}
    Consistency-Token:
      description: The time of the answer, opaque
      schema: {type: string}
    Idempotent-Replayed:
      description: |
        `true`: another request with the same id and body has this outcome. Where a node is lost in the moment of both, it may be
        missing, or be said of the first.
      schema: {type: boolean}
    Location:
      description: Where to read the resource; after a 202, where its outcome will be
      schema: {type: string}
    ETag:
      description: Changes with the account's settings, not with postings
      schema: {type: string}
    Staleness-Ms:
      description: How old a local read may be
      schema: {type: integer}
    Preference-Applied:
      description: "The `wait` of `Prefer` that was heeded"
      schema: {type: string}
    Retry-After:
      description: Seconds
      schema: {type: integer}
  responses:
    Ledger:
      description: The ledger
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Location: {$ref: "#/components/headers/Location"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Ledger"}
    Period:
      description: The period
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Location: {$ref: "#/components/headers/Location"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Period"}
    SubjectKey:
      description: How the key stands
      headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/SubjectKey"}
    ClusterChange:
      description: It is so, now or already
      headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/ClusterChange"}
    AuditPage:
      description: "Bytes as `docs/formats.md#audit-pages` has them"
      headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
      content:
        application/octet-stream:
          schema: {type: string, format: binary}
    Problem:
      description: What went wrong (RFC 9457)
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Retry-After: {$ref: "#/components/headers/Retry-After"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Health:
      description: It is
      headers: {Request-Id: {$ref: "#/components/headers/Request-Id"}}
      content:
        application/json:
          schema:
            type: object
            required: [status]
            properties:
              status: {type: string, enum: [alive, ready]}
    Account:
      description: The account
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Location: {$ref: "#/components/headers/Location"}
        ETag: {$ref: "#/components/headers/ETag"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
        Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
        Staleness-Ms: {$ref: "#/components/headers/Staleness-Ms"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Account"}
    WrittenAccount:
      description: The account; to a key without the scope `accounts:read`, a receipt
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Location: {$ref: "#/components/headers/Location"}
        ETag: {$ref: "#/components/headers/ETag"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
      content:
        application/json:
          schema:
            anyOf:
              - {$ref: "#/components/schemas/Account"}
              - {$ref: "#/components/schemas/AccountReceipt"}
    InDoubt:
      description: Unknown whether it was opened or changed; send the same again, or read the Location
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Preference-Applied: {$ref: "#/components/headers/Preference-Applied"}
        Location: {$ref: "#/components/headers/Location"}
      content:
        application/json:
          schema:
            type: object
            required: [id, status]
            properties:
              id: {$ref: "#/components/schemas/Id"}
              status: {type: string, const: in_doubt}
    Transfer:
      description: The transfer and its outcome
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Location: {$ref: "#/components/headers/Location"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
        Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transfer"}
    TransferInDoubt:
      description: It is not known yet whether it was booked; read the Location, or send the same again under the same id
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Preference-Applied: {$ref: "#/components/headers/Preference-Applied"}
        Location: {$ref: "#/components/headers/Location"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transfer"}
    Transaction:
      description: The transaction, its outcome and its transfers
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Location: {$ref: "#/components/headers/Location"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
        Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transaction"}
    TransactionInDoubt:
      description: It is not known yet whether it was booked; read the Location, or send the same again under the same id
      headers:
        Request-Id: {$ref: "#/components/headers/Request-Id"}
        Preference-Applied: {$ref: "#/components/headers/Preference-Applied"}
        Location: {$ref: "#/components/headers/Location"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transaction"}
  schemas:
    Id:
      type: string
      pattern: "^[A-Za-z0-9._:@-]{1,64}$"
    Asset:
      description: CODE/scale, where scale says how many digits follow the decimal point
      type: string
      pattern: "^[A-Z][A-Z0-9]{0,15}/([0-9]|[12][0-9]|30)$"
      examples: [USD/2, JPY/0, BTC/8]
    Amount:
      description: Integer minor units, greater than 0, up to 2^127-1; without sign, fraction, exponent or leading zero
      oneOf:
        - {type: string, pattern: "^[1-9][0-9]{0,38}$"}
        - {type: integer, minimum: 1, maximum: 9007199254740992}
    AmountOrZero:
      description: As an amount, or 0
      oneOf:
        - {type: string, pattern: "^(0|[1-9][0-9]{0,38})$"}
        - {type: integer, minimum: 0, maximum: 9007199254740992}
    Total:
      description: Integer minor units, 0 to 2^128-1
      type: string
      pattern: "^(0|[1-9][0-9]{0,38})$"
    SignedTotal:
      type: string
      pattern: "^-?(0|[1-9][0-9]{0,38})$"
    Metadata:
      description: An object of the client's own, up to 4 KiB, kept as it was written
      type: object
    Date:
      description: A business day
      type: string
      format: date
      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"
    DateOrNull: {type: [string, "null"], format: date, pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"}
    AmountOrNull:
      oneOf:
        - {$ref: "#/components/schemas/AmountOrZero"}
        - {type: "null"}
    Final: {description: "Of an answer by business day: the days are closed, so it is the same for ever", type: boolean}
    SearchedTo: {description: "Of a search that has more: all that is newer was looked at", type: [string, "null"], format: date-time}
    TimeZone: {description: A name of the IANA database, type: string, examples: [Europe/Berlin, UTC]}
    DayEnds:
      description: The local time at which a business day ends. From 12:00 on it ends on its own date, before that on the next; 00:00 is midnight
      type: string
      pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"
    SearchRules:
      description: What transfers and accounts are found by; replaced whole. Null for nothing
      type: [object, "null"]
      additionalProperties: false
      properties:
        metadata: {description: Names of members, type: array, maxItems: 8, items: {type: string}}
        reference: {description: By the beginnings of its words, type: boolean}
        amount: {type: boolean}
        refused: {description: "Refused transfers are found too, keep their figures, and are events", type: boolean}
    LedgerChange:
      type: object
      additionalProperties: false
      properties:
        time_zone: {$ref: "#/components/schemas/TimeZone"}
        day_ends: {$ref: "#/components/schemas/DayEnds"}
        search: {$ref: "#/components/schemas/SearchRules"}
    Ledger:
      type: object
      required: [id, metadata, created_at]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        metadata: {$ref: "#/components/schemas/Metadata"}
        placement: {type: string, enum: [together, spread]}
        created_at: {type: [string, "null"], format: date-time, description: Null for `main`}
        time_zone: {$ref: "#/components/schemas/TimeZone"}
        day_ends: {$ref: "#/components/schemas/DayEnds"}
        search: {$ref: "#/components/schemas/SearchRules"}
        closed_through: {description: The last closed day, $ref: "#/components/schemas/DateOrNull"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    LedgerPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Ledger"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    Period:
      description: Of one that is `closing` only the ledger and the last day are known
      type: object
      required: [through, status]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        from: {description: Null for the first period, $ref: "#/components/schemas/DateOrNull"}
        through: {$ref: "#/components/schemas/Date"}
        status: {type: string, enum: [closing, closed]}
        ends_at: {description: The first moment that is no more of it, type: string, format: date-time}
        cut: {description: All that is dated into it was committed by then, type: string, format: date-time}
        report_sha256: {$ref: "#/components/schemas/Hash"}
        signature:
          description: Of a single period, where the data centre that answers has a key
          type: object
          required: [data_centre, text, value, public_key]
          properties:
            data_centre: {type: string}
            text:
              description: What was signed; the lines `paxledger period 1`, `cluster ID`, `ledger L`, `through D` and `report SHA`
              type: string
            value: {description: Ed25519 in hexadecimal, type: string}
            public_key: {$ref: "#/components/schemas/PublicKey"}
    PeriodPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Period"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    PeriodReport:
      type: object
      required: [ledger, from, through, ends_at, cut, accounts]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        from: {$ref: "#/components/schemas/DateOrNull"}
        through: {$ref: "#/components/schemas/Date"}
        ends_at: {type: string, format: date-time}
        cut: {type: string, format: date-time}
        accounts:
          description: Those with a posting in the period or before, in order of id; `opening` and `closing` are on the normal side
          type: array
          items:
            type: object
            required: [account, asset, normal_side, opening, debits, credits, closing]
            properties:
              account: {$ref: "#/components/schemas/Id"}
              asset: {$ref: "#/components/schemas/Asset"}
              normal_side: {type: string, enum: [debit, credit]}
              opening: {$ref: "#/components/schemas/SignedTotal"}
              debits: {$ref: "#/components/schemas/Total"}
              credits: {$ref: "#/components/schemas/Total"}
              closing: {$ref: "#/components/schemas/SignedTotal"}
    Subject: {description: "The person to whom `personal` belongs. It stays readable for ever: a number, not a name", $ref: "#/components/schemas/Id"}
    Personal:
      description: Up to 2048 bytes; needs `subject`. Sealed with the subject's key before it enters the books (409 `no_key_store` without one)
      type: object
    PersonalSealed: {description: "`personal` as the books have it, in base64url", type: string}
    PersonalData:
      type: object
      required: [id, subject, personal, forgotten]
      properties:
        id: {type: string}
        subject: {type: [string, "null"]}
        personal: {description: "Null where there is none, or it was forgotten", type: [object, "null"]}
        forgotten: {type: boolean}
    SubjectKey:
      type: object
      required: [subject, status]
      properties:
        subject: {$ref: "#/components/schemas/Id"}
        status: {type: string, enum: [active, forgetting, forgotten]}
        waiting_for: {description: Nodes that may still have the key, type: array, items: {type: string}}
    Spending:
      description: |
        The most that payments and new holds may lower the balance by; null for no limit. Days and months are the ledger's, and count by when
        a payment is made, not by its date. Refunds neither count nor give room. A limit that is set at noon counts from the day's beginning.
        In a change what is left out stays, and null in place of the object removes all three.
      type: [object, "null"]
      additionalProperties: false
      properties:
        payment: {$ref: "#/components/schemas/AmountOrNull"}
        day: {$ref: "#/components/schemas/AmountOrNull"}
        month: {$ref: "#/components/schemas/AmountOrNull"}
    LowBalance: {description: A balance that falls below it is an event `balance_low`, $ref: "#/components/schemas/AmountOrNull"}
    NewAccount:
      type: object
      required: [asset]
      additionalProperties: false
      properties:
        id: {$ref: "#/components/schemas/Id"}
        asset: {$ref: "#/components/schemas/Asset"}
        normal_side: {type: string, enum: [debit, credit], default: credit}
        limit:
          type: string
          enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]
          default: none
        overdraft:
          description: With a limit, how far it may be crossed
          $ref: "#/components/schemas/AmountOrZero"
        metadata: {$ref: "#/components/schemas/Metadata"}
        frozen: {description: An account is opened unfrozen, type: string, const: none}
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        subject: {$ref: "#/components/schemas/Subject"}
        personal: {$ref: "#/components/schemas/Personal"}
    AccountChange:
      description: What is left out stays
      type: object
      additionalProperties: false
      properties:
        limit: {type: string, enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]}
        overdraft:
          description: With a limit, how far it may be crossed; 0 where the limit is set to `none`
          $ref: "#/components/schemas/AmountOrZero"
        frozen:
          description: |
            Transfers, holds and posts that are kept from the account: those that debit it, credit it, or both. Voids and expiries go through
          type: string
          enum: [none, debits, credits, both]
        status: {description: To be closed it must be empty and hold nothing, type: string, enum: [open, closed]}
        metadata:
          description: Merged into what is there (RFC 7396); null removes all of it
          type: [object, "null"]
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        subject: {description: With `personal` it replaces both; null removes both, type: [string, "null"]}
        personal: {$ref: "#/components/schemas/Personal"}
    Account:
      type: object
      required: [id, asset, normal_side, limit, overdraft, metadata, frozen, status, balances, version, created_at]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        asset: {$ref: "#/components/schemas/Asset"}
        normal_side: {type: string, enum: [debit, credit]}
        limit: {type: string, enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]}
        overdraft: {$ref: "#/components/schemas/Total"}
        metadata: {$ref: "#/components/schemas/Metadata"}
        frozen: {type: string, enum: [none, debits, credits, both]}
        status: {type: string, enum: [open, closed]}
        balances: {$ref: "#/components/schemas/Balances"}
        version: {type: integer, minimum: 1}
        created_at: {type: [string, "null"], format: date-time}
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        spent:
          description: Of an account with limits, where it was read alone, what counts against them now
          type: object
          properties:
            day: {$ref: "#/components/schemas/AmountOrNull"}
            month: {$ref: "#/components/schemas/AmountOrNull"}
        subject: {$ref: "#/components/schemas/Subject"}
        personal_sealed: {$ref: "#/components/schemas/PersonalSealed"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    AccountReceipt:
      description: What the request said of an account that it opened; of one that it changed, only the version
      type: object
      required: [id, version]
      additionalProperties: false
      properties:
        id: {$ref: "#/components/schemas/Id"}
        asset: {$ref: "#/components/schemas/Asset"}
        normal_side: {type: string, enum: [debit, credit]}
        limit: {type: string, enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]}
        overdraft: {$ref: "#/components/schemas/Total"}
        metadata: {$ref: "#/components/schemas/Metadata"}
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        subject: {$ref: "#/components/schemas/Subject"}
        personal_sealed: {$ref: "#/components/schemas/PersonalSealed"}
        version: {type: integer, minimum: 1}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    Balances:
      description: |
        `balance` is on the account's normal side. `available` counts what is pending or in doubt and would lessen it as
        gone, and what is in doubt and would add to it as not there.
      type: object
      required: [debits_posted, credits_posted, debits_pending, credits_pending, balance, available]
      properties:
        debits_posted: {$ref: "#/components/schemas/Total"}
        credits_posted: {$ref: "#/components/schemas/Total"}
        debits_pending: {$ref: "#/components/schemas/Total"}
        credits_pending: {$ref: "#/components/schemas/Total"}
        balance: {$ref: "#/components/schemas/SignedTotal"}
        available: {$ref: "#/components/schemas/SignedTotal"}
        overdraft_used:
          description: Of an account with an overdraft, how far its posted totals are beyond the limit
          $ref: "#/components/schemas/Total"
        overdraft_left:
          description: What of the overdraft is neither used nor taken by what is pending or in doubt
          $ref: "#/components/schemas/Total"
    PastBalances:
      description: The posted totals at a time; `balance` is on the account's normal side
      type: object
      required: [debits_posted, credits_posted, balance]
      properties:
        debits_posted: {$ref: "#/components/schemas/Total"}
        credits_posted: {$ref: "#/components/schemas/Total"}
        balance: {$ref: "#/components/schemas/SignedTotal"}
    HoldPage:
      type: object
      required: [account, asset, at, balances, data, has_more, next_cursor]
      properties:
        account: {$ref: "#/components/schemas/Id"}
        asset: {$ref: "#/components/schemas/Asset"}
        at: {type: [string, "null"], format: date-time}
        balances: {$ref: "#/components/schemas/Balances"}
        data:
          type: array
          items:
            type: object
            required: [id, side, counterpart, amount, remaining_amount, expires_at]
            properties:
              id: {type: string}
              ledger: {description: Where the hold belongs to another ledger, $ref: "#/components/schemas/Id"}
              side: {type: string, enum: [debit, credit]}
              counterpart: {$ref: "#/components/schemas/Id"}
              counterpart_ledger: {description: Where that account is in another ledger, $ref: "#/components/schemas/Id"}
              amount: {$ref: "#/components/schemas/Total"}
              remaining_amount: {$ref: "#/components/schemas/Total"}
              expires_at: {type: [string, "null"], format: date-time}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    DryRun:
      description: Nothing was changed; this is what would happen
      type: boolean
      const: true
    Job:
      description: What takes longer than a request. One runs at a time; its progress is in steps of its own.
      type: object
      required: [id, status, progress, created_at, ended_at, failure]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        status: {type: string, enum: [waiting, running, done, failed]}
        progress:
          type: object
          required: [done, total]
          properties:
            done: {type: integer}
            total: {type: integer, description: 0 while it is not known}
        created_at: {type: string, format: date-time}
        ended_at: {type: [string, "null"], format: date-time}
        failure: {type: [string, "null"], description: Why it failed}
        asks: {type: boolean, description: "An option mends the failure, which names it"}
    ReconciliationInput:
      type: object
      required: [account, columns, csv]
      additionalProperties: false
      properties:
        id: {$ref: "#/components/schemas/Id"}
        ledger: {$ref: "#/components/schemas/Id", default: main}
        account: {$ref: "#/components/schemas/Id"}
        from: {type: string, format: date-time, description: Without it the period begins with the day of the earliest line}
        until: {type: string, format: date-time, description: Without it the period ends with the day of the latest line}
        days_apart_max: {type: integer, minimum: 0, maximum: 366, default: 3}
        perspective:
          description: "`opposite` where the account mirrors one that they keep: what they credit is debited here"
          type: string
          enum: [same, opposite]
          default: same
        delimiter: {type: string, pattern: "^[^\"\\r\\n]$", default: ","}
        date_format: {type: string, default: "%Y-%m-%d", description: As of strftime}
        columns:
          description: Text with columns of the file in braces, as `{booking}-{number}`
          type: object
          required: [amount, date]
          additionalProperties: false
          properties:
            reference: {type: string}
            amount: {type: string, description: "In units such as dollars; a credit, or with a minus a debit"}
            debit: {type: string, description: Where debits have a column of their own}
            date: {type: string}
        csv: {type: string, description: The file; its first line names the columns}
    Reconciliation:
      allOf:
        - $ref: "#/components/schemas/Job"
        - type: object
          properties:
            result: {$ref: "#/components/schemas/ReconciliationResult"}
    ReconciliationResult:
      description: There once the job is done
      type: object
      required: [ledger, account, asset, first_day, last_day, counts, differing, missing_here, missing_there, matched]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        account: {$ref: "#/components/schemas/Id"}
        asset: {$ref: "#/components/schemas/Asset"}
        first_day: {type: string, format: date}
        last_day: {type: string, format: date}
        counts:
          type: object
          required: [matched, differing, missing_here, missing_there]
          properties:
            matched: {type: integer}
            differing: {type: integer}
            missing_here: {type: integer}
            missing_there: {type: integer}
            proposed: {type: integer}
            decided: {type: integer}
        id: {$ref: "#/components/schemas/Id"}
        follows: {$ref: "#/components/schemas/Id", description: The reconciliation whose open lines it took over}
        explained: {type: boolean, description: "Nothing differs, is missing or only proposed, and there is no finding"}
        opening_balance: {type: string, description: "The statement's, in units such as dollars"}
        closing_balance: {type: string}
        findings: {type: array, items: {type: string}, description: Where the statement's balances do not fit}
        reading: {type: array, items: {type: string}, description: What was found of the file's form}
        mapping: {type: string}
        skipped: {type: array, items: {type: string}, description: The first rows that are no payments}
        proposed: {type: array, items: {$ref: "#/components/schemas/ReconciledGroup"}}
        decided: {type: array, items: {$ref: "#/components/schemas/ReconciledGroup"}}
        groups: {type: array, items: {$ref: "#/components/schemas/ReconciledGroup"}, description: Matches of one line with several}
        differing: {type: array, items: {$ref: "#/components/schemas/ReconciledPair"}}
        missing_here: {type: array, items: {$ref: "#/components/schemas/TheirLine"}}
        missing_there: {type: array, items: {$ref: "#/components/schemas/OurLine"}}
        matched: {type: array, items: {$ref: "#/components/schemas/ReconciledPair"}}
    ReconciledGroup:
      type: object
      required: [rule, there, here]
      properties:
        rule: {type: string, description: "Of a decision, its action"}
        there: {type: array, items: {$ref: "#/components/schemas/TheirLine"}}
        here: {type: array, items: {$ref: "#/components/schemas/OurLine"}}
        who: {type: string, description: The name of the key that decided}
        why: {type: string}
        decided_at: {type: string, format: date-time}
    Decisions:
      type: object
      required: [decisions]
      additionalProperties: false
      properties:
        decisions:
          type: array
          minItems: 1
          items:
            type: object
            required: [action]
            additionalProperties: false
            properties:
              action:
                description: "`match` needs equal sums, `explain` a `why`; `reject` parts a proposal, `reopen` a decision"
                type: string
                enum: [match, explain, reject, reopen]
              there: {type: array, items: {type: string}, description: "Their lines, by `name`, else by `line`"}
              here: {type: array, items: {type: string}, description: Ids of transfers}
              why: {type: string, maxLength: 255}
    Kept:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [kept]}
    KeptPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data:
          type: array
          items:
            type: object
            required: [number, who, kept_at, record]
            properties:
              number: {type: integer}
              who: {type: string, description: The name of the key}
              kept_at: {type: string, format: date-time}
              record: {type: object, description: As it was sent}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    ImportRecord:
      description: What the importing program says, as `ledgerctl import --json` does. The cluster does not hold it against the books.
      type: object
      required: [file, mapping]
      properties:
        file: {type: string}
        mapping: {type: string}
    MarksRecord:
      description: See "imported-ids" in docs/formats.md
      type: object
      required: [digest, first_day, last_day, marks]
      properties:
        digest: {type: string}
        first_day: {type: string, format: date}
        last_day: {type: string, format: date}
        marks: {type: string, contentEncoding: base64}
    MappingRecord:
      type: object
      required: [name, text]
      properties:
        name: {$ref: "#/components/schemas/Id"}
        text: {type: string, maxLength: 8192, description: "Lines such as `amount = {Betrag}`"}
    ReconciledPair:
      type: object
      required: [by, there, here]
      properties:
        by: {type: string, enum: [reference, amount]}
        rule: {type: string}
        there: {$ref: "#/components/schemas/TheirLine"}
        here: {$ref: "#/components/schemas/OurLine"}
    TheirLine:
      type: object
      required: [line, reference, date, side, amount]
      properties:
        line: {type: integer, description: In the file}
        name: {type: string, description: "What a decision calls it, where that is not the number of its line"}
        text: {type: string}
        carried: {type: boolean, description: An earlier statement left it open}
        reference: {type: [string, "null"]}
        date: {type: string, format: date}
        side: {type: string, enum: [debit, credit], description: Of our account}
        amount: {$ref: "#/components/schemas/Total"}
    OurLine:
      type: object
      required: [transfer_id, reference, date, side, amount]
      properties:
        carried: {type: boolean}
        transfer_id: {type: string}
        reference: {type: [string, "null"]}
        date: {type: string, format: date}
        side: {type: string, enum: [debit, credit]}
        amount: {$ref: "#/components/schemas/Total"}
    TrialBalance:
      type: object
      required: [ledger, at, data]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        at: {type: string, format: date-time}
        "on": {$ref: "#/components/schemas/Date"}
        final: {$ref: "#/components/schemas/Final"}
        data:
          type: array
          items:
            type: object
            required: [asset, accounts, debits_posted, credits_posted, debit_balances, credit_balances]
            properties:
              asset: {$ref: "#/components/schemas/Asset"}
              accounts: {type: integer}
              debits_posted: {$ref: "#/components/schemas/Total"}
              credits_posted: {$ref: "#/components/schemas/Total"}
              debit_balances:
                description: Of accounts with more debits than credits, what they have more
                $ref: "#/components/schemas/Total"
              credit_balances: {$ref: "#/components/schemas/Total"}
    TrialBalanceAccounts:
      type: object
      required: [ledger, at, data, has_more, next_cursor]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        at: {type: [string, "null"], format: date-time}
        "on": {$ref: "#/components/schemas/Date"}
        final: {$ref: "#/components/schemas/Final"}
        data:
          type: array
          items:
            type: object
            required: [account, asset, normal_side, debits_posted, credits_posted, balance]
            properties:
              account: {$ref: "#/components/schemas/Id"}
              asset: {$ref: "#/components/schemas/Asset"}
              normal_side: {type: string, enum: [debit, credit]}
              debits_posted: {$ref: "#/components/schemas/Total"}
              credits_posted: {$ref: "#/components/schemas/Total"}
              balance: {$ref: "#/components/schemas/SignedTotal"}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    TransferPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Transfer"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
        searched_to: {$ref: "#/components/schemas/SearchedTo"}
    AccountPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Account"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
        searched_to: {$ref: "#/components/schemas/SearchedTo"}
    StatementLine:
      description: |
        One transfer on the account. `debits_posted`, `credits_posted` and `balance` (on the account's normal side) are the
        account's with this line and all before it.
      type: object
      required: [transfer_id, transaction_id, side, amount, counterpart, committed_at, effective_at, code, reference,
                 debits_posted, credits_posted, balance]
      properties:
        transfer_id: {type: string}
        transaction_id: {$ref: "#/components/schemas/Id"}
        side: {type: string, enum: [debit, credit]}
        amount: {$ref: "#/components/schemas/Amount"}
        counterpart: {description: The transfer's other account, $ref: "#/components/schemas/Id"}
        counterpart_ledger: {description: Where that account is in another ledger, $ref: "#/components/schemas/Id"}
        committed_at: {type: string, format: date-time}
        effective_at: {type: [string, "null"], format: date-time}
        effective_date: {$ref: "#/components/schemas/Date"}
        date: {description: "In a statement by business day, that of the line", $ref: "#/components/schemas/Date"}
        code: {type: [string, "null"]}
        reference: {type: [string, "null"]}
        debits_posted: {$ref: "#/components/schemas/Total"}
        credits_posted: {$ref: "#/components/schemas/Total"}
        balance: {$ref: "#/components/schemas/SignedTotal"}
    StatementPage:
      type: object
      required: [account, asset, closed_until, data, has_more, next_cursor]
      properties:
        account: {$ref: "#/components/schemas/Id"}
        asset: {$ref: "#/components/schemas/Asset"}
        closed_until: {description: No line up to here will be added, type: [string, "null"], format: date-time}
        final: {$ref: "#/components/schemas/Final"}
        data: {type: array, items: {$ref: "#/components/schemas/StatementLine"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    Event:
      type: object
      required: [id, type, shard, committed_at, transaction]
      properties:
        id: {description: "Of the event: shard, log index and number there", type: string}
        type: {type: string, const: transaction.committed}
        shard: {description: The shard that tells of it, type: integer}
        committed_at: {type: string, format: date-time}
        transaction: {$ref: "#/components/schemas/Transaction"}
    EventType:
      description: |
        `payment` is a move or the post of a hold, `hold_released` a void or an expiry. A transaction has the type of its first transfer that
        is asked for. `refused` is told where the figures of a refusal are kept.
      type: string
      enum: [payment, hold, hold_released, refund, plan, plan_voided, refused, balance_low, hold_expiring, plan_lapsed, period_closed]
    TypedEvent:
      description: |
        The first seven types have `transaction`; `balance_low` the members from `account` to `transaction_id`; `hold_expiring` and
        `plan_lapsed` say of which transfer, with `expires_at` or the last `refusal`; `period_closed` has `period`.
      type: object
      required: [id, type, shard, at]
      properties:
        id: {description: "Of the event: shard, log index and number there", type: string}
        type: {$ref: "#/components/schemas/EventType"}
        shard: {description: The shard that tells of it, type: integer}
        at: {type: string, format: date-time}
        transaction: {$ref: "#/components/schemas/Transaction"}
        account: {$ref: "#/components/schemas/Id"}
        account_ledger: {description: Where that account is in another ledger, $ref: "#/components/schemas/Id"}
        asset: {type: [string, "null"]}
        threshold: {$ref: "#/components/schemas/Total"}
        balance: {$ref: "#/components/schemas/SignedTotal"}
        transaction_id: {type: string}
        transfer_id: {type: string}
        debit_account: {$ref: "#/components/schemas/Id"}
        credit_account: {$ref: "#/components/schemas/Id"}
        debit_ledger: {description: Where that account is in another ledger, $ref: "#/components/schemas/Id"}
        credit_ledger: {description: Where that account is in another ledger, $ref: "#/components/schemas/Id"}
        amount: {$ref: "#/components/schemas/Total"}
        expires_at: {type: string, format: date-time}
        refusal: {$ref: "#/components/schemas/RefusalOrNull"}
        period: {$ref: "#/components/schemas/Period"}
    EventPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data:
          type: array
          items:
            anyOf:
              - {$ref: "#/components/schemas/Event"}
              - {$ref: "#/components/schemas/TypedEvent"}
        has_more: {type: boolean}
        next_cursor: {description: For what comes after this page; there also where nothing has come yet, type: string}
    NewTransfer:
      allOf:
        - {$ref: "#/components/schemas/TransferFields"}
        - type: object
          properties:
            id:
              description: Unique within the ledger for ever; made by the server where it is left out
              $ref: "#/components/schemas/Id"
            amount_mode:
              description: "`up_to`: what both accounts can bear, at most the amount; not with `pending`"
              type: string
              enum: [exact, up_to]
              default: exact
            execute_on: {description: "Makes it a plan; not with `pending`, `up_to`, conditions or a date", $ref: "#/components/schemas/DateOrNull"}
            retry_until: {description: "Of a plan, the last day on which it is tried; up to 366 days later", $ref: "#/components/schemas/DateOrNull"}
      unevaluatedProperties: false
    TransferFields:
      type: object
      required: [debit_account, credit_account, amount]
      properties:
        debit_account: {$ref: "#/components/schemas/Id"}
        credit_account: {$ref: "#/components/schemas/Id"}
        amount: {$ref: "#/components/schemas/Amount"}
        asset:
          description: May be left out (the accounts' own); given, it must match both
          oneOf:
            - {$ref: "#/components/schemas/Asset"}
            - {type: "null"}
        effective_at: {description: Bookkeeping time; the money moves at once all the same, type: [string, "null"], format: date-time}
        effective_date: {description: Its business day; not with `effective_at`, $ref: "#/components/schemas/DateOrNull"}
        concerns: {description: "Of a correction, the day that it is about, which may be closed", $ref: "#/components/schemas/DateOrNull"}
        code: {type: [string, "null"], maxLength: 64}
        reference: {description: The client's own, type: [string, "null"], maxLength: 256}
        metadata: {$ref: "#/components/schemas/Metadata"}
        subject: {$ref: "#/components/schemas/Subject"}
        personal: {$ref: "#/components/schemas/Personal"}
        pending: {description: "Hold the amount until it is posted, voided or expired", type: boolean, default: false}
        timeout_seconds:
          description: Of a hold, until it expires; 0, never
          type: integer
          minimum: 0
          maximum: 316224000
          default: 0
        notice_seconds: {description: "Of a hold: so long before it expires an event `hold_expiring` says so; below `timeout_seconds`", type: integer}
        conditions:
          description: The transfer is refused (`condition_failed`) unless all hold just before it; up to 16 bounds
          type: array
          items: {$ref: "#/components/schemas/Condition"}
        debit_ledger: {description: Where the debit account is in another ledger than the path's, type: [string, "null"]}
        credit_ledger: {description: Where the credit account is in another ledger than the path's, type: [string, "null"]}
    Condition:
      description: Of an account in the path's ledger; `available`, `balance` or both
      type: object
      required: [account]
      additionalProperties: false
      properties:
        account: {$ref: "#/components/schemas/Id"}
        available: {$ref: "#/components/schemas/Bounds"}
        balance: {$ref: "#/components/schemas/Bounds"}
      examples:
        - {account: alice, available: {gte: "100"}}
    Bounds:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        gte: {description: At least so much, $ref: "#/components/schemas/AmountOrZero"}
        lte: {description: At most so much, $ref: "#/components/schemas/AmountOrZero"}
    NewTransaction:
      type: object
      required: [transfers]
      additionalProperties: false
      properties:
        id:
          description: Unique within the ledger for ever; made by the server where it is left out
          $ref: "#/components/schemas/Id"
        transfers:
          type: array
          minItems: 1
          maxItems: 1000
          items:
            allOf:
              - {$ref: "#/components/schemas/TransferFields"}
              - type: object
                properties:
                  amount_mode: {description: "`up_to` is for single transfers", type: string, const: exact}
            unevaluatedProperties: false
    FollowUpFields:
      type: object
      properties:
        id:
          description: Of the new transfer; made by the server where it is left out
          $ref: "#/components/schemas/Id"
        code: {type: [string, "null"], maxLength: 64}
        reference: {type: [string, "null"], maxLength: 256}
        metadata: {$ref: "#/components/schemas/Metadata"}
    FollowUp:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
      unevaluatedProperties: false
    FollowUpDates:
      type: object
      properties:
        effective_at: {type: [string, "null"], format: date-time}
        effective_date: {description: Its business day; not with `effective_at`, $ref: "#/components/schemas/DateOrNull"}
        concerns: {description: "Of a correction, the day that it is about, which may be closed", $ref: "#/components/schemas/DateOrNull"}
    Reversal:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - {$ref: "#/components/schemas/FollowUpDates"}
        - type: object
          properties:
            amount: {description: A part; needs an id, $ref: "#/components/schemas/Amount"}
            rest: {description: "What earlier parts have left; needs an id, and no `amount`", type: boolean, default: false}
      unevaluatedProperties: false
    TransactionReversal:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - {$ref: "#/components/schemas/FollowUpDates"}
        - type: object
          properties:
            transfers:
              description: By id of a transfer, how much of it goes back; 0 leaves it out
              type: object
              additionalProperties: {$ref: "#/components/schemas/AmountOrZero"}
      unevaluatedProperties: false
    HoldPosting:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - {$ref: "#/components/schemas/FollowUpDates"}
        - type: object
          properties:
            amount: {description: Left out, all that is held, $ref: "#/components/schemas/Amount"}
            final:
              description: Whether the rest is given up; with `false`, `amount` and an id are needed
              type: boolean
              default: true
      unevaluatedProperties: false
    TransferStatus:
      type: string
      enum: [posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed]
    Transfer:
      description: |
        Of a transfer whose request never reached a shard only the outcome is known: then `id`, `status`, `refusal`,
        `transaction_id`, `committed_at` and `shards` stand alone.
      type: object
      required: [id, status, refusal, transaction_id, committed_at, shards]
      properties:
        id: {type: string}
        debit_account: {$ref: "#/components/schemas/Id"}
        credit_account: {$ref: "#/components/schemas/Id"}
        amount:
          description: What was moved, where the request left that open (`up_to`, all of a hold); 0 of what moves nothing
          $ref: "#/components/schemas/Total"
        asset: {description: "As it was asked for, else the accounts' own", type: [string, "null"]}
        pending: {type: boolean}
        timeout_seconds: {type: integer}
        effective_at: {type: [string, "null"], format: date-time}
        code: {type: [string, "null"]}
        reference: {type: [string, "null"]}
        metadata: {$ref: "#/components/schemas/Metadata"}
        amount_mode: {type: string, enum: [exact, up_to]}
        conditions: {description: One for each bound, type: array, items: {$ref: "#/components/schemas/Condition"}}
        debit_ledger: {type: [string, "null"]}
        credit_ledger: {type: [string, "null"]}
        status: {$ref: "#/components/schemas/TransferStatus"}
        refusal:
          description: Where refused, why
          oneOf:
            - {$ref: "#/components/schemas/Refusal"}
            - {type: "null"}
        transaction_id: {type: string}
        committed_at: {type: [string, "null"], format: date-time}
        shards: {type: array, items: {type: integer}}
        kind:
          description: Of a transfer that does more than move an amount at once
          type: string
          enum: [hold, post, void, expire, reverse, plan]
        follows: {description: The transfer that this one posted or voided or reversed, type: string}
        expires_at: {description: "Of a hold, where it was read", type: [string, "null"], format: date-time}
        posted_amount: {description: "Of a hold, where it was read: what of it was posted", $ref: "#/components/schemas/Total"}
        remaining_amount: {description: "Of a hold, where it was read: what is still held", $ref: "#/components/schemas/Total"}
        resolved_by:
          description: Of a hold or a plan, where it was read, the transfer that posted or voided it, or a part of it, last
          type: [string, "null"]
        reversed_by: {description: "Where all of it has gone back, and it was read since, the transfer that did it", type: string}
        refunded_amount: {description: "Of a payment refunded in parts, and in the answer to a part: their sum now", $ref: "#/components/schemas/Total"}
        refundable_amount: {description: What is left of that payment, $ref: "#/components/schemas/Total"}
        effective_date: {$ref: "#/components/schemas/Date"}
        concerns: {$ref: "#/components/schemas/Date"}
        notice_seconds: {type: integer}
        execute_on: {$ref: "#/components/schemas/Date"}
        retry_until: {$ref: "#/components/schemas/Date"}
        due_at: {description: "Of a plan, where it was read: when it is first tried", type: [string, "null"], format: date-time}
        tries: {description: "Of a plan, where it was read", type: integer}
        last_refusal: {description: "Of a plan, where it was read: why the last try failed", $ref: "#/components/schemas/RefusalOrNull"}
        plan: {description: "Of the payment of a plan, that plan", type: string}
        subject: {$ref: "#/components/schemas/Subject"}
        personal_sealed: {$ref: "#/components/schemas/PersonalSealed"}
        refusal_figures: {$ref: "#/components/schemas/RefusalFigures"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    Transaction:
      type: object
      required: [id, status, refusal, transaction_id, committed_at, shards, refused_transfer, transfers]
      properties:
        id: {description: "Of an expiry, which only events show, none that a client may choose", type: string}
        status: {$ref: "#/components/schemas/TransferStatus"}
        refusal:
          oneOf:
            - {$ref: "#/components/schemas/Refusal"}
            - {type: "null"}
        transaction_id: {type: string}
        committed_at: {type: [string, "null"], format: date-time}
        shards: {type: array, items: {type: integer}}
        refused_transfer: {description: The id of the transfer that broke the rule, type: [string, "null"]}
        transfers: {type: array, items: {$ref: "#/components/schemas/Transfer"}}
        refusal_figures: {$ref: "#/components/schemas/RefusalFigures"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    Refusal:
      description: |
        The first rule that the first transfer at fault breaks, in this order. Whether there is anything to post, void or reverse at all
        (`not_pending`, `not_posted`) is looked at before; what ends a hold is not judged again by the rules that the hold met, but for
        a freeze.
      type: string
      enum:
        - same_account
        - debit_account_not_found
        - credit_account_not_found
        - asset_mismatch
        - account_closed
        - account_frozen
        - not_pending
        - pending_expired
        - amount_exceeds_pending
        - condition_failed
        - insufficient_funds
        - credit_limit_exceeded
        - amount_overflow
        - account_not_empty
        - already_resolved
        - already_reversed
        - not_posted
        - refund_exceeds_payment
        - period_closed
        - spending_limit_exceeded
        - day_is_over
        - dated_before_payment
    RefusalOrNull:
      oneOf:
        - {$ref: "#/components/schemas/Refusal"}
        - {type: "null"}
    RefusalFigures:
      description: |
        What a refusal was judged by, the same at each repetition. Kept of the refusals from `refund_exceeds_payment` on, of refunds in parts,
        and of all in a ledger with `search.refused`. `limit` and `left` are told to keys with the scope `accounts:read`.
      type: object
      properties:
        refused_at: {type: string, format: date-time}
        account: {description: The account at fault, $ref: "#/components/schemas/Id"}
        account_ledger: {description: Where that account is in another ledger, $ref: "#/components/schemas/Id"}
        rule: {type: string, enum: [payment, day, month, overdraft]}
        limit: {$ref: "#/components/schemas/Total"}
        left: {description: What would have fitted at best, $ref: "#/components/schemas/Total"}
        resets_at: {description: When the day or month of the limit ends, type: string, format: date-time}
        paid: {$ref: "#/components/schemas/Total"}
        refunded: {$ref: "#/components/schemas/Total"}
        refundable: {$ref: "#/components/schemas/Total"}
        posted_by: {description: "Of `not_posted`: the last post of the hold, which can be refunded", type: string}
        closed_through: {$ref: "#/components/schemas/Date"}
        first_open: {$ref: "#/components/schemas/Date"}
    OpenedItem:
      type: object
      required: [id, status]
      properties:
        id: {type: [string, "null"]}
        status: {type: string, enum: [opened, exists, refused, invalid, in_doubt, aborted]}
        code: {$ref: "#/components/schemas/Code"}
        retryable: {type: boolean}
        errors: {type: array, items: {$ref: "#/components/schemas/FieldError"}}
    PostedItem:
      type: object
      required: [id, status]
      properties:
        id: {type: [string, "null"]}
        status: {type: string, enum: [posted, pending, planned, refused, invalid, in_doubt, aborted]}
        amount: {description: "What was moved, where the request left that open (`up_to`)", $ref: "#/components/schemas/Total"}
        code: {$ref: "#/components/schemas/Code"}
        replayed: {description: The id had this outcome before, type: boolean}
        retryable: {description: Nothing happened; may be sent again, type: boolean}
        refusal_figures: {$ref: "#/components/schemas/RefusalFigures"}
        recovery: {description: "Where in doubt, the `recovery` of a read of the transfer", type: string}
        errors: {type: array, items: {$ref: "#/components/schemas/FieldError"}}
    Code:
      description: |
        For programs. The status says of what kind it is: 400 the request's form, 401 and 403 the key, 404 something that is not there, 409 something
        that is there already, 422 a refusal by the books, 429 and 503 nothing happened and the same may be sent again.
      type: string
      enum:
        - malformed_request
        - invalid_field
        - unknown_field
        - unauthenticated
        - forbidden
        - account_not_found
        - transfer_not_found
        - ledger_not_found
        - not_found
        - method_not_allowed
        - request_timeout
        - account_exists_with_other_fields
        - idempotency_conflict
        - cursor_expired
        - books_restored
        - precondition_failed
        - cluster_change_refused
        - body_too_large
        - unsupported_media_type
        - header_too_large
        - overloaded
        - internal
        - contended
        - unavailable
        - upgrade_unfinished
        - index_building
        - period_not_found
        - period_not_over
        - subject_not_found
        - subject_forgotten
        - no_key_store
        - same_account
        - debit_account_not_found
        - credit_account_not_found
        - asset_mismatch
        - account_closed
        - account_frozen
        - not_pending
        - pending_expired
        - amount_exceeds_pending
        - condition_failed
        - insufficient_funds
        - credit_limit_exceeded
        - amount_overflow
        - account_not_empty
        - already_resolved
        - already_reversed
        - not_posted
        - refund_exceeds_payment
        - period_closed
        - spending_limit_exceeded
        - day_is_over
        - dated_before_payment
    FieldError:
      description: One of `pointer`, `parameter` and `header` says where
      type: object
      required: [code, reason]
      properties:
        pointer: {description: JSON Pointer into the request's body, type: string}
        parameter: {type: string}
        header: {type: string}
        code:
          description: "`invalid_field` or `unknown_field`; of a transfer that the books refused, the refusal"
          $ref: "#/components/schemas/Code"
        reason: {type: string}
        transfer_id: {description: Of a transfer that the books refused, type: string}
    Problem:
      allOf:
        - {$ref: "#/components/schemas/RefusalFigures"}
      type: object
      required: [type, title, status, detail, instance, code, retryable, errors]
      properties:
        type: {type: string, format: uri}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        instance: {type: string}
        code: {$ref: "#/components/schemas/Code"}
        retryable: {description: Nothing happened; the same request may be sent again, type: boolean}
        errors: {type: array, items: {$ref: "#/components/schemas/FieldError"}}
        next_cursor: {description: "Of `books_restored`: where to go on instead", type: string}
    Totals:
      type: object
      required: [asset, debits_posted, credits_posted, debits_pending, credits_pending]
      properties:
        counterpart: {description: The other shard of a clearing account, type: integer}
        asset: {$ref: "#/components/schemas/Asset"}
        debits_posted: {$ref: "#/components/schemas/Total"}
        credits_posted: {$ref: "#/components/schemas/Total"}
        debits_pending: {$ref: "#/components/schemas/Total"}
        credits_pending: {$ref: "#/components/schemas/Total"}
    Node:
      type: object
      required: [cluster_id, data_centre, replica, has_quorum, clock_offset_us, peers_up]
      properties:
        cluster_id: {type: string}
        data_centre: {type: string}
        replica: {type: integer}
        has_quorum: {type: boolean}
        clock_offset_us: {type: integer}
        peers_up: {type: array, items: {type: integer}}
    DiskBytes:
      description: What the data take on this node's disk, some seconds ago
      type: object
      required: [total, write_ahead, log, meta, state, queues, tables]
      properties:
        total: {type: integer}
        write_ahead: {type: integer}
        log: {$ref: "#/components/schemas/TableBytes"}
        meta: {$ref: "#/components/schemas/TableBytes"}
        state: {$ref: "#/components/schemas/TableBytes"}
        queues: {$ref: "#/components/schemas/TableBytes"}
        tables: {$ref: "#/components/schemas/TableBytes"}
    DiskStanding:
      description: Whether the disk has all that was ever told of it; until it has the node helps to confirm no payments
      type: string
      enum: [good, in_doubt, set_back]
    DiskTrust:
      type: object
      required: [node, disk_standing]
      properties:
        node: {type: string}
        disk_standing: {$ref: "#/components/schemas/DiskStanding"}
    TableBytes:
      type: object
      required: [rows, blobs]
      properties:
        rows: {description: In sorted files, type: integer}
        blobs: {description: In files of long values, type: integer}
    AuditStatus:
      allOf:
        - {$ref: "#/components/schemas/Node"}
        - type: object
          required: [disk_bytes, disk_standing, disk_waits_for, shards]
          properties:
            books:
              description: Which books the cluster has; a restore takes them over from a backup
              type: object
              required: [id, generation]
              properties:
                id: {description: Of the cluster in which they began, type: string}
                generation: {description: 0 where they were never restored; each restore has a higher one, type: integer}
                drill: {description: They were restored to be read, type: boolean}
                restores:
                  type: array
                  items:
                    type: object
                    required: [generation, log_indexes, complete_until]
                    properties:
                      generation: {type: integer}
                      log_indexes: {description: Of the last entry of each shard that was taken over, type: array, items: {type: integer}}
                      complete_until: {description: All that was confirmed until then was taken over, type: string, format: date-time}
            disk_standing: {$ref: "#/components/schemas/DiskStanding"}
            disk_waits_for: {description: "Nodes that must answer before it votes, or before all that is open can be decided", type: array, items: {type: string}}
            trusted_disks: {$ref: "#/components/schemas/TrustedDisks"}
            disk_bytes: {$ref: "#/components/schemas/DiskBytes"}
            shards: {type: array, items: {$ref: "#/components/schemas/ShardStatus"}}
    ShardStatus:
      description: |
        Of a shard that is not hosted by the node that answers, or whose state there is being replaced, only `shard`, `hosted`, `owner`
        and `members` are told, as heard, and how its replicas compared.
      type: object
      required: [shard, hosted, owner, members, agreement, agreed_at, replicas, divergence]
      properties:
        shard: {type: integer}
        hosted: {description: A replica that has caught up is on the node that answers, type: boolean}
        members: {description: The replicas that vote, type: array, items: {type: integer}}
        agreement:
          description: |
            Whether the replicas have the same state at the same index; `split`, where no majority of them has; `journals_differ`, where
            not even the entries are the same, which no other state cures
          type: string
          enum: [unknown, agree, others_differ, here_differs, split, journals_differ]
        agreed_at: {description: The newest index at which all that were heard had the same state, type: integer}
        replicas: {description: The others, type: array, items: {$ref: "#/components/schemas/ReplicaComparison"}}
        divergence:
          description: The last one since the node started
          oneOf:
            - {$ref: "#/components/schemas/Divergence"}
            - {type: "null"}
        applied: {type: integer}
        highest_seen: {type: integer}
        owner: {description: The replica that may write next without asking, type: integer}
        voting: {type: boolean}
        clock: {type: [string, "null"], format: date-time}
        journal_hash: {type: string}
        state_digest: {type: string}
        digests_at:
          oneOf:
            - {$ref: "#/components/schemas/DigestsAt"}
            - {type: "null"}
        totals: {type: array, items: {$ref: "#/components/schemas/Totals"}}
        clearing: {type: array, items: {$ref: "#/components/schemas/Totals"}}
        in_doubt: {type: integer}
    ReplicaComparison:
      type: object
      required: [replica, data_centre, applied, clock, compared_at, agrees]
      properties:
        replica: {type: integer}
        data_centre: {type: [string, "null"]}
        applied: {description: 0 while it has no state, type: integer}
        clock: {type: [string, "null"], format: date-time}
        compared_at: {description: The newest index at which it was compared, type: integer}
        agrees: {description: There, type: boolean}
    Divergence:
      type: object
      required: [index, noticed_at, over, times, replicas, keys]
      properties:
        index: {description: The first entry after which the states are known to differ, type: integer}
        noticed_at: {type: [string, "null"], format: date-time}
        over: {description: All agree again, type: boolean}
        times:
          description: |
            How often the state on the node that answers was found to be wrong since it started. From the second time on it does not serve
            the shard for a minute, then two, four, and so on
          type: integer
        replicas: {description: "Whose state is not as most members', or not as here where no majority agrees", type: array, items: {type: integer}}
        keys:
          description: What came out differently
          type: array
          items:
            type: object
            required: [key, here, elsewhere]
            properties:
              key: {description: "`{ledger}/{id}`", type: string}
              here: {type: [string, "null"]}
              elsewhere: {type: [string, "null"]}
    Silent:
      description: Data centres that did not answer, so that what they have is missing here
      type: array
      minItems: 1
      items: {type: string}
    AuditReportName:
      type: object
      required: [id, made_at, verdict]
      properties:
        id: {type: string}
        made_at: {type: string, format: date-time}
        verdict: {type: string, enum: [pass, fail, incomplete]}
    AuditJob:
      allOf:
        - $ref: "#/components/schemas/Job"
        - type: object
          properties:
            result:
              description: There once the job is done
              type: object
              required: [report]
              properties:
                report: {description: The id of the report, type: string}
    Hash: {description: SHA-256 in hexadecimal, type: string, pattern: "^[0-9a-f]{64}$"}
    HashPath:
      description: From the leaves upwards
      type: array
      items: {$ref: "#/components/schemas/Hash"}
    PublicKey:
      description: Of the data centre that answers, Ed25519 in PEM; null where it has none. Take it from the operator, not from here, to trust it.
      type: [string, "null"]
    TreeHead:
      type: object
      required: [cluster_id, data_centre, shard, tree_size, root, log_index, time, signature]
      properties:
        cluster_id: {type: string}
        data_centre: {description: Whose key signed it, type: string}
        shard: {type: integer}
        tree_size: {description: Transfers in the tree, type: integer}
        root: {$ref: "#/components/schemas/Hash"}
        log_index: {description: Of the newest entry that is in it, type: integer}
        time: {description: Of the shard's clock there, type: string, format: date-time}
        signature: {description: Ed25519 in hexadecimal; null where the data centre has no key, type: [string, "null"]}
        restores:
          description: The restores from a backup that the books went through, oldest first; absent where there was none (docs/proofs.md)
          type: array
          items:
            type: object
            required: [generation, log_index, complete_until, signature]
            properties:
              generation: {type: integer}
              log_index: {description: Of the last entry of the shard that was taken over, type: integer}
              complete_until: {description: All that was confirmed until then was taken over, type: string, format: date-time}
              signature: {description: As that of the head, type: [string, "null"]}
    TreeHeads:
      type: object
      required: [data, public_key]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/TreeHead"}}
        public_key: {$ref: "#/components/schemas/PublicKey"}
    ConsistencyProof:
      type: object
      required: [shard, from, to, path, head, public_key]
      properties:
        shard: {type: integer}
        from: {type: integer}
        to: {type: integer}
        path: {$ref: "#/components/schemas/HashPath"}
        head: {$ref: "#/components/schemas/TreeHead"}
        public_key: {$ref: "#/components/schemas/PublicKey"}
    TransferProof:
      type: object
      required: [transfer, leaf_index, path, head, public_key]
      properties:
        transfer:
          description: What the leaf says
          type: object
          required: [ledger, transaction_id, number, debit_ledger, debit_account, credit_ledger, credit_account, asset, amount,
            committed_at, transaction_digest]
          properties:
            ledger: {$ref: "#/components/schemas/Id"}
            transaction_id: {$ref: "#/components/schemas/Id"}
            number: {description: Of the transfer in its transaction, type: integer}
            debit_ledger: {$ref: "#/components/schemas/Id"}
            debit_account: {$ref: "#/components/schemas/Id"}
            credit_ledger: {$ref: "#/components/schemas/Id"}
            credit_account: {$ref: "#/components/schemas/Id"}
            asset: {$ref: "#/components/schemas/Asset"}
            amount: {$ref: "#/components/schemas/Amount"}
            committed_at: {type: string, format: date-time}
            transaction_digest: {$ref: "#/components/schemas/Hash"}
        leaf_index: {type: integer}
        path: {$ref: "#/components/schemas/HashPath"}
        head: {$ref: "#/components/schemas/TreeHead"}
        public_key: {$ref: "#/components/schemas/PublicKey"}
    DigestsAt:
      type: object
      required: [index, journal_hash, state_digest]
      properties:
        index: {type: integer}
        journal_hash: {type: string}
        state_digest: {type: string}
    Cluster:
      allOf:
        - {$ref: "#/components/schemas/Node"}
        - type: object
          required: [node, version, level, nodes, pins, shards]
          properties:
            node: {description: The name of the node that answers, type: string}
            version: {description: Of the directory, type: integer}
            level: {description: Of what nodes store and say; `PUT /v1/cluster/level` raises it, type: integer}
            nodes: {type: array, items: {$ref: "#/components/schemas/ClusterNode"}}
            pins:
              type: array
              items:
                type: object
                required: [shard, node]
                properties:
                  shard: {type: integer}
                  node: {type: string}
            shards: {type: array, items: {$ref: "#/components/schemas/ShardPlace"}}
            trusted_disks: {$ref: "#/components/schemas/TrustedDisks"}
    TrustedDisks:
      description: |
        What operators said with `trust-disk`: that the disk of a node was the newest there was. Where that was not true, payments are lost that
        were confirmed before. Absent where nobody said it
      type: array
      items:
        type: object
        required: [node, number, write, at]
        properties:
          node: {type: string}
          number: {type: integer}
          write: {description: The number of the last write to the disk then, type: integer}
          at: {type: string, format: date-time}
    ClusterNode:
      type: object
      required: [name, number, data_centre, state, peer_address, https_address, up, replicas]
      properties:
        name: {type: string}
        number: {description: The id of its replicas; never used again, type: integer}
        data_centre: {type: string}
        state: {type: string, enum: [active, draining]}
        peer_address: {description: Empty where only the creation document says it, type: string}
        https_address: {description: Empty where it is not known, type: string}
        up: {description: The node that answers reaches it, type: boolean}
        replicas: {description: How many shards it is a member of, type: integer}
        level_max: {description: The highest level that its release knows; absent where it was not heard for a minute, type: integer}
    ClusterNodes:
      type: object
      required: [data, version]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/ClusterNode"}}
        version: {type: integer}
    ShardPlace:
      description: Where a shard is and where it is to be
      type: object
      required: [shard, owner, applied, voting, members, members_since, wanted, replicas, newest, state, step]
      properties:
        shard: {type: integer}
        owner: {description: The number of the node that may write next without asking, type: integer}
        applied: {description: Here; 0 where the shard is not held here, type: integer}
        voting: {type: boolean}
        members: {description: Numbers of the nodes that vote, type: array, items: {type: integer}}
        members_since: {description: The log index that made them members, type: integer}
        wanted: {type: array, items: {type: integer}}
        replicas:
          type: array
          items:
            type: object
            required: [number, durable, member]
            properties:
              number: {type: integer}
              durable: {description: "The log index up to which it holds everything, as last heard", type: integer}
              member: {type: boolean}
        newest: {description: The highest log index that any is known to hold, type: integer}
        state: {type: string, enum: [in_place, moving, waiting]}
        step: {description: "The next step, for a person", type: string}
    ClusterChange:
      type: object
      required: [number, version]
      properties:
        number: {description: Of the node; 0 where the change is of none, type: integer}
        version: {description: Of the directory after it, type: integer}
    NodeWish:
      type: object
      additionalProperties: false
      properties:
        data_centre: {type: string, pattern: "^[A-Za-z0-9_-]{1,32}$"}
        peer_address: {description: "host:port", type: string}
        https_address: {description: "host:port", type: string}
        state: {type: string, enum: [active, draining, gone]}
        give_up_data_centre: {description: Drain it although it is the last of its data centre, type: boolean}
        if_version: {description: Refused with a 412 where the directory is of another version, type: integer}
        request: {$ref: "#/components/schemas/Id"}
    NodeReplacement:
      type: object
      additionalProperties: false
      properties:
        peer_address: {description: "host:port; as before where it is absent", type: string}
        https_address: {description: "host:port; as before where it is absent", type: string}
        if_version: {type: integer}
        request: {$ref: "#/components/schemas/Id"}
    DoorList:
      type: object
      required: [node, books, version, data]
      properties:
        node: {description: "The node that answers", type: string}
        books: {description: "For the request header `Books-Id`", type: string}
        version: {description: "As the header `Doors-Version`", type: integer}
        data: {type: array, items: {$ref: "#/components/schemas/Door"}}
    Door:
      type: object
      required: [node, number, data_centre, state]
      properties:
        node: {type: string}
        number: {type: integer}
        data_centre: {type: string}
        state: {type: string, enum: [active, draining, resting]}
        url: {description: "Absent where the node has announced none", type: string}
    SettingList:
      type: object
      required: [node, version, ignored, values, data]
      properties:
        node: {description: "The node that answers", type: string}
        version: {type: integer}
        ignored: {description: "Set, but unknown to this node or out of its bounds", type: array, items: {type: string}}
        values: {type: array, items: {$ref: "#/components/schemas/SettingValue"}}
        data: {type: array, items: {$ref: "#/components/schemas/Setting"}}
    Setting:
      type: object
      required: [name, help, unit, default, least, most, acts_on]
      properties:
        name: {type: string}
        help: {type: string}
        unit: {type: string}
        default: {type: integer}
        least: {type: integer}
        most: {type: integer}
        acts_on: {type: string, enum: [requests, nodes]}
    SettingValue:
      type: object
      required: [name, value]
      properties:
        name: {type: string}
        ledger: {description: "For this ledger only", type: string}
        data_centre: {description: "For this data centre only", type: string}
        node: {description: "For this node only", type: string}
        value: {type: string}
    SettingWish:
      type: object
      additionalProperties: false
      required: [value]
      properties:
        value: {description: "Empty takes the value out", type: string}
        why: {type: string}
        ledger: {description: "For this ledger only", type: string}
        data_centre: {description: "For this data centre only", type: string}
        node: {description: "For this node only", type: string}
        at_once: {description: "Without steps, and unwatched", type: boolean}
        step_seconds: {description: "1 to 86400; default 240", type: integer}
        shares: {description: "Rising percentages of accounts, up to 50; default 1, 10, 50", type: array, items: {type: integer}}
        request: {description: "An id; the same request again has one effect", type: string}
        if_version: {description: "Refused with 412 unless the cluster is at this version", type: integer}
    UndoWish:
      type: object
      additionalProperties: false
      properties:
        why: {type: string}
        request: {description: "An id; the same request again has one effect", type: string}
        if_version: {description: "Refused with 412 unless the cluster is at this version", type: integer}
    SettingChangeList:
      type: object
      required: [node, version, data]
      properties:
        node: {description: "The node that answers", type: string}
        version: {type: integer}
        data: {type: array, items: {$ref: "#/components/schemas/SettingChange"}}
    SettingChange:
      type: object
      required: [version, name, old_value, value, by, why, at, state, verdict, steps, step, step_seconds, decided_at]
      properties:
        version: {type: integer}
        name: {type: string}
        ledger: {description: "For this ledger only", type: string}
        data_centre: {description: "For this data centre only", type: string}
        node: {description: "For this node only", type: string}
        old_value: {type: string}
        value: {type: string}
        by: {description: "The name of the API key", type: string}
        why: {type: string}
        at: {type: string, format: date-time}
        state: {type: string, enum: [under_way, done, taken_back]}
        verdict: {description: "Why it was taken back, or what it waits for", type: string}
        steps: {type: array, items: {type: string}}
        step: {description: "How many steps are in force; 0 while the usual times are measured", type: integer}
        step_seconds: {type: integer}
        decided_at: {type: string, format: date-time}
    AlertList:
      type: object
      required: [node, data]
      properties:
        node: {description: "The node that answers", type: string}
        data: {type: array, items: {$ref: "#/components/schemas/Alert"}}
    Alert:
      type: object
      required: [name, severity, summary, state, metric, value, since]
      properties:
        name: {type: string}
        severity: {type: string, enum: [page, ticket]}
        summary: {type: string}
        state: {type: string, enum: [pending, firing]}
        metric: {type: string}
        value: {type: integer}
        since: {type: string, format: date-time}
    MinuteList:
      type: object
      required: [node, data]
      properties:
        node: {description: "The node that answers", type: string}
        data: {type: array, items: {$ref: "#/components/schemas/Minute"}}
    Minute:
      type: object
      required: [from, payments, over_100_ms, over_1_s, failed, transactions, seconds_without_quorum, lag_entries, disk_free_bytes]
      properties:
        from: {type: string, format: date-time}
        payments: {description: "Requests that move money, without batches", type: integer}
        over_100_ms: {type: integer}
        over_1_s: {type: integer}
        failed: {description: "Answered 5xx, 429 or 202", type: integer}
        transactions: {description: "Those of batches too", type: integer}
        seconds_without_quorum: {type: integer}
        lag_entries: {type: integer}
        disk_free_bytes: {type: integer}
    DoubtList:
      type: object
      required: [node, data]
      properties:
        node: {description: "The node that answers", type: string}
        data: {type: array, items: {$ref: "#/components/schemas/Doubt"}}
    Doubt:
      type: object
      required: [ledger, id, shards]
      properties:
        ledger: {type: string}
        id: {type: string}
        shards: {type: array, items: {type: integer}}
        due_at: {description: "When its request ran out of time", type: string, format: date-time}
    DrillList:
      type: object
      required: [node, data]
      properties:
        node: {description: "The node that answers", type: string}
        data: {type: array, items: {$ref: "#/components/schemas/Drill"}}
    Drill:
      type: object
      required: [passed, summary, by, at]
      properties:
        passed: {type: boolean}
        summary: {type: string}
        by: {type: string}
        at: {type: string, format: date-time}
    DrillReport:
      type: object
      additionalProperties: false
      required: [passed]
      properties:
        passed: {type: boolean}
        summary: {description: "Up to 255 bytes", type: string}
        request: {description: "An id; the same request again has one effect", type: string}
        if_version: {description: "Refused with 412 unless the cluster is at this version", type: integer}
    BackupList:
      type: object
      required: [node, data]
      properties:
        node: {description: "The node that answers", type: string}
        data: {type: array, items: {$ref: "#/components/schemas/Backup"}}
    Backup:
      type: object
      required: [writer, trouble, complete_at, told_at]
      properties:
        writer: {type: string}
        trouble: {type: string}
        complete_at: {description: "All that was confirmed before is in the backup", type: string, format: date-time}
        told_at: {type: string, format: date-time}
    BackupReport:
      type: object
      additionalProperties: false
      required: [age_seconds]
      properties:
        age_seconds: {type: integer}
        trouble: {type: string}
    LevelWish:
      type: object
      required: [level]
      additionalProperties: false
      properties:
        level: {type: integer}
        without: {description: Nodes that are down, and will need the newer release to come back, type: array, items: {type: string}}
        if_version: {type: integer}
        request: {$ref: "#/components/schemas/Id"}
    ShardWish:
      type: object
      additionalProperties: false
      properties:
        pin: {description: The node that is to hold the shard in its data centre, type: string}
        unpin: {description: The node that it is not pinned to any more; empty for all, type: string}
        if_version: {type: integer}
        request: {$ref: "#/components/schemas/Id"}
