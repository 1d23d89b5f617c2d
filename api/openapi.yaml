openapi: 3.1.0
info:
  title: PaxLedger
  version: 0.9.0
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
    * **Unknown stays unknown**: after a lost response, a 202, or a 5xx without `retryable`, only a recorded outcome tells you what happened: 200, 201,
      409 `idempotency_conflict`, or a problem with `recorded`. A 503 with `retryable` speaks only of that attempt. A 404 for a transfer means "not
      yet". To make sure that it never happens, `POST .../cancel`.
    * **Errors** are problem documents (RFC 9457) with a stable `code` and with `retryable`. A 5xx with `"retryable": false` means that the
      outcome is unknown: the request may have taken effect.
    * **Times in the future**: an `at` up to 500 ms ahead of the node's clock is waited for. A later one is a 400, unless the ledger's own time has
      reached it. The same holds for `from` and `until` of an export.
    * **Deadlines**: 5 s, or `Request-Timeout-Ms`; `Prefer: wait=n` bounds the wait before a 202.
    * **Holds**: a transfer with `pending` is held until it is posted, voided or expired; each of these is a transfer too.
    * **Dry runs**: `?dry_run=true` on any write under `/v1/ledgers`, except a batch, returns what would happen and changes nothing.
    * **Consistency**: reads are strong. Answers carry a `Consistency-Token`; a request that carries it is ordered after.
    * **Dates** (`2026-03-31`) are business days of a ledger, which has a time zone and an hour at which its day ends; without them, days of UTC.
    * **Level 5**: refunds in parts, dates, plans, periods, limits on spending, search, typed events and personal data are a 409
      `upgrade_unfinished` until the upgrade of an older cluster is finished. Their members appear in answers only where they are used.
      Keys of the cluster, short tokens, approvals, webhooks and sandboxes need **level 6** in the same way, and `cancel` and `cross_ledger` **level 7**.
    * **Ledgers** that the caller's rights do not name are a 404 `ledger_not_found`, also as `debit_ledger` or `credit_ledger`. Routes without a
      ledger in their path need rights on all ledgers, but for `/v1/ledgers`, `/v1/doors`, and `self`, `tokens` and `keys` of `/v1/access`.
    * **Overload**: 429 `overloaded` says to wait, 503 `door_busy` to use another door, 429 `quota_exceeded` either. Nothing happened. Probes,
      metrics, `/v1/cluster`, `/v1/doors`, keys and the pages of the journal are never shed.
    * **Headers**: every response lists its headers. A request header that is described as "of any request" works on every route.
      `x-http-headers` has the headers of HTTP itself, and `x-limits` the limits.

    The order of checks is fixed: form of the header (400), path (404), method (405), key (401, 403), parameters
    and headers (400), media type (415), size (413), ledger (404), JSON (400), fields (400), then what the books say.
  contact:
    name: The operator of this cluster
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: https://127.0.0.1:7101
    description: A development data centre
security:
  - bearer: []
  - certificate: []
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
  - name: webhooks
    description: Events that are sent to others
  - name: access
    description: Who may call
  - name: approvals
    description: What waits for a second person, and who asked for what
  - name: operations
    description: What operators and auditors read
x-limits:
  id_bytes_max: {value: 64, description: "Of an id; 400"}
  metadata_bytes_max: {value: 4096, description: "Of `metadata`; 400"}
  personal_bytes_max: {value: 2048, description: "Of `personal`; 400"}
  code_characters_max: {value: 64, description: "Of a transfer's `code`; 400"}
  reference_characters_max: {value: 256, description: "Of a transfer's `reference`; 400"}
  reference_bytes_max: {value: 1024, description: The same in UTF-8}
  conditions_per_transfer_max: {value: 16, description: "Bounds in `conditions`; 400"}
  hold_timeout_max_us: {value: 316224000000000, description: "Of a hold, ten years; 400"}
  plan_days_max: {value: 366, description: "From `execute_on` to `retry_until`; 400"}
  transfers_per_transaction_max: {value: 1000, description: "Transfers in one transaction; 400"}
  transaction_bytes_max: {value: 262144, description: Of one transaction}
  batch_items_max: {value: 8192, description: "Items in one batch; 400"}
  searched_members_max: {value: 8, description: "Members of metadata that a ledger is searched by; 400"}
  search_filters_max: {value: 32, description: "In one search, each word of a reference counted; 400"}
  page_items_max: {value: 1000, description: "The most that `limit` may be; 400"}
  page_items_default: {value: 100, description: "Without `limit`"}
  events_page_bytes_max: {value: 1048576, description: A page of events ends with the one that passes it}
  audit_page_bytes_max: {value: 1048576, description: A page of a journal ends with the entry that passes it}
  events_wait_max_us: {value: 30000000, description: "The longest `wait` for events; 400"}
  event_streams_max: {value: 64, description: Streams of events at one thread of a door}
  exports_max: {value: 4, description: Exports at a time at one thread of a door}
  reconciliation_rows_max: {value: 200000, description: Lines on either side of a reconciliation}
  header_bytes_max: {value: 16384, description: "Of a request's line and headers; 431"}
  body_bytes_max: {value: 8388608, description: "Of a request's body; 413"}
  statement_bytes_max: {value: 67108864, description: "Of a bank's statement as a body; 413"}
  json_depth_max: {value: 32, description: "Objects and arrays within each other; 400"}
  json_nodes_max: {value: 2097152, description: Values and names of members in one body}
  field_errors_max: {value: 16, description: "In `errors`; the rest are left out"}
  request_timeout_default_us: {value: 5000000, description: "Without `Request-Timeout-Ms`, unless the setting `request.timeout_ms` says otherwise"}
  request_timeout_min_us: {value: 50000, description: "The least `Request-Timeout-Ms`; 400"}
  request_timeout_max_us: {value: 60000000, description: "The most; 400"}
  connections_max: {value: 16384, description: "At one door, by default; 503"}
  requests_in_flight_max: {value: 2048, description: "Being answered by one door, by default; 429"}
  body_bytes_in_flight_max: {value: 268435456, description: "Of all requests that one door reads or answers; 429"}
x-http-headers:
  request:
    Host: {description: Needed in HTTP/1.1, example: "127.0.0.1:7101"}
    Authorization: {description: "`Bearer` and a key or token; not needed with a client certificate that names a key", example: Bearer KEY}
    Content-Type: {description: "Of a body: JSON in UTF-8, unless the route says otherwise; 415", example: application/json}
    Content-Length: {description: "Of a body, unless it comes in chunks", example: "72"}
    Transfer-Encoding: {description: "Only `chunked`", example: chunked}
    Content-Encoding: {description: "Only `identity`; 415", example: identity}
    Accept: {description: Picks the form where a route has several, example: text/event-stream}
    Accept-Encoding: {description: "Only files of the console are compressed; 406 where this forbids answers that are not", example: gzip}
    Expect: {description: "Only `100-continue`: the head is judged before the body is sent; 417", example: 100-continue}
    Origin: {description: "Of a browser. Only the cluster's own doors are allowed", example: "https://127.0.0.1:7102"}
    Access-Control-Request-Method: {description: "Of a browser's preflight, with `OPTIONS`", example: POST}
  answer:
    Date: {description: Of every answer, example: "Tue, 31 Mar 2026 12:00:00 GMT"}
    Content-Type: {description: "As the route says; of a problem `application/problem+json`", example: application/json}
    Content-Length: {description: Of all but streams, example: "312"}
    Transfer-Encoding: {description: Of exports and streams of events, example: chunked}
    Connection: {description: "`close` where no further request is read", example: close}
    Cache-Control: {description: "Of every answer; only files of the console may be kept", example: no-store}
    Content-Encoding: {description: "Of a file of the console, where `Accept-Encoding` names it", example: gzip}
    X-Content-Type-Options: {description: Of the console and its files, example: nosniff}
    Vary: {description: Where the answer depends on a header, example: Accept}
    Access-Control-Allow-Origin: {description: "The `Origin`, where it is a door of this cluster", example: "https://127.0.0.1:7102"}
    Access-Control-Expose-Headers: {description: "With it, but for a preflight", example: "*"}
    Access-Control-Allow-Headers: {description: Of a preflight that is allowed, example: "Authorization, *"}
    Access-Control-Allow-Methods: {description: Of a preflight that is allowed, example: "GET, HEAD, POST, PUT, PATCH, DELETE"}
    Access-Control-Max-Age: {description: Seconds for which a preflight holds, example: "600"}
x-common-headers: &common-headers
  Request-Id: {$ref: "#/components/headers/Request-Id"}
  Doors-Version: {$ref: "#/components/headers/Doors-Version"}
  Door-Closing: {$ref: "#/components/headers/Door-Closing"}
  Preference-Applied: {$ref: "#/components/headers/Preference-Applied"}
  Admission-Level: {$ref: "#/components/headers/Admission-Level"}
  RateLimit: {$ref: "#/components/headers/RateLimit"}
  RateLimit-Policy: {$ref: "#/components/headers/RateLimit-Policy"}
  Sandbox: {$ref: "#/components/headers/Sandbox"}
  traceparent: {$ref: "#/components/headers/traceparent"}
x-required-headers:
  Location: &required-location
    description: Where to read the outcome
    required: true
    schema: {type: string, pattern: "^/v1/"}
    example: /v1/ledgers/main/transfers/pay-1
paths:
  /v1/ledgers:
    get:
      operationId: listLedgers
      summary: List the ledgers
      description: Needs the scope `ledgers:read`. Those that the caller's rights name; `main` comes first, the others in order of their ids.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The ledgers
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LedgerPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createLedger
      summary: Create a ledger
      description: |
        Needs the scope `ledgers:write`. A ledger is a namespace of accounts and transactions, for ever. Creating it again changes nothing: it is
        a 200 if every field equals what the ledger was created with, and a 409 otherwise. An id that the caller's rights do not name is a 403.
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
                sandbox: {description: "A place to try, with no real money. Its id begins with `sandbox-` and has up to 56 characters. It cannot be `spread`", type: boolean}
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
      description: Needs the scope `ledgers:read`, or any that writes to a ledger, or `access:write`.
      tags: [ledgers]
      responses:
        "200":
          description: The ledger
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ledger"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeLedger
      summary: Set a ledger's time zone, the end of its day, and what it is searched by
      description: |
        Needs the scope `ledgers:write`. What is left out stays. The answer comes when every shard has the change; after a 202 send the same
        again. A new calendar also applies to the past, except for closed days, and to open scheduled transfers and spending windows. Cursors of
        reads by day and of search are then a 410 `cursor_expired`. While the indexes are rebuilt, such reads are a 503 `index_building`.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LedgerChange"}
            example: {time_zone: America/New_York, day_ends: "17:00", search: {metadata: [order], reference: true}}
      responses:
        "200": {$ref: "#/components/responses/Ledger"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts:
    parameters:
      - $ref: "#/components/parameters/ledger"
    post:
      operationId: openAccount
      summary: Open an account
      description: Needs the scope `accounts:open`. The same again is a 200; the same id with other fields a 409.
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
          headers:
            <<: *common-headers
            Staleness-Ms: {$ref: "#/components/headers/Staleness-Ms"}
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
        Needs the scope `accounts:open`. A result each, in the order of the request; one that is refused or malformed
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
                  items:
                    anyOf:
                      - {$ref: "#/components/schemas/NewAccount"}
                      - {$ref: "#/components/schemas/MalformedItem"}
            example: {accounts: [{id: alice, asset: USD/2}, {id: bob, asset: USD/2}]}
      responses:
        "200":
          description: A result for each account
          headers: *common-headers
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
        Needs the scope `accounts:correct`. A merge patch (RFC 7396): what is left out stays, `metadata` is merged member by member,
        and null removes one. The answer comes when the change is in force. `If-Match` with the `ETag` that was read makes it
        conditional: 412 `precondition_failed` where another request changed the account first; without it the change is made of the
        account as it is then. What the account has already is a 200, whatever its version, so the same may always be sent again.

        422 where the books forbid it: `account_not_empty` (to close it: it has a balance, a hold or an open scheduled transfer), `insufficient_funds` or `credit_limit_exceeded` (a limit that
        the account is past). 202 where the outcome was not known within the deadline: read the account, or send the same again.

        Where the ledger asks for four eyes it may be a 409 `approval_needed`: nothing happened yet, and the `Location` names what waits.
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
            <<: *common-headers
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
        Needs the scope `accounts:read`. Lines in the order of `committed_at`, and within one time in the order of execution; from the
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
            <<: *common-headers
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
      description: Needs the scopes `accounts:read` and `transfers:read`. Each page is of a moment of its own. `consistency=local` is served as `snapshot`.
      tags: [accounts]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: *common-headers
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

        The feed includes transactions of other ledgers that move money on this ledger's accounts. Such a transaction has only the transfers that touch
        this ledger, and its `ledger` names the ledger that owns its id. Ids are unique only within a ledger.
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
        - name: cross_ledger
          in: query
          description: >-
            `false` leaves out transactions that other ledgers own. Without it a cursor goes on as it began, and a new feed includes them. Cursors from
            before format level 7 do not
          schema: {type: boolean}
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
          example: AwRtYWluAgEAAwFEUdyP
      responses:
        "200":
          description: A page of events, or the stream of them
          headers:
            <<: *common-headers
            X-Accel-Buffering: {$ref: "#/components/headers/X-Accel-Buffering"}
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
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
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
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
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
          headers: *common-headers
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
        where the day has not ended, `period_closed` where it lies within a closed period. If the day ends within 500 ms, the request waits for that.
        A dry run of a period that can be closed returns 200 with the status `closing`.

        Where the ledger asks for four eyes it may be a 409 `approval_needed`: nothing happened yet, and the `Location` names what waits.
      tags: [periods]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
        - $ref: "#/components/parameters/dry_run"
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
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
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

        The list has booked transfers: payments, holds, captures, voids and refunds, including those that another ledger owns and that touch an account
        of this one. `status=refused` and `scheduled=true` select other collections. Within a collection, adding a filter never adds a result.

        Any of the filters from `metadata.NAME` on, or the status `refused`, `planned`, `executed` or `lapsed`, makes it a search, which needs
        no other filter: newest first. A transaction of several shards is indexed when its shards have finished it, shortly after its response, so it
        may come on an earlier page than newer transfers. A page takes a bounded time, so it may be empty
        though `has_more`; `searched_to` says how far it came.
        `follows`, `subject` and plans are always found; for the rest the ledger's `search` must be set, or a 400 says what to set.
        503 `index_building` while the index is made; 410 `cursor_expired` after the ledger's rules changed.
      tags: [transfers]
      parameters:
        - name: account
          in: query
          description: On either side. An unknown account is a 404
          schema: {$ref: "#/components/schemas/Id"}
        - name: status
          in: query
          schema: {type: string, enum: [pending, posted, voided, expired, refused, planned, executed, lapsed]}
        - name: scheduled
          in: query
          description: Lists scheduled transfers instead of booked ones. The status `planned`, `executed` or `lapsed` implies it
          schema: {type: boolean, default: false}
        - name: code
          in: query
          schema: {type: string, maxLength: 64}
        - name: reference
          in: query
          schema: {type: string, maxLength: 256}
        - $ref: "#/components/parameters/metadata"
        - name: reference_prefix
          in: query
          description: Each of its words begins a word of the reference. Letter case is ignored, and anything but letters and digits separates words
          schema: {type: string, maxLength: 256}
        - {name: amount, in: query, schema: {$ref: "#/components/schemas/Total"}}
        - {name: amount_min, in: query, description: Included, schema: {$ref: "#/components/schemas/Total"}}
        - {name: amount_max, in: query, description: Included, schema: {$ref: "#/components/schemas/Total"}}
        - $ref: "#/components/parameters/on"
        - $ref: "#/components/parameters/from_date"
        - $ref: "#/components/parameters/until_date"
        - name: follows
          in: query
          description: |
            The id of a transfer that this ledger owns. Finds its captures, voids and refunds, and the payment of a scheduled transfer. For a transfer
            that another ledger owns, ask that ledger
          schema: {type: string}
        - $ref: "#/components/parameters/subject"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TransferPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: postTransfer
      summary: Post one transfer
      description: |
        Needs the scope `transfers:post`. 201 posted or pending, 200 the same before under the same id and body, 202 outcome unknown,
        422 refused for good (nothing was booked; a new try needs a new id), 409 the id was used for another request.

        With `pending` the amount is held: it counts as gone from the debit account, and has not reached the credit account, until the
        hold is posted, voided, or expired after `timeout_seconds`. With `amount_mode: up_to` as much is moved as both accounts can
        bear within their limits, and the response's `amount` says how much. If that is nothing, it is `insufficient_funds` or `spending_limit_exceeded`.

        With `execute_on` it is a plan: nothing is held or judged. When that day begins the cluster posts the payment, and where that is
        refused tries again each hour until the day ends, or `retry_until`. A day that is over is a 422 `day_is_over`.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Sandbox-Outcome"
        - $ref: "#/components/parameters/Books-Id"
        - $ref: "#/components/parameters/Request-Id"
        - $ref: "#/components/parameters/traceparent"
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
        Needs the scope `transfers:post`. A result each, in the order of the request; effects in any order, as if sent at
        the same moment. A transfer that depends on another belongs in a later call. Where nothing happened to any of them,
        because the servers were busy or too few data centres were up, the answer is the 429 or 503 that says so. An item that is
        malformed gets the status `invalid`, and never hides the others.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Sandbox-Outcome"
        - $ref: "#/components/parameters/Books-Id"
        - $ref: "#/components/parameters/Request-Id"
        - $ref: "#/components/parameters/traceparent"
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
                  items:
                    anyOf:
                      - {$ref: "#/components/schemas/NewTransfer"}
                      - {$ref: "#/components/schemas/MalformedItem"}
            example: {transfers: [{id: pay-1, debit_account: alice, credit_account: bob, amount: "1050"}]}
      responses:
        "200":
          description: A result for each transfer
          headers:
            <<: *common-headers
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
        transfer that did it. A hold that was captured in part ends as `posted`. A transfer that was reversed stays `posted` and has `reversed_by`.
        A plan is `planned` until it is `executed`, `voided` or `lapsed`.

        A 404 means "not yet": a request that is still on its way may book the transfer later. `cancel` rules that out.

        With `recovery`, `transfers:post` or `transfers:correct` is enough, and is told the outcome alone.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/recovery"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Transfer"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/cancel:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - name: id
        in: path
        required: true
        description: The id of the request whose outcome you do not know
        schema: {$ref: "#/components/schemas/Id"}
    post:
      operationId: cancelTransfer
      summary: Make sure that a transfer with an unknown outcome is never booked
      description: |
        Needs the scope `transfers:post` or `transfers:correct`. **Check the `status` of the response.** `cancelled` means that nothing was booked under
        this id and nothing ever will be: any later request with it is a 409 `idempotency_conflict`. Any other status is the outcome that came first, and
        nothing was changed. To undo a booked transfer, void or refund it. Without `transfers:read` the response has only the outcome.

        202 means that it is not known yet which came first. Send the cancellation again.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, additionalProperties: false, properties: {}}
            example: {}
      responses:
        "200": {$ref: "#/components/responses/Transfer"}
        "202": {$ref: "#/components/responses/InDoubt"}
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
        Needs the scope `transfers:post`. Moves what is held for good and answers with the transfer that did it. Without a body all that
        is held is posted; with an `amount` that much, and the rest is given up, unless `final` is false: then it stays held, and the
        request needs an `id` (or `Idempotency-Key`), so that it is not done twice.

        The same capture again is a 200. Without an `id`, naming the whole held amount is the same as naming none. A hold that was resolved otherwise is a 409 `already_resolved`; what expired is a
        422 `pending_expired`, what never was a hold `not_pending`, more than is held `amount_exceeds_pending`.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Sandbox-Outcome"
        - $ref: "#/components/parameters/Books-Id"
        - $ref: "#/components/parameters/Request-Id"
        - $ref: "#/components/parameters/traceparent"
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
        Needs the scope `transfers:post`. What is held is available again. Voiding again is a 200; a hold that was posted is a 409
        `already_resolved`. It works on frozen accounts.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Sandbox-Outcome"
        - $ref: "#/components/parameters/Books-Id"
        - $ref: "#/components/parameters/Request-Id"
        - $ref: "#/components/parameters/traceparent"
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
        Needs the scope `transfers:correct`. Moves the whole amount from the credit account back to the debit account, by the rules of any
        transfer. Reversing again is a 200 where it is the same request, else a 409 `already_reversed`. Only what is posted can be
        reversed (422 `not_posted`): a hold is voided, and once it is posted, the transfer that posted it is reversed.

        With `amount` a part is refunded, as often as wanted up to what was paid (422 `refund_exceeds_payment`); with `rest`, what is left.
        Both need an `id` (or `Idempotency-Key`), since two equal parts are normal. After a part the whole is a 409 `already_reversed`. A
        refund is not dated before its payment in any of their ledgers (422 `dated_before_payment`). If it names no date and the payment's date lies in
        the future, it gets the payment's date.

        Where the ledger asks for four eyes it may be a 409 `approval_needed`: nothing happened yet, and the `Location` names what waits.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Sandbox-Outcome"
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
        Needs the scope `transfers:post`. The transfers count in their order, and a limit must hold after each. 201 done, 200 done before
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
        - $ref: "#/components/parameters/Sandbox-Outcome"
        - $ref: "#/components/parameters/Books-Id"
        - $ref: "#/components/parameters/Request-Id"
        - $ref: "#/components/parameters/traceparent"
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
        Needs the scope `transfers:read`. Its `status` is `pending` while one of its transfers is. If it posted nothing, it is `expired` when all its
        holds expired, and `voided` otherwise. A 404 means "not yet": `cancel` rules out that it is booked later.
        With `recovery`, `transfers:post` or `transfers:correct` is enough, and is told the outcome alone.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/recovery"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Transaction"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}/cancel:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - name: id
        in: path
        required: true
        description: The id of the request whose outcome you do not know
        schema: {$ref: "#/components/schemas/Id"}
    post:
      operationId: cancelTransaction
      summary: Make sure that a transaction with an unknown outcome is never booked
      description: |
        Needs the scope `transfers:post` or `transfers:correct`. **Check the `status` of the response.** `cancelled` means that nothing was booked under
        this id and nothing ever will be: any later request with it is a 409 `idempotency_conflict`. Any other status is the outcome that came first, and
        nothing was changed. To undo a booked transaction, refund it. Without `transfers:read` the response has only the outcome.

        202 means that it is not known yet which came first. Send the cancellation again.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, additionalProperties: false, properties: {}}
            example: {}
      responses:
        "200": {$ref: "#/components/responses/Transaction"}
        "202": {$ref: "#/components/responses/InDoubt"}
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
        Needs the scope `transfers:correct`, and an `id` (or `Idempotency-Key`). One transaction of refunds, the last transfer first. Those that
        `transfers` does not name go back in full, so one that was refunded in part refuses all.

        Where the ledger asks for four eyes it may be a 409 `approval_needed`: nothing happened yet, and the `Location` names what waits.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Sandbox-Outcome"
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
          headers: *common-headers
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
            <<: *common-headers
            Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
            Location: *required-location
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
          headers: *common-headers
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
          headers: *common-headers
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
            <<: *common-headers
            Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
            Location: *required-location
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
      description: Needs the scope `transfers:write`, or `transfers:post` with `accounts:read`. Each is tried alone, as with `dry_run`; nothing is written.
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
                  items:
                    anyOf:
                      - {$ref: "#/components/schemas/NewTransfer"}
                      - {$ref: "#/components/schemas/MalformedItem"}
            example: {transfers: [{id: pay-1, debit_account: alice, credit_account: bob, amount: "1050"}]}
      responses:
        "200":
          description: A result for each transfer
          headers: *common-headers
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
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: keepImport
      summary: Add to the reports of imports
      description: |
        Needs the scope `transfers:post`. Up to 2 MiB. What is the newest already is not kept twice.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/dry_run"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ImportRecord"}
      responses:
        "200":
          description: It is kept
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/imports/preview:
    parameters:
      - $ref: "#/components/parameters/ledger"
    post:
      operationId: previewImport
      summary: Say what an import of a file would post
      description: |
        Needs the scope `transfers:read`. The body is the file, of any Content-Type: CSV, TSV, XLSX, camt, MT940, OFX or BAI2, up to 8 MiB and
        20,000 rows. It is read as `ledgerctl import` reads it, and its transfers have the same ids. Nothing is written, and the books are not
        asked: docs/files.md says how to go on. A file that cannot be read is a 200 too, with the `status` that says so.
      tags: [operations]
      parameters:
        - {name: name, in: query, description: "Of the file, for messages and rejects", schema: {type: string, maxLength: 255}}
        - {name: mapping, in: query, description: "Lines such as `amount = {Betrag}`; the rest is found from the file", schema: {type: string, maxLength: 8192}}
        - {name: ready, in: query, description: "A ready mapping; `mapping` wins", schema: {type: string, enum: [paypal, revolut, sparkasse, stripe, wise]}}
        - {name: take_doubtful, in: query, description: "Take rows in doubt, and a file whose balances do not fit", schema: {type: boolean, default: false}}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: How the file was read, and what it would post
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ImportPreview"}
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
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: keepImportMark
      summary: Add to the marks of the rows that were imported from one source
      description: |
        Needs the scope `transfers:post`. Up to 2 MiB. What is the newest already is not kept twice.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/dry_run"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MarksRecord"}
      responses:
        "200":
          description: It is kept
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
      requestBody: {content: {application/json: {schema: {description: It has no fields, type: object, additionalProperties: false}}}}
      responses:
        "202":
          description: It will be made
          headers:
            <<: *common-headers
            Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
            Location: *required-location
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
          headers:
            <<: *common-headers
            Report-Signature: {$ref: "#/components/headers/Report-Signature"}
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: "#/components/schemas/AuditJob"}
                  - description: As docs/audit-report.schema.json has it
                    type: object
                    required: [format, verdict]
                    additionalProperties: true
                    properties:
                      format: {description: The name and version of the form}
                      verdict: {type: string, enum: [pass, fail, incomplete]}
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DiskTrust"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/nodes/{id}/accept-clock:
    post:
      operationId: acceptClock
      summary: Make a node follow the clock of its machine
      description: |
        A node does not follow a forward step of its clock above 500 ms unless another node confirms the new time. Use this request if the new
        time is right and no node can confirm it. **The ledger's time cannot be set back afterwards**: holds expire and scheduled transfers are
        paid up to the new time. Send it to the node itself; any other node returns a 409. Nodes whose clocks show the same time then follow
        too. Needs the scope `cluster:write`.
      tags: [operations]
      parameters: [{$ref: "#/components/parameters/NodeName"}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
      responses:
        "200":
          description: The node follows its clock
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AcceptedClock"}
              example: {node: dc1, moved_us: 3600000000, time: "2026-03-31T10:00:00.000000Z"}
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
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
          headers: *common-headers
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/self:
    get:
      operationId: readSelf
      summary: Who the caller is, and what it may do
      description: Needs the scope `doors:read`, which every caller has.
      tags: [access]
      responses:
        "200":
          description: The caller
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Caller"}
              example: {name: shop-1, person: shop-1, source: key, proof: secret, scopes: ["doors:read", "transfers:post"], ledgers: ["shop-*"], expires_at: null, rate: null, burst: null}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/tokens:
    post:
      operationId: makeShortToken
      summary: Swap a key or JWT for a token of some minutes
      description: |
        Needs the scope `doors:read`, which every caller has. Every data centre takes the token. It ends with what it was made from, and can make neither tokens nor keys (403).
        409 `no_door_key` where the node has no door key.
      tags: [access]
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ShortTokenWish"}
            example: {seconds: 300, scopes: [reader]}
      responses:
        "201":
          description: "The token; it comes with `Cache-Control: no-store`"
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ShortToken"}
              example: {access_token: pxl_short_example.example, token_type: Bearer, expires_in: 300, expires_at: "2026-01-31T12:05:00.000000Z", scopes: ["accounts:read", "doors:read"], ledgers: ["*"]}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/keys:
    get:
      operationId: listKeys
      summary: List the cluster's keys
      description: Needs the scope `access:write`. By name, revoked ones too; those whose ledgers the caller's include. Keys in a node's file are not listed.
      tags: [access]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The keys
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeyPage"}
              example: {data: [], has_more: false, next_cursor: null}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: makeKey
      summary: Make a key
      description: |
        Needs the scope `access:write`, and all that the key is to have; to name a certificate, all ledgers (403). The secret is made by the client, which sends its SHA-256 alone.
        Every door takes it within 2 s. The same again is a 200. A name or a proof that another key has, or had when it was revoked, is a 409
        `idempotency_conflict`; more than 4,096 keys that have not ended are a 409 `limit_reached`.
        Where a ledger of the key asks for four eyes it may be a 409 `approval_needed`.
      tags: [access]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewKey"}
            example: {name: shop-1, scopes: [payer], ledgers: ["shop-*"], sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}
      responses:
        "200": {$ref: "#/components/responses/Key"}
        "201": {$ref: "#/components/responses/Key"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/keys/{id}:
    parameters:
      - $ref: "#/components/parameters/keyName"
    get:
      operationId: readKey
      summary: Read a key
      description: Needs the scope `access:write`. 404 `key_not_found` also for a key of ledgers that the caller's do not include.
      tags: [access]
      responses:
        "200": {$ref: "#/components/responses/Key"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: revokeKey
      summary: Revoke a key, for ever
      description: Needs the scope `access:write`. No door takes it, or a token made from it, 2 s later; one that is cut off, 10 s later. It may be repeated.
      tags: [access]
      responses:
        "200": {$ref: "#/components/responses/Key"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/keys/{id}/rotate:
    parameters:
      - $ref: "#/components/parameters/keyName"
    post:
      operationId: rotateKey
      summary: Give a key a new secret or certificate
      description: |
        Needs the scope `access:write`, and all that the key has (403). The proof before holds for `overlap_seconds` more; one before that ends at once.
        With the proof that it has already, only the ends change, as far as they are given. A key that is revoked is a 404 `key_not_found`.
        Where a ledger of the key asks for four eyes it may be a 409 `approval_needed`.
      tags: [access]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/KeyRotation"}
            example: {sha256: 60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752, overlap_seconds: 3600}
      responses:
        "200": {$ref: "#/components/responses/Key"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/refused-tokens:
    get:
      operationId: listRefusedTokens
      summary: List the JWTs that are refused
      description: Needs the scope `access:write` on all ledgers.
      tags: [access]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The refusals that are in force
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RefusedTokensPage"}
              example: {data: [], has_more: false, next_cursor: null}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: refuseTokens
      summary: Refuse the JWTs of a subject or a client, or one of them
      description: |
        Needs the scope `access:write` on all ledgers. It holds as soon as a revocation does. The same claim again sets another `until`;
        a time in the past lifts the refusal. More than 4,096 in force are a 409 `limit_reached`.
      tags: [access]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RefusedTokens"}
            example: {issuer: "https://id.example.com", claim: sub, value: alice, until: null}
      responses:
        "200":
          description: The refusal
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RefusedTokens"}
              example: {issuer: "https://id.example.com", claim: sub, value: alice, until: null}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: listWebhooks
      summary: List the webhooks of a ledger
      description: Needs the scope `webhooks:write`. Those that have ended too; in no order that means anything.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: A page
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WebhookPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createWebhook
      summary: Have events sent to a URL
      description: |
        Needs the scope `webhooks:write`, and `events:read` besides. All that is committed after the answer is sent: at least once, in order for
        each account. The answer shows the `secret`, which is stored nowhere. The same again is a 200, for ten minutes with the secret; other
        fields under the id are a 409 `idempotency_conflict`, unless that webhook has ended. 409 `no_door_key` where the node has none, 409
        `limit_reached` above 16 webhooks of a ledger, 256 of the cluster, or 1,000 ids that were ever used.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/dry_run"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewWebhook"}
            example: {id: shop, url: "https://hooks.example.com/ledger", types: [payment, refund], unordered: [fees]}
      responses:
        "201": {$ref: "#/components/responses/Webhook"}
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks/{id}:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/webhook"
    get:
      operationId: readWebhook
      summary: Read a webhook, and how far it has come
      description: Needs the scope `webhooks:write`. `delivery` is as its sender stored it, up to some seconds ago.
      tags: [webhooks]
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeWebhook
      summary: Change, pause or resume a webhook
      description: |
        Needs the scope `webhooks:write`, and `events:read` besides. What waits for another try is tried at once. One that is paused loses
        nothing. 412 `precondition_failed` where it has ended.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/dry_run"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WebhookChange"}
            example: {status: paused}
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: endWebhook
      summary: End a webhook
      description: Needs the scope `webhooks:write`. What it has not sent is not sent. Its id may be used again.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/dry_run"
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks/{id}/rotate:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/webhook"
    post:
      operationId: rotateWebhookSecret
      summary: Give a webhook a new secret
      description: |
        Needs the scope `webhooks:write`, and `events:read` besides. The answer shows the new `secret`; messages are signed with the one before it
        too, for `overlap_seconds`. With the `Idempotency-Key` of the last rotation nothing is done, and for ten minutes its secret is shown again.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                overlap_seconds: {type: integer, minimum: 0, maximum: 604800, description: "Left out, 86400"}
            example: {overlap_seconds: 3600}
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks/{id}/replay:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/webhook"
    post:
      operationId: replayWebhook
      summary: Send events again
      description: |
        Needs the scope `webhooks:write`, and `events:read` besides. Either `from`: all events of that time and later are sent again, in their
        order, before new ones. Or `dead_letters`: each is tried once more. 410 `cursor_expired` where the events are no longer kept; its detail
        says from when they are.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/dry_run"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                from: {type: string, format: date-time}
                dead_letters: {description: "Their `id`s", type: array, minItems: 1, maxItems: 100, items: {type: string}}
            example: {from: "2026-03-31T10:00:00Z"}
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks/{id}/dead-letters:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/webhook"
    get:
      operationId: listDeadLetters
      summary: List the events that a webhook has given up
      description: Needs the scope `webhooks:write`, and `events:read` besides. Oldest first; those that were received later stay in the list.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: A page
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeadLetterPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/four-eyes:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: getFourEyes
      summary: What waits for a second person in this ledger
      description: Needs the scope `ledgers:read`.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/FourEyes"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setFourEyes
      summary: Say what waits for a second person
      description: |
        Needs the scope `ledgers:write`. Replaces the rules; `{}` lifts them. Once there are any, a change waits itself (409 `approval_needed`).
        202: it is not known whether they were changed; send the same again.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/FourEyesWish"}
            example: {amounts: {USD/2: "100000"}, periods: true}
      responses:
        "200": {$ref: "#/components/responses/FourEyes"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/approvals:
    parameters:
      - $ref: "#/components/parameters/ledger"
    get:
      operationId: listApprovals
      summary: List what waits or has waited for a second person, newest first
      description: Needs the scope `approvals:write`. With `status` a page may be short though there is more. Items have no `request`.
      tags: [approvals]
      parameters:
        - {name: status, in: query, description: Only these, schema: {$ref: "#/components/schemas/ApprovalStatus"}}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ApprovalPage"}
              example: {data: [], has_more: false, next_cursor: null}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/approvals/{id}:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/approval"
    get:
      operationId: getApproval
      summary: Read an approval, with the request that waits
      description: Needs the scope `approvals:write`.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Approval"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/approvals/{id}/approve:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/approval"
    post:
      operationId: approve
      summary: Approve a request, which is then carried out once
      description: |
        Needs the scope `approvals:write` for every ledger whose rules make the request wait. 200: it is `done`, or `failed` since the books
        refused it. 202: not finished yet, or not known to be approved; send the same again. 403: it is the caller's own request, or who asked
        has lost rights since. 409 `approval_decided`: somebody else decided it, or it has expired. 412: it has another digest.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [digest]
              additionalProperties: false
              properties:
                digest: {description: Of the approval as it was shown, $ref: "#/components/schemas/Hash"}
                remark: {description: Up to 255 bytes, type: [string, "null"], maxLength: 255}
            example: {digest: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}
      responses:
        "200": {$ref: "#/components/responses/Approval"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/approvals/{id}/decline:
    parameters:
      - $ref: "#/components/parameters/ledger"
      - $ref: "#/components/parameters/approval"
    post:
      operationId: decline
      summary: Decline a request that waits
      description: Needs the scope `approvals:write`. Who asked may decline too. 202 and 409 as of `approve`.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                digest: {$ref: "#/components/schemas/Hash"}
                remark: {description: Up to 255 bytes; who asked reads it, type: [string, "null"], maxLength: 255}
            example: {remark: the customer was refunded by cheque}
      responses:
        "200": {$ref: "#/components/responses/Approval"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/journal:
    get:
      operationId: listAccessJournal
      summary: Who asked for what, and who was refused, newest first
      description: Needs the scope `audit:read` for all ledgers. A note says that a request was taken in, not how it ended.
      tags: [approvals]
      parameters:
        - {name: caller, in: query, description: "The name of a key, or `{issuer}/{sub}`", schema: {type: string}}
        - {name: from, in: query, description: Noted at this time or later, schema: {type: string, format: date-time}}
        - {name: until, in: query, description: Noted at this time or before, schema: {type: string, format: date-time}}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AccessNotePage"}
              example:
                data:
                  - {id: 019b5a3e-7c00-7000-8000-5f1d2c3b4a59, noted_at: "2026-03-31T12:00:00.004000Z", kind: request, at: "2026-03-31T12:00:00.000000Z",
                     node: dc1, caller: support, person: ada, method: POST, route: "/v1/ledgers/{ledger}/transfers/{id}/reverse", ledger: main,
                     target: pay-1, request_id: 5f1d2c3b4a596877, body_sha256: 44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a}
                has_more: false
                next_cursor: null
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/empty:
    parameters:
      - $ref: "#/components/parameters/ledger"
    post:
      operationId: emptySandbox
      summary: Give a sandbox fresh books under the same name
      description: |
        Needs the scope `ledgers:write`. From the answer on every data centre shows no account and no transfer, ids may be used again, and old
        cursors are a 410. With `generation` it may be sent again: where that one is over already, the answer has `Idempotent-Replayed`; one that
        is yet to come is a 412. A ledger that is no sandbox is a 409 `not_a_sandbox`.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                generation: {type: integer, minimum: 1, description: "The one that is to end, as the ledger's document has it"}
            example: {generation: 1}
      responses:
        "200":
          description: The ledger, with its new generation
          headers:
            <<: *common-headers
            Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ledger"}
              example: {id: sandbox-shop, metadata: {}, placement: together, shards: 12, sandbox: true, generation: 2, created_at: "2026-12-24T10:00:00.000000Z"}
        "202":
          description: It may have been emptied. Send the same again, or read the ledger
          headers:
            <<: *common-headers
            Location: *required-location
          content:
            application/json:
              schema:
                type: object
                required: [id, status]
                properties:
                  id: {$ref: "#/components/schemas/Id"}
                  status: {type: string, enum: [in_doubt]}
              example: {id: sandbox-shop, status: in_doubt}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /livez:
    get:
      operationId: live
      summary: Whether the process answers
      description: For a supervisor that restarts it.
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
      description: For a load balancer. A 503 says why not.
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
          headers: *common-headers
          content:
            text/plain:
              schema: {type: string}
        4XX: {$ref: "#/components/responses/Problem"}
  /openapi.json:
    get:
      operationId: contract
      summary: This document
      description: The contract as JSON, for generators and proxies.
      tags: [operations]
      security: []
      responses:
        "200":
          description: OpenAPI 3.1
          headers: *common-headers
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
        4XX: {$ref: "#/components/responses/Problem"}
  /docs:
    get:
      operationId: reference
      summary: This document, for people
      description: One page that loads nothing else and runs no script.
      tags: [operations]
      security: []
      responses:
        "200":
          description: The page
          headers:
            <<: *common-headers
            Content-Security-Policy: {$ref: "#/components/headers/Content-Security-Policy"}
          content:
            text/html:
              schema: {type: string}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /:
    get:
      operationId: frontPage
      summary: What this is, or the console
      description: The console where `Accept` names `text/html`. To all others a text that names the data centre, and where to read on.
      tags: [operations]
      security: []
      responses:
        "200":
          description: A page of text, or the console
          headers:
            <<: *common-headers
            Content-Security-Policy: {$ref: "#/components/headers/Content-Security-Policy"}
          content:
            text/plain:
              schema: {type: string}
            text/html:
              schema: {type: string}
        4XX: {$ref: "#/components/responses/Problem"}
  /assets/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: The name of the file, as the console's page has it
        schema: {type: string}
    get:
      operationId: consoleAsset
      summary: A file of the console
      description: Its name changes with its bytes, so it may be kept for ever. Packed where `Accept-Encoding` names `gzip`.
      tags: [operations]
      security: []
      responses:
        "200":
          description: The file
          headers: *common-headers
          content:
            text/javascript: {schema: {type: string}}
            text/css: {schema: {type: string}}
            image/svg+xml: {schema: {type: string}}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
webhooks:
  events:
    post:
      operationId: receiveEvents
      summary: What a webhook sends
      description: Signed as Standard Webhooks 1.0 says. A message may come twice, and an event in two messages.
      tags: [webhooks]
      security: []
      parameters:
        - {name: webhook-id, in: header, required: true, description: "The same for the same events", schema: {type: string}, example: msg_6f1c0e5a9b3d47e2a8c4f0b1d2e3a4b5}
        - {name: webhook-timestamp, in: header, required: true, description: "Of this attempt, in Unix seconds", schema: {type: integer}, example: 1774951200}
        - {name: webhook-signature, in: header, required: true, description: "`v1,` and the HMAC-SHA256 of `id.timestamp.body` in base64; two with a space between them after a rotation", schema: {type: string}, example: "v1,K5oZfzN95Z9UVu1EsfQmfVNQhnkZ2pj9o9NDN/H/pI4="}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WebhookMessage"}
      responses:
        2XX: {description: Received}
        "410": {description: Ends the webhook}
        4XX: {description: "This event is refused, and tried again for three days. 408 and 429 count as 5XX"}
        5XX: {description: "The receiver is away: the whole webhook waits, for `Retry-After` where that is said, and probes"}
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: |
        An API key; a short token of `/v1/access/tokens`; or a JWT access token of an issuer that the nodes know (RFC 9068: ES256, EdDSA or RS256, at
        most 8 KiB; docs/tokens.md).

        Scopes: `ledgers:read`, `ledgers:write`, `accounts:read`, `accounts:open`, `accounts:correct` (both in `accounts:write`),
        `transfers:read`, `transfers:post`, `transfers:correct` (both in `transfers:write`), `events:read`, `audit:read`, `audit:run`,
        `cluster:read`, `cluster:write`, `metrics:read`, `periods:close`, `personal:read`, `personal:forget`, `approvals:write`, `access:write`,
        `webhooks:write`. Every caller has `doors:read`. Roles bundle them: `reader`, `payer`, `opener`, `corrector`, `auditor`, `operator`,
        `admin` (docs/access.md). A door that cannot tell whether a credential still holds answers 503 `access_not_confirmed`.
    certificate:
      type: mutualTLS
      description: |
        A client certificate whose SHA-256, or whose name under the client CA, is the proof of a key. A JWT with `cnf` holds only with the
        certificate that it names (RFC 8705).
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
        meanwhile may change it. It does not say whether the request will need an approval. For single requests; `true` on a batch is a 400.
      schema: {type: boolean, default: false}
    consistency:
      name: consistency
      in: query
      description: |
        `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a busy one. `snapshot` also shows every
        transfer that was acknowledged before the read began, and never delays a payment: use it for polling. `local` reads the replica in this data
        centre, which may be behind. A read by business day (`on`, `from_date`, `until_date`) is always a snapshot, and needs a majority
      schema: {type: string, enum: [strong, snapshot, local], default: strong}
    recovery:
      name: recovery
      in: query
      description: The token in the Location of a 202; with it, reading also brings the transaction to its outcome
      schema: {type: string}
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: The id, where the body has none; where it has one, the same. Not of a batch
      schema: {$ref: "#/components/schemas/Id"}
      example: pay-1
    Consistency-Token:
      name: Consistency-Token
      in: header
      description: |
        Of an earlier response; this request is ordered after it. The token of a shard whose time is ahead of the wall clock makes a read strong,
        and does not raise the commit time of a write.
      schema: {type: string}
      example: t10006637de8f5f1786c2d2aa2
    If-Match:
      name: If-Match
      in: header
      description: The `ETag` that the account must still have
      schema: {type: string}
      example: '"7"'
    Request-Timeout-Ms:
      name: Request-Timeout-Ms
      in: header
      description: How long the server may work on it; then a write is a 202, and a read a 503
      schema: {type: integer, minimum: 50, maximum: 60000, default: 5000}
      example: 2000
    Prefer:
      name: Prefer
      in: header
      description: "`wait=n` bounds the wait before a 202, by 0 to 60 seconds (RFC 7240)"
      schema: {type: string}
      example: wait=2
    keyName: {name: id, in: path, required: true, description: The key's name, schema: {$ref: "#/components/schemas/Id"}}
    webhook: {name: id, in: path, required: true, description: The id of a webhook, schema: {$ref: "#/components/schemas/Id"}, example: shop}
    Sandbox-Outcome:
      name: Sandbox-Outcome
      in: header
      description: |
        Of any request to a ledger. What a sandbox is to answer; to any other ledger the request is a 400 and does nothing. `unavailable` (503) and `overloaded` (429) do nothing.
        `late` or `late=MILLISECONDS` (2,000; up to 30,000) does it at once and answers late. `refused=CODE` records that refusal under the id.
        `in_doubt`, `in_doubt_refused=CODE` and `in_doubt_aborted` are a 202 whose Location then tells that it was done, refused, or never done.
        The last four are for new transfers, transactions and batches; `in_doubt` also for a post, void or reversal.
      schema: {type: string, pattern: "^(unavailable|overloaded|late(=[0-9]{1,5})?|(in_doubt_)?refused=[a-z_]+|in_doubt(_aborted)?)$"}
      example: refused=insufficient_funds
    approval: {name: id, in: path, required: true, description: The id of an approval, schema: {$ref: "#/components/schemas/Id"}}
    Books-Id:
      name: Books-Id
      in: header
      description: Of any request. The `books` of `/v1/doors`; a cluster with other books answers 503 and books nothing
      schema: {type: string}
      example: e0d3a7ae73fbc2fe56c979f5f243bc76
    Request-Id:
      name: Request-Id
      in: header
      description: Of any request. Sent back and logged where it has the form of an id; else one is made
      schema: {type: string}
      example: checkout-77
    traceparent:
      name: traceparent
      in: header
      description: Of any request. W3C Trace Context; one that is malformed is ignored
      schema: {type: string}
      example: 00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01
  headers:
    Request-Id:
      description: Of any answer. The request's own, or one made for it; it stands in the nodes' logs
      required: true
      schema: {type: string}
      example: 5f1d2c3b4a596877
    Consistency-Token:
      description: The time of the answer, opaque
      schema: {type: string}
      example: t10006637de8f5f1786c2d2aa2
    Idempotent-Replayed:
      description: |
        `true`: another request with the same id and body has this outcome. Where a node is lost in the moment of both, it may be
        missing, or be said of the first.
      schema: {type: boolean}
      example: true
    Location:
      description: Where to read the resource; after a 202, where its outcome will be; of `approval_needed`, the approval
      schema: {type: string}
      example: /v1/ledgers/main/transfers/pay-1
    ETag:
      description: Changes with the account's settings, not with postings
      schema: {type: string}
      example: '"7"'
    Staleness-Ms:
      description: How old a local read may be
      schema: {type: integer, minimum: 0}
      example: 40
    Preference-Applied:
      description: "Of any response. The `wait` of the `Prefer` header, if the server applied it"
      schema: {type: string, pattern: "^wait=[0-9]+$"}
      example: wait=2
    Admission-Level:
      description: |
        Of any answer, while the node sheds load: `CLASS.LOT;ttl=SECONDS`. For so long it refuses, of this caller, requests of a higher class,
        and of this class those with a higher lot. Classes: 0 post, void, the Location of a 202; 1 a payment; 2 one account, balance or transfer, events;
        3 batches, lists, statements; 4 exports, audits, reports. The lot is XXH64 (seed 0) modulo 128 of the `Idempotency-Key`; else of the
        id in the path; else of a body of up to 64 KiB. With `;door` only this door is full, and another may take the request.
      schema: {type: string, pattern: "^[0-4]\\.[0-9]{1,3};ttl=[0-9]+(;door)?$"}
      example: 1.42;ttl=2
    RateLimit-Policy:
      description: |
        Of any answer, where the key or the ledger has a quota: `q` items in `w` seconds at this door, which has its share of the cluster's rate
        (draft-ietf-httpapi-ratelimit-headers). A batch counts its items.
      schema: {type: string}
      example: '"key";q=100;w=3, "ledger";q=5000;w=3'
    RateLimit:
      description: "Of any answer with a policy. Of each: `r` items are left at this door; in `t` seconds all are back or, where none is left, the next one"
      schema: {type: string}
      example: '"key";r=12;t=1, "ledger";r=1650;t=1'
    Retry-After:
      description: Seconds. Of shed requests and of quotas 1 to 3, so that clients do not return together, or as long as the quota needs
      schema: {type: integer}
      example: 2
    Sandbox:
      description: Of any answer of a sandbox. This is no real money
      schema: {type: string, enum: ["true"]}
      example: "true"
    traceparent:
      description: |
        Of any answer. W3C Trace Context. Where the node has a collector: the request's own span, in the caller's trace or a new one. Else what the request had.
      schema: {type: string, pattern: "^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$"}
      example: 00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01
    Doors-Version:
      description: Of any answer. Read `/v1/doors` again when it has grown
      schema: {type: integer}
      example: 7
    Door-Closing:
      description: Of any answer, while the node is about to stop. Use another door from now on
      schema: {type: boolean}
      example: true
    WWW-Authenticate:
      description: Of a 401, and of a 403 with the scope that is missing (RFC 6750)
      schema: {type: string}
      example: 'Bearer error="insufficient_scope", scope="transfers:post"'
    Allow:
      description: Of a 405, and of the answer to `OPTIONS`, the methods of the path
      schema: {type: string}
      example: GET, HEAD, POST
    Accept:
      description: Of a 415, the media type that would be read
      schema: {type: string}
      example: application/json
    Accept-Patch:
      description: Of a 415 to the change of an account, the media types that would be read
      schema: {type: string}
      example: application/merge-patch+json, application/json
    Accept-Encoding:
      description: Of a 415 to a body that is compressed
      schema: {type: string}
      example: identity
    X-Accel-Buffering:
      description: Of a stream; asks a proxy to pass each event on at once
      schema: {type: string}
      example: "no"
    Report-Signature:
      description: Of a report, where its data centre has a key. Ed25519 in hexadecimal (docs/proofs.md)
      schema: {type: string}
      example: 5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f
    Content-Security-Policy:
      description: What the page may use. The reference, its own style; the console, its own files and the cluster's doors
      schema: {type: string}
      example: "default-src 'none'; style-src 'sha256-…'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
  responses:
    Ledger:
      description: The ledger
      headers:
        <<: *common-headers
        Location: {$ref: "#/components/headers/Location"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Ledger"}
    Period:
      description: The period
      headers:
        <<: *common-headers
        Location: {$ref: "#/components/headers/Location"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Period"}
    SubjectKey:
      description: How the key stands
      headers:
        <<: *common-headers
        Location: {$ref: "#/components/headers/Location"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/SubjectKey"}
    ClusterChange:
      description: It is so, now or already
      headers: *common-headers
      content:
        application/json:
          schema: {$ref: "#/components/schemas/ClusterChange"}
    AuditPage:
      description: "Bytes as `docs/formats.md#audit-pages` has them"
      headers: *common-headers
      content:
        application/octet-stream:
          schema: {type: string, format: binary}
    Problem:
      description: What went wrong (RFC 9457)
      headers:
        <<: *common-headers
        Retry-After: {$ref: "#/components/headers/Retry-After"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
        Location: {$ref: "#/components/headers/Location"}
        Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
        WWW-Authenticate: {$ref: "#/components/headers/WWW-Authenticate"}
        Allow: {$ref: "#/components/headers/Allow"}
        Accept: {$ref: "#/components/headers/Accept"}
        Accept-Patch: {$ref: "#/components/headers/Accept-Patch"}
        Accept-Encoding: {$ref: "#/components/headers/Accept-Encoding"}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          examples:
            malformed_request:
              description: "It is no HTTP or no JSON. Also with the statuses 406 and 417, for `Accept-Encoding` and `Expect`"
              value: {type: "urn:paxledger:problem:malformed_request", title: The request cannot be read, status: 400,
                      detail: The request cannot be read, instance: /v1/ledgers/main/transfers, code: malformed_request, retryable: false, errors: []}
            invalid_field:
              description: "`errors` says which field, parameter or header, and why"
              value: {type: "urn:paxledger:problem:invalid_field", title: A field has a wrong value, status: 400,
                      detail: A field has a wrong value, instance: /v1/ledgers/main/transfers, code: invalid_field, retryable: false, errors: [{pointer: /amount, code: invalid_field, reason: must be a positive whole number of minor units}]}
            unknown_field:
              description: "`errors` names it; nothing is ignored"
              value: {type: "urn:paxledger:problem:unknown_field", title: A field is not known, status: 400,
                      detail: A field is not known, instance: /v1/ledgers/main/transfers, code: unknown_field, retryable: false, errors: [{pointer: /timeout, code: unknown_field, reason: is not a field of this request}]}
            unauthenticated:
              description: "No credential, or one that is unknown, expired or revoked"
              value: {type: "urn:paxledger:problem:unauthenticated", title: No valid API key, status: 401,
                      detail: No valid API key, instance: /v1/ledgers/main/transfers, code: unauthenticated, retryable: false, errors: []}
            forbidden:
              description: "A scope is missing, or rights on all ledgers"
              value: {type: "urn:paxledger:problem:forbidden", title: The API key does not allow this, status: 403,
                      detail: The API key does not allow this, instance: /v1/ledgers/main/transfers, code: forbidden, retryable: false, errors: []}
            account_not_found:
              description: "The path names an account that the ledger has not"
              value: {type: "urn:paxledger:problem:account_not_found", title: No such account, status: 404,
                      detail: No such account, instance: /v1/ledgers/main/accounts/carol, code: account_not_found, retryable: false, errors: []}
            transfer_not_found:
              description: "Nothing is recorded under the id so far"
              value: {type: "urn:paxledger:problem:transfer_not_found", title: No such transfer, status: 404,
                      detail: No such transfer, instance: /v1/ledgers/main/transfers/pay-9, code: transfer_not_found, retryable: false, errors: []}
            ledger_not_found:
              description: "There is none, or the caller's rights do not name it"
              value: {type: "urn:paxledger:problem:ledger_not_found", title: No such ledger, status: 404,
                      detail: No such ledger, instance: /v1/ledgers/shop, code: ledger_not_found, retryable: false, errors: []}
            not_found:
              description: "No such path, job, report or node"
              value: {type: "urn:paxledger:problem:not_found", title: No such resource, status: 404,
                      detail: No such resource, instance: /v1/nowhere, code: not_found, retryable: false, errors: []}
            method_not_allowed:
              description: "`Allow` names the methods"
              value: {type: "urn:paxledger:problem:method_not_allowed", title: The path does not support this method, status: 405,
                      detail: The path does not support this method, instance: /v1/doors, code: method_not_allowed, retryable: false, errors: []}
            request_timeout:
              description: "Its head or body did not come in time; send it again"
              value: {type: "urn:paxledger:problem:request_timeout", title: The request arrived too slowly, status: 408,
                      detail: The request arrived too slowly, instance: /v1/ledgers/main/transfers, code: request_timeout, retryable: true, errors: []}
            account_exists_with_other_fields:
              description: "Read it, or choose another id"
              value: {type: "urn:paxledger:problem:account_exists_with_other_fields", title: An account with this id exists with other settings, status: 409,
                      detail: An account with this id exists with other settings, instance: /v1/ledgers/main/accounts, code: account_exists_with_other_fields, retryable: false, errors: []}
            idempotency_conflict:
              description: "An id never takes another body; another payment needs another id"
              value: {type: "urn:paxledger:problem:idempotency_conflict", title: The id was used before for another request; this one changed nothing, status: 409,
                      detail: The id was used before for another request; this one changed nothing, instance: /v1/ledgers/main/transfers, code: idempotency_conflict, retryable: false, errors: []}
            cluster_change_refused:
              description: "`detail` says what stands against it"
              value: {type: "urn:paxledger:problem:cluster_change_refused", title: The cluster cannot be changed in this way, status: 409,
                      detail: The cluster cannot be changed in this way, instance: /v1/cluster/level, code: cluster_change_refused, retryable: false, errors: []}
            cursor_expired:
              description: "What it points to is no longer kept, or the sandbox was emptied; begin again without it"
              value: {type: "urn:paxledger:problem:cursor_expired", title: The cursor is too old, status: 410,
                      detail: The cursor is too old, instance: /v1/ledgers/main/events, code: cursor_expired, retryable: false, errors: []}
            books_restored:
              description: "What came after `next_cursor` is not in the books any more; go on there"
              value: {type: "urn:paxledger:problem:books_restored", title: "The books were restored from a backup, and the cursor lies behind them", status: 410,
                      detail: "The books were restored from a backup, and the cursor lies behind them", instance: /v1/ledgers/main/events, code: books_restored, retryable: false, errors: []}
            precondition_failed:
              description: "`If-Match`, `if_version` or a digest does not fit, or a webhook has ended; read it again"
              value: {type: "urn:paxledger:problem:precondition_failed", title: The resource has changed, status: 412,
                      detail: The resource has changed, instance: /v1/ledgers/main/accounts/alice, code: precondition_failed, retryable: false, errors: []}
            body_too_large:
              description: "Send less at once; see `x-limits`"
              value: {type: "urn:paxledger:problem:body_too_large", title: The body is too large, status: 413,
                      detail: The body is too large, instance: /v1/ledgers/main/transfers/batch, code: body_too_large, retryable: false, errors: []}
            unsupported_media_type:
              description: "`Accept`, `Accept-Patch` or `Accept-Encoding` says what would be read"
              value: {type: "urn:paxledger:problem:unsupported_media_type", title: The body must be application/json, status: 415,
                      detail: The body must be application/json, instance: /v1/ledgers/main/transfers, code: unsupported_media_type, retryable: false, errors: []}
            overloaded:
              description: "Wait for `Retry-After`, and send the same. With the status 503 where the door has no room for another connection"
              value: {type: "urn:paxledger:problem:overloaded", title: Too many requests at once, status: 429,
                      detail: Too many requests at once, instance: /v1/ledgers/main/transfers, code: overloaded, retryable: true, errors: []}
            header_too_large:
              description: "See `x-limits`"
              value: {type: "urn:paxledger:problem:header_too_large", title: The header is too large, status: 431,
                      detail: The header is too large, instance: /v1/ledgers/main/transfers, code: header_too_large, retryable: false, errors: []}
            internal:
              description: "Whether a write was booked is unknown: send the same again under its id"
              value: {type: "urn:paxledger:problem:internal", title: A fault of the server, status: 500,
                      detail: A fault of the server, instance: /v1/ledgers/main/transfers, code: internal, retryable: false, errors: []}
            contended:
              description: "Nothing happened; send the same again"
              value: {type: "urn:paxledger:problem:contended", title: Too many requests for the same accounts at once, status: 503,
                      detail: Too many requests for the same accounts at once, instance: /v1/ledgers/main/transfers, code: contended, retryable: true, errors: []}
            unavailable:
              description: "This door reaches no majority, stops, or has other books; send the same to another"
              value: {type: "urn:paxledger:problem:unavailable", title: Not available at the moment, status: 503,
                      detail: Not available at the moment, instance: /v1/ledgers/main/transfers, code: unavailable, retryable: true, errors: []}
            upgrade_unfinished:
              description: "It needs a level that the cluster has not yet"
              value: {type: "urn:paxledger:problem:upgrade_unfinished", title: The cluster's upgrade is not finished, status: 409,
                      detail: The cluster's upgrade is not finished, instance: /v1/ledgers/main/webhooks, code: upgrade_unfinished, retryable: false, errors: []}
            index_building:
              description: "After a change of the ledger's `search` or calendar; ask again later"
              value: {type: "urn:paxledger:problem:index_building", title: An index is being built, status: 503,
                      detail: An index is being built, instance: /v1/ledgers/main/transfers, code: index_building, retryable: true, errors: []}
            period_not_found:
              description: "The periods of the ledger list their last days"
              value: {type: "urn:paxledger:problem:period_not_found", title: No period ends on that day, status: 404,
                      detail: No period ends on that day, instance: /v1/ledgers/main/periods/2026-03-30, code: period_not_found, retryable: false, errors: []}
            period_not_over:
              description: "Close it after the ledger's day has ended"
              value: {type: "urn:paxledger:problem:period_not_over", title: The last day of the period has not ended, status: 422,
                      detail: The last day of the period has not ended, instance: /v1/ledgers/main/periods, code: period_not_over, retryable: false, errors: []}
            subject_not_found:
              description: "The person never had a key"
              value: {type: "urn:paxledger:problem:subject_not_found", title: No such subject, status: 404,
                      detail: No such subject, instance: /v1/ledgers/main/subjects/p-7/key, code: subject_not_found, retryable: false, errors: []}
            subject_forgotten:
              description: "No personal data of it are taken any more"
              value: {type: "urn:paxledger:problem:subject_forgotten", title: The subject's key was destroyed, status: 410,
                      detail: The subject's key was destroyed, instance: /v1/ledgers/main/accounts, code: subject_forgotten, retryable: false, errors: []}
            no_key_store:
              description: "The operator has to give it `master_key_file`"
              value: {type: "urn:paxledger:problem:no_key_store", title: This node keeps no keys for personal data, status: 409,
                      detail: This node keeps no keys for personal data, instance: /v1/ledgers/main/accounts, code: no_key_store, retryable: false, errors: []}
            access_not_confirmed:
              description: "It is cut off from the others, or from the token's issuer; send the same to another"
              value: {type: "urn:paxledger:problem:access_not_confirmed", title: This door cannot tell now whether the credential holds, status: 503,
                      detail: This door cannot tell now whether the credential holds, instance: /v1/ledgers/main/transfers, code: access_not_confirmed, retryable: true, errors: []}
            key_not_found:
              description: "There is none, or it is of ledgers that the caller's do not include"
              value: {type: "urn:paxledger:problem:key_not_found", title: No such key, status: 404,
                      detail: No such key, instance: /v1/access/keys/shop-9, code: key_not_found, retryable: false, errors: []}
            no_door_key:
              description: "The operator has to give it `door_key_file`"
              value: {type: "urn:paxledger:problem:no_door_key", title: This node has no key to sign webhooks and tokens with, status: 409,
                      detail: This node has no key to sign webhooks and tokens with, instance: /v1/ledgers/main/webhooks, code: no_door_key, retryable: false, errors: []}
            approval_needed:
              description: "Nothing happened yet. It is carried out once somebody approves `approval`; the same again is the same approval"
              value: {type: "urn:paxledger:problem:approval_needed", title: A second person has to approve this, status: 409,
                      detail: A second person has to approve this, instance: /v1/ledgers/main/transfers/pay-1/reverse, code: approval_needed, retryable: false, errors: []}
            approval_not_found:
              description: "The ledger has none of this id"
              value: {type: "urn:paxledger:problem:approval_not_found", title: No such approval, status: 404,
                      detail: No such approval, instance: /v1/ledgers/main/approvals/f9b1, code: approval_not_found, retryable: false, errors: []}
            approval_decided:
              description: "`approval` says how it stands"
              value: {type: "urn:paxledger:problem:approval_decided", title: "It was declined, has run out, or is decided already", status: 409,
                      detail: "It was declined, has run out, or is decided already", instance: /v1/ledgers/main/approvals/f9b1/approve, code: approval_decided, retryable: false, errors: []}
            webhook_not_found:
              description: "The ledger has none of this id"
              value: {type: "urn:paxledger:problem:webhook_not_found", title: No such webhook, status: 404,
                      detail: No such webhook, instance: /v1/ledgers/main/webhooks/shop, code: webhook_not_found, retryable: false, errors: []}
            limit_reached:
              description: "Of keys, refused tokens, approvals, webhooks, or a sandbox's generations"
              value: {type: "urn:paxledger:problem:limit_reached", title: There are as many of these as there may be, status: 409,
                      detail: There are as many of these as there may be, instance: /v1/ledgers/main/webhooks, code: limit_reached, retryable: false, errors: []}
            quota_exceeded:
              description: "Wait for `Retry-After`; each door has its own share"
              value: {type: "urn:paxledger:problem:quota_exceeded", title: The quota of this key or ledger is used up, status: 429,
                      detail: The quota of this key or ledger is used up, instance: /v1/ledgers/main/transfers, code: quota_exceeded, retryable: true, errors: []}
            door_busy:
              description: "Send the same to another door"
              value: {type: "urn:paxledger:problem:door_busy", title: This door is full; another may not be, status: 503,
                      detail: This door is full; another may not be, instance: /v1/ledgers/main/transfers, code: door_busy, retryable: true, errors: []}
            not_a_sandbox:
              description: "Real books are never emptied"
              value: {type: "urn:paxledger:problem:not_a_sandbox", title: This ledger is no sandbox, status: 409,
                      detail: This ledger is no sandbox, instance: /v1/ledgers/main/empty, code: not_a_sandbox, retryable: false, errors: []}
            same_account:
              value: {type: "urn:paxledger:problem:same_account", title: Debit and credit account are the same, status: 422,
                      detail: Debit and credit account are the same, instance: /v1/ledgers/main/transfers, code: same_account, retryable: false, errors: []}
            debit_account_not_found:
              value: {type: "urn:paxledger:problem:debit_account_not_found", title: No such debit account, status: 422,
                      detail: No such debit account, instance: /v1/ledgers/main/transfers, code: debit_account_not_found, retryable: false, errors: []}
            credit_account_not_found:
              value: {type: "urn:paxledger:problem:credit_account_not_found", title: No such credit account, status: 422,
                      detail: No such credit account, instance: /v1/ledgers/main/transfers, code: credit_account_not_found, retryable: false, errors: []}
            asset_mismatch:
              value: {type: "urn:paxledger:problem:asset_mismatch", title: The assets of the transfer and its accounts differ, status: 422,
                      detail: The assets of the transfer and its accounts differ, instance: /v1/ledgers/main/transfers, code: asset_mismatch, retryable: false, errors: []}
            account_closed:
              value: {type: "urn:paxledger:problem:account_closed", title: An account is closed, status: 422,
                      detail: An account is closed, instance: /v1/ledgers/main/transfers, code: account_closed, retryable: false, errors: []}
            account_frozen:
              value: {type: "urn:paxledger:problem:account_frozen", title: An account is frozen, status: 422,
                      detail: An account is frozen, instance: /v1/ledgers/main/transfers, code: account_frozen, retryable: false, errors: []}
            not_pending:
              value: {type: "urn:paxledger:problem:not_pending", title: The transfer is not pending, status: 422,
                      detail: The transfer is not pending, instance: /v1/ledgers/main/transfers/pay-1/post, code: not_pending, retryable: false, errors: []}
            pending_expired:
              value: {type: "urn:paxledger:problem:pending_expired", title: The pending transfer has expired, status: 422,
                      detail: The pending transfer has expired, instance: /v1/ledgers/main/transfers/hotel-7/post, code: pending_expired, retryable: false, errors: []}
            amount_exceeds_pending:
              value: {type: "urn:paxledger:problem:amount_exceeds_pending", title: The amount is more than what is held, status: 422,
                      detail: The amount is more than what is held, instance: /v1/ledgers/main/transfers/hotel-7/post, code: amount_exceeds_pending, retryable: false, errors: []}
            condition_failed:
              value: {type: "urn:paxledger:problem:condition_failed", title: A condition of the request is not met, status: 422,
                      detail: A condition of the request is not met, instance: /v1/ledgers/main/transfers, code: condition_failed, retryable: false, errors: []}
            insufficient_funds:
              value: {type: "urn:paxledger:problem:insufficient_funds", title: The debit account has insufficient funds, status: 422,
                      detail: The debit account has insufficient funds, instance: /v1/ledgers/main/transfers, code: insufficient_funds, retryable: false, errors: []}
            credit_limit_exceeded:
              value: {type: "urn:paxledger:problem:credit_limit_exceeded", title: The credit account would go past its limit, status: 422,
                      detail: The credit account would go past its limit, instance: /v1/ledgers/main/transfers, code: credit_limit_exceeded, retryable: false, errors: []}
            amount_overflow:
              value: {type: "urn:paxledger:problem:amount_overflow", title: A total of an account would become too large to record, status: 422,
                      detail: A total of an account would become too large to record, instance: /v1/ledgers/main/transfers, code: amount_overflow, retryable: false, errors: []}
            account_not_empty:
              value: {type: "urn:paxledger:problem:account_not_empty", title: "The account is not empty, so it cannot be closed", status: 422,
                      detail: "The account is not empty, so it cannot be closed", instance: /v1/ledgers/main/accounts/alice, code: account_not_empty, retryable: false, errors: []}
            already_resolved:
              value: {type: "urn:paxledger:problem:already_resolved", title: The hold was already posted or voided, status: 409,
                      detail: The hold was already posted or voided, instance: /v1/ledgers/main/transfers/hotel-7/void, code: already_resolved, retryable: false, errors: []}
            already_reversed:
              value: {type: "urn:paxledger:problem:already_reversed", title: The transfer is reversed already, status: 409,
                      detail: The transfer is reversed already, instance: /v1/ledgers/main/transfers/pay-1/reverse, code: already_reversed, retryable: false, errors: []}
            not_posted:
              value: {type: "urn:paxledger:problem:not_posted", title: Only a posted transfer can be reversed, status: 422,
                      detail: Only a posted transfer can be reversed, instance: /v1/ledgers/main/transfers/hotel-7/reverse, code: not_posted, retryable: false, errors: []}
            refund_exceeds_payment:
              value: {type: "urn:paxledger:problem:refund_exceeds_payment", title: The amount is more than what is left to refund, status: 422,
                      detail: The amount is more than what is left to refund, instance: /v1/ledgers/main/transfers/pay-1/reverse, code: refund_exceeds_payment, retryable: false, errors: []}
            period_closed:
              value: {type: "urn:paxledger:problem:period_closed", title: The day lies in a closed period, status: 422,
                      detail: The day lies in a closed period, instance: /v1/ledgers/main/transfers, code: period_closed, retryable: false, errors: []}
            spending_limit_exceeded:
              value: {type: "urn:paxledger:problem:spending_limit_exceeded", title: The account would spend more than its limit, status: 422,
                      detail: The account would spend more than its limit, instance: /v1/ledgers/main/transfers, code: spending_limit_exceeded, retryable: false, errors: []}
            day_is_over:
              value: {type: "urn:paxledger:problem:day_is_over", title: The day of the plan is over, status: 422,
                      detail: The day of the plan is over, instance: /v1/ledgers/main/transfers, code: day_is_over, retryable: false, errors: []}
            dated_before_payment:
              value: {type: "urn:paxledger:problem:dated_before_payment", title: The refund is dated before its payment, status: 422,
                      detail: The refund is dated before its payment, instance: /v1/ledgers/main/transfers/pay-1/reverse, code: dated_before_payment, retryable: false, errors: []}
    Health:
      description: It is
      headers: *common-headers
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
        <<: *common-headers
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
        <<: *common-headers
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
      description: Unknown whether it was opened, changed or cancelled; send the same again, or read the Location
      headers:
        <<: *common-headers
        Location: *required-location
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
        <<: *common-headers
        Location: {$ref: "#/components/headers/Location"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
        Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transfer"}
    TransferInDoubt:
      description: It is not known yet whether it was booked; read the Location, or send the same again under the same id
      headers:
        <<: *common-headers
        Location: *required-location
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transfer"}
    Transaction:
      description: The transaction, its outcome and its transfers
      headers:
        <<: *common-headers
        Location: {$ref: "#/components/headers/Location"}
        Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
        Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transaction"}
    TransactionInDoubt:
      description: It is not known yet whether it was booked; read the Location, or send the same again under the same id
      headers:
        <<: *common-headers
        Location: *required-location
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transaction"}
    Key:
      description: The key, without its secrets
      headers:
        <<: *common-headers
        Location: {$ref: "#/components/headers/Location"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Key"}
          example:
            {name: shop-1, person: shop-1, status: active, scopes: [payer], ledgers: ["shop-*"], test: false, expires_at: null, rate: null, burst: null,
             made_at: "2026-01-31T12:00:00.000000Z", made_by: root, revoked_at: null,
             proofs: [{number: 1, kind: sha256, hint: 9f86d081, made_at: "2026-01-31T12:00:00.000000Z", ends_at: null, last_used_hour: null}]}
    Webhook:
      description: The webhook
      headers:
        <<: *common-headers
        Location: {$ref: "#/components/headers/Location"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Webhook"}
          example:
            id: shop
            ledger: main
            url: https://hooks.example.com/ledger
            types: [payment, refund]
            account: null
            unordered: [fees]
            max_events: 1
            hold_for_seconds: 3600
            status: active
            created_at: "2026-03-31T09:00:00.000000Z"
            old_secret_until: null
            events_gone_until: null
            delivery: {sender: dc2, delivered_until: "2026-03-31T10:00:00.000000Z", dead_letters: 0, trouble: null, trouble_since: null}
    FourEyes:
      description: The rules
      headers: *common-headers
      content:
        application/json:
          schema: {$ref: "#/components/schemas/FourEyes"}
          example: {ledger: main, amounts: {USD/2: "100000"}, periods: true}
    Approval:
      description: The approval
      headers: *common-headers
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Approval"}
          example:
            {id: f9b1b0e2c5d7ff9f86d081884c, ledger: main, status: pending, digest: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08,
             reason: it refunds 250000 of USD/2, method: POST, path: /v1/ledgers/main/transfers/pay-1/reverse,
             asked: {caller: support, person: ada, at: "2026-03-31T12:00:00.000000Z"}, expires_at: "2026-04-01T12:00:00.000000Z",
             request: {body: {id: refund-1}}}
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
    Sum:
      description: The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1
      type: string
      pattern: "^(0|[1-9][0-9]{0,57})$"
    SignedTotal:
      type: string
      pattern: "^-?(0|[1-9][0-9]{0,38})$"
    Metadata:
      description: An object of the client's own, up to 4 KiB, kept as it was written
      type: object
      additionalProperties: true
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
        shards: {description: How many the cluster has, type: integer}
        sandbox: {description: "Only of a sandbox: no real money", type: boolean, enum: [true]}
        generation: {description: Of a sandbox; grows by one with each emptying, type: integer, minimum: 1}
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
        dry_run: {$ref: "#/components/schemas/DryRun"}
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
      additionalProperties: true
    PersonalSealed: {description: "`personal` as the books have it, in base64url", type: string}
    PersonalData:
      type: object
      required: [id, subject, personal, forgotten]
      properties:
        id: {type: string}
        subject: {type: [string, "null"]}
        personal: {description: "Null where there is none, or it was forgotten", type: [object, "null"], additionalProperties: true}
        forgotten: {type: boolean}
    SubjectKey:
      type: object
      required: [subject, status]
      properties:
        dry_run: {$ref: "#/components/schemas/DryRun"}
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
        payment: {description: Of the sum of the account's transfers in one transaction, $ref: "#/components/schemas/AmountOrNull"}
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
        normal_side: {description: "Left out, `credit`", type: string, enum: [debit, credit]}
        limit:
          description: Left out, `none`
          type: string
          enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]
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
        status: {description: "To be closed, the account must have no balance, no hold and no open scheduled transfer", type: string, enum: [open, closed]}
        metadata:
          description: Merged into what is there (RFC 7396); null removes all of it
          type: [object, "null"]
          additionalProperties: true
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        subject:
          description: Personal data is encrypted for its subject. To change the subject of an account that has some, send `personal` too. A null subject removes both
          type: [string, "null"]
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
      enum: [true]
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
        ledger: {description: "Left out, `main`", $ref: "#/components/schemas/Id"}
        account: {$ref: "#/components/schemas/Id"}
        from: {type: string, format: date-time, description: Without it the period begins with the day of the earliest line}
        until: {type: string, format: date-time, description: Without it the period ends with the day of the latest line}
        days_apart_max: {description: "Left out, 3", type: integer, minimum: 0, maximum: 366}
        perspective:
          description: "`opposite` where the account mirrors one that they keep: what they credit is debited here. Left out, `same`"
          type: string
          enum: [same, opposite]
        delimiter: {type: string, pattern: "^[^\"\\r\\n]$", description: "Left out, a comma"}
        date_format: {type: string, description: "As of strftime; left out, `%Y-%m-%d`"}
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
        dry_run: {$ref: "#/components/schemas/DryRun"}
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
              record: {type: object, additionalProperties: true, description: As it was sent}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    ImportRecord:
      description: What the importing program says, as `ledgerctl import --json` does. The cluster does not hold it against the books.
      type: object
      required: [file, mapping]
      additionalProperties: true
      properties:
        file: {type: string}
        mapping: {type: string}
    ImportPreview:
      type: object
      required: [status]
      properties:
        status:
          description: "`ready`: there is a `plan`. `asks`: an option has to decide. `unreadable`: another file is needed"
          type: string
          enum: [ready, asks, unreadable]
        why: {type: string, description: "Unless it is ready; names an option as the flag that it is, as `--decimal`"}
        reading: {type: array, items: {type: string}, description: What was found of the file's form}
        mapping: {type: string, description: "What was given, and what the file proved or its header proposed"}
        columns: {type: array, items: {type: string}}
        lacking: {type: array, items: {type: string, enum: [debit, credit, asset, amount]}, description: Options that have to be given}
        findings: {type: array, items: {type: string}, description: Where the file's balances do not fit}
        plan: {$ref: "#/components/schemas/ImportPlan"}

    ImportPlan:
      type: object
      required: [asset, series, marks, ids_count_rows, given_back, reject_columns, rows]
      properties:
        asset: {$ref: "#/components/schemas/Asset"}
        series: {$ref: "#/components/schemas/Id", description: "The `id` of `import-marks`"}
        marks: {type: array, items: {$ref: "#/components/schemas/MarksRecord"}, description: To be kept there before the first transfer is posted}
        ids_count_rows: {type: boolean, description: "Ids have `{row}`, which shifts with each download: post nothing if one belongs to another payment"}
        given_back: {type: boolean, description: The file is the rejects of an import}
        reject_columns: {type: array, items: {type: string}, description: "The header of its rejects, as fields of CSV"}
        rows: {type: array, items: {$ref: "#/components/schemas/ImportRow"}}

    ImportRow:
      type: object
      required: [row, line, standing]
      properties:
        row: {type: integer, description: "As `{row}` counts"}
        line: {type: integer}
        standing: {type: string, enum: [payment, skipped, refused, in_doubt], description: "Only the transfers of a `payment` are to be posted"}
        code: {type: string, description: Unless it is a payment}
        why: {type: string}
        day: {type: string, format: date}
        payment: {$ref: "#/components/schemas/ImportedTransfer"}
        fee: {$ref: "#/components/schemas/ImportedTransfer", description: To be posted once the payment is}
        reject: {type: array, items: {type: string}, description: "Unless it is skipped, its line among the rejects: fields of CSV, quoted and safe for spreadsheets"}

    ImportedTransfer:
      type: object
      required: [transfer, again_id]
      properties:
        transfer: {$ref: "#/components/schemas/NewTransfer"}
        again_id: {$ref: "#/components/schemas/Id", description: "For `_id` or `_fee_id` of the rejects, where the books keep a refusal under its id"}

    MarksRecord:
      description: See "imported-ids" in docs/formats.md
      type: object
      required: [digest, first_day, last_day, marks]
      additionalProperties: false
      properties:
        digest: {type: string}
        first_day: {type: string, format: date}
        last_day: {type: string, format: date}
        marks: {type: string, contentEncoding: base64}
    MappingRecord:
      type: object
      required: [name, text]
      additionalProperties: false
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
              debits_posted: {$ref: "#/components/schemas/Sum"}
              credits_posted: {$ref: "#/components/schemas/Sum"}
              debit_balances:
                description: Of accounts with more debits than credits, what they have more
                $ref: "#/components/schemas/Sum"
              credit_balances: {$ref: "#/components/schemas/Sum"}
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
        ledger: {description: The ledger that owns these ids, type: string}
        side: {type: string, enum: [debit, credit]}
        amount: {$ref: "#/components/schemas/Total"}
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
              description: "`up_to`: what both accounts can bear, at most the amount; not with `pending`. Left out, `exact`"
              type: string
              enum: [exact, up_to]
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
        pending: {description: "Hold the amount until it is posted, voided or expired; left out, false", type: boolean}
        timeout_seconds:
          description: Of a hold, until it expires; 0 or left out, never
          type: integer
          minimum: 0
          maximum: 316224000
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
            rest: {description: "What earlier parts have left; needs an id, and no `amount`. Left out, false", type: boolean}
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
            amount: {description: "Left out, all that is held", $ref: "#/components/schemas/Amount"}
            final:
              description: Whether the rest is given up, as it is where this is left out; with `false`, `amount` and an id are needed
              type: boolean
      unevaluatedProperties: false
    TransferStatus:
      type: string
      enum: [posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled]
    Transfer:
      description: |
        Of a transfer whose request never reached a shard only the outcome is known: then `id`, `status`, `refusal`,
        `transaction_id`, `ledger`, `committed_at` and `shards` stand alone. So it is with a cancelled id.

        In a list or event of a ledger that does not own the transfer, `debit_ledger` and `credit_ledger` are relative to the listed ledger, and
        `conditions` and personal data are left out.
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
        ledger: {description: The ledger that owns the id, type: string}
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
        tries: {description: "Of a scheduled transfer: the number of its latest try. Try n is made in the nth hour from `due_at`.", type: integer}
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
        ledger: {description: The ledger that owns the id, type: string}
        committed_at: {type: [string, "null"], format: date-time}
        shards: {type: array, items: {type: integer}}
        refused_transfer: {description: The id of the transfer that broke the rule, type: [string, "null"]}
        transfers: {type: array, items: {$ref: "#/components/schemas/Transfer"}}
        refusal_figures: {$ref: "#/components/schemas/RefusalFigures"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    Refusal:
      description: |
        The first rule that the first transfer at fault breaks, in this order. Whether there is anything to post, void or reverse at all
        (`not_pending`, `not_posted`) is checked first, together with `dated_before_payment`. For a partial refund, `already_reversed` and
        `refund_exceeds_payment` come next. A capture or void is not checked again by the rules that the hold met, except for a freeze.
        With `amount_mode` `up_to`, `period_closed` comes before `insufficient_funds`.
        If rules of accounts on different shards are broken, either may be reported.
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
        What a refusal was judged by, the same at each repetition. Kept of the refusals from `refund_exceeds_payment` on, of `already_reversed` after a partial refund,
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
        posted_by: {description: "Only in the problem document of `not_posted`: the latest capture of the hold, which can be refunded", type: string}
        closed_through: {$ref: "#/components/schemas/Date"}
        first_open: {$ref: "#/components/schemas/Date"}
    MalformedItem:
      description: Whatever else stands in a batch. It is answered as `invalid` and the others go on, so a validating proxy must let it pass
      type: [object, array, string, number, boolean, "null"]
      items: {}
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
        status:
          description: Of this item. `refused` with the code `idempotency_conflict` means that another request has the id, and that one may be booked
          type: string
          enum: [posted, pending, planned, refused, invalid, in_doubt, aborted]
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
        - access_not_confirmed
        - key_not_found
        - no_door_key
        - approval_needed
        - approval_not_found
        - approval_decided
        - webhook_not_found
        - limit_reached
        - quota_exceeded
        - door_busy
        - not_a_sandbox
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
        retryable: {description: "This attempt had no effect, and the same request may be sent again. It says nothing about an earlier attempt", type: boolean}
        recorded:
          description: >-
            Present, and true, if the ledger stores this decline under the id: no request with that id was or will be booked. A capture, void or refund
            without an id has it only if no attempt can ever be booked
          type: boolean
        errors: {type: array, items: {$ref: "#/components/schemas/FieldError"}}
        next_cursor: {description: "Of `books_restored`: where to go on instead", type: string}
        approval: {description: "Of `approval_needed` and `approval_decided`", $ref: "#/components/schemas/ApprovalLink"}
    Totals:
      description: Check sums for comparing shards and replicas, counted modulo 2^128. A trial balance has the exact sums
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
        clock_offset_us: {description: How far the clock of the machine is ahead of the time of most nodes, type: integer}
        clock_withheld_us: {description: Only in the audit status. A forward step of the machine's clock that this node does not follow, type: integer}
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
    AcceptedClock:
      type: object
      required: [node, moved_us, time]
      properties:
        node: {type: string}
        moved_us: {description: How far the time of the node moved; 0 if it followed its clock already, type: integer, minimum: 0}
        time: {description: The time that the node uses now, type: string, format: date-time}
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
            amount: {$ref: "#/components/schemas/Total"}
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
        unknown: {description: "Those of `failed` whose client was not told the outcome: 202 or 500", type: integer}
        seconds: {description: "How many of the minute's seconds were measured", type: integer}
        p50_us: {description: "Half of `payments` took at most so long, in steps of 1, 2.5 and 5; absent where there were none", type: integer}
        p99_us: {description: "The same of 99%", type: integer}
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
        without: {description: "Nodes that are down, and will need the newer release to come back", type: array, items: {type: string}}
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
    Rights: {type: array, description: "Scopes and roles; `*` is all", minItems: 1, maxItems: 32, items: {type: string}}
    LedgerPatterns:
      type: array
      description: "Names of ledgers, beginnings of names (`shop-*`), or `*`"
      minItems: 1
      maxItems: 16
      items: {type: string, pattern: "^([A-Za-z0-9._:@-]{1,64}\\*?|\\*)$"}
    Caller:
      type: object
      required: [name, person, source, proof, scopes, ledgers, expires_at, rate, burst]
      properties:
        name: {type: string, description: "Of the key; of a JWT `{issuer}/{sub}`"}
        person: {type: string}
        source: {type: string, enum: [file, key, issuer]}
        proof: {type: string, enum: [secret, certificate, jwt, short_token]}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
        expires_at: {type: [string, "null"], format: date-time}
        rate: {type: [integer, "null"]}
        burst: {type: [integer, "null"]}
    ShortTokenWish:
      type: object
      additionalProperties: false
      description: Without `scopes` and `ledgers` it has the caller's
      properties:
        seconds: {type: integer, minimum: 1, maximum: 900, description: "Left out, 300"}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
    ShortToken:
      type: object
      required: [access_token, token_type, expires_in, expires_at, scopes, ledgers]
      properties:
        access_token: {type: string}
        token_type: {type: string, enum: [Bearer]}
        expires_in: {type: integer}
        expires_at: {type: string, format: date-time}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
    NewKey:
      type: object
      additionalProperties: false
      description: Has exactly one of `sha256`, `certificate_sha256` and `certificate_name`. Without `ledgers` it is for all; a test key for `sandbox-*`.
      required: [name, scopes]
      properties:
        name: {$ref: "#/components/schemas/Id"}
        person: {type: string, minLength: 1, maxLength: 255, description: "Whose eyes these are; by default the name"}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
        test: {type: boolean, description: "For sandboxes alone; a secret that begins with `pxl_test_` is taken only so. Left out, false"}
        expires_at: {type: [string, "null"], format: date-time}
        rate: {type: integer, minimum: 1, maximum: 1000000000, description: Items a second}
        burst: {type: integer, minimum: 1, maximum: 1000000000, description: "Items at once; needs `rate`"}
        sha256: {type: string, pattern: "^[0-9a-f]{64}$", description: Of the secret}
        certificate_sha256: {type: string, pattern: "^[0-9a-f]{64}$", description: Of a client certificate in DER}
        certificate_name: {type: string, minLength: 1, maxLength: 255, description: "An alternative name of a certificate of the client CA, without a prefix"}
    KeyRotation:
      type: object
      additionalProperties: false
      description: Has exactly one of `sha256`, `certificate_sha256` and `certificate_name`. Without `expires_at` the key's end stays.
      properties:
        sha256: {type: string, pattern: "^[0-9a-f]{64}$"}
        certificate_sha256: {type: string, pattern: "^[0-9a-f]{64}$"}
        certificate_name: {type: string, minLength: 1, maxLength: 255}
        overlap_seconds: {type: integer, minimum: 0, maximum: 2592000, description: "Left out, 86400"}
        expires_at: {type: [string, "null"], format: date-time}
    Key:
      type: object
      required: [name, person, status, scopes, ledgers, test, expires_at, rate, burst, made_at, made_by, revoked_at, proofs]
      properties:
        name: {$ref: "#/components/schemas/Id"}
        person: {type: string}
        status: {type: string, enum: [active, expired, revoked]}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
        test: {type: boolean}
        expires_at: {type: [string, "null"], format: date-time}
        rate: {type: [integer, "null"]}
        burst: {type: [integer, "null"]}
        made_at: {type: string, format: date-time}
        made_by: {type: string}
        revoked_at: {type: [string, "null"], format: date-time}
        proofs: {type: array, maxItems: 2, description: The newest first, items: {$ref: "#/components/schemas/KeyProof"}}
    KeyProof:
      type: object
      required: [number, kind, hint, made_at, ends_at, last_used_hour]
      properties:
        number: {type: integer, description: Grows with each rotation}
        kind: {type: string, enum: [sha256, certificate_sha256, certificate_name]}
        hint: {type: string, description: "The first 8 digits of the digest, or the name"}
        made_at: {type: string, format: date-time}
        ends_at: {type: [string, "null"], format: date-time, description: Of the overlap}
        last_used_hour: {type: [string, "null"], format: date-time, description: Left null in the answers to changes}
    KeyPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Key"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    RefusedTokens:
      type: object
      additionalProperties: false
      required: [issuer, claim, value]
      properties:
        issuer: {type: string, minLength: 1, maxLength: 255, description: "The `iss` of an issuer in the file of the node"}
        claim: {type: string, enum: [sub, client_id, jti]}
        value: {type: string, minLength: 1, maxLength: 255}
        until: {type: [string, "null"], format: date-time, description: "null: for ever"}
    RefusedTokensPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/RefusedTokens"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    WebhookUrl: {description: "HTTPS and a host name; docs/webhooks.md says which are allowed. It stands in the journal: put no secret in it", type: string, maxLength: 1024}
    UnorderedAccounts: {description: "Accounts, such as those of fees, whose events need not wait for each other", type: array, maxItems: 16, items: {$ref: "#/components/schemas/Id"}}
    MaxEvents: {description: In one message; 1 at first, type: integer, minimum: 1, maximum: 256}
    HoldFor: {description: How long later events of its accounts wait for one that is refused; 3600 at first, type: integer, minimum: 0, maximum: 259200}
    NewWebhook:
      type: object
      required: [id, url]
      additionalProperties: false
      properties:
        id: {$ref: "#/components/schemas/Id"}
        url: {$ref: "#/components/schemas/WebhookUrl"}
        types: {description: "Left out, all of them", type: array, minItems: 1, items: {$ref: "#/components/schemas/EventType"}}
        account: {description: Only what concerns this account, $ref: "#/components/schemas/Id"}
        cross_ledger: {description: "`false` leaves out transactions that other ledgers own. True by default", type: boolean}
        unordered: {$ref: "#/components/schemas/UnorderedAccounts"}
        max_events: {$ref: "#/components/schemas/MaxEvents"}
        hold_for_seconds: {$ref: "#/components/schemas/HoldFor"}
    WebhookChange:
      type: object
      additionalProperties: false
      properties:
        url: {$ref: "#/components/schemas/WebhookUrl"}
        status: {type: string, enum: [active, paused]}
        unordered: {$ref: "#/components/schemas/UnorderedAccounts"}
        max_events: {$ref: "#/components/schemas/MaxEvents"}
        hold_for_seconds: {$ref: "#/components/schemas/HoldFor"}
    Webhook:
      type: object
      required: [id, ledger, url, types, account, unordered, max_events, hold_for_seconds, status, created_at, old_secret_until, events_gone_until, delivery]
      properties:
        dry_run: {$ref: "#/components/schemas/DryRun"}
        id: {$ref: "#/components/schemas/Id"}
        ledger: {$ref: "#/components/schemas/Id"}
        url: {$ref: "#/components/schemas/WebhookUrl"}
        types: {type: array, items: {$ref: "#/components/schemas/EventType"}}
        account: {type: [string, "null"]}
        cross_ledger: {description: Whether it includes transactions that other ledgers own, type: boolean}
        unordered: {$ref: "#/components/schemas/UnorderedAccounts"}
        max_events: {$ref: "#/components/schemas/MaxEvents"}
        hold_for_seconds: {$ref: "#/components/schemas/HoldFor"}
        status:
          description: "`gone`: the receiver answered 410. `expired`: events were trimmed before they were delivered. Both have ended"
          type: string
          enum: [active, paused, ended, gone, expired]
        created_at: {type: string, format: date-time}
        secret: {description: "`whsec_…`; only when it is made or rotated", type: string}
        old_secret_until: {description: Until then the secret before signs too, type: [string, "null"], format: date-time}
        events_gone_until: {description: "Where it has expired: events from `delivered_until` to here may be missing", type: [string, "null"], format: date-time}
        delivery:
          type: object
          required: [sender, delivered_until, dead_letters, trouble, trouble_since]
          properties:
            sender: {description: The node that sends it, type: [string, "null"]}
            delivered_until: {description: "Each event up to here was received, or is a dead letter", type: [string, "null"], format: date-time}
            dead_letters: {type: integer}
            trouble: {description: "Why something is not delivered: a status such as `503`, or `not_allowed`, `no_address`, `connection`, `tls`, `timeout`, `busy`, `other_door_key`", type: [string, "null"]}
            trouble_since: {type: [string, "null"], format: date-time}
    WebhookPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Webhook"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    DeadLetter:
      type: object
      required: [id, event_id, type, at, transaction_id, status, trouble, given_up_at]
      properties:
        id: {description: Of the dead letter, type: string}
        event_id: {type: string, examples: [3-1042-0]}
        type: {$ref: "#/components/schemas/EventType"}
        at: {type: string, format: date-time}
        transaction_id: {type: [string, "null"]}
        status: {type: string, enum: [dead, replaying, received]}
        trouble: {description: The receiver's last answer, type: [string, "null"]}
        given_up_at: {type: string, format: date-time}
    DeadLetterPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/DeadLetter"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    WebhookMessage:
      type: object
      required: [ledger, webhook, data, skipped]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        webhook: {$ref: "#/components/schemas/Id"}
        data: {description: In their order, type: array, minItems: 1, items: {$ref: "#/components/schemas/TypedEvent"}}
        skipped: {description: "The `id`s of earlier events of these accounts that were not received", type: array, items: {type: string}}
    FourEyesWish:
      type: object
      additionalProperties: false
      properties:
        amounts:
          description: By asset, the amount from which a reversal or the new value of a limit waits. Of other assets nothing waits
          type: object
          maxProperties: 32
          additionalProperties: {$ref: "#/components/schemas/Amount"}
        periods: {description: Whether closing a period waits, type: boolean}
    FourEyes:
      type: object
      required: [ledger, amounts, periods]
      properties:
        dry_run: {$ref: "#/components/schemas/DryRun"}
        ledger: {$ref: "#/components/schemas/Id"}
        amounts: {type: object, additionalProperties: {$ref: "#/components/schemas/Total"}}
        periods: {type: boolean}
    ApprovalStatus:
      description: "`approved`: it is being carried out. `failed`: it was approved, and then refused"
      type: string
      enum: [pending, approved, done, failed, declined, expired]
    ApprovalLink:
      type: object
      required: [id, ledger, status, digest, expires_at, url]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        ledger: {$ref: "#/components/schemas/Id"}
        status: {$ref: "#/components/schemas/ApprovalStatus"}
        digest: {$ref: "#/components/schemas/Hash"}
        expires_at: {type: string, format: date-time}
        url: {type: string}
    ApprovalAct:
      type: object
      required: [caller, person, at]
      properties:
        caller: {type: string}
        person: {type: string}
        at: {type: string, format: date-time}
        remark: {type: string}
    Approval:
      type: object
      required: [id, ledger, status, digest, reason, method, path, asked, expires_at]
      properties:
        dry_run: {$ref: "#/components/schemas/DryRun"}
        id: {$ref: "#/components/schemas/Id"}
        ledger: {$ref: "#/components/schemas/Id"}
        status: {$ref: "#/components/schemas/ApprovalStatus"}
        digest: {description: Of the request and of who asked, $ref: "#/components/schemas/Hash"}
        reason: {description: "Why it waits, for people; amounts in minor units", type: string}
        method: {type: string}
        path: {type: string}
        asked: {$ref: "#/components/schemas/ApprovalAct"}
        expires_at: {type: string, format: date-time}
        decided: {$ref: "#/components/schemas/ApprovalAct"}
        outcome:
          description: How the request was answered, once it is done or has failed
          type: object
          required: [status]
          properties:
            status: {type: integer}
            code: {$ref: "#/components/schemas/Code"}
        request:
          description: Only where one approval is read
          type: object
          required: [body]
          properties:
            body: {type: object, additionalProperties: true}
            idempotency_key: {type: string}
            if_match: {description: The versions that the account may have, type: array, items: {type: integer}}
    ApprovalPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Approval"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    AccessNote:
      type: object
      required: [id, noted_at, kind, at, node]
      properties:
        id: {type: string}
        noted_at: {description: When it was committed, type: string, format: date-time}
        kind: {type: string, enum: [request, refusals]}
        at: {description: When the request came; of refusals when their minute began, type: string, format: date-time}
        node: {type: string}
        caller: {description: "Absent of refusals where nobody knows it, or where several are summed", type: string}
        person: {type: string}
        method: {type: string}
        route: {description: The path as this document has it, type: string}
        ledger: {type: string}
        target: {description: The id in the path, type: string}
        query: {type: string}
        request_id: {type: string}
        body_sha256: {description: "Absent where there was no body, or it held personal data", $ref: "#/components/schemas/Hash"}
        status: {description: Of refusals; absent where several are summed, type: integer}
        count: {description: Of refusals, type: integer}
    AccessNotePage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/AccessNote"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
