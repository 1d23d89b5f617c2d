openapi: 3.1.0
info:
  title: PaxLedger
  version: 0.11.0
  summary: A transactional payment ledger, replicated across data centres.
  description: |
    PaxLedger books each transfer completely or not at all. Every data centre has a copy of the data and can serve any request. The data is split into parts
    called shards. Paths that start with `docs/` refer to the PaxLedger manual.

    * **Amounts** are strings of integer minor units: `"1050"` is 10.50 in `USD/2`. JSON integers are accepted up to 2^53.
    * **The ids `.` and `..`** are written `~.` and `~..` in a path, because browsers and proxies remove them from it.
    * **Unknown fields and parameters are errors**, so a misspelt field cannot silently change a payment.
    * **Idempotency**: the idempotency key is the `id` in the body, or else the `Idempotency-Key` header. If you repeat a request with the same id and body,
      you get the recorded outcome with `Idempotent-Replayed: true`, at any time and from any data centre. You can never reuse an id with a different body.
      Bodies are compared by meaning: field order, white space, escapes, `1.0` for `1` and omitted defaults make no difference.
    * **Scopes**: a key can have permission to write without permission to read. It then sees only the outcome, the ids and what it sent. Dry runs and
      conditions that would reveal balances also require `accounts:read`. A dry run of a capture, void or refund requires `transfers:read` as well.
    * **202 means that the outcome is unknown.** So does a lost response, or a 5xx that is not `retryable`. Repeat the request with the same id until you get
      a 200, a 201, a 409 `idempotency_conflict`, or an error with `recorded`. No other response settles it. See `docs/concepts/idempotency.md`.
    * **Errors** are problem documents (RFC 9457) with a stable `code` and a `retryable` flag. `doc_url` links to the explanation of the code.
    * **Future times**: if `at` is up to 500 ms ahead of the node's clock, the node waits for that time. A later time returns 400, unless the ledger's own
      time has reached it. The same applies to `from` and `until` in an export.
    * **Timeouts**: the default is 5 s, and `Request-Timeout-Ms` overrides it. `Prefer: wait=n` limits the wait before a 202.
    * **Holds**: a transfer with `pending` reserves money until it is captured, is voided or expires. Each capture, void and expiry is itself a transfer.
    * **Dry runs**: add `?dry_run=true` to any write under `/v1/ledgers`, except a batch, to see what would happen without changing anything.
    * **Consistency**: reads are strongly consistent by default. Send the `Consistency-Token` of a response with a later request to order that request after
      it.
    * **Dates** such as `2026-03-31` are business days, defined by the ledger's time zone and cut-off time. The default is the UTC day.
    * **Fields of optional features** appear in a response only when they are used.
    * **Ledger access**: a ledger that you have no access to returns 404 `ledger_not_found`, also when used as `debit_ledger` or `credit_ledger`. Routes
      without a ledger in the path require access to all ledgers. The exceptions are `/v1/ledgers`, `/v1/endpoints`, and `self`, `tokens` and `keys` under
      `/v1/access`.
    * **Overload and rate limits**: after 429 `overloaded`, wait. After 503 `door_busy`, use another endpoint. After 429 `quota_exceeded`, do either. The
      attempt had no effect. Load shedding never affects health checks, metrics, `/v1/cluster`, `/v1/endpoints`, key management or journal pages.
    * **Headers**: each response lists its headers. A request header described as "valid on any request" works on every route. `x-http-headers` lists the
      standard HTTP headers, and `x-limits` lists the limits.

    The server checks a request in this order: header syntax (400), path (404), method (405), credential (401, 403), parameters and headers (400), media
    type (415), size (413), ledger (404), JSON syntax (400), fields (400), and finally the rules of the ledger.
  contact:
    name: The operator of this cluster
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: https://127.0.0.1:7101
    description: A node of the development cluster
security:
  - bearer: []
  - certificate: []
tags:
  - name: ledgers
    description: Separate namespaces for accounts and transactions
  - name: accounts
    description: Accounts, balances and statements
  - name: transfers
    description: Payments, holds, refunds and multi-leg transactions
  - name: charts
    description: The chart of accounts, sums over groups of accounts, and financial reports
  - name: periods
    description: Accounting periods, which you can close permanently
  - name: personal
    description: Encrypted personal data and its erasure (GDPR)
  - name: webhooks
    description: Delivery of events to your HTTPS endpoints
  - name: access
    description: Authentication and permissions
  - name: approvals
    description: Approval by a second person (maker-checker), and the access journal
  - name: operations
    description: Cluster administration, monitoring and audits
x-limits:
  id_bytes_max: {value: 64, description: Length of other ids such as that of a ledger (400)}
  long_id_bytes_max: {value: 128, description: Length of the id of an account or a transaction (400)}
  sources_max: {value: 16, description: Sources of one leg (400)}
  share_deductions_max: {value: 16, description: Names in the `less` of one share (400)}
  share_bases_max: {value: 10000, description: Names in the `of` of all shares of one order (400)}
  reserve_days_max: {value: 3660, description: Days of a settlement's reserve (400)}
  failed_settlements_max: {value: 20, description: Entries in a settlement's `failed`}
  related_max: {value: 10000, description: Captures and refunds that one request can read with an order (400)}
  metadata_bytes_max: {value: 4096, description: Size of `metadata` (400)}
  annotations_bytes_max: {value: 3000, description: Size of a transaction's annotations (400)}
  personal_bytes_max: {value: 2048, description: Size of `personal` before encryption (400)}
  code_characters_max: {value: 64, description: Characters in a transfer's `code` (400)}
  reference_characters_max: {value: 256, description: Characters in a transfer's `reference` (400)}
  reference_bytes_max: {value: 1024, description: Size of a transfer's `reference` in UTF-8}
  conditions_per_transfer_max: {value: 16, description: Bounds in a transfer's `conditions` (400)}
  hold_timeout_max_us: {value: 316224000000000, description: "Timeout of a hold, about ten years (400)"}
  plan_days_max: {value: 366, description: Days from `execute_on` to `retry_until` of a scheduled transfer (400)}
  transfers_per_transaction_max: {value: 1000, description: Transfers in one transaction (400)}
  transaction_bytes_max: {value: 262144, description: Size of one transaction (413)}
  batch_items_max: {value: 8192, description: Items in one batch (400)}
  chart_classes_max: {value: 1000, description: Classes in a chart of accounts (400)}
  chart_bytes_max: {value: 262144, description: Size of a chart's patterns and names (400)}
  totals_lines_max: {value: 50000, description: Statement lines that one request for an account's totals reads. The next page continues}
  totals_codes_max: {value: 100, description: Codes on one page of an account's totals}
  report_rates_max: {value: 100, description: Assets with a rate in one report (400)}
  searched_members_max: {value: 8, description: Searchable metadata fields per ledger (400)}
  search_filters_max: {value: 32, description: Filters in one search. Each word of a reference counts as one (400)}
  page_items_max: {value: 1000, description: Largest value of `limit` (400)}
  page_items_default: {value: 100, description: Page size if you omit `limit`}
  events_page_bytes_max: {value: 1048576, description: A page of events ends with the event that takes it past this size}
  list_page_bytes_max: {value: 16777216, description: A list of transfers ends early when their transactions pass this size}
  audit_page_bytes_max: {value: 1048576, description: A journal page ends with the entry that takes it past this size}
  events_wait_max_us: {value: 30000000, description: Longest `wait` for events (400)}
  event_streams_max: {value: 12288, description: "Open event streams and long polls per node. At most three quarters of its connections (429)"}
  exports_max: {value: 4, description: Concurrent exports per API thread (429)}
  reconciliation_rows_max: {value: 200000, description: Lines on each side of a reconciliation}
  header_bytes_max: {value: 65536, description: Size of the request line and headers (431)}
  body_bytes_max: {value: 8388608, description: Size of a request body (413)}
  statement_bytes_max: {value: 67108864, description: Size of an uploaded bank statement (413)}
  json_depth_max: {value: 32, description: Nesting depth of JSON objects and arrays (400)}
  json_nodes_max: {value: 2097152, description: JSON values and field names in one body}
  field_errors_max: {value: 16, description: Entries in `errors`. Further errors are omitted}
  request_timeout_default_us: {value: 5000000, description: Default timeout. `Request-Timeout-Ms` and the setting `request.timeout_ms` override it}
  request_timeout_min_us: {value: 50000, description: Shortest timeout in `Request-Timeout-Ms` (400)}
  request_timeout_max_us: {value: 60000000, description: Longest timeout in `Request-Timeout-Ms` (400)}
  connections_max: {value: 16384, description: "Client connections per node, by default. Fewer if the limit of open files is low (503)"}
  requests_in_flight_max: {value: 2048, description: "Requests in progress per node. As many again can wait for a delayed sandbox response (429)"}
  body_bytes_in_flight_max: {value: 268435456, description: Total size of the request bodies over 64 KiB that are in progress at one node (429)}
x-http-headers:
  request:
    Host: {description: Required in HTTP/1.1, example: "127.0.0.1:7101"}
    Authorization: {description: "`Bearer` followed by an API key or token. Not needed if a client certificate identifies the key", example: Bearer KEY}
    Content-Type: {description: The body must be JSON in UTF-8 unless the route says otherwise. Other types return 415, example: application/json}
    Content-Length: {description: "The size of the body, unless it is chunked", example: "72"}
    Transfer-Encoding: {description: Only `chunked` is supported, example: chunked}
    Content-Encoding: {description: Only `identity` is supported. Other values return 415, example: identity}
    Accept: {description: Selects the format if a route offers several, example: text/event-stream}
    Accept-Encoding: {description: "Only console files are compressed. If you forbid uncompressed responses, the server returns 406", example: gzip}
    Expect: {description: "With `100-continue`, the server validates the headers before you send the body. Other values return 417", example: 100-continue}
    Origin: {description: Sent by browsers. Only the cluster's own endpoints are allowed, example: "https://127.0.0.1:7102"}
    Access-Control-Request-Method: {description: Sent by browsers in a CORS preflight (`OPTIONS`), example: POST}
  answer:
    Date: {description: The time of the response. Always present, example: "Tue, 31 Mar 2026 12:00:00 GMT"}
    Content-Type: {description: "The media type that the route specifies, or `application/problem+json` for an error", example: application/json}
    Content-Length: {description: Present unless the response is streamed, example: "312"}
    Transfer-Encoding: {description: Present on exports and event streams, example: chunked}
    Connection: {description: "`close` if the server will read no more requests on this connection", example: close}
    Cache-Control: {description: Always present. Only console files may be cached, example: no-store}
    Content-Encoding: {description: Present on a console file if `Accept-Encoding` allows compression, example: gzip}
    X-Content-Type-Options: {description: Present on the console and its files, example: nosniff}
    Part: {description: "In each part of the response to a combined request: the position of its request, counted from 0", example: "0"}
    Vary: {description: Present if the response depends on a request header, example: Accept}
    Access-Control-Allow-Origin: {description: "The request's `Origin`, if that is an endpoint of this cluster", example: "https://127.0.0.1:7102"}
    Access-Control-Expose-Headers: {description: "Accompanies `Access-Control-Allow-Origin`, except in a preflight", example: "*"}
    Access-Control-Allow-Headers: {description: Present on a successful CORS preflight, example: "Authorization, *"}
    Access-Control-Allow-Methods: {description: Present on a successful CORS preflight, example: "GET, HEAD, POST, PUT, PATCH, DELETE"}
    Access-Control-Max-Age: {description: Seconds for which a browser may cache the preflight, example: "600"}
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
    description: The path at which you can read the outcome
    required: true
    schema: {type: string, pattern: "^/v1/"}
    example: /v1/ledgers/main/transfers/pay-1
paths:
  /v1/ledgers:
    get:
      operationId: listLedgers
      x-route: {handler: GetLedgers, scope: "ledgers:read", priority: bulk}
      summary: List ledgers
      description: Requires the scope `ledgers:read`. Returns the ledgers that you have access to. `main` comes first, and the others are sorted by id.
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
      x-route: {handler: PostLedger, id: kPostLedger, scope: "ledgers:write", priority: bulk}
      summary: Create a ledger
      description: |
        Requires the scope `ledgers:write`. A ledger is a permanent namespace for accounts and transactions. If the id exists, nothing changes: you get 200
        if every field matches the original request, and 409 otherwise. An id that your credential does not cover returns 403.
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
              x-struct: NewLedgerBody
              x-rejected: {is read-only: [created_at, shards, generation], "is read-only: POST a period to close it": [closed_through]}
              type: object
              additionalProperties: false
              properties:
                id: {description: Required unless the `Idempotency-Key` header gives it, $ref: "#/components/schemas/Id"}
                metadata: {$ref: "#/components/schemas/Metadata"}
                placement:
                  description: |
                    Cannot be changed later. `together` (the default) keeps the ledger on one shard, so a transfer within it needs one journal entry.
                    `spread` uses all shards, so several nodes of a data centre share the work, but each transfer costs about twice as much.
                    If you omit it in a retry, the ledger's existing placement matches.
                  type: [string, "null"]
                  enum: [together, spread, null]
                shard:
                  description: |
                    The shard of a `together` ledger or a sandbox, counted from 0. Cannot be changed later. Defaults to the least loaded shard.
                    If you omit it in a retry, the ledger's existing shard matches.
                  type: [integer, "null"]
                  format: int64
                  minimum: 0
                  maximum: 1023
                sandbox: {description: Creates a test ledger without real money. Its id must start with `sandbox-` and have at most 56 characters. It cannot be `spread`, type: boolean}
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
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: readLedger
      x-route: {handler: GetLedger, scope: "ledgers:read", priority: read}
      summary: Get a ledger
      description: Requires the scope `ledgers:read`, `access:write`, or any scope that writes to a ledger.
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
      x-route: {handler: PatchLedger, scope: "ledgers:write", priority: bulk, level: 5}
      summary: Update a ledger's calendar and search rules
      description: |
        Requires the scope `ledgers:write`. Omitted fields keep their values. The request returns when every shard has the change. After a 202, repeat it.

        A new calendar also applies to past days that are not closed, to open scheduled transfers and to spending windows. Existing cursors of searches and
        of reads by business day then return 410 `cursor_expired`. While the indexes are rebuilt, these reads return 503 `index_building`.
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
    delete:
      operationId: deleteLedger
      x-route: {handler: DeleteLedger, scope: "cluster:write", priority: bulk, level: 14}
      summary: Delete a ledger
      description: |
        Requires the scope `cluster:write` for all ledgers. The ledger must be `suspended`. Afterwards its routes return 410 `ledger_deleted`, its webhooks
        end, and API keys for only this ledger are revoked. For 30 days, you can undo the deletion by setting the status. Then the keys of its personal data
        are destroyed. Its entries stay in journals, archives and backups, and its id cannot be used again.

        Returns 409 `ledger_status_conflict` while a hold or scheduled transfer is open, or the net position with other ledgers is not zero.
      tags: [ledgers]
      parameters:
        - name: force
          in: query
          description: Delete the ledger although something is open, or its net position is not zero
          schema: {type: boolean, default: false}
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/LedgerStatus"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/status:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: readLedgerStatus
      x-route: {handler: GetLedgerStatus, scope: "cluster:read", priority: vital, level: 14}
      summary: Get the status of a ledger
      description: Requires the scope `cluster:read` for all ledgers. It also works for a deleted ledger.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/LedgerStatus"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setLedgerStatus
      x-route: {handler: PutLedgerStatus, scope: "cluster:write", priority: vital, level: 14}
      summary: Suspend or resume a ledger, or undo its deletion
      description: |
        Requires the scope `cluster:write` for all ledgers. A suspended ledger rejects writes with 403 `ledger_suspended`, also those of other ledgers that
        have a leg in it, and pays no scheduled transfer. Reads, exports, webhooks, erasure and the cancellation of an id continue, and holds expire.

        The status is `suspending` until no write can commit any more. Read it until it is `suspended`. While a node is down, that takes about 90 seconds.

        A ledger and its copy cannot both be active, unless the copy is a sandbox. Resuming the second one returns 409 `ledger_status_conflict`.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LedgerStatusChange"}
            example: {status: suspended, reason: Invoice 77 is overdue}
      responses:
        "200": {$ref: "#/components/responses/LedgerStatus"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    post:
      operationId: openAccount
      x-route: {handler: OpenAccount, scope: "accounts:open", priority: payment, posts: true}
      summary: Create an account
      description: Requires the scope `accounts:open`. Repeating the request returns 200. The same id with different fields returns 409.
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
      x-route: {handler: GetAccounts, scope: "accounts:read", priority: bulk}
      summary: List accounts
      description: |
        Requires the scope `accounts:read`. Accounts are sorted by id. The cursor remembers the filter. With `metadata` or `subject`, the request is a
        search: results come newest first, and a page can be empty even if `has_more` is true.
      tags: [accounts]
      parameters:
        - name: prefix
          in: query
          description: Returns only accounts whose id starts with this prefix
          schema: {$ref: "#/components/schemas/LongId"}
        - $ref: "#/components/parameters/metadataParameter"
        - $ref: "#/components/parameters/subjectParameter"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of results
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
      - $ref: "#/components/parameters/ledgerParameter"
    post:
      operationId: openAccounts
      x-route: {handler: OpenAccounts, scope: "accounts:open", priority: bulk, posts: true, batch: true}
      summary: Create accounts in a batch
      description: |
        Requires the scope `accounts:open`. Accepts up to 8,192 accounts and returns one result for each, in request order. A rejected or malformed item
        does not affect the others.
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
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/accountParameter"
    get:
      operationId: readAccount
      x-route: {handler: GetAccount, scope: "accounts:read", priority: read}
      summary: Get an account and its balances
      description: Requires the scope `accounts:read`.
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
      x-route: {handler: PatchAccount, scope: "accounts:correct", priority: payment, approval: true}
      summary: Update, freeze or close an account
      description: |
        Requires the scope `accounts:correct`. The body is a merge patch (RFC 7396): omitted fields keep their values, `metadata` is merged field by field,
        and null removes a field. The request returns when the change is in effect.

        To make the update conditional, send the account's `ETag` in `If-Match`. You get 412 `precondition_failed` if another request changed the account
        first. Without `If-Match`, the patch applies to the current account. If the account already has the requested values, you get 200 whatever its
        version, so you can always retry.

        Closing an account that has a balance, a hold or an open scheduled transfer returns 422 `account_not_empty`. Setting a limit that the account is
        already past returns 422 `insufficient_funds` or `credit_limit_exceeded`. A 202 means that the outcome is unknown: read the account or repeat the
        request.

        If the ledger has approval rules, you may get 409 `approval_needed`. Nothing has changed yet, and the `Location` identifies the approval.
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
                summary: Block all debits
                value: {frozen: debits}
              limit:
                summary: Allow an overdraft of 50.00
                value: {limit: debits_must_not_exceed_credits, overdraft: "5000"}
              metadata:
                summary: Set one metadata field and remove another
                value: {metadata: {tier: gold, trial: null}}
              spending:
                summary: Limit spending to 500.00 per payment and 1,000.00 per day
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
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/accountParameter"
    get:
      operationId: readBalance
      x-route: {handler: GetBalance, scope: "accounts:read", priority: read}
      summary: Get a current or historical balance
      description: |
        Requires the scope `accounts:read`. With `at`, returns the posted totals at that time. No later transfer can change them. Historical pending amounts
        are not stored. A `local` read can return the balances of an earlier time, which it gives in `at`.

        With `on`, returns the posted totals of all transfers dated on or before that business day, whenever they were booked. These totals can change until
        the day is closed, which `final` shows.
      tags: [accounts]
      parameters:
        - name: at
          in: query
          description: A time that is not in the future. Defaults to now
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
                  account: {$ref: "#/components/schemas/LongId"}
                  asset: {$ref: "#/components/schemas/Asset"}
                  "on": {$ref: "#/components/schemas/Date"}
                  final: {$ref: "#/components/schemas/Final"}
                  at:
                    description: The time to which the balances refer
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
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/accountParameter"
    get:
      operationId: listPostings
      x-route: {handler: GetPostings, scope: "accounts:read", priority: bulk}
      summary: Get an account statement
      description: |
        Requires the scope `accounts:read`. Lines are sorted by `committed_at`, then by order of execution. `order` sets the direction. `from` and `until`
        filter by commit time and are inclusive. A strong read includes every transfer that was acknowledged before it.

        A page never goes past `closed_until`, and no line up to that time will ever be added. Pagination therefore never skips or repeats a line, even
        across data centres. The cursor remembers the filters.

        With `on`, `from_date` or `until_date`, lines are sorted by business day first, and the running totals follow that order. Such a statement is always
        oldest first, and cannot use `from` or `until`.
      tags: [accounts]
      parameters:
        - name: settlement
          in: query
          description: Lists only the lines that this settlement of the account covers. Cannot be combined with times or dates
          schema: {$ref: "#/components/schemas/LongId"}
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
          description: A page of statement lines
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
            Staleness-Ms: {$ref: "#/components/headers/Staleness-Ms"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/StatementPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts/{id}/totals:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/accountParameter"
    get:
      operationId: listAccountTotals
      x-route: {handler: GetAccountTotals, scope: "accounts:read", priority: bulk, level: 13}
      summary: Get an account's totals by code
      description: |
        Requires the scope `accounts:read`. Sums the lines of the account's statement on a range of business days, with a row for each `code`. The default
        range is all days. Rows are sorted by code, and a page has at most 100. All pages are of one moment.

        Every row is complete, and appears once. One request reads at most 50,000 lines, and stops after half of its timeout. If lines remain, `data` is
        empty and the cursor carries the sums so far. Follow `next_cursor` until `has_more` is false.
      tags: [accounts]
      parameters:
        - $ref: "#/components/parameters/from_date"
        - $ref: "#/components/parameters/until_date"
        - name: group_by
          in: query
          description: |
            Which code counts if a capture or refund and its original payment both have one: its own (`code`), or the payment's (`original_code`). If only
            one of them has a code, that one counts. With `code`, a transfer without a code takes that of the capture or refund that it follows
          schema: {type: string, enum: [code, original_code], default: code}
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of totals
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AccountTotals"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/accounts/{id}/holds:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/accountParameter"
    get:
      operationId: listHolds
      x-route: {handler: GetHolds, scope: "accounts:read", priority: bulk, level: 5}
      summary: List an account's open holds
      description: |
        Requires the scopes `accounts:read` and `transfers:read`. Each page shows the holds and the balances at one instant. Different pages show different
        instants. `consistency=local` is treated as `snapshot`.
      tags: [accounts]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HoldPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/events:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listEvents
      x-route: {handler: GetEvents, scope: "events:read", priority: read}
      summary: List or stream events
      description: |
        Requires the scope `events:read`. The feed contains every committed transaction once. Events of one shard are in journal order. Events of different
        shards are roughly in commit order. An event appears when its shard has finished the transaction, a few milliseconds after the client got its
        response.

        The cursor holds a position in each shard that can have the ledger's events. You can resume in any data centre, even after a crash, without gaps or
        duplicates. Events are kept for ever. After a restore from a backup, a cursor past the restore point returns 410 `books_restored`. Events after that
        point are no longer in the ledger. Continue from the error's `next_cursor`.

        A node that cannot confirm that it has the latest events responds with 503 `unavailable`. That also ends a long poll, and a stream ends with a
        `problem` message. Continue with your cursor at another endpoint. With `consistency=local`, you get the events that this node has, and `Staleness-Ms`.

        For long polling, set `wait`. To receive Server-Sent Events, send `Accept: text/event-stream`. The stream runs until either side closes it. The id
        of each message is the cursor after that event, so you can resume with `Last-Event-ID`. After 10 s without an event, the server sends a comment and
        the cursor.

        With `types`, each event has a specific type. You can then also receive scheduled transfers, declines, low balances, holds that are about to expire,
        closed periods, approvals and annotations. **The cursor does not remember `types` or `account`**, so send them with every request.

        The feed includes transactions of other ledgers that move money on this ledger's accounts. Such a transaction shows only the transfers that touch
        this ledger, and its `ledger` names the ledger that owns its id. Ids are unique only within a ledger.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/cursor"
        - name: types
          in: query
          description: |
            A comma-separated list of `EventType` values. `all` means every type except `annotated` and those of approvals. By default, you get every
            committed transaction except the creation and voiding of scheduled transfers
          schema: {type: string}
          example: refund,balance_low
        - name: account
          in: query
          description: Includes only events that involve this account
          schema: {$ref: "#/components/schemas/LongId"}
        - name: cross_ledger
          in: query
          description: |
            `false` excludes transactions that other ledgers own. If you omit it, a new feed includes them and a cursor keeps its original choice
          schema: {type: boolean}
        - name: start
          in: query
          description: Where to start if you send no cursor
          schema: {type: string, enum: [oldest, newest], default: oldest}
        - $ref: "#/components/parameters/limit"
        - name: wait
          in: query
          description: The maximum number of seconds to wait for an event
          schema: {type: integer, format: int64, minimum: 0, maximum: 30, default: 0}
        - $ref: "#/components/parameters/consistency"
        - name: Last-Event-ID
          in: header
          description: Resumes a stream. Use it instead of `cursor`
          schema: {type: string}
          example: AwRtYWluAgEAAwFEUdyP
      responses:
        "200":
          description: A page or a stream of events
          headers:
            <<: *common-headers
            Staleness-Ms: {$ref: "#/components/headers/Staleness-Ms"}
            X-Accel-Buffering: {$ref: "#/components/headers/X-Accel-Buffering"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EventPage"}
            text/event-stream:
              schema:
                description: Server-Sent Events. The data of each message is an `Event` or a `TypedEvent`, and the message has the same type as its data
                type: string
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/trial-balance:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: readTrialBalance
      x-route: {handler: GetTrialBalance, id: kTrialBalance, scope: "accounts:read", priority: background}
      summary: Get the trial balance
      description: |
        Requires the scope `accounts:read`. Sums all accounts of the ledger in one snapshot across all shards. The snapshot is taken at `at`. By default, it
        includes everything that was acknowledged before the request. Debits equal credits, except for transfers to and from other ledgers.
      tags: [accounts]
      parameters:
        - name: at
          in: query
          description: The time of the snapshot. It must not be in the future
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/on"
        - name: prefix
          in: query
          description: Sums only the accounts whose id starts with this prefix. Debits and credits can then differ
          schema: {$ref: "#/components/schemas/LongId"}
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The totals for each asset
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
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listTrialBalanceAccounts
      x-route: {handler: GetTrialBalanceAccounts, id: kTrialBalanceAccounts, scope: "accounts:read", priority: background}
      summary: List the accounts of a trial balance
      description: |
        Requires the scope `accounts:read`. Returns the rows that make up the trial balance at the same `at`, sorted by id. The cursor remembers the time
        and the filter. Accounts created after that time are skipped, so a page can be short or empty even if `has_more` is true.
      tags: [accounts]
      parameters:
        - name: at
          in: query
          description: A time that is not in the future. The default includes everything that was acknowledged before the first page
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/on"
        - name: prefix
          in: query
          description: Returns only accounts whose id starts with this prefix
          schema: {$ref: "#/components/schemas/LongId"}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of results
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TrialBalanceAccounts"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/chart:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: readChart
      x-route: {handler: GetChart, scope: "ledgers:read", priority: bulk, level: 9}
      summary: Get the chart of accounts
      description: Requires the scope `ledgers:read`. Returns 404 `chart_not_found` if the ledger has no chart, or not that version.
      tags: [charts]
      parameters:
        - name: version
          in: query
          description: An earlier version. The default is the current one
          schema: {type: integer, format: int64, minimum: 1}
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Chart"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setChart
      x-route: {handler: PutChart, scope: "ledgers:write", priority: bulk, level: 9, approval: true}
      summary: Set the chart of accounts
      description: |
        Requires the scope `ledgers:write`. Stores a new version, which classifies all accounts, past and future. If the chart is the same as the current
        one, you get 200 and no new version. `If-Match: "0"` requires that the ledger has no chart yet. A 202 means that the outcome is unknown: repeat the
        request.

        A dry run lists the accounts that would have no class, so it also requires `accounts:read`.
      tags: [charts]
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewChart"}
            example:
              classes:
                - {match: "bank:*", type: asset, name: Bank accounts}
                - {match: "user:*:cash", type: liability, open_on_first_credit: {asset: EUR/2, limit: debits_must_not_exceed_credits}}
                - {match: fees, type: revenue}
      responses:
        "200": {$ref: "#/components/responses/Chart"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/balances:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: readBalances
      x-route: {handler: GetGroupBalances, scope: "accounts:read", priority: bulk, level: 9}
      summary: Sum a group of accounts
      description: |
        Requires the scope `accounts:read`. Returns totals for each asset, from one snapshot across all shards. The response's `at` is the time of that
        snapshot. By default, it includes everything that was acknowledged before the request.

        The sum of a class of the chart, or of the whole ledger, takes the same time for any number of accounts, now or `on` a business day. Other patterns,
        `group_by=N` and `at` read each account. After a change of chart, a sum by business day returns 503 `index_building` until it is ready.

        Pending totals are known only for the present. They are omitted with `at`, with `on`, and on later pages.
      tags: [charts]
      parameters:
        - name: match
          in: query
          description: Sums only the accounts that match this pattern
          schema: {$ref: "#/components/schemas/AccountPattern"}
        - name: group_by
          in: query
          description: A number N returns a row for each distinct first N segments of the id. `class` returns a row for each class
          schema: {type: string, pattern: "^(class|[1-9][0-9]{0,2})$"}
          example: "2"
        - name: unclassified
          in: query
          description: Sums only the accounts that have no class
          schema: {type: boolean}
        - name: account
          in: query
          description: Returns each of these accounts instead of sums. Repeat the parameter for up to 1,000 accounts
          explode: true
          schema: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/LongId"}}
        - name: at
          in: query
          description: The time of the snapshot. It must not be in the future
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/on"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The sums, or the accounts
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GroupBalances"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/uncleared-accounts:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listUnclearedAccounts
      x-route: {handler: GetUnclearedAccounts, scope: "accounts:read", priority: bulk, level: 9}
      summary: List the accounts that have not cleared
      description: |
        Requires the scope `accounts:read`. Lists the accounts of classes with `clears_within_hours` whose posted balance is not zero, sorted by id. A page
        can be short or empty even if `has_more` is true.
      tags: [charts]
      parameters:
        - name: overdue
          in: query
          description: Lists only the accounts whose time is up
          schema: {type: boolean}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UnclearedAccounts"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/reports/balance-sheet:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: readBalanceSheet
      x-route: {handler: GetFinancialReport, scope: "accounts:read", priority: bulk, level: 9}
      summary: Get the balance sheet
      description: |
        Requires the scope `accounts:read`. Shows the posted balances at the end of a business day, by the classes of the current chart. The default is today.
        `assets` equals `liabilities` + `equity` + `unclassified` + `other_ledgers`. Returns 404 `chart_not_found` if the ledger has no classes.
      tags: [charts]
      parameters:
        - {name: "on", in: query, description: A business day, schema: {$ref: "#/components/schemas/Date"}}
        - $ref: "#/components/parameters/reportIn"
        - $ref: "#/components/parameters/reportRateParameter"
        - $ref: "#/components/parameters/reportAverageRate"
        - name: historical_rate
          in: query
          description: With `in`, the rate of an asset for equity classes and `earlier_years`. The default is its `rate`
          explode: true
          schema: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/AssetRate"}}
        - $ref: "#/components/parameters/reportFormat"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The report
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BalanceSheet"}
            text/csv: {schema: {type: string}}
            text/html: {schema: {type: string}}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/reports/income-statement:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: readIncomeStatement
      x-route: {handler: GetFinancialReport, scope: "accounts:read", priority: bulk, level: 9}
      summary: Get the income statement
      description: |
        Requires the scope `accounts:read`. Shows the revenue and the expenses that were posted on a range of business days, by the classes of the current
        chart. The default range is from the beginning through today. Returns 404 `chart_not_found` if the ledger has no classes.
        Transfers with the chart's `closing_code` are left out, and so are their captures and refunds.
      tags: [charts]
      parameters:
        - $ref: "#/components/parameters/from_date"
        - $ref: "#/components/parameters/until_date"
        - $ref: "#/components/parameters/reportIn"
        - $ref: "#/components/parameters/reportRateParameter"
        - $ref: "#/components/parameters/reportAverageRate"
        - $ref: "#/components/parameters/reportFormat"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The report
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/IncomeStatement"}
            text/csv: {schema: {type: string}}
            text/html: {schema: {type: string}}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/periods:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listPeriods
      x-route: {handler: GetPeriods, scope: "ledgers:read", priority: bulk, level: 5}
      summary: List closed periods, newest first
      description: Requires the scope `ledgers:read`.
      tags: [periods]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PeriodPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: closePeriod
      x-route: {handler: PostPeriod, scope: "periods:close", priority: bulk, level: 5, approval: true}
      summary: Close a period
      description: |
        Requires the scope `periods:close`. Permanently closes all days up to and including `through`. Transfers dated on those days are then declined with
        422 `period_closed`. Transfers without a date are not affected.

        * 201: the period is now closed.
        * 200: it was already closed.
        * 202: its report is still being built. Read the `Location`, or repeat the request.
        * 422 `period_not_over`: the day has not ended. If it ends within 500 ms, the request waits instead.
        * 422 `period_closed`: the day lies inside a closed period.

        A dry run for a period that can be closed returns 200 with the status `closing`.

        If the ledger has approval rules, you may get 409 `approval_needed`. Nothing has changed yet, and the `Location` identifies the approval.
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
              x-struct: ClosePeriodBody
              type: object
              required: [through]
              additionalProperties: false
              properties:
                through: {x-if-missing: specify the last day of the period, description: The last day of the period, $ref: "#/components/schemas/Date"}
            example: {through: "2026-03-31"}
      responses:
        "201": {$ref: "#/components/responses/Period"}
        "200": {$ref: "#/components/responses/Period"}
        "202": {$ref: "#/components/responses/Period"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/periods/{id}:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/periodParameter"
    get:
      operationId: readPeriod
      x-route: {handler: GetPeriod, scope: "ledgers:read", priority: bulk, level: 5}
      summary: Get a period and its signature
      description: Requires the scope `ledgers:read`. Returns 404 `period_not_found` if no period ends on that day.
      tags: [periods]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Period"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/periods/{id}/report:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/periodParameter"
    get:
      operationId: readPeriodReport
      x-route: {handler: GetPeriod, id: kPeriodReport, scope: "accounts:read", priority: background, level: 5}
      summary: Get the report of a closed period
      description: Requires the scope `accounts:read`. Every data centre always returns the same bytes. Their SHA-256 is the period's `report_sha256`.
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
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/accountParameter"
    get:
      operationId: readAccountPersonal
      x-route: {handler: GetPersonal, id: kAccountPersonal, scope: "personal:read", priority: bulk, level: 5}
      summary: Get an account's personal data
      description: |
        Requires the scope `personal:read`. Returns the data decrypted. All other responses, events and exports contain it only in encrypted form.
      tags: [personal]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The personal data, unless it was erased
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PersonalData"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/personal:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    get:
      operationId: readTransferPersonal
      x-route: {handler: GetPersonal, id: kTransferPersonal, scope: "personal:read", priority: bulk, level: 5}
      summary: Get a transfer's personal data
      description: |
        Requires the scope `personal:read`. Returns the data decrypted. All other responses, events and exports contain it only in encrypted form.
      tags: [personal]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The personal data, unless it was erased
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PersonalData"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/subjects/{id}/key:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/subjectOfPath"
    get:
      operationId: readSubjectKey
      x-route: {handler: GetSubjectKey, scope: "personal:read", priority: bulk, level: 5}
      summary: Get the status of a data subject's key
      description: Requires the scope `personal:read`. Returns 404 `subject_not_found` if the subject has never had a key.
      tags: [personal]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/SubjectKey"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: forgetSubject
      x-route: {handler: DeleteSubjectKey, scope: "personal:forget", priority: bulk, level: 5}
      summary: Erase a subject's personal data
      description: |
        Requires the scope `personal:forget`. Permanently destroys the subject's encryption key, so that nobody can decrypt the data. Amounts, digests and
        proofs are unchanged. Returns 202 until every node has confirmed that its copy of the key is gone, and then 200. New personal data for the subject
        is rejected with 410 `subject_forgotten`.
      tags: [personal]
      parameters:
        - name: force
          in: query
          description: Erase the subject although it has never had a key. Without this, such a subject returns 404 `subject_not_found`
          schema: {type: boolean, default: false}
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/SubjectKey"}
        "202": {$ref: "#/components/responses/SubjectKey"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/export:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: exportBooks
      x-route: {handler: GetExport, id: kExport, scope: "audit:read", priority: background}
      summary: Export a ledger or an account
      description: |
        Requires the scope `audit:read`. The export is streamed and can have any size. It is a snapshot at `until`, or by default at a time that includes
        everything acknowledged before the request. The `Consistency-Token` identifies that time. If the export fails partway, the server closes the
        connection before the end of the body.

        `csv` and `ndjson` have one line for each posted transfer, with every field of a `Transfer`. Lines are grouped by account, not by time. The fields
        about later refunds show the state when the line is written. In a sandbox, each line also has `sandbox`. CSV cells are safe to open in a spreadsheet.

        `hledger`, `ledger` and `beancount` are plain-text journals. They contain each posted transfer once, and each account's balance for those programs
        to check. Entries are grouped by account, not by time. Debits are positive, so customer balances are negative. Accounts are named `{ledger}:{id}`,
        or `Liabilities:{Ledger}:{Id}` for beancount. With `from`, earlier balances are brought forward. See `docs/guides/exports.md`.

        With `from_date` or `until_date`, transfers are selected and dated by business day, as in the reports. These two cannot be combined with `from`. If
        the ledger has a chart of accounts, each account's name starts with its type, such as `assets:`.

        `camt.053` is an ISO 20022 statement (camt.053.001.08) for one account. The asset must have a three-letter code.
      tags: [operations]
      parameters:
        - name: format
          in: query
          required: true
          schema: {type: string, enum: [csv, ndjson, hledger, ledger, beancount, camt.053]}
        - name: account
          in: query
          description: Exports only this account's transfers and balance
          schema: {$ref: "#/components/schemas/LongId"}
        - name: from
          in: query
          description: Exports only transfers committed at or after this time
          schema: {type: string, format: date-time}
        - name: until
          in: query
          description: Exports only transfers committed at or before this time, which must not be in the future
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/from_date"
        - $ref: "#/components/parameters/until_date"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: The transfers, journal or statement
          headers:
            <<: *common-headers
            Consistency-Token: {$ref: "#/components/headers/Consistency-Token"}
          content:
            text/csv:
              schema: {type: string}
            application/x-ndjson:
              schema: {type: string}
            text/plain:
              schema: {type: string}
            application/xml:
              schema: {type: string}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listTransfers
      x-route: {handler: GetTransfers, scope: "transfers:read", priority: bulk}
      summary: List or search transfers
      description: |
        Requires the scope `transfers:read`. Results must match all filters. To read everything that is committed, use `/events`.

        **Lists.** Give at least one of `account`, `code`, `reference` and `status=pending`. Matches are exact. Transfers are sorted by commit time, and
        open holds by id. The list includes everything that was acknowledged before the request. The cursor remembers the filters. With several filters, a
        page can be short or empty even if `has_more` is true.

        The list contains booked transfers: payments, holds, captures, voids and refunds. It includes those that another ledger owns if they touch an
        account of this one. `status=refused` selects declined transfers instead, and `scheduled=true` selects scheduled transfers. Within each collection,
        adding a filter never adds a result.

        **Searches.** The request is a search if it filters by metadata, annotations, `reference_prefix`, amount, date, `follows` or `subject`, or by the status
        `refused`, `planned`, `executed` or `lapsed`. A search needs no other filter and returns the newest transfers first. A cross-shard transaction is
        indexed when its shards have finished it, shortly after its response, so it can appear ahead of newer transfers. Each page has a time limit, so it
        can be empty even if `has_more` is true. `searched_to` shows how far the search got.

        You can always search by annotations, `follows` and `subject`, and for scheduled transfers. Other filters must be enabled in the ledger's `search`. If they are
        not, a 400 says what to set. You get 503 `index_building` while an index is being built, and 410 `cursor_expired` if the ledger's rules have changed
        since the first page.
      tags: [transfers]
      parameters: &transfer-filters
        - name: related
          in: query
          description: |
            Adds the captures, voids, adjustments and refunds of each result at the end of its page, so a page can be longer than `limit`. Each is listed once
          schema: {type: boolean, default: false}
        - name: account
          in: query
          description: Matches the debit or the credit account. An unknown account returns 404
          schema: {$ref: "#/components/schemas/LongId"}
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
        - $ref: "#/components/parameters/metadataParameter"
        - name: annotations
          in: query
          description: |
            Filters by the current value of an annotation, as in `annotations[invoice]=77` or `annotations.invoice=77`. It needs no `search` setting, and
            implies `with_annotations`. The transaction that was annotated last comes first. `limit` counts transactions, so a page can have more transfers
          style: deepObject
          explode: true
          schema: {type: object, additionalProperties: {type: string}}
        - $ref: "#/components/parameters/with_annotations"
        - name: reference_prefix
          in: query
          description: |
            Each word must match the start of a word in the reference. Case is ignored. Any character other than a letter or digit separates words
          schema: {type: string, maxLength: 256}
        - {name: amount, in: query, schema: {$ref: "#/components/schemas/Total"}}
        - {name: amount_min, in: query, description: "An inclusive bound, in minor units", schema: {$ref: "#/components/schemas/Total"}}
        - {name: amount_max, in: query, description: "An inclusive bound, in minor units", schema: {$ref: "#/components/schemas/Total"}}
        - $ref: "#/components/parameters/on"
        - $ref: "#/components/parameters/from_date"
        - $ref: "#/components/parameters/until_date"
        - name: follows
          in: query
          description: |
            The id of a transfer that this ledger owns. Finds its captures, voids and refunds, and the payment of a scheduled transfer. For a transfer
            that another ledger owns, ask that ledger
          schema: {type: string}
        - $ref: "#/components/parameters/subjectParameter"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TransferPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: postTransfer
      x-route: {handler: PostTransfer, scope: "transfers:post", priority: payment, posts: true, approval: true}
      summary: Create a transfer, hold or scheduled transfer
      description: |
        Requires the scope `transfers:post`.

        * 201: the transfer was created.
        * 200: an earlier request with the same id and body created it.
        * 202: the outcome is unknown.
        * 409: the id belongs to a different request.
        * 422: the transfer was declined and nothing was booked. This is final, so use a new id to try again.

        `pending` creates a hold. The amount is no longer available to the debit account, but has not reached the credit account. The hold lasts until you
        capture or void it, or until it expires after `timeout_seconds`.

        `amount_mode: up_to` moves as much as the limits of both accounts allow. The `amount` in the response says how much. If nothing can be moved, the
        transfer is declined with `insufficient_funds` or `spending_limit_exceeded`. With `pending`, it is a partial authorisation.

        `amount_mode: settle` creates a settlement. It pays what the debit account earned up to `until`, less its earlier settlements and the `reserve`. It
        never pays more than `amount`, or than the account has available. The `settlement` object in the response shows the calculation. If nothing is due,
        it succeeds with an amount of 0. An `until` that is not later than that of the account's last settlement returns 422 `already_settled`.

        `execute_on` creates a scheduled transfer. It neither reserves money nor checks the balance. The cluster makes the payment when that day begins. If
        the payment is declined, the cluster retries every hour until the end of that day, or of `retry_until`. A day that has ended returns 422
        `day_is_over`.

        This route and `/transactions` also take several requests in one body, as `application/http`. See "Combined requests" in the manual.
      tags: [transfers]
      parameters: &write-parameters
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Sandbox-Outcome"
        - $ref: "#/components/parameters/Books-Id"
        - $ref: "#/components/parameters/Request-Id"
        - $ref: "#/components/parameters/traceparent"
        - $ref: "#/components/parameters/tracestate"
        - $ref: "#/components/parameters/X-Request-Id"
        - $ref: "#/components/parameters/X-Forwarded-For"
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
                summary: Move the available balance, up to 500.00
                value: {debit_account: till-3, credit_account: safe, amount: "50000", amount_mode: up_to}
              settlement:
                summary: Hold a payout of what was earned until Monday, less 10% of the last 30 days' credits
                value: {id: po-7-w13, debit_account: driver-7, credit_account: bank, amount: "1000000", amount_mode: settle, until: "2026-03-30T05:00:00Z",
                        reserve: {rate: 10/100, days: 30}, pending: true}
              plan:
                summary: Pay on 1 April, and retry until 3 April
                value: {id: rent-4, debit_account: alice, credit_account: bob, amount: "90000", execute_on: "2026-04-01", retry_until: "2026-04-03"}
              condition:
                summary: Pay only if at least 1.00 is available
                value:
                  debit_account: alice
                  credit_account: bob
                  amount: "50"
                  conditions: [{account: alice, available: {gte: "100"}}]
          application/http: &combined-requests
            schema:
              description: Up to 256 complete HTTP/1.1 requests to this route. The response has the status 200, and one HTTP response for each request
              type: string
      responses:
        "201": {$ref: "#/components/responses/Transfer"}
        "200": {$ref: "#/components/responses/Transfer"}
        "202": {$ref: "#/components/responses/TransferInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/batch:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    post:
      operationId: postTransfers
      x-route: {handler: PostTransfers, scope: "transfers:post", priority: bulk, posts: true, batch: true}
      summary: Create independent transfers in a batch
      description: |
        Requires the scope `transfers:post`. Accepts up to 8,192 transfers and returns one result for each, in request order. **The transfers take effect in
        any order.** If one depends on another, send it in a later request.

        A malformed item gets the status `invalid` and does not affect the others. If no item was processed because the cluster was overloaded or too few
        data centres were up, the whole request returns 429 or 503.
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
        - $ref: "#/components/parameters/tracestate"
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
        "200": &batch-results
          description: A result for each item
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
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    get:
      operationId: readTransfer
      x-route: {handler: GetTransfer, scope: "transfers:read", priority: read}
      summary: Get a transfer
      description: |
        Requires the scope `transfers:read`. A hold is `pending` until it becomes `posted`, `voided` or `expired`. `resolved_by` names the transfer that
        resolved it. A partly captured hold ends as `posted`. A fully refunded transfer stays `posted` and has `reversed_by`. A scheduled transfer is
        `planned` until it becomes `executed`, `voided` or `lapsed` (expired without payment).

        A 404 means "not yet": a request that is still in transit can book the transfer later. Use `cancel` to prevent that.

        With `recovery`, the scope `transfers:post` or `transfers:correct` is enough, but shows only the outcome.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/recovery"
        - $ref: "#/components/parameters/with_annotations"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Transfer"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/cancel:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - name: id
        in: path
        required: true
        description: The id of the request whose outcome you do not know
        schema: {$ref: "#/components/schemas/LongId"}
    post:
      operationId: cancelTransfer
      x-route: {handler: CancelId, scope: "transfers:post", priority: payment, level: 7, posts: true}
      summary: Cancel a transfer whose outcome is unknown
      description: |
        Requires the scope `transfers:post` or `transfers:correct`. **Check the `status` of the response.** `cancelled` means that nothing was booked under
        this id and nothing ever will be. Any later request with the id returns 409 `idempotency_conflict`. Any other status means that the original request
        came first, and the cancellation changed nothing. To undo a booked transfer, void or refund it. Without `transfers:read`, the response has only the
        outcome.

        A 202 means that it is not yet known which request came first. Send the cancellation again.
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
  /v1/ledgers/{ledger}/transfers/{id}/capture:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    post: &captureHold
      operationId: captureHold
      x-route: {handler: PostFollowUp, id: kPostHold, scope: "transfers:post", priority: follow_up, posts: true, approval: true}
      summary: Capture a hold
      description: |
        Requires the scope `transfers:post`. Moves the held money and returns the capture, which is a new transfer. Without a body, it captures everything
        that is held. With `amount`, it captures that amount and releases the rest. To keep the rest on hold, set `final` to false. You must then send an
        `id` or `Idempotency-Key`, so that a retry cannot capture twice.

        Repeating a capture returns 200. In a request without an `id`, giving the whole held amount is the same as giving no amount.

        * 409 `already_resolved`: a different request has resolved the hold.
        * 422 `pending_expired`: the hold has expired.
        * 422 `not_pending`: the transfer is not a hold.
        * 422 `amount_exceeds_pending`: the amount is more than is held.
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
        - $ref: "#/components/parameters/tracestate"
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/HoldPosting"}
            examples:
              all:
                value: {}
              part:
                summary: Capture 60.00 and release the rest
                value: {amount: "6000", reference: bill-7}
              step:
                summary: Capture 20.00 and keep the rest on hold
                value: {id: hotel-7-minibar, amount: "2000", final: false}
      responses:
        "201": {$ref: "#/components/responses/Transfer"}
        "200": {$ref: "#/components/responses/Transfer"}
        "202": {$ref: "#/components/responses/TransferInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/void:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    post:
      operationId: voidHold
      x-route: {handler: PostFollowUp, scope: "transfers:post", priority: follow_up, posts: true}
      summary: Void a hold or scheduled transfer
      description: |
        Requires the scope `transfers:post`. Makes the held money available again, even if an account is frozen. Repeating the void returns 200. If the hold
        was captured, you get 409 `already_resolved`.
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
        - $ref: "#/components/parameters/tracestate"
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
  /v1/ledgers/{ledger}/transfers/{id}/adjust:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    post:
      operationId: adjustHold
      x-route: {handler: PostFollowUp, scope: "transfers:post", priority: payment, level: 8, posts: true}
      summary: Change the amount or timeout of a hold
      description: |
        Requires the scope `transfers:post`. You must send an `id` or `Idempotency-Key`. An increase is checked like a new hold of the difference. If it is
        declined, the hold stays as it was. The response is the adjustment, which is a new transfer that moves no money.
      tags: [transfers]
      parameters: *write-parameters
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/HoldAdjustment"}
            example: {id: hotel-7-longer, amount: "12000", timeout_seconds: 86400}
      responses:
        "201": {$ref: "#/components/responses/Transfer"}
        "200": {$ref: "#/components/responses/Transfer"}
        "202": {$ref: "#/components/responses/TransferInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/holds/batch:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    post:
      operationId: resolveHolds
      x-route: {handler: PostHolds, scope: "transfers:post", priority: bulk, level: 8, posts: true, batch: true}
      summary: Capture or void many holds
      description: |
        Requires the scope `transfers:post`. Accepts up to 8,192 items and returns one result for each, in request order. Each item has the effect of its own
        request to `capture` or `void`. **The items take effect in any order.** An item that is malformed, or whose hold does not exist, gets the status
        `invalid` and does not affect the others.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/Consistency-Token"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Sandbox-Outcome"
        - $ref: "#/components/parameters/Books-Id"
        - $ref: "#/components/parameters/Request-Id"
        - $ref: "#/components/parameters/traceparent"
        - $ref: "#/components/parameters/tracestate"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [holds]
              additionalProperties: false
              properties:
                holds:
                  type: array
                  maxItems: 8192
                  items:
                    anyOf:
                      - {$ref: "#/components/schemas/HoldItem"}
                      - {$ref: "#/components/schemas/MalformedItem"}
            example: {holds: [{id: ride-1, capture: tap-1, amount: "180"}, {id: ride-2, void: tap-2}]}
      responses:
        "200": *batch-results
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/refund:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    post: &refundTransfer
      operationId: refundTransfer
      x-route: {handler: PostFollowUp, id: kReverseTransfer, scope: "transfers:correct", priority: payment, posts: true, approval: true}
      summary: Refund a transfer
      description: |
        Requires the scope `transfers:correct`. By default, moves the whole amount from the credit account back to the debit account. The usual rules for
        transfers apply. Repeating the request returns 200. A different request for a full refund returns 409 `already_reversed`. You can refund only posted
        transfers (422 `not_posted`). To undo a hold, void it, or refund its capture.

        For a partial refund, send `amount`. You can make any number of them, up to the amount paid (422 `refund_exceeds_payment`). To refund the remainder,
        send `rest`. Both require an `id` or `Idempotency-Key`, which distinguishes a retry from a second refund of the same amount. After a partial refund,
        a full refund returns 409 `already_reversed`.

        With `pending`, the refund is a hold that reserves its part of the payment. Capture it when the bank confirms it, or void it to make that part
        refundable again. To undo a refund, refund the refund: the payment is then refundable again.

        A refund cannot be dated before its payment in any ledger involved (422 `dated_before_payment`). If you give no date and the payment is dated in the
        future, the refund gets the payment's date.

        If the ledger has approval rules, you may get 409 `approval_needed`. Nothing has changed yet, and the `Location` identifies the approval.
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
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listTransactions
      x-route: {handler: GetTransfers, scope: "transfers:read", priority: bulk}
      summary: List or search transactions
      description: |
        Requires the scope `transfers:read`. Takes the filters of `GET /transfers`, and returns each transaction that has a matching transfer once, with its
        totals. `limit` counts the matching transfers, so a page can be shorter. A transaction that another ledger owns has no totals, and shows only the
        legs that touch this ledger.
      tags: [transfers]
      parameters: *transfer-filters
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TransactionPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: postTransaction
      x-route: {handler: PostTransaction, scope: "transfers:post", priority: payment, posts: true, approval: true}
      summary: Create an atomic transaction
      description: |
        Requires the scope `transfers:post`. Books up to 1,000 transfers, either all or none. They are applied in order, and account limits are checked
        after each one. Their ids are `{transaction}~{n}`, counting from 0. If there is only one transfer, it has the transaction's id. The body can be up
        to 256 KiB.

        Legs inherit the transaction's `reference`, `code`, `metadata`, date, `concerns` and `timeout_seconds` unless they set their own. With `pending` on the
        transaction, the legs are held as one: they are captured, adjusted, voided and expire together, and each account needs only its net outflow.

        * 201: the transaction was booked.
        * 200: an earlier request with the same id and body booked it.
        * 202: the outcome is unknown.
        * 409: the id belongs to a different request.
        * 422: one transfer was declined, so none was booked. `errors` gives its position and id.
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
        - $ref: "#/components/parameters/tracestate"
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
          application/http: *combined-requests
      responses:
        "201": {$ref: "#/components/responses/Transaction"}
        "200": {$ref: "#/components/responses/Transaction"}
        "202": {$ref: "#/components/responses/TransactionInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - name: id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/LongId"}
    get:
      operationId: readTransaction
      x-route: {handler: GetTransaction, scope: "transfers:read", priority: read}
      summary: Get a transaction
      description: |
        Requires the scope `transfers:read`. The `status` is `pending` while any of its transfers is pending. If the transaction ends without posting
        anything, it is `expired` if all its holds expired, and `voided` otherwise. A 404 means "not yet". Use `cancel` to make sure that it is not booked
        later.

        With `recovery`, the scope `transfers:post` or `transfers:correct` is enough, but shows only the outcome.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/recovery"
        - $ref: "#/components/parameters/with_annotations"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Transaction"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}/annotations:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - name: id
        in: path
        required: true
        description: The id of a booked transaction, or of a transfer that is not a leg of one
        schema: {$ref: "#/components/schemas/LongId"}
    get:
      operationId: readAnnotations
      x-route: {handler: GetAnnotations, scope: "transfers:read", priority: read, level: 13}
      summary: Get a transaction's annotations
      description: |
        Requires the scope `transfers:read`. Annotations are your own fields that, unlike `metadata`, can change after the booking. A transaction that was
        never annotated has an empty object and version 0. An id that is unknown, declined or cancelled returns 404.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Annotations"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeAnnotations
      x-route: {handler: PatchAnnotations, scope: "transfers:annotate", priority: bulk, level: 13}
      summary: Change a transaction's annotations
      description: |
        Requires the scope `transfers:annotate`. The body is a merge patch (RFC 7396): omitted fields keep their values, and null removes a field. Each change
        is recorded in the journal with its author, and emits an `annotated` event. It is allowed in a closed period. It changes no balance, report,
        `metadata` or proof. Earlier values stay in the journal unencrypted, so do not put personal data here.

        To make the change conditional, send the `ETag` in `If-Match`. You get 412 `precondition_failed` if another request changed the annotations first.
        If they already have the requested values, you get 200 whatever their version, and nothing is recorded. A 202 means that the outcome is unknown:
        repeat the request.
      tags: [transfers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AnnotationsChange"}
            example: {annotations: {invoice: INV-2027-114, dispute: null}}
          application/merge-patch+json:
            schema: {$ref: "#/components/schemas/AnnotationsChange"}
      responses:
        "200": {$ref: "#/components/responses/Annotations"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}/cancel:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - name: id
        in: path
        required: true
        description: The id of the request whose outcome you do not know
        schema: {$ref: "#/components/schemas/LongId"}
    post:
      operationId: cancelTransaction
      x-route: {handler: CancelId, scope: "transfers:post", priority: payment, level: 7, posts: true}
      summary: Cancel a transaction whose outcome is unknown
      description: |
        Requires the scope `transfers:post` or `transfers:correct`. **Check the `status` of the response.** `cancelled` means that nothing was booked under
        this id and nothing ever will be. Any later request with the id returns 409 `idempotency_conflict`. Any other status means that the original request
        came first, and the cancellation changed nothing. To undo a booked transaction, refund it. Without `transfers:read`, the response has only the
        outcome.

        A 202 means that it is not yet known which request came first. Send the cancellation again.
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
  /v1/ledgers/{ledger}/transactions/{id}/capture:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/LongId"}}
    post: &captureTransaction
      operationId: captureTransaction
      x-route: {handler: PostFollowUp, scope: "transfers:post", priority: follow_up, level: 8, posts: true, approval: true}
      summary: Capture a transaction
      description: |
        Requires the scope `transfers:post`. Captures the holds of a transaction, all or none, and returns the capture, which is a new transaction. Without a
        body, it captures everything that is held. `amount` is a part of the transaction's total, and scales every leg so that accounts that money only passes
        through stay at zero. `transfers` gives amounts by leg instead. The rest is released unless `final` is false.

        If a leg was held on its own and has expired, the capture is declined with `pending_expired` unless it leaves that leg out.
      tags: [transfers]
      parameters: *write-parameters
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TransactionCapture"}
            example: {id: order-77-shipped, amount: "700"}
      responses:
        "201": {$ref: "#/components/responses/Transaction"}
        "200": {$ref: "#/components/responses/Transaction"}
        "202": {$ref: "#/components/responses/TransactionInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}/void:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/LongId"}}
    post:
      operationId: voidTransaction
      x-route: {handler: PostFollowUp, scope: "transfers:post", priority: follow_up, level: 8, posts: true}
      summary: Void a transaction
      description: |
        Requires the scope `transfers:post`. Releases everything that the transaction still holds. Repeating the void returns 200.
      tags: [transfers]
      parameters: *write-parameters
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/FollowUp"}
            example: {id: order-77-cancelled}
      responses:
        "201": {$ref: "#/components/responses/Transaction"}
        "200": {$ref: "#/components/responses/Transaction"}
        "202": {$ref: "#/components/responses/TransactionInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}/adjust:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/LongId"}}
    post:
      operationId: adjustTransaction
      x-route: {handler: PostFollowUp, scope: "transfers:post", priority: payment, level: 8, posts: true}
      summary: Change the amount or timeout of a held transaction
      description: |
        Requires the scope `transfers:post`. You must send an `id` or `Idempotency-Key`. `amount` is the new held total. It scales every leg, or applies its
        `share` again. A leg that comes to 0 is released. An increase is checked like a new hold of the difference. If it is declined, the transaction stays as it was.
      tags: [transfers]
      parameters: *write-parameters
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TransactionAdjustment"}
            example: {id: order-77-more, amount: "1200", expected_amount: "1050"}
      responses:
        "201": {$ref: "#/components/responses/Transaction"}
        "200": {$ref: "#/components/responses/Transaction"}
        "202": {$ref: "#/components/responses/TransactionInDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transactions/{id}/refund:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/LongId"}}
    post: &refundTransaction
      operationId: refundTransaction
      x-route: {handler: PostFollowUp, id: kReverseTransaction, scope: "transfers:correct", priority: payment, level: 5, posts: true, approval: true}
      summary: Refund a transaction
      description: |
        Requires the scope `transfers:correct`. You must send an `id` or `Idempotency-Key`. All legs are refunded atomically, in reverse order. **A leg that
        you leave out of `transfers` is refunded in full**, unless `others` is `none`. If such a leg was already partly refunded, the whole request is
        declined, unless you send `rest`.

        `amount` is a part of the transaction's total, and scales what is left of every leg. A transaction that was held is refunded over all of its captures,
        oldest first as far as their fees and sources allow. The refund of one capture gets a 400 if earlier refunds left that capture unable to balance a
        clearing account on its own. Refund its order instead.

        If the ledger has approval rules, you may get 409 `approval_needed`. Nothing has changed yet, and the `Location` identifies the approval.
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
      x-route: {handler: GetReconciliations, scope: "audit:read", priority: background}
      summary: List reconciliations
      description: |
        Requires the scope `audit:read`. Returns the newest 100 finished reconciliations and the jobs that the nodes have in memory. The list covers all
        data centres, newest first.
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
      x-route: {handler: PostReconciliation, id: kPostReconciliation, scope: "audit:run", priority: background}
      summary: Reconcile an account against a CSV statement
      description: |
        Requires the scope `audit:run`. Starts a job on the node that receives the request. Poll the `Location` in any data centre until the status is
        `done` or `failed`. The cluster stores the result.

        Lines are matched by reference. A transfer without a reference is matched by its id. Lines that agree only in amount and day become proposed
        matches. This route does not carry open lines over from or to other statements. See `docs/guides/reconciliation.md`.

        Each side can have up to 200,000 lines. The file can have up to 256 columns and 64 KiB per field. The same `id` and body return the same job. A
        different body with that id returns 409.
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
          description: The job was accepted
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
        schema: {type: string}
    get:
      operationId: readReconciliation
      x-route: {handler: GetReconciliation, scope: "audit:read", priority: background}
      summary: Get a reconciliation
      description: |
        Requires the scope `audit:read`. Returns the job, with its result once it is done. With `Accept: text/csv` or `text/html`, returns the result in
        that format, or 503 if there is none yet. You also get 503 if no reachable node has the job but an unreachable node might.
        After its `expires_at`, you get 410 `reconciliation_expired`.
      tags: [operations]
      responses: &reconciliation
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
      - {name: id, in: path, required: true, schema: {type: string}}
    post:
      operationId: decide
      x-route: {handler: PostDecisions, id: kPostDecisions, scope: "audit:run", priority: background}
      summary: Resolve open lines of a reconciliation
      description: |
        Requires the scope `audit:run`. The decisions are stored atomically. If one does not apply, for example because it was already made, you get 400 and
        none is stored. Decisions apply to every reconciliation of the account that contains these lines.
      tags: [operations]
      requestBody: &decisions
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Decisions"}
      responses: &decided
        "200":
          description: The decisions were stored
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/statements:
    post:
      operationId: reconcileFile
      x-route: {handler: PostStatement, id: kPostStatement, scope: "audit:run", priority: background}
      summary: Reconcile a bank statement file
      description: |
        Requires the scope `audit:run`. Works like `POST /v1/audit/reconciliations`, but the body is the file: CSV, TSV, XLSX, camt.052, camt.053, camt.054,
        MT940, OFX or BAI2. It can be up to 64 MiB, with any `Content-Type`. The file joins the account's register, and the result has all open items.
        A parameter that you omit is taken from the account's reconciliation settings.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - &statement-account {name: account, in: query, required: true, schema: {$ref: "#/components/schemas/LongId"}}
        - {name: ledger, in: query, description: Defaults to `main`, schema: {$ref: "#/components/schemas/Id"}}
        - &statement-from {name: from, in: query, schema: {type: string, format: date-time}}
        - &statement-until {name: until, in: query, schema: {type: string, format: date-time}}
        - &statement-days_apart_max {name: days_apart_max, in: query, description: "By how many days the dates of a match may differ. Without settings, it is 3", schema: {type: integer, format: int64, minimum: 0, maximum: 366}}
        - &statement-perspective {name: perspective, in: query, description: "`opposite` if a credit on the statement is a debit of the account. Without settings, it is `same`", schema: {type: string, enum: [same, opposite]}}
        - &statement-alone {name: alone, in: query, description: "If true, open lines are not carried over from earlier statements or to later ones", schema: {type: boolean, default: false}}
        - &statement-mapping {name: mapping, in: query, description: "Mapping lines such as `amount = {Betrag}`. Anything that you omit is detected from the file", schema: {type: string, maxLength: 8192}}
        - &statement-retention_seconds {name: retention_seconds, in: query, schema: {$ref: "#/components/schemas/RetentionSeconds"}}
        - &statement-tolerance {name: tolerance, in: query, description: "By how much the amounts of a match may differ, in major units such as `0.05`", schema: {type: string}}
        - &statement-group_by {name: group_by, in: query, description: "A metadata field. Transfers with the same value are matched together, such as those of a payout", schema: {type: string, maxLength: 64}}
        - &statement-transit_days {name: transit_days, in: query, description: "An open transfer is in transit, and not missing, until it is this many days old", schema: {type: integer, format: int64, minimum: 0, maximum: 366}}
        - &statement-dry_run {name: dry_run, in: query, description: "If true, nothing is stored. You can read the job's result for five minutes", schema: {type: boolean, default: false}}
        - &statement-stored_mapping {name: stored_mapping, in: query, description: "If false, `mapping` replaces the mapping of the account's settings. Otherwise its lines are added to that", schema: {type: boolean}}
        - &statement-strict {name: strict, in: query, description: "If true, a missing balance proof and other doubts are failed checks too", schema: {type: boolean}}
        - &statement-through {name: through, in: query, description: "The check `current` fails unless a closing balance reaches this day", schema: {type: string, format: date}}
        - &statement-replaces {name: replaces, in: query, description: "The id of a reconciliation whose file this one corrects. That file is withdrawn", schema: {type: string}}
        - &statement-settings {name: settings, in: query, description: "For a dry run, reconciliation settings as JSON, which it uses instead of the stored ones", schema: {type: string}}
      requestBody: &statement-file
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses: &statement-accepted
        "202":
          description: The job was accepted
          headers:
            <<: *common-headers
            Idempotent-Replayed: {$ref: "#/components/headers/Idempotent-Replayed"}
            Location: *required-location
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Job"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/audit/statements:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    post:
      operationId: reconcileLedgerFile
      x-route: {handler: PostStatement, scope: "audit:run", priority: background}
      summary: Reconcile a statement file in one ledger
      description: Requires the scope `audit:run`. Works like `POST /v1/audit/statements`. A key that is limited to this ledger can use it.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - *statement-account
        - *statement-from
        - *statement-until
        - *statement-days_apart_max
        - *statement-perspective
        - *statement-alone
        - *statement-mapping
        - *statement-retention_seconds
        - *statement-tolerance
        - *statement-group_by
        - *statement-transit_days
        - *statement-dry_run
        - *statement-stored_mapping
        - *statement-strict
        - *statement-through
        - *statement-replaces
        - *statement-settings
      requestBody: *statement-file
      responses: *statement-accepted
  /v1/ledgers/{ledger}/audit/reconciliations:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listAccountReconciliations
      x-route: {handler: GetAccountReconciliations, scope: "audit:read", priority: background}
      summary: List an account's reconciliations
      description: Requires the scope `audit:read`. Returns the statements of the account's register. The first is the newest upload, whose result has all open items.
      tags: [operations]
      parameters:
        - *statement-account
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: One page
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReconciliationPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/audit/reconciliations/{id}:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      operationId: readLedgerReconciliation
      x-route: {handler: GetReconciliation, scope: "audit:read", priority: background}
      summary: Get a ledger's reconciliation
      description: Requires the scope `audit:read`. Works like `GET /v1/audit/reconciliations/{id}`.
      tags: [operations]
      responses: *reconciliation
  /v1/ledgers/{ledger}/audit/reconciliations/{id}/decisions:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {type: string}}
    post:
      operationId: decideInLedger
      x-route: {handler: PostDecisions, scope: "audit:run", priority: background}
      summary: Resolve open lines of a ledger's reconciliation
      description: Requires the scope `audit:run`. Works like `POST /v1/audit/reconciliations/{id}/decisions`.
      tags: [operations]
      requestBody: *decisions
      responses: *decided
  /v1/ledgers/{ledger}/accounts/{id}/reconciliation:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - &reconciled-account {name: id, in: path, required: true, schema: {type: string}}
    get:
      operationId: readAccountReconciliation
      x-route: {handler: GetAccountReconciliation, scope: "audit:read", priority: background}
      summary: Check whether an account is reconciled
      description: |
        Requires the scope `audit:read`. Returns the account's newest result with all later decisions, but not with later transfers. Without parameters, it
        checks as the newest run did. You get 404 until a statement of the account has been reconciled.
      tags: [operations]
      parameters:
        - *statement-strict
        - *statement-through
      responses:
        "200":
          description: The open items and checks of the account
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReconciliationResult"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: reconcileAgain
      x-route: {handler: PostReconciliationAgain, scope: "audit:run", priority: background}
      summary: Reconcile an account's open items again
      description: |
        Requires the scope `audit:run`. Works like `POST /v1/audit/statements`, but without a file. Use it after you have booked missing transfers or changed
        the rules. A parameter that you omit is taken from the account's settings, or else from the newest run.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
        - *statement-days_apart_max
        - *statement-tolerance
        - *statement-group_by
        - *statement-transit_days
        - *statement-dry_run
        - *statement-strict
        - *statement-through
        - *statement-settings
      requestBody: {content: {application/json: {schema: {description: An empty object, type: object, additionalProperties: false}}}}
      responses: *statement-accepted
  /v1/ledgers/{ledger}/accounts/{id}/reconciliation-settings:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - *reconciled-account
    get:
      operationId: readReconciliationSettings
      x-route: {handler: GetReconciliationSettings, scope: "audit:read", priority: background, level: 14}
      summary: Get an account's reconciliation settings
      description: Requires the scope `audit:read`. An account that never had settings has version 0.
      tags: [operations]
      responses:
        "200": &reconciliation-settings
          description: The settings
          headers:
            <<: *common-headers
            ETag: {$ref: "#/components/headers/ETag"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReconciliationSettings"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    put:
      operationId: setReconciliationSettings
      x-route: {handler: PutReconciliationSettings, scope: "ledgers:write", priority: bulk, level: 14, approval: true}
      summary: Set an account's reconciliation settings
      description: |
        Requires the scope `ledgers:write`. Replaces all settings with a new version, unless they are the same. Rules apply only to items that are open at
        the next run. A 202 means that the outcome is unknown: repeat the request. See `docs/guides/reconciliation.md`.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/If-Match"
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewReconciliationSettings"}
            example:
              bank_accounts: [DE00123456780000040417]
              strict: true
              rules:
                - {name: by-party, same: [{line: text, transfer: metadata.party}], days: [0, 2], result: match}
      responses:
        "200": *reconciliation-settings
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/transfers/{id}/reconciliation:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      operationId: readTransferReconciliation
      x-route: {handler: GetTransferReconciliation, scope: "audit:read", priority: background}
      summary: Check whether a transfer is reconciled
      description: Requires the scope `audit:read`. Returns the transfer's state in the register of `account`, with all decisions so far.
      tags: [operations]
      parameters:
        - *statement-account
        - {name: date, in: query, description: "The transfer's date. Needed only for a transfer that another ledger has posted to this account", schema: {type: string, format: date}}
      responses:
        "200":
          description: Its state
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TransferReconciliation"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/trials/batch:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    post:
      operationId: tryTransfers
      x-route: {handler: PostTransfers, scope: "transfers:post", priority: bulk, posts: true, batch: true}
      summary: Dry-run a batch of transfers
      description: |
        Requires the scope `transfers:write`, or both `transfers:post` and `accounts:read`. Evaluates each of up to 8,192 transfers on its own, as `dry_run`
        does. Nothing is written.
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
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listImports
      x-route: {handler: GetCollection, scope: "transfers:read", priority: bulk}
      summary: List import reports, newest first
      description: Requires the scope `transfers:read`.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: keepImport
      x-route: {handler: PostToCollection, id: kPostImport, scope: "transfers:post", priority: bulk}
      summary: Store an import report
      description: Requires the scope `transfers:post`. The record can be up to 2 MiB. If it equals the newest record, it is not stored again.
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
          description: The record was stored
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/imports/preview:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    post:
      operationId: previewImport
      x-route: {handler: PostImportPreview, scope: "transfers:read", priority: bulk}
      summary: Preview a file import
      description: |
        Requires the scope `transfers:read`. The body is the file: CSV, TSV, XLSX, camt, MT940, OFX or BAI2. It can have up to 8 MiB and 20,000 rows, and
        any `Content-Type`. The server parses it as `ledgerctl import` does, and derives the same transfer ids. It writes nothing and does not check the
        transfers against the ledger. An unreadable file also returns 200, so check `status`. See `docs/guides/files.md` for the next steps.
      tags: [operations]
      parameters:
        - {name: name, in: query, description: "The file name, for use in messages and in the rejects file", schema: {type: string, maxLength: 255}}
        - {name: mapping, in: query, description: "Mapping lines such as `amount = {Betrag}`. Anything that you omit is detected from the file", schema: {type: string, maxLength: 8192}}
        - name: ready
          in: query
          description: A built-in provider profile. Lines in `mapping` override it. Without it, a profile is recognised by the file's header
          schema: {type: string, enum: [adyen, alipay, braintree, checkout, paypal, revolut, sparkasse, square, stripe, wechat, wise]}
        - {name: take_doubtful, in: query, description: "Accepts doubtful rows, and a file whose balances do not add up", schema: {type: boolean, default: false}}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: How the file was parsed, and the transfers that it would create
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ImportPreview"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/import-marks/{id}:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/Id"}}
    get:
      operationId: listImportMarks
      x-route: {handler: GetCollection, scope: "transfers:read", priority: bulk}
      summary: List the import marks of a source
      description: |
        Requires the scope `transfers:read`. Marks are fingerprints of imported rows. Returns the records that overlap the given days, newest first.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - {name: first_day, in: query, schema: {type: string, format: date}}
        - {name: last_day, in: query, schema: {type: string, format: date}}
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: keepImportMark
      x-route: {handler: PostToCollection, id: kPostImportMarks, scope: "transfers:post", priority: bulk}
      summary: Store import marks for a source
      description: Requires the scope `transfers:post`. The record can be up to 2 MiB. If it equals the newest record, it is not stored again.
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
          description: The record was stored
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/mappings:
    get:
      operationId: listMappings
      x-route: {handler: GetCollection, scope: "ledgers:read", priority: bulk}
      summary: List shared mappings, newest first
      description: Requires the scope `ledgers:read`. If several mappings have the same name, the newest one applies.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: keepMapping
      x-route: {handler: PostToCollection, id: kPostMapping, scope: "ledgers:write", priority: bulk}
      summary: Store a shared mapping
      description: Requires the scope `ledgers:write`. The record can be up to 2 MiB. If it equals the newest record, it is not stored again.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MappingRecord"}
      responses:
        "200":
          description: The record was stored
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kept"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/status:
    get:
      operationId: readAuditStatus
      x-route: {handler: GetAuditStatus, id: kAuditStatus, scope: "audit:read", priority: vital}
      summary: Get the audit status of each shard
      description: |
        Requires the scope `audit:read`. Shows this data centre's replicas. At the same index, all replicas of a shard must have equal hashes and digests.
        Posted debits equal posted credits for each shard and asset.
      tags: [operations]
      parameters:
        - name: indexes
          in: query
          description: One journal index for each shard, separated by commas. `digests_at` has the digests at that index if the node still has them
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
      x-route: {handler: GetAuditReports, scope: "audit:read", priority: background}
      summary: List audit reports
      description: Requires the scope `audit:read`. The list covers all data centres, newest first. Each node keeps its newest 100 reports, and its last full replay that passed.
      tags: [operations]
      responses: &audit-reports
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
      x-route: {handler: PostAuditReport, id: kPostAuditReport, scope: "audit:run", priority: background}
      summary: Start an audit
      description: |
        Requires the scope `audit:run`. Starts a job that audits what was added since the node's last report, and writes a new one.
        That report has `incremental`, and its `builds_on` names the previous passed report of this route. Poll the `Location` for progress. Returns 503 if the node
        has too little disk space. The `Idempotency-Key` becomes the job's id. Repeating the key in any data centre returns the same job, as long as the
        job's node is reachable and still has it.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody: {content: {application/json: {schema: {description: An empty object, type: object, additionalProperties: false}}}}
      responses: &audit-started
        "202":
          description: The job was accepted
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
        description: The id of a report, or of the job that creates it
        schema: {type: string}
    get:
      operationId: readAuditReport
      x-route: {handler: GetAuditReport, scope: "audit:read", priority: background}
      summary: Get an audit report or job
      description: |
        Requires the scope `audit:read`. `Accept` selects the format of the report: JSON (`docs/audit-report.schema.json`), CSV or HTML. A report's id is
        the SHA-256 of its JSON. If the data centre that created it has a signing key, `Report-Signature` contains the signature of the id in hexadecimal.
        `docs/reference/proof-formats.md` defines the signed bytes. You get 503 if no reachable node has the report but an unreachable node might.
      tags: [operations]
      responses: &audit-report
        "200":
          description: The report or the job
          headers:
            <<: *common-headers
            Report-Signature: {$ref: "#/components/headers/Report-Signature"}
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: "#/components/schemas/AuditJob"}
                  - description: A report, as defined by `docs/audit-report.schema.json`
                    type: object
                    required: [format, verdict]
                    additionalProperties: true
                    properties:
                      format: {description: The name and version of the report format}
                      verdict: {type: string, enum: [pass, fail, incomplete]}
            text/csv: {schema: {type: string}}
            text/html: {schema: {type: string}}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/audit/reports:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listLedgerAuditReports
      x-route: {handler: GetAuditReports, scope: "audit:read", priority: background, level: 9}
      summary: List a ledger's audit reports
      description: Requires the scope `audit:read`. Works like `GET /v1/audit/reports`, for the reports that were requested for this ledger.
      tags: [operations]
      responses: *audit-reports
    post:
      operationId: runLedgerAudit
      x-route: {handler: PostAuditReport, scope: "audit:run", priority: background, level: 9}
      summary: Start an audit of one ledger
      description: |
        Requires the scope `audit:run`. Works like `POST /v1/audit/reports`, but the report shows no account, amount or finding of another ledger. A key
        that is limited to this ledger can use it. Sandboxes have no audit reports (404).
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody: {content: {application/json: {schema: {description: An empty object, type: object, additionalProperties: false}}}}
      responses: *audit-started
  /v1/ledgers/{ledger}/audit/reports/{id}:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, description: "The id of a report, or of the job that creates it", schema: {type: string}}
    get:
      operationId: readLedgerAuditReport
      x-route: {handler: GetAuditReport, scope: "audit:read", priority: background, level: 9}
      summary: Get a ledger's audit report or job
      description: Requires the scope `audit:read`. Works like `GET /v1/audit/reports/{id}`.
      tags: [operations]
      responses: *audit-report
  /v1/audit/journal:
    get:
      operationId: readJournalEnds
      x-route: {handler: GetJournalEnds, id: kJournalEnds, scope: "audit:read", priority: vital}
      summary: Get the last entry of each journal
      description: |
        Requires the scope `audit:read`. Returns the index of the last entry that each shard has applied, so that you need to read only the journals that
        have grown. A replica may be behind. A shard that does not respond within a second is left out.
      tags: [operations]
      responses:
        "200":
          description: The last entries
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/JournalEnds"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/journal/{id}:
    parameters:
      - $ref: "#/components/parameters/Shard"
    get:
      operationId: readAuditJournal
      x-route: {handler: GetAuditPage, id: kAuditJournal, scope: "audit:read", priority: vital}
      summary: Read a shard's raw journal
      description: |
        Requires the scope `audit:read`. Returns a binary page (`docs/internals/formats.md#audit-pages`). It contains journal entries as they are hashed,
        the effect of each according to this data centre, and the digests at the last applied index. `ledgerctl audit run` uses these pages to recompute the
        totals.
      tags: [operations]
      parameters:
        - name: from
          in: query
          description: The index of the first entry to return
          schema: {type: integer, format: int64, minimum: 1, default: 1}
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
      x-route: {handler: GetAuditPage, id: kAuditAccounts, scope: "audit:read", priority: background}
      summary: Read a shard's raw accounts
      description: |
        Requires the scope `audit:read`. Returns a binary page (`docs/internals/formats.md#audit-pages`). It contains the shard's accounts of all ledgers,
        including clearing accounts, sorted by ledger key. All accounts are as of the journal index given in the page.
      tags: [operations]
      parameters:
        - name: after
          in: query
          description: "The ledger key of the last account on the previous page: the ledger, a zero byte, and the id"
          schema: {type: string}
        - $ref: "#/components/parameters/limit"
      responses:
        "200": {$ref: "#/components/responses/AuditPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/archive/{id}:
    parameters:
      - $ref: "#/components/parameters/Shard"
    get:
      operationId: readArchiveSegments
      x-route: {handler: GetArchiveSegments, id: kArchiveSegments, scope: "audit:read", priority: background, level: 13}
      summary: List or verify a shard's archived segments
      description: Requires the scope `audit:read`. Lists the objects of the archive that the shard uses, oldest first. `ledgerctl archive verify` calls this.
      tags: [operations]
      parameters:
        - name: after
          in: query
          description: Lists the segments that end after this journal entry
          schema: {type: integer, format: int64, minimum: 0, default: 0}
        - name: verify
          in: query
          description: Reads and checks each object. The page ends early if that takes half of the request's timeout
          schema: {type: boolean, default: false}
        - $ref: "#/components/parameters/limit"
      responses:
        "200":
          description: A page of segments
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ArchiveSegments"}
              example: {segments: [], has_more: false}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/class-sums/{id}:
    parameters:
      - $ref: "#/components/parameters/Shard"
    get:
      operationId: readAuditClassSums
      x-route: {handler: GetAuditPage, id: kAuditClassSums, scope: "audit:read", priority: background, level: 9}
      summary: Read a shard's raw class sums
      description: |
        Requires the scope `audit:read`. Returns a binary page (`docs/internals/formats.md#audit-pages`). It contains this data centre's sums for each class
        of a ledger's chart, as of the journal index given in the page. The auditor compares them with its own.
      tags: [operations]
      parameters:
        - {name: ledger, in: query, required: true, description: "The ledger's name, as the journal has it", schema: {type: string}, example: main}
        - {name: by_day, in: query, description: Returns checksums of the sums by business day instead, schema: {type: boolean}}
        - &audited-data-centre {name: data_centre, in: query, description: The data centre whose replica must respond, schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/AuditPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/indexes/{id}:
    parameters:
      - $ref: "#/components/parameters/Shard"
    get:
      operationId: readAuditIndexes
      x-route: {handler: GetAuditPage, scope: "audit:read", priority: background, level: 13}
      summary: List a replica's indexes
      description: |
        Requires the scope `audit:read`. Returns a binary page (`docs/internals/formats.md#index-probes`). The replica first posts all transfers that were
        acknowledged before the request.
      tags: [operations]
      parameters:
        - {name: after, in: query, description: The last ledger of the previous page, schema: {type: string}}
        - *audited-data-centre
      responses: &index-page
        "200": {$ref: "#/components/responses/AuditPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: probeAuditIndex
      x-route: {handler: GetAuditPage, scope: "audit:read", priority: background, level: 13}
      summary: Read checksums of a replica's index
      description: |
        Requires the scope `audit:read`. The body names up to 1,000 ranges of an index (`docs/internals/formats.md#index-probes`). The auditor compares the
        checksums with its own. Nothing is changed.
      tags: [operations]
      parameters:
        - *audited-data-centre
      requestBody: {required: true, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
      responses: *index-page
  /v1/cluster/shards/{id}/reindex:
    parameters:
      - $ref: "#/components/parameters/Shard"
    post:
      operationId: rebuildIndex
      x-route: {handler: PostReindex, scope: "cluster:write", priority: vital, level: 13}
      summary: Rebuild a replica's index
      description: |
        Requires the scope `cluster:write`. The replica discards the index, and builds it again in the background. It copies the index `transfers` from
        another replica, together with the shard's state. Returns 404 if the replica has no such index.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/IndexRebuild"}
            example: {index: days, data_centre: dc1, ledger: main}
      responses:
        "200":
          description: The rebuild has started
          headers: *common-headers
          content:
            application/json:
              schema: {type: object, required: [started], properties: {started: {type: boolean}}}
              example: {started: true}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/full-reports:
    post:
      operationId: runFullAudit
      x-route: {handler: PostAuditReport, scope: "audit:run", priority: background}
      summary: Start an audit from the first entry
      description: Requires the scope `audit:run`. Works like `POST /v1/audit/reports`, but builds on no earlier report, and checks all of every index.
      tags: [operations]
      parameters:
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody: {content: {application/json: {schema: {description: An empty object, type: object, additionalProperties: false}}}}
      responses: *audit-started
  /v1/audit/tree-heads:
    get:
      operationId: readTreeHeads
      x-route: {handler: GetTreeHeads, id: kTreeHeads, scope: "audit:read", priority: background}
      summary: Get the signed tree heads
      description: |
        Requires the scope `audit:read`. Each shard has a Merkle tree (RFC 9162) of the transfers that debit its accounts. If you save a tree head, you can
        later get a proof that nothing before it has changed. `docs/reference/proof-formats.md` defines the exact bytes.
      tags: [operations]
      parameters:
        - name: shard
          in: query
          description: Returns only this shard's head
          schema: {type: integer, format: int64}
      responses:
        "200":
          description: The tree heads
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TreeHeads"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/audit/tree-heads/consistency:
    get:
      operationId: readTreeConsistency
      x-route: {handler: GetTreeConsistency, id: kTreeConsistency, scope: "audit:read", priority: background}
      summary: Get a consistency proof
      description: |
        Requires the scope `audit:read`. Proves that the tree has only grown: the tree of size `to` starts with the same transfers as the tree of size
        `from`.
      tags: [operations]
      parameters:
        - name: shard
          in: query
          required: true
          schema: {type: integer, format: int64}
        - name: from
          in: query
          required: true
          description: The `tree_size` of the older head
          schema: {type: integer, format: int64, minimum: 1}
        - name: to
          in: query
          description: The size of the newer tree. Defaults to that of the head in the response
          schema: {type: integer, format: int64, minimum: 1}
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
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    get:
      operationId: readTransferProof
      x-route: {handler: GetTransferProof, id: kTransferProof, scope: "audit:read", priority: background}
      summary: Get an inclusion proof for a transfer
      description: |
        Requires the scope `audit:read`. A proof is available as soon as the transfer is acknowledged. `ledgerctl audit proof verify` checks it offline.
        A hold posts nothing, so request the proof for its capture.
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
      x-route: {handler: GetCluster, id: kCluster, scope: "cluster:read", priority: vital}
      summary: Get the cluster status
      description: Requires the scope `cluster:read`. Returns the cluster as the responding node sees it.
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
      x-route: {handler: GetClusterNodes, id: kClusterNodes, scope: "cluster:read", priority: vital}
      summary: List nodes
      description: Requires the scope `cluster:read`. Removed nodes are not listed.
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
      x-route: {handler: PutClusterNode, id: kPutClusterNode, scope: "cluster:write", priority: vital}
      summary: Add or update a node
      description: |
        Requires the scope `cluster:write`.

        * To add a node, send `data_centre` and `peer_address`. It gets the next node number.
        * To move its replicas elsewhere, set `state` to `draining`. To undo that, set it to `active`.
        * To remove a drained node permanently, set `state` to `gone`.
        * To change its addresses, send only the addresses.

        Replicas move automatically, and `GET /v1/cluster` shows the progress. After a 503, the outcome is unknown. It is safe to repeat the request.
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
      x-route: {handler: ReplaceClusterNode, id: kReplaceClusterNode, scope: "cluster:write", priority: vital}
      summary: Replace a node that lost its disk
      description: |
        Requires the scope `cluster:write`. Gives the node a new number, under which it copies its data from the other nodes. The old number is never
        reused. A retry with the same `request` or `Idempotency-Key` does not assign another number.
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
      x-route: {handler: TrustDisk, scope: "cluster:write", priority: vital}
      summary: Declare that a node's disk is current
      description: |
        Requires the scope `cluster:write`. Use this if a node's machine has restarted while another node is permanently lost. The cluster then cannot tell
        whether the disk was restored from an older copy. **If it was, confirmed payments can be lost.** Send the request to the node itself. It returns 409
        if the disk is known to be an older copy.
      tags: [operations]
      parameters: [{$ref: "#/components/parameters/NodeName"}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
      responses:
        "200":
          description: The node votes again
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DiskTrust"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/nodes/{id}/accept-clock:
    post:
      operationId: acceptClock
      x-route: {handler: AcceptClock, scope: "cluster:write", priority: vital}
      summary: Accept a step of a node's clock
      description: |
        Requires the scope `cluster:write`. A node does not follow a forward clock step of more than 500 ms unless another node confirms the new time. Use
        this request if the new time is right and no node can confirm it. **The ledger's time cannot be set back afterwards**: holds expire and scheduled
        transfers are paid up to the new time. Send the request to the node itself. Any other node returns 409. Nodes whose clocks show the same time then
        follow too.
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
  /v1/cluster/archive/{id}:
    parameters:
      - $ref: "#/components/parameters/Shard"
    put:
      operationId: repairArchiveSegment
      x-route: {handler: PutArchiveSegment, id: kRepairArchiveSegment, scope: "cluster:write", priority: vital, level: 13}
      summary: Replace a damaged object of the archive
      description: |
        Requires the scope `cluster:write`. If the segment's object can be read, nothing changes. Otherwise a node in another data centre checks the new
        object against the journal's hash chain, and the shard records it. `ledgerctl archive repair` calls this. It is safe to repeat.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SegmentRepair"}
            example: {last_entry: 1200}
      responses:
        "200":
          description: The segment has a good object
          headers: *common-headers
          content:
            application/json:
              schema:
                type: object
                required: [object]
                properties:
                  object: {description: Its name in the store, type: string}
              example: {object: 4f1c/history/0003/00000000000000000001-00000000000000001200.9a0e}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/cluster/format-level:
    put: &setFormatLevel
      operationId: setFormatLevel
      x-route: {handler: PutClusterLevel, id: kPutClusterLevel, scope: "cluster:write", priority: vital}
      summary: Finish an upgrade
      description: |
        Requires the scope `cluster:write`. Raises the format level, which determines what nodes store and send. **Afterwards, no node can be rolled back to
        a release that lacks this level.** Returns 409 if a node runs such a release, or has been silent for a minute and is not listed in `without`.
        Repeating the request changes nothing.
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
      x-route: {handler: PutClusterShard, id: kPutClusterShard, scope: "cluster:write", priority: vital}
      summary: Pin or unpin a shard
      description: |
        Requires the scope `cluster:write`. A pin selects the node that holds the shard within its data centre. It applies while that node is active.
        Without a pin, the cluster chooses the node.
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
  /v1/cluster/rebalance:
    get:
      operationId: planRebalance
      x-route: {handler: GetRebalance, scope: "cluster:read", priority: vital, level: 13}
      summary: Get the load and a rebalance plan
      description: |
        Requires the scope `cluster:read`. Returns the load of each node and shard, and the moves that would even it out. It changes nothing.
        Load is the number of commands in the last ten minutes. The request waits up to a second for nodes that do not respond.
      tags: [operations]
      responses:
        "200":
          description: The load and the plan
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RebalancePlan"}
              example:
                version: 7
                queued_moves: 0
                nodes:
                  - {name: dc1-a, data_centre: dc1, shards: 2, load: 9000, planned_shards: 1, planned_load: 5000, has_disk_space: true}
                  - {name: dc1-b, data_centre: dc1, shards: 0, load: 0, planned_shards: 1, planned_load: 4000, has_disk_space: true}
                shards: [{shard: 0, load: 5000}, {shard: 1, load: 4000}]
                moves: [{shard: 1, from: dc1-a, to: dc1-b}]
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: startRebalance
      x-route: {handler: PostRebalance, scope: "cluster:write", priority: vital, level: 13}
      summary: Start a rebalance
      description: |
        Requires the scope `cluster:write`. Queues the moves of a plan. The cluster makes them one at a time, and `GET /v1/cluster` shows the progress.
        A move has no effect if an operator has pinned its shard in that data centre. After a 503, the outcome is unknown. It is safe to repeat the request.
      tags: [operations]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RebalanceRequest"}
            example: {moves: [{shard: 1, to: dc1-b}]}
      responses:
        "200": {$ref: "#/components/responses/ClusterChange"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/endpoints:
    get: &listEndpoints
      operationId: listEndpoints
      x-route: {handler: GetEndpoints, id: kDoors, scope: "doors:read", priority: vital}
      summary: List API endpoints
      description: |
        Requires the scope `doors:read`, which every caller has. Every response has a `Doors-Version` header. Fetch this list again when that number
        increases. A node that is about to stop also sends `Door-Closing: true`.

        `books` identifies the cluster's data. Send it in the `Books-Id` header of every request. If a request reaches a cluster with other data, that
        cluster returns 503 and books nothing.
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
      x-route: {handler: GetSettings, id: kSettings, scope: "cluster:read", priority: vital}
      summary: List cluster settings
      description: Requires the scope `cluster:read`. `values` contains the values that were set explicitly. It excludes a rollout in progress.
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
      x-route: {handler: PutSetting, scope: "cluster:write", priority: vital}
      summary: Change a setting
      description: |
        Requires the scope `cluster:write`. The value is rolled out in steps, and is rolled back if payments get slower or fail more often. Only one rollout
        can run at a time (409). The special name `node.program` starts the canary check of the next node in an upgrade. Its value names the new program.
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
      x-route: {handler: GetChanges, id: kChanges, scope: "cluster:read", priority: vital}
      summary: List setting changes
      description: Requires the scope `cluster:read`. Returns the last 100 changes, newest first, each with its author and outcome.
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
  /v1/cluster/changes/{id}/rollback:
    post: &rollBackChange
      operationId: rollBackChange
      x-route: {handler: PostUndo, id: kUndoChange, scope: "cluster:write", priority: vital}
      summary: Roll back a setting change
      description: |
        Requires the scope `cluster:write`. Restores the previous value immediately, and records that as a new change. Returns 409 if the setting has
        changed again since.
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
  /v1/cluster/status:
    get:
      operationId: readNodeStatus
      x-route: {handler: GetNodeStatus, id: kNodeStatus, scope: "cluster:read", priority: vital}
      summary: Get the health of this node
      description: Requires the scope `cluster:read`. Unlike the audit status, the response contains no amounts and no accounts.
      tags: [operations]
      responses:
        "200":
          description: The status
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NodeStatus"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/alerts:
    get:
      operationId: listAlerts
      x-route: {handler: GetAlerts, id: kAlerts, scope: "metrics:read", priority: vital}
      summary: List this node's active alerts
      description: Requires the scope `metrics:read`. `docs/operating/runbook.md` says what to do about each alert.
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
  /v1/metrics/history:
    get: &getMetricsHistory
      operationId: getMetricsHistory
      x-route: {handler: GetFigures, id: kFigures, scope: "metrics:read", priority: vital}
      summary: Get this node's metrics history
      description: |
        Requires the scope `metrics:read`. Returns one entry per minute for up to a day, oldest first. The history is lost when the node restarts.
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
      x-route: {handler: GetInDoubt, id: kInDoubt, scope: "audit:read", priority: vital}
      summary: List overdue transactions
      description: |
        Requires the scope `audit:read`. Returns transactions that have reserved money on this node's shards and still have no outcome after their timeout.
        The list has at most 1,000, oldest first. A single-shard transaction reserves nothing and is not listed. Its client can read it by id.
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
      x-route: {handler: GetDrills, id: kDrills, scope: "cluster:read", priority: vital}
      summary: List chaos drills
      description: Requires the scope `cluster:read`. Returns the last 32 drills, newest first.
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
      x-route: {handler: PostDrill, scope: "cluster:write", priority: vital}
      summary: Record the result of a chaos drill
      description: Requires the scope `cluster:write`.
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
      x-route: {handler: GetBackups, id: kBackups, scope: "cluster:read", priority: vital}
      summary: List the status of backup writers
      description: Requires the scope `cluster:read`. Returns what backup writers have reported to this node since it started, for at most 16 writers.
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
      x-route: {handler: PutBackup, scope: "audit:run", priority: vital}
      summary: Report the age of a backup to this node
      description: Requires the scope `audit:run`.
      tags: [operations]
      parameters:
        - {name: id, in: path, required: true, description: The name of the backup writer, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BackupReport"}
      responses:
        "200":
          description: The report was accepted
          headers: *common-headers
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/self:
    get:
      operationId: readSelf
      x-route: {handler: GetSelf, scope: "doors:read", priority: vital}
      summary: Get your identity and permissions
      description: Requires the scope `doors:read`, which every caller has.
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
      x-route: {handler: PostToken, id: kPostToken, scope: "doors:read", priority: vital, level: 6}
      summary: Create a short-lived token
      description: |
        Requires the scope `doors:read`, which every caller has. Exchanges an API key or JWT for a token that lasts some minutes and works in every data
        centre. The token stops working if the original credential does. It cannot create tokens or keys (403). A node without a signing secret returns 409
        `no_door_key`.
      tags: [access]
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ShortTokenWish"}
            example: {seconds: 300, scopes: [reader]}
      responses:
        "201":
          description: "The token, sent with `Cache-Control: no-store`"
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
      x-route: {handler: GetKeys, scope: "access:write", priority: vital, level: 6}
      summary: List API keys
      description: |
        Requires the scope `access:write`. Returns keys sorted by name, including revoked ones. You see a key only if you have access to all of its ledgers.
        Keys in a node's configuration file are not listed.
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
      x-route: {handler: PostKey, id: kPostKey, scope: "access:write", priority: vital, level: 6, approval: true}
      summary: Create an API key
      description: |
        Requires the scope `access:write` and every permission that you give the key. To name a certificate, you need access to all ledgers (403). You
        generate the secret yourself and send only its SHA-256. Every node accepts the key within 2 s.

        Repeating the request returns 200. You get 409 `idempotency_conflict` if another key has the same name, secret or certificate, or had it when it was
        revoked. You get 409 `limit_reached` beyond 131,072 active keys. If one of the key's ledgers has approval rules, you may get 409 `approval_needed`.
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
      x-route: {handler: GetKey, scope: "access:write", priority: vital, level: 6}
      summary: Get an API key
      description: Requires the scope `access:write`. A key that covers ledgers you have no access to returns 404 `key_not_found`.
      tags: [access]
      responses:
        "200": {$ref: "#/components/responses/Key"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: revokeKey
      x-route: {handler: RevokeKey, scope: "access:write", priority: vital, level: 6}
      summary: Revoke an API key
      description: |
        Requires the scope `access:write`. Revocation is permanent. Nodes reject the key and its tokens within 2 s, or within 10 s if they are cut off from
        the cluster. It is safe to repeat the request.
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
      x-route: {handler: RotateKey, scope: "access:write", priority: vital, level: 6, approval: true}
      summary: Rotate an API key
      description: |
        Requires the scope `access:write` and every permission that the key has (403). Gives the key a new secret or certificate. The previous one stays
        valid for `overlap_seconds`, and any older one stops working immediately. If you send the current secret or certificate, only the expiry times that
        you specify change. A revoked key returns 404 `key_not_found`. If one of the key's ledgers has approval rules, you may get 409 `approval_needed`.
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
  /v1/access/blocked-tokens:
    get: &listBlockedTokens
      operationId: listBlockedTokens
      x-route: {handler: GetRefusedTokens, id: kListRefusedTokens, scope: "access:write", priority: vital, level: 6}
      summary: List JWT blocks
      description: Requires the scope `access:write` on all ledgers.
      tags: [access]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: The active blocks
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RefusedTokensPage"}
              example: {data: [], has_more: false, next_cursor: null}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post: &blockTokens
      operationId: blockTokens
      x-route: {handler: PostRefusedTokens, id: kRefuseTokens, scope: "access:write", priority: vital, level: 6}
      summary: Block JWTs by subject, client or token id
      description: |
        Requires the scope `access:write` on all ledgers. A block takes effect as quickly as a key revocation. To change `until`, send the same claim again.
        A time in the past lifts the block. You get 409 `limit_reached` beyond 4,096 active blocks.
      tags: [access]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RefusedTokens"}
            example: {issuer: "https://id.example.com", claim: sub, value: alice, until: null}
      responses:
        "200":
          description: The block
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RefusedTokens"}
              example: {issuer: "https://id.example.com", claim: sub, value: alice, until: null}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listWebhooks
      x-route: {handler: GetWebhooks, scope: "webhooks:write", priority: bulk, level: 6}
      summary: List webhooks
      description: Requires the scope `webhooks:write`. Includes webhooks that have ended. The order is unspecified.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WebhookPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createWebhook
      x-route: {handler: PostWebhook, id: kPostWebhook, scope: "webhooks:write", priority: bulk, level: 6}
      summary: Create a webhook
      description: |
        Requires the scopes `webhooks:write` and `events:read`. Every event committed after the response is delivered at least once, in order for each
        account. **Save the `secret` from the response.** The cluster does not store it.

        Repeating the request returns 200, and includes the secret for the first ten minutes. The same id with different fields returns 409
        `idempotency_conflict`, unless that webhook has ended. A node without a signing secret returns 409 `no_door_key`. You get 409 `limit_reached` beyond
        16 webhooks per ledger, or 32,768 per cluster.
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
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/webhookParameter"
    get:
      operationId: readWebhook
      x-route: {handler: GetWebhook, scope: "webhooks:write", priority: bulk, level: 6}
      summary: Get a webhook and its delivery status
      description: Requires the scope `webhooks:write`. `delivery` can be a few seconds out of date.
      tags: [webhooks]
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeWebhook
      x-route: {handler: ChangeWebhook, scope: "webhooks:write", priority: bulk, level: 6}
      summary: Update, pause or resume a webhook
      description: |
        Requires the scopes `webhooks:write` and `events:read`. Events that are waiting for a retry are retried immediately. Pausing does not discard
        events. If the webhook has ended, you get 412 `precondition_failed`.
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
      x-route: {handler: ChangeWebhook, scope: "webhooks:write", priority: bulk, level: 6}
      summary: Delete a webhook
      description: Requires the scope `webhooks:write`. The webhook ends, and its undelivered events are not sent. You can reuse its id.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/dry_run"
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks/{id}/rotate:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/webhookParameter"
    post:
      operationId: rotateWebhookSecret
      x-route: {handler: ChangeWebhook, id: kRotateWebhook, scope: "webhooks:write", priority: bulk, level: 6}
      summary: Rotate a webhook's secret
      description: |
        Requires the scopes `webhooks:write` and `events:read`. The response contains the new `secret`. For `overlap_seconds`, messages are signed with both
        the old and the new secret. Repeating the `Idempotency-Key` of the last rotation changes nothing, and returns its secret for the first ten minutes.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Idempotency-Key"
      requestBody:
        content:
          application/json:
            schema:
              x-struct: SecretRotationBody
              type: object
              additionalProperties: false
              properties:
                overlap_seconds: {type: integer, format: int64, minimum: 0, maximum: 604800, description: How long the previous credential stays valid. Defaults to 86400}
            example: {overlap_seconds: 3600}
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks/{id}/replay:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/webhookParameter"
    post:
      operationId: replayWebhook
      x-route: {handler: ReplayWebhook, scope: "webhooks:write", priority: bulk, level: 6}
      summary: Replay webhook events
      description: |
        Requires the scopes `webhooks:write` and `events:read`. Send either `from` or `dead_letters`. With `from`, all events at or after that time are sent
        again in order, ahead of new events. With `dead_letters`, each one is tried once more.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/dry_run"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              x-struct: ReplayBody
              type: object
              additionalProperties: false
              properties:
                from: {x-read: ReadTime, type: string, format: date-time}
                dead_letters: {x-read: ReadIds, description: The ids of the dead letters to retry, type: array, minItems: 1, maxItems: 100, items: {type: string}}
            example: {from: "2026-03-31T10:00:00Z"}
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/webhooks/{id}/dead-letters:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/webhookParameter"
    get:
      operationId: listDeadLetters
      x-route: {handler: GetDeadLetters, scope: "webhooks:write", priority: bulk, level: 6}
      summary: List a webhook's dead letters
      description: |
        Requires the scopes `webhooks:write` and `events:read`. A dead letter is an event that the webhook has stopped retrying. The list is oldest first,
        and includes dead letters that were delivered later.
      tags: [webhooks]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeadLetterPage"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/approval-rules:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get: &getApprovalRules
      operationId: getApprovalRules
      x-route: {handler: GetFourEyes, id: kReadFourEyes, scope: "ledgers:read", priority: bulk, level: 6}
      summary: Get the approval rules
      description: Requires the scope `ledgers:read`.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/FourEyes"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
    put: &setApprovalRules
      operationId: setApprovalRules
      x-route: {handler: PutFourEyes, id: kPutFourEyes, scope: "ledgers:write", priority: bulk, level: 6, approval: true}
      summary: Set the approval rules
      description: |
        Requires the scope `ledgers:write`. Replaces the rules that say which requests need a second person's approval. `{}` removes them. Once rules exist,
        changing them also needs approval (409 `approval_needed`). A 202 means that the outcome is unknown: repeat the request.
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
      - $ref: "#/components/parameters/ledgerParameter"
    get:
      operationId: listApprovals
      x-route: {handler: GetApprovals, scope: "approvals:write", priority: bulk, level: 6}
      summary: List approvals, newest first
      description: Requires the scope `approvals:write`. With `status`, a page can be short even if more results follow. The items omit `request`.
      tags: [approvals]
      parameters:
        - {name: status, in: query, description: Returns only approvals with this status, schema: {$ref: "#/components/schemas/ApprovalStatus"}}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of results
          headers: *common-headers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ApprovalPage"}
              example: {data: [], has_more: false, next_cursor: null}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/approvals/{id}:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/approvalParameter"
    get:
      operationId: getApproval
      x-route: {handler: GetApproval, id: kReadApproval, scope: "approvals:write", priority: bulk, level: 6}
      summary: Get an approval and its request
      description: Requires the scope `approvals:write`.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200": {$ref: "#/components/responses/Approval"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/approvals/{id}/approve:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/approvalParameter"
    post:
      operationId: approve
      x-route: {handler: DecideApproval, scope: "approvals:write", priority: bulk, level: 6}
      summary: Approve a request
      description: |
        Requires the scope `approvals:write` on every ledger whose rules demand the approval. The cluster then carries out the request once.

        * 200: the approval is `done`, or is `failed` because the ledger declined the request.
        * 202: the request has not finished, or it is unknown whether your approval was stored. Send it again.
        * 403: it is your own request, or the requester has since lost permissions.
        * 409 `approval_decided`: someone else decided it, or it has expired.
        * 412: the digest does not match.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              x-struct: ApproveBody
              type: object
              required: [digest]
              additionalProperties: false
              properties:
                digest: {x-read: ReadIdField, x-if-missing: "read the approval, review its request, and send its digest", description: The `digest` of the approval that you reviewed, $ref: "#/components/schemas/Hash"}
                remark: {description: Free text of up to 255 bytes, type: [string, "null"], maxLength: 255}
            example: {digest: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}
      responses:
        "200": {$ref: "#/components/responses/Approval"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/ledgers/{ledger}/approvals/{id}/decline:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/approvalParameter"
    post:
      operationId: decline
      x-route: {handler: DecideApproval, scope: "approvals:write", priority: bulk, level: 6}
      summary: Decline a request that awaits approval
      description: Requires the scope `approvals:write`. Requesters can decline their own requests. 202 and 409 mean the same as for `approve`.
      tags: [approvals]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        content:
          application/json:
            schema:
              x-struct: DeclineBody
              type: object
              additionalProperties: false
              properties:
                digest: {x-read: ReadIdField, $ref: "#/components/schemas/Hash"}
                remark: {description: "Free text of up to 255 bytes, which the requester sees", type: [string, "null"], maxLength: 255}
            example: {remark: the customer was refunded by cheque}
      responses:
        "200": {$ref: "#/components/responses/Approval"}
        "202": {$ref: "#/components/responses/InDoubt"}
        4XX: {$ref: "#/components/responses/Problem"}
        5XX: {$ref: "#/components/responses/Problem"}
  /v1/access/journal:
    get:
      operationId: listAccessJournal
      x-route: {handler: GetAccessJournal, id: kAccessJournal, scope: "audit:read", priority: background, level: 6}
      summary: Read the access journal
      description: |
        Requires the scope `audit:read` on all ledgers. Shows who requested what and who was denied access, newest first. An entry records that a request
        was accepted for processing, not its outcome.
      tags: [approvals]
      parameters:
        - {name: caller, in: query, description: "The name of an API key, or `{issuer}/{sub}` for a JWT", schema: {type: string}}
        - {name: from, in: query, description: Returns only entries logged at or after this time, schema: {type: string, format: date-time}}
        - {name: until, in: query, description: Returns only entries logged at or before this time, schema: {type: string, format: date-time}}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/cursor"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      responses:
        "200":
          description: A page of results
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
      - $ref: "#/components/parameters/ledgerParameter"
    post:
      operationId: emptySandbox
      x-route: {handler: EmptySandbox, scope: "ledgers:write", priority: bulk, level: 6}
      summary: Empty a sandbox
      description: |
        Requires the scope `ledgers:write`. After the response, the sandbox has no accounts or transfers in any data centre. You can reuse ids, and old
        cursors return 410.

        Send `generation` to make retries safe. If that generation has already ended, the response has `Idempotent-Replayed`. A future generation returns
        412. A ledger that is not a sandbox returns 409 `not_a_sandbox`.
      tags: [ledgers]
      parameters:
        - $ref: "#/components/parameters/dry_run"
        - $ref: "#/components/parameters/Request-Timeout-Ms"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              x-struct: EmptySandboxBody
              type: object
              additionalProperties: false
              properties:
                generation: {type: integer, format: int64, minimum: 1, description: "The generation to end, from the ledger's `generation` field"}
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
          description: The outcome is unknown. Repeat the request, or read the ledger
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
      x-route: {handler: GetLive, priority: vital}
      summary: Check liveness
      description: Succeeds if the process responds. A supervisor can use it to decide on a restart.
      tags: [operations]
      security: []
      responses:
        "200": {$ref: "#/components/responses/Health"}
        4XX: {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /readyz:
    get:
      operationId: ready
      x-route: {handler: GetReady, priority: vital}
      summary: Check readiness
      description: Tells a load balancer whether to send requests to this node. If the node is not ready, a 503 gives the reason.
      parameters:
        - name: all_shards
          in: query
          description: Requires a majority for every shard, and not only for one. Use it between the steps of a rolling restart. The value can be omitted
          allowEmptyValue: true
          schema: {type: boolean, default: false}
      tags: [operations]
      security: []
      responses:
        "200": {$ref: "#/components/responses/Health"}
        4XX: {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /metrics:
    get:
      operationId: metrics
      x-route: {handler: GetMetrics, scope: "metrics:read", priority: vital}
      summary: Get Prometheus metrics
      description: Requires the scope `metrics:read`. `docs/reference/metrics.md` describes each metric.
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
      x-route: {handler: GetOpenApi, id: kOpenApi, priority: background}
      summary: Get the OpenAPI document
      description: Returns this document as JSON, for code generators and proxies.
      tags: [operations]
      security: []
      responses:
        "200":
          description: An OpenAPI 3.1 document
          headers: *common-headers
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
        4XX: {$ref: "#/components/responses/Problem"}
  /docs:
    get:
      operationId: reference
      x-route: {handler: GetDocs, id: kDocs, priority: background}
      summary: Get the API reference
      description: Returns this document as one self-contained HTML page without scripts.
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
      x-route: {handler: GetFrontPage, priority: vital}
      summary: Get the console or a welcome page
      description: |
        Returns the web console if `Accept` includes `text/html`. Otherwise returns plain text with the data centre's name and links to more information.
        This is also the redirect URI of single sign-on, so a query that has `state` can have any other parameters.
      tags: [operations]
      security: []
      responses:
        "200":
          description: Plain text or the console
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
        description: The file name that the console page refers to
        schema: {type: string}
    get:
      operationId: consoleAsset
      x-route: {handler: GetConsoleAsset, priority: vital}
      summary: Get a console file
      description: |
        The name changes whenever the content does, so you can cache the file indefinitely. It is compressed if `Accept-Encoding` includes `gzip`.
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
  # Permanent aliases of some routes: see docs/operating/upgrades.md.
  /v1/ledgers/{ledger}/transfers/{id}/post:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    post: {<<: *captureHold, operationId: postHold, x-alias-of: captureHold}
  /v1/ledgers/{ledger}/transfers/{id}/reverse:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - $ref: "#/components/parameters/transferParameter"
    post: {<<: *refundTransfer, operationId: reverseTransfer, x-alias-of: refundTransfer}
  /v1/ledgers/{ledger}/transactions/{id}/post:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/LongId"}}
    post: {<<: *captureTransaction, operationId: postHeldTransaction, x-alias-of: captureTransaction}
  /v1/ledgers/{ledger}/transactions/{id}/reverse:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
      - {name: id, in: path, required: true, schema: {$ref: "#/components/schemas/LongId"}}
    post: {<<: *refundTransaction, operationId: reverseTransaction, x-alias-of: refundTransaction}
  /v1/cluster/level:
    put: {<<: *setFormatLevel, operationId: putClusterLevel, x-alias-of: setFormatLevel}
  /v1/doors:
    get: {<<: *listEndpoints, operationId: listDoors, x-alias-of: listEndpoints}
  /v1/cluster/changes/{id}/undo:
    post: {<<: *rollBackChange, operationId: undoChange, x-alias-of: rollBackChange}
  /v1/figures:
    get: {<<: *getMetricsHistory, operationId: listFigures, x-alias-of: getMetricsHistory}
  /v1/access/refused-tokens:
    get: {<<: *listBlockedTokens, operationId: listRefusedTokens, x-alias-of: listBlockedTokens}
    post: {<<: *blockTokens, operationId: refuseTokens, x-alias-of: blockTokens}
  /v1/ledgers/{ledger}/four-eyes:
    parameters:
      - $ref: "#/components/parameters/ledgerParameter"
    get: {<<: *getApprovalRules, operationId: getFourEyes, x-alias-of: getApprovalRules}
    put: {<<: *setApprovalRules, operationId: setFourEyes, x-alias-of: setApprovalRules}
webhooks:
  events:
    post:
      operationId: receiveEvents
      summary: Receive a webhook message
      description: |
        PaxLedger sends this request to your URL, signed according to Standard Webhooks 1.0. A message can arrive twice, and one event can appear in two
        messages.
      tags: [webhooks]
      security: []
      parameters:
        - {name: webhook-id, in: header, required: true, description: The message id. Messages with the same events have the same id, schema: {type: string}, example: msg_6f1c0e5a9b3d47e2a8c4f0b1d2e3a4b5}
        - {name: webhook-timestamp, in: header, required: true, description: "The time of this delivery attempt, in Unix seconds", schema: {type: integer, format: int64}, example: 1774951200}
        - {name: webhook-signature, in: header, required: true, description: "`v1,` followed by the base64 HMAC-SHA256 of `id.timestamp.body`. After a rotation, there are two signatures separated by a space", schema: {type: string}, example: "v1,K5oZfzN95Z9UVu1EsfQmfVNQhnkZ2pj9o9NDN/H/pI4="}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WebhookMessage"}
      responses:
        2XX: {description: Acknowledges the message}
        "410": {description: Ends the webhook}
        4XX: {description: "Rejects this event, which is then retried for three days. 408 and 429 are treated as 5XX"}
        5XX: {description: "The receiver is unavailable. The whole webhook waits, honours any `Retry-After`, and probes until the receiver is back"}
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: |
        Send an API key, a short-lived token from `/v1/access/tokens`, or a JWT access token from a configured issuer. A JWT must follow RFC 9068 unless
        its issuer has a `provider` or other token settings. It must use ES256, EdDSA, RS256 or PS256, and be at most 14 KiB.
        See `docs/guides/tokens.md`.

        The scopes are `ledgers:read`, `ledgers:write`, `accounts:read`, `accounts:open`, `accounts:correct`, `transfers:read`, `transfers:post`,
        `transfers:correct`, `transfers:annotate`, `transfers:force`, `transfers:advice`, `transfers:propose`, `events:read`, `audit:read`,
        `audit:run`, `cluster:read`, `cluster:write`,
        `metrics:read`, `periods:close`, `personal:read`, `personal:forget`, `approvals:write`, `access:write` and `webhooks:write`.
        `accounts:write` includes `accounts:open` and `accounts:correct`. `transfers:write` includes `transfers:post`, `transfers:correct` and
        `transfers:annotate`. Every caller has `doors:read`. With `transfers:propose` in place of `transfers:post`, a caller can create transfers and
        transactions, and each of them needs approval.

        A role is a set of scopes. The roles are `reader`, `payer`, `opener`, `corrector`, `auditor`, `operator` and `admin`. See `docs/guides/access.md`.

        A node that cannot verify that a credential is still valid returns 503 `access_not_confirmed`.
    certificate:
      type: mutualTLS
      description: |
        A client certificate can authenticate as an API key. The key names either the certificate's SHA-256, or a name that the client CA has certified. A
        JWT with a `cnf` claim is valid only with the certificate that it names (RFC 8705).
  parameters:
    NodeName:
      name: id
      in: path
      required: true
      description: The node's name
      schema: {type: string, pattern: "^[A-Za-z0-9_-]{1,32}$"}
    ledgerParameter:
      name: ledger
      in: path
      required: true
      description: The ledger's id. The ledger `main` always exists
      schema: {$ref: "#/components/schemas/Id"}
    accountParameter:
      name: id
      in: path
      required: true
      schema: {$ref: "#/components/schemas/LongId"}
    transferParameter:
      name: id
      in: path
      required: true
      description: The transfer's id. A leg of a multi-leg transaction has the id `{transaction}~{n}`
      schema: {type: string, pattern: "^[A-Za-z0-9._:@-]{1,128}(~[0-9]+)?$"}
    periodParameter:
      name: id
      in: path
      required: true
      description: The period's last day
      schema: {$ref: "#/components/schemas/Date"}
    subjectOfPath:
      name: id
      in: path
      required: true
      description: The data subject's id
      schema: {$ref: "#/components/schemas/LongId"}
    subjectParameter:
      name: subject
      in: query
      description: Returns only items that belong to this data subject
      schema: {$ref: "#/components/schemas/Id"}
    metadataParameter:
      name: metadata
      in: query
      description: Filters by a metadata field, as in `metadata[order]=77` or `metadata.order=77`. The field must be listed in the ledger's `search`
      style: deepObject
      explode: true
      schema: {type: object, additionalProperties: {type: string}}
    "on":
      name: "on"
      in: query
      description: A business day. Cannot be combined with `at`
      schema: {$ref: "#/components/schemas/Date"}
    from_date:
      name: from_date
      in: query
      description: The first business day to include
      schema: {$ref: "#/components/schemas/Date"}
    until_date:
      name: until_date
      in: query
      description: The last business day to include
      schema: {$ref: "#/components/schemas/Date"}
    reportIn:
      name: in
      in: query
      description: |
        Translates the report into this asset, at your rates. `data` then has one item. Each class is rounded once for each asset, half away from zero
      schema: {$ref: "#/components/schemas/Asset"}
    reportRateParameter:
      name: rate
      in: query
      description: With `in`, the closing rate of an asset. Repeat the parameter for every other asset of the report. The ledger does not store rates
      explode: true
      schema: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/AssetRate"}}
    reportAverageRate:
      name: average_rate
      in: query
      description: With `in`, the rate of an asset for revenue and expenses. The default is its `rate`
      explode: true
      schema: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/AssetRate"}}
    reportFormat:
      name: format
      in: query
      description: The format of the report. Without this parameter, `Accept` selects it
      schema: {type: string, enum: [json, csv, html]}
    Shard:
      name: id
      in: path
      required: true
      description: The shard's number
      schema: {type: integer, format: int64, minimum: 0, maximum: 1023}
    limit:
      name: limit
      in: query
      schema: {type: integer, format: int64, minimum: 1, maximum: 1000, default: 100}
    cursor:
      name: cursor
      in: query
      description: For pagination, the `next_cursor` of the previous page
      schema: {type: string}
    dry_run:
      name: dry_run
      in: query
      description: |
        Shows what would happen now, and changes nothing. Returns 200 with `"dry_run": true`, or the error. Other requests can change the outcome before you
        send the real one. The result has `approval_needed` if the request would wait for approval. On a batch, `true` returns 400.
      schema: {type: boolean, default: false}
    consistency:
      name: consistency
      in: query
      description: |
        `strong` reads an account as it was at one instant of the request, and may briefly delay payments on a busy one. `snapshot` also shows every
        transfer that was acknowledged before the read began, and never delays a payment: use it for polling. `local` reads the replica in this data
        centre, which may be behind. A read by business day (`on`, `from_date`, `until_date`) is always a snapshot, and needs a majority
      schema: {type: string, enum: [strong, snapshot, local], default: strong}
    with_annotations:
      name: with_annotations
      in: query
      description: Adds the current `annotations` and `annotations_version` of each booked transaction that this ledger owns. A leg shows those of its transaction
      schema: {type: boolean, default: false}
    recovery:
      name: recovery
      in: query
      description: The token from the `Location` of a 202. With it, the read also drives the transaction to a final outcome
      schema: {type: string}
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: Supplies the id if the body has none. If you send both, they must be equal. It does not apply to batches
      schema: {$ref: "#/components/schemas/LongId"}
      example: pay-1
    Consistency-Token:
      name: Consistency-Token
      in: header
      description: |
        The token from an earlier response. This request is ordered after that response. If the token comes from a shard whose time is ahead of the wall
        clock, it makes a read strong, and does not raise the commit time of a write.
      schema: {type: string}
      example: t10006637de8f5f1786c2d2aa2
    If-Match:
      name: If-Match
      in: header
      description: The `ETag` that the account, the chart or the annotations must still have
      schema: {type: string}
      example: '"7"'
    Request-Timeout-Ms:
      name: Request-Timeout-Ms
      in: header
      description: |
        The timeout in milliseconds, from the arrival of the body. When it passes, a write returns 202 and a read returns 503. Without this header, the setting `request.timeout_ms`
        applies, which is 5000 unless an operator has changed it
      schema: {type: integer, format: int64, minimum: 50, maximum: 60000}
      example: 2000
    Prefer:
      name: Prefer
      in: header
      description: "`wait=n` limits the wait before a 202 to n seconds, from 0 to 60 (RFC 7240)"
      schema: {type: string}
      example: wait=2
    keyName: {name: id, in: path, required: true, description: The key's name, schema: {$ref: "#/components/schemas/Id"}}
    webhookParameter: {name: id, in: path, required: true, description: The id of a webhook, schema: {$ref: "#/components/schemas/Id"}, example: shop}
    Sandbox-Outcome:
      name: Sandbox-Outcome
      in: header
      description: |
        Simulates an outcome. Valid on any request to a sandbox. Any other ledger returns 400 and does nothing.

        * `unavailable` returns 503 and `overloaded` returns 429. The request has no effect.
        * `late` or `late=MILLISECONDS` carries out the request immediately, but delays the response. The default is 2,000 and the maximum is 30,000.
        * `refused=CODE` records that decline under the id.
        * `in_doubt` returns 202. Its `Location` then shows that the request succeeded.
        * `in_doubt_refused=CODE` returns 202. Its `Location` then shows that decline.
        * `in_doubt_aborted` returns 202. Its `Location` then shows that the request was never carried out.

        The last four apply to new transfers, transactions and batches. `in_doubt` also applies to captures, voids and refunds.
      schema: {type: string, pattern: "^(unavailable|overloaded|late(=[0-9]{1,5})?|(in_doubt_)?refused=[a-z_]+|in_doubt(_aborted)?)$"}
      example: refused=insufficient_funds
    approvalParameter: {name: id, in: path, required: true, description: The id of an approval, schema: {$ref: "#/components/schemas/Id"}}
    Books-Id:
      name: Books-Id
      in: header
      description: Valid on any request. The `books` value from `/v1/endpoints`. A cluster with different data returns 503 and books nothing
      schema: {type: string}
      example: e0d3a7ae73fbc2fe56c979f5f243bc76
    Request-Id:
      name: Request-Id
      in: header
      description: Valid on any request. The server logs and returns it. It defaults to `X-Request-Id`. Without a valid id, the server generates one
      schema: {type: string}
      example: checkout-77
    X-Request-Id:
      name: X-Request-Id
      in: header
      description: Valid on any request. A proxy's id for the request, which is used if there is no `Request-Id`
      schema: {type: string}
      example: 7f3a9c
    X-Forwarded-For:
      name: X-Forwarded-For
      in: header
      description: Valid on any request. The client's address for the access journal. It counts only from a proxy in `https.trusted_proxies`
      schema: {type: string}
      example: 192.0.2.7
    tracestate:
      name: tracestate
      in: header
      description: Vendor data of the W3C trace context. If `traceparent` is valid, the node copies it to the spans of this request.
      example: vendor=t61rcWkgMzE
      schema: {type: string}
    traceparent:
      name: traceparent
      in: header
      description: Valid on any request. A W3C Trace Context. A malformed value is ignored
      schema: {type: string}
      example: 00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01
  headers:
    Request-Id:
      description: The id that you sent, or one that the server generated. It identifies the request in the logs
      required: true
      schema: {type: string}
      example: 5f1d2c3b4a596877
    Consistency-Token:
      description: An opaque token for the time of this response
      schema: {type: string}
      example: t10006637de8f5f1786c2d2aa2
    Idempotent-Replayed:
      description: |
        `true` if this is the outcome of another request with the same id and body. If a node fails while both requests are in progress, the header can be
        missing, or can appear on the first response.
      schema: {type: boolean}
      example: true
    Location:
      description: The path of the resource. After a 202, read the outcome there. With `approval_needed`, it is the path of the approval
      schema: {type: string}
      example: /v1/ledgers/main/transfers/pay-1
    ETag:
      description: The version of the account, the chart or the annotations. An account's version changes with its settings, but not with its balance
      schema: {type: string}
      example: '"7"'
    Staleness-Ms:
      description: How stale a local read may be, in milliseconds
      schema: {type: integer, format: int64, minimum: 0}
      example: 40
    Preference-Applied:
      description: The `wait` from the `Prefer` header, if the server applied it
      schema: {type: string, pattern: "^wait=[0-9]+$"}
      example: wait=2
    Admission-Level:
      description: |
        The priority cutoff, as `CLASS.BUCKET;ttl=SECONDS`. Any response can have it while the node sheds load. For that many seconds, the node rejects your
        requests in a higher class, and those in this class with a higher bucket.

        * Class 0: captures, voids, and reads of the `Location` of a 202.
        * Class 1: payments.
        * Class 2: reads of one account, balance or transfer, and events.
        * Class 3: batches, lists and statements.
        * Class 4: exports, audits and reports.

        The bucket is the XXH64 hash (seed 0), modulo 128, of the first of these that exists: the `Idempotency-Key`, the id in the path, or a body of up to
        64 KiB. The suffix `;door` means that only this node is full, so another may accept the request.
      schema: {type: string, pattern: "^[0-4]\\.[0-9]{1,3};ttl=[0-9]+(;door)?$"}
      example: 1.42;ttl=2
    RateLimit-Policy:
      description: |
        Present if the key or the ledger has a rate limit. This node allows `q` items in `w` seconds, which is its share of the cluster's rate. Each item of
        a batch counts. The format is that of draft-ietf-httpapi-ratelimit-headers.
      schema: {type: string}
      example: '"key";q=100;w=3, "ledger";q=5000;w=3'
    RateLimit:
      description: |
        Accompanies `RateLimit-Policy`. For each policy, `r` is the number of items left at this node. `t` is the number of seconds until the full allowance
        is back or, if `r` is 0, until the next item is allowed
      schema: {type: string}
      example: '"key";r=12;t=1, "ledger";r=1650;t=1'
    Retry-After:
      description: |
        Seconds to wait before a retry. For load shedding and rate limits it varies from 1 to 3, so that clients do not all retry together. It is longer if
        the rate limit requires that
      schema: {type: integer, format: int64}
      example: 2
    Sandbox:
      description: Marks every response from a sandbox, which holds no real money
      schema: {type: string, enum: ["true"]}
      example: "true"
    traceparent:
      description: |
        A W3C Trace Context. If the node exports traces, it identifies this request's span, in your trace or a new one. Otherwise it repeats the request's
        header.
      schema: {type: string, pattern: "^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$"}
      example: 00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01
    Doors-Version:
      description: The version of the endpoint list. Fetch `/v1/endpoints` again when it increases
      schema: {type: integer, format: int64}
      example: 7
    Door-Closing:
      description: Present when the node is about to stop. Send further requests to another endpoint
      schema: {type: boolean}
      example: true
    WWW-Authenticate:
      description: Present on a 401. On a 403, it names the missing scope (RFC 6750)
      schema: {type: string}
      example: 'Bearer error="insufficient_scope", scope="transfers:post"'
    Allow:
      description: The methods that the path supports. Present on a 405 and in response to `OPTIONS`
      schema: {type: string}
      example: GET, HEAD, POST
    Accept:
      description: On a 415, the media type that the route accepts
      schema: {type: string}
      example: application/json
    Accept-Patch:
      description: On a 415 for an account update, the media types that the route accepts
      schema: {type: string}
      example: application/merge-patch+json, application/json
    Accept-Encoding:
      description: On a 415 for a compressed body, the encoding that the server accepts
      schema: {type: string}
      example: identity
    X-Accel-Buffering:
      description: On a stream, tells a proxy to forward each event immediately
      schema: {type: string}
      example: "no"
    Report-Signature:
      description: The report's Ed25519 signature in hexadecimal, if its data centre has a signing key. See `docs/reference/proof-formats.md`
      schema: {type: string}
      example: 5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f5c0f
    Content-Security-Policy:
      description: Restricts the API reference to its own styles, and the console to its own files and the cluster's endpoints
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
    LedgerStatus:
      description: The status of the ledger
      headers: *common-headers
      content:
        application/json:
          schema: {$ref: "#/components/schemas/LedgerStatus"}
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
      description: The status of the subject's key
      headers:
        <<: *common-headers
        Location: {$ref: "#/components/headers/Location"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/SubjectKey"}
    ClusterChange:
      description: The change was made, or was already in effect
      headers: *common-headers
      content:
        application/json:
          schema: {$ref: "#/components/schemas/ClusterChange"}
    AuditPage:
      description: A binary page, as defined in `docs/internals/formats.md#audit-pages`
      headers: *common-headers
      content:
        application/octet-stream:
          schema: {type: string, format: binary}
    Problem:
      description: An error, as a problem document (RFC 9457)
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
              description: |
                The request is not valid HTTP or JSON. The status is 406 for an unsupported `Accept-Encoding`, and 417 for an unsupported `Expect`
              value: {type: "urn:paxledger:problem:malformed_request", title: The request is malformed, status: 400,
                      detail: The request is malformed, instance: /v1/ledgers/main/transfers, code: malformed_request, retryable: false, errors: []}
            invalid_field:
              description: "`errors` names the field, parameter or header, and gives the reason"
              value: {type: "urn:paxledger:problem:invalid_field", title: A field has an invalid value, status: 400,
                      detail: A field has an invalid value, instance: /v1/ledgers/main/transfers, code: invalid_field,
                      doc_url: "/docs#error-invalid_field", retryable: false, errors: [{pointer: /amount, code: invalid_field, reason: must be a positive whole number of minor units}]}
            unknown_field:
              description: "`errors` names the field. Unknown fields are never ignored"
              value: {type: "urn:paxledger:problem:unknown_field", title: The request has an unknown field, status: 400,
                      detail: The request has an unknown field, instance: /v1/ledgers/main/transfers, code: unknown_field, retryable: false, errors: [{pointer: /timeout, code: unknown_field, reason: is not a field of this request}]}
            unauthenticated:
              description: The credential is missing, unknown, expired or revoked
              value: {type: "urn:paxledger:problem:unauthenticated", title: Authentication failed, status: 401,
                      detail: Authentication failed, instance: /v1/ledgers/main/transfers, code: unauthenticated, retryable: false, errors: []}
            forbidden:
              description: The credential lacks a scope, or lacks access to all ledgers
              value: {type: "urn:paxledger:problem:forbidden", title: You do not have permission for this request, status: 403,
                      detail: You do not have permission for this request, instance: /v1/ledgers/main/transfers, code: forbidden, retryable: false, errors: []}
            account_not_found:
              description: The account in the path does not exist in this ledger
              value: {type: "urn:paxledger:problem:account_not_found", title: No such account, status: 404,
                      detail: No such account, instance: /v1/ledgers/main/accounts/carol, code: account_not_found, retryable: false, errors: []}
            transfer_not_found:
              description: Nothing is recorded under this id yet
              value: {type: "urn:paxledger:problem:transfer_not_found", title: No such transfer, status: 404,
                      detail: "No such transfer: pay-9", instance: /v1/ledgers/main/transfers/pay-9, code: transfer_not_found, retryable: false, errors: []}
            ledger_not_found:
              description: The ledger does not exist, or you have no access to it
              value: {type: "urn:paxledger:problem:ledger_not_found", title: No such ledger, status: 404,
                      detail: No such ledger, instance: /v1/ledgers/shop, code: ledger_not_found, retryable: false, errors: []}
            not_found:
              description: The path, job, report or node does not exist
              value: {type: "urn:paxledger:problem:not_found", title: No such resource, status: 404,
                      detail: No such resource, instance: /v1/nowhere, code: not_found, retryable: false, errors: []}
            method_not_allowed:
              description: "`Allow` lists the supported methods"
              value: {type: "urn:paxledger:problem:method_not_allowed", title: The path does not support this method, status: 405,
                      detail: The path does not support this method, instance: /v1/endpoints, code: method_not_allowed, retryable: false, errors: []}
            request_timeout:
              description: The headers or body did not arrive in time. Send the request again
              value: {type: "urn:paxledger:problem:request_timeout", title: The request arrived too slowly, status: 408,
                      detail: The request arrived too slowly, instance: /v1/ledgers/main/transfers, code: request_timeout, retryable: true, errors: []}
            account_exists_with_other_fields:
              description: Read the existing account, or choose another id
              value: {type: "urn:paxledger:problem:account_exists_with_other_fields", title: An account with this id already exists with different settings, status: 409,
                      detail: An account with this id already exists with different settings, instance: /v1/ledgers/main/accounts, code: account_exists_with_other_fields, retryable: false, errors: []}
            idempotency_conflict:
              description: You cannot reuse an id with a different body. Use a new id for a new payment
              value: {type: "urn:paxledger:problem:idempotency_conflict", title: The id was already used for a different request; this one changed nothing, status: 409,
                      detail: The id was already used for a different request; this one changed nothing, instance: /v1/ledgers/main/transfers, code: idempotency_conflict, retryable: false, errors: []}
            order_declared:
              description: Send the request to the order, and choose its items with `only`
              value: {type: "urn:paxledger:problem:order_declared", title: A declared order changes only as a whole, status: 409,
                      detail: A declared order changes only as a whole, instance: /v1/ledgers/main/transfers/cart-7~0/refund, code: order_declared, retryable: false, errors: []}
            cluster_change_refused:
              description: "`detail` says what prevents the change"
              value: {type: "urn:paxledger:problem:cluster_change_refused", title: The cluster cannot be changed in this way, status: 409,
                      detail: The cluster cannot be changed in this way, instance: /v1/cluster/format-level, code: cluster_change_refused, retryable: false, errors: []}
            cursor_expired:
              description: The ledger's rules changed, or the sandbox was emptied. Start again without a cursor
              value: {type: "urn:paxledger:problem:cursor_expired", title: The cursor is too old, status: 410,
                      detail: The cursor is too old, instance: /v1/ledgers/main/events, code: cursor_expired, retryable: false, errors: []}
            books_restored:
              description: Events that you received after `next_cursor` are no longer in the ledger. Continue from `next_cursor`
              value: {type: "urn:paxledger:problem:books_restored", title: The cluster was restored from a backup that ends before this cursor, status: 410,
                      detail: The cluster was restored from a backup that ends before this cursor, instance: /v1/ledgers/main/events, code: books_restored, retryable: false, errors: []}
            precondition_failed:
              description: "`If-Match`, `if_version` or a digest does not match, or the webhook has ended. Read the resource again"
              value: {type: "urn:paxledger:problem:precondition_failed", title: The resource has changed, status: 412,
                      detail: The resource has changed, instance: /v1/ledgers/main/accounts/alice, code: precondition_failed, retryable: false, errors: []}
            body_too_large:
              description: Send a smaller request. See `x-limits`
              value: {type: "urn:paxledger:problem:body_too_large", title: The body is too large, status: 413,
                      detail: The body is too large, instance: /v1/ledgers/main/transfers/batch, code: body_too_large, retryable: false, errors: []}
            unsupported_media_type:
              description: "`Accept`, `Accept-Patch` or `Accept-Encoding` lists what the route accepts"
              value: {type: "urn:paxledger:problem:unsupported_media_type", title: The body must be application/json, status: 415,
                      detail: The body must be application/json, instance: /v1/ledgers/main/transfers, code: unsupported_media_type, retryable: false, errors: []}
            overloaded:
              description: Wait for `Retry-After`, then repeat the request. The status is 503 if the node has no room for another connection
              value: {type: "urn:paxledger:problem:overloaded", title: Too many requests at once, status: 429,
                      detail: Too many requests at once, instance: /v1/ledgers/main/transfers, code: overloaded, retryable: true, errors: []}
            header_too_large:
              description: Shorten the query or the headers. See `x-limits`
              value: {type: "urn:paxledger:problem:header_too_large", title: The header is too large, status: 431,
                      detail: The header is too large, instance: /v1/ledgers/main/transfers, code: header_too_large, retryable: false, errors: []}
            internal:
              description: The outcome of a write is unknown. Repeat the request with the same id
              value: {type: "urn:paxledger:problem:internal", title: Internal server error, status: 500,
                      detail: Internal server error, instance: /v1/ledgers/main/transfers, code: internal, retryable: false, errors: []}
            contended:
              description: This attempt had no effect. Repeat the request
              value: {type: "urn:paxledger:problem:contended", title: Too many requests for the same accounts at once, status: 503,
                      detail: Too many requests for the same accounts at once, instance: /v1/ledgers/main/transfers, code: contended, retryable: true, errors: []}
            unavailable:
              description: |
                This node cannot reach a majority, is stopping, or does not match `Books-Id`. Retry at another endpoint. If `retryable` is false, the
                outcome is unknown
              value: {type: "urn:paxledger:problem:unavailable", title: The service is temporarily unavailable, status: 503,
                      detail: The service is temporarily unavailable, instance: /v1/ledgers/main/transfers, code: unavailable, retryable: true, errors: []}
            upgrade_unfinished:
              description: The feature needs a higher format level than the cluster has
              value: {type: "urn:paxledger:problem:upgrade_unfinished", title: The cluster's upgrade is not finished, status: 409,
                      detail: The cluster's upgrade is not finished, instance: /v1/ledgers/main/webhooks, code: upgrade_unfinished, retryable: false, errors: []}
            index_building:
              description: The ledger's `search` or calendar has changed. Retry later
              value: {type: "urn:paxledger:problem:index_building", title: An index is being built, status: 503,
                      detail: An index is being built, instance: /v1/ledgers/main/transfers, code: index_building, retryable: true, errors: []}
            archive_unavailable:
              description: The request needs archived history, and the node cannot read the archive. `detail` names the cause. Retry later
              value: {type: "urn:paxledger:problem:archive_unavailable", title: Archived history is temporarily unavailable, status: 503,
                      detail: Archived history is temporarily unavailable, instance: /v1/ledgers/main/transfers/pay-1, code: archive_unavailable,
                      retryable: true, errors: []}
            chart_not_found:
              description: Set a chart with `PUT .../chart` first, or ask for a version that exists
              value: {type: "urn:paxledger:problem:chart_not_found", title: The ledger has no such chart of accounts, status: 404,
                      detail: The ledger has no such chart of accounts, instance: /v1/ledgers/main/chart, code: chart_not_found, retryable: false,
                      errors: []}
            account_without_class:
              description: The chart is `strict`. Correct the id, or add a class that matches it
              value: {type: "urn:paxledger:problem:account_without_class", title: The account has no class in the ledger's strict chart, status: 422,
                      detail: The account has no class in the ledger's strict chart, instance: /v1/ledgers/main/accounts, code: account_without_class,
                      retryable: false, errors: []}
            class_requirement_not_met:
              description: Send the asset, limit and normal side that the account's class requires. `detail` lists them
              value: {type: "urn:paxledger:problem:class_requirement_not_met", title: The account does not meet the requirements of its class, status: 422,
                      detail: The account does not meet the requirements of its class, instance: /v1/ledgers/main/accounts,
                      code: class_requirement_not_met, retryable: false, errors: []}
            period_not_found:
              description: List the ledger's periods to find their last days
              value: {type: "urn:paxledger:problem:period_not_found", title: No period ends on that day, status: 404,
                      detail: No period ends on that day, instance: /v1/ledgers/main/periods/2026-03-30, code: period_not_found, retryable: false, errors: []}
            period_not_over:
              description: Close the period after that business day has ended
              value: {type: "urn:paxledger:problem:period_not_over", title: The last day of the period has not ended, status: 422,
                      detail: The last day of the period has not ended, instance: /v1/ledgers/main/periods, code: period_not_over, retryable: false, errors: []}
            subject_not_found:
              description: This data subject has never had a key
              value: {type: "urn:paxledger:problem:subject_not_found", title: No such subject, status: 404,
                      detail: No such subject, instance: /v1/ledgers/main/subjects/p-7/key, code: subject_not_found, retryable: false, errors: []}
            subject_forgotten:
              description: The subject's personal data was erased, and no more is accepted
              value: {type: "urn:paxledger:problem:subject_forgotten", title: The subject's personal data was erased, status: 410,
                      detail: The subject's personal data was erased, instance: /v1/ledgers/main/accounts, code: subject_forgotten, retryable: false, errors: []}
            reconciliation_expired:
              description: The text of the statement was erased. Upload the statement again to see its result
              value: {type: "urn:paxledger:problem:reconciliation_expired", title: The statement's retention time has ended, status: 410,
                      detail: The statement's retention time has ended, instance: /v1/audit/reconciliations/march, code: reconciliation_expired,
                      retryable: false, errors: []}
            no_key_store:
              description: The operator must set `master_key_file`
              value: {type: "urn:paxledger:problem:no_key_store", title: This node has no master key for personal data, status: 409,
                      detail: This node has no master key for personal data, instance: /v1/ledgers/main/accounts, code: no_key_store, retryable: false, errors: []}
            access_not_confirmed:
              description: The node is cut off from the other nodes or from the token's issuer. Retry at another endpoint
              value: {type: "urn:paxledger:problem:access_not_confirmed", title: This node cannot verify the credential at the moment, status: 503,
                      detail: This node cannot verify the credential at the moment, instance: /v1/ledgers/main/transfers, code: access_not_confirmed, retryable: true, errors: []}
            cluster_closed:
              description: Only the keys of the configuration file work until the operator opens the cluster. Retry later
              value: {type: "urn:paxledger:problem:cluster_closed", title: The operator has closed the cluster, status: 503,
                      detail: The operator has closed the cluster, instance: /v1/ledgers/main/transfers, code: cluster_closed, retryable: true, errors: []}
            key_not_found:
              description: The key does not exist, or covers ledgers that you have no access to
              value: {type: "urn:paxledger:problem:key_not_found", title: No such key, status: 404,
                      detail: No such key, instance: /v1/access/keys/shop-9, code: key_not_found, retryable: false, errors: []}
            no_door_key:
              description: The operator must set `signing_secret_file`
              value: {type: "urn:paxledger:problem:no_door_key", title: This node has no signing secret for webhooks and tokens, status: 409,
                      detail: This node has no signing secret for webhooks and tokens, instance: /v1/ledgers/main/webhooks, code: no_door_key, retryable: false, errors: []}
            approval_needed:
              description: Nothing has changed yet. The request is carried out when someone approves it. Repeating it returns the same `approval`
              value: {type: "urn:paxledger:problem:approval_needed", title: A second person must approve this request, status: 409,
                      detail: A second person must approve this request, instance: /v1/ledgers/main/transfers/pay-1/refund, code: approval_needed, retryable: false, errors: []}
            approval_not_found:
              description: This id does not exist in the ledger
              value: {type: "urn:paxledger:problem:approval_not_found", title: No such approval, status: 404,
                      detail: No such approval, instance: /v1/ledgers/main/approvals/f9b1, code: approval_not_found, retryable: false, errors: []}
            approval_decided:
              description: "`approval` shows the current status"
              value: {type: "urn:paxledger:problem:approval_decided", title: The approval request was already decided or has expired, status: 409,
                      detail: The approval request was already decided or has expired, instance: /v1/ledgers/main/approvals/f9b1/approve, code: approval_decided, retryable: false, errors: []}
            webhook_not_found:
              description: This id does not exist in the ledger
              value: {type: "urn:paxledger:problem:webhook_not_found", title: No such webhook, status: 404,
                      detail: No such webhook, instance: /v1/ledgers/main/webhooks/shop, code: webhook_not_found, retryable: false, errors: []}
            limit_reached:
              description: This applies to API keys, JWT blocks, approvals, webhooks and resets of a sandbox
              value: {type: "urn:paxledger:problem:limit_reached", title: The limit for this resource has been reached, status: 409,
                      detail: The limit for this resource has been reached, instance: /v1/ledgers/main/webhooks, code: limit_reached, retryable: false, errors: []}
            quota_exceeded:
              description: Wait for `Retry-After`. Each node enforces its own share of the rate limit
              value: {type: "urn:paxledger:problem:quota_exceeded", title: The rate limit of this key or ledger is exceeded, status: 429,
                      detail: The rate limit of this key or ledger is exceeded, instance: /v1/ledgers/main/transfers, code: quota_exceeded, retryable: true, errors: []}
            door_busy:
              description: Retry at another endpoint
              value: {type: "urn:paxledger:problem:door_busy", title: This node is busy; retry at another endpoint, status: 503,
                      detail: This node is busy; retry at another endpoint, instance: /v1/ledgers/main/transfers, code: door_busy, retryable: true, errors: []}
            ledger_suspended:
              description: The request would write to a suspended ledger. It had no effect, and its id is still free. Send it again after the ledger is resumed
              value: {type: "urn:paxledger:problem:ledger_suspended", title: The ledger is suspended, status: 403,
                      detail: The ledger is suspended, instance: /v1/ledgers/shop/transfers, code: ledger_suspended, retryable: false, errors: []}
            ledger_deleted:
              description: The request names a deleted ledger, or has a leg in one. An operator can undo a deletion for 30 days
              value: {type: "urn:paxledger:problem:ledger_deleted", title: The ledger is deleted, status: 410,
                      detail: The ledger is deleted, instance: /v1/ledgers/shop/transfers, code: ledger_deleted, retryable: false, errors: []}
            ledger_status_conflict:
              description: The ledger cannot be resumed or deleted now. `detail` says what to do first
              value: {type: "urn:paxledger:problem:ledger_status_conflict", title: The ledger cannot get this status now, status: 409,
                      detail: The ledger cannot get this status now, instance: /v1/ledgers/shop, code: ledger_status_conflict, retryable: false, errors: []}
            not_a_sandbox:
              description: Only a sandbox can be emptied
              value: {type: "urn:paxledger:problem:not_a_sandbox", title: This ledger is not a sandbox, status: 409,
                      detail: This ledger is not a sandbox, instance: /v1/ledgers/main/empty, code: not_a_sandbox, retryable: false, errors: []}
            sources_on_several_shards:
              description: A transaction with `sources` needs a ledger whose placement is `together`
              value: {type: "urn:paxledger:problem:sources_on_several_shards", title: The accounts are not all on one shard, status: 422,
                      detail: The accounts are not all on one shard, instance: /v1/ledgers/main/transactions, code: sources_on_several_shards, retryable: false, errors: []}
            same_account:
              value: {type: "urn:paxledger:problem:same_account", title: The debit account and the credit account are the same, status: 422,
                      detail: The debit account and the credit account are the same, instance: /v1/ledgers/main/transfers, code: same_account, retryable: false, errors: []}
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
              value: {type: "urn:paxledger:problem:not_pending", title: The transfer is not a hold, status: 422,
                      detail: The transfer is not a hold, instance: /v1/ledgers/main/transfers/pay-1/capture, code: not_pending, retryable: false, errors: []}
            pending_expired:
              value: {type: "urn:paxledger:problem:pending_expired", title: The pending transfer has expired, status: 422,
                      detail: The pending transfer has expired, instance: /v1/ledgers/main/transfers/hotel-7/capture, code: pending_expired, retryable: false, errors: []}
            amount_exceeds_pending:
              value: {type: "urn:paxledger:problem:amount_exceeds_pending", title: The amount exceeds the amount on hold, status: 422,
                      detail: The amount exceeds the amount on hold, instance: /v1/ledgers/main/transfers/hotel-7/capture, code: amount_exceeds_pending, retryable: false, errors: []}
            condition_failed:
              value: {type: "urn:paxledger:problem:condition_failed", title: A condition of the request is not met, status: 422,
                      detail: A condition of the request is not met, instance: /v1/ledgers/main/transfers, code: condition_failed, retryable: false, errors: []}
            insufficient_funds:
              value: {type: "urn:paxledger:problem:insufficient_funds", title: The debit account has insufficient funds, status: 422,
                      detail: The debit account has insufficient funds, instance: /v1/ledgers/main/transfers, code: insufficient_funds, retryable: false, errors: []}
            credit_limit_exceeded:
              value: {type: "urn:paxledger:problem:credit_limit_exceeded", title: The credit account would exceed its limit, status: 422,
                      detail: The credit account would exceed its limit, instance: /v1/ledgers/main/transfers, code: credit_limit_exceeded, retryable: false, errors: []}
            amount_overflow:
              value: {type: "urn:paxledger:problem:amount_overflow", title: An account total would exceed the largest supported value, status: 422,
                      detail: An account total would exceed the largest supported value, instance: /v1/ledgers/main/transfers, code: amount_overflow, retryable: false, errors: []}
            account_not_empty:
              value: {type: "urn:paxledger:problem:account_not_empty", title: "The account is not empty, so it cannot be closed", status: 422,
                      detail: "The account is not empty, so it cannot be closed", instance: /v1/ledgers/main/accounts/alice, code: account_not_empty, retryable: false, errors: []}
            already_resolved:
              value: {type: "urn:paxledger:problem:already_resolved", title: The hold was already captured or voided, status: 409,
                      detail: The hold was already captured or voided, instance: /v1/ledgers/main/transfers/hotel-7/void, code: already_resolved, retryable: false, errors: []}
            already_reversed:
              value: {type: "urn:paxledger:problem:already_reversed", title: The transfer was already refunded in full or in part, status: 409,
                      detail: The transfer was already refunded in full or in part, instance: /v1/ledgers/main/transfers/pay-1/refund, code: already_reversed, retryable: false, errors: []}
            not_posted:
              value: {type: "urn:paxledger:problem:not_posted", title: Only a posted payment or a capture can be refunded, status: 422,
                      detail: Only a posted payment or a capture can be refunded, instance: /v1/ledgers/main/transfers/hotel-7/refund, code: not_posted, retryable: false, errors: []}
            refund_exceeds_payment:
              value: {type: "urn:paxledger:problem:refund_exceeds_payment", title: The amount exceeds the refundable amount, status: 422,
                      detail: "The amount exceeds the refundable amount (1050 paid, 500 refunded, 550 refundable); nothing was booked",
                      instance: /v1/ledgers/main/transfers/pay-1/refund, code: refund_exceeds_payment, retryable: false, errors: []}
            period_closed:
              value: {type: "urn:paxledger:problem:period_closed", title: The date is in a closed period, status: 422,
                      detail: The date is in a closed period, instance: /v1/ledgers/main/transfers, code: period_closed, retryable: false, errors: []}
            spending_limit_exceeded:
              value: {type: "urn:paxledger:problem:spending_limit_exceeded", title: The account would exceed its spending limit, status: 422,
                      detail: The account would exceed its spending limit, instance: /v1/ledgers/main/transfers, code: spending_limit_exceeded, retryable: false, errors: []}
            day_is_over:
              value: {type: "urn:paxledger:problem:day_is_over", title: The date of the scheduled transfer has passed, status: 422,
                      detail: The date of the scheduled transfer has passed, instance: /v1/ledgers/main/transfers, code: day_is_over, retryable: false, errors: []}
            dated_before_payment:
              value: {type: "urn:paxledger:problem:dated_before_payment", title: The refund is dated before its payment, status: 422,
                      detail: The refund is dated before its payment, instance: /v1/ledgers/main/transfers/pay-1/refund, code: dated_before_payment, retryable: false, errors: []}
            held_as_one:
              description: Send the request to the transaction instead
              value: {type: "urn:paxledger:problem:held_as_one", title: The hold is one leg of a transaction that is held as one, status: 409,
                      detail: The hold is one leg of a transaction that is held as one, instance: /v1/ledgers/main/transfers/order-77~1/capture, code: held_as_one, retryable: false, errors: []}
            already_settled:
              description: Read the account's last settlement, or use a later `until` and a new id
              value: {type: "urn:paxledger:problem:already_settled", title: The account is already settled up to that time, status: 422,
                      detail: The account is already settled up to that time, instance: /v1/ledgers/main/transfers/po-7-w13, code: already_settled, retryable: false, errors: []}
            unexpected_amount:
              description: Another request changed the hold first
              value: {type: "urn:paxledger:problem:unexpected_amount", title: The amount on hold is not the expected amount, status: 422,
                      detail: The amount on hold is not the expected amount, instance: /v1/ledgers/main/transfers/hotel-7/adjust, code: unexpected_amount, retryable: false, errors: []}
            shares_exceed_amount:
              description: The fare is smaller than its fixed fees
              value: {type: "urn:paxledger:problem:shares_exceed_amount", title: The shares exceed the amount that they are taken from, status: 422,
                      detail: The shares exceed the amount that they are taken from, instance: /v1/ledgers/main/transactions/ride-7, code: shares_exceed_amount, retryable: false, errors: []}
    Health:
      description: The check passed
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
      description: The account, or only a receipt if you lack the scope `accounts:read`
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
    Annotations:
      description: The annotations. Without the scope `transfers:read`, the response has only `transaction_id` and `version`
      headers:
        <<: *common-headers
        ETag: {$ref: "#/components/headers/ETag"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/TransactionAnnotations"}
    InDoubt:
      description: The outcome is unknown. Repeat the request, or read the `Location`
      headers:
        <<: *common-headers
        Location: *required-location
      content:
        application/json:
          schema:
            type: object
            required: [id, status]
            properties:
              id: {$ref: "#/components/schemas/LongId"}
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
      description: The outcome is unknown. Read the `Location`, or repeat the request with the same id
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
      description: The outcome is unknown. Read the `Location`, or repeat the request with the same id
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
      description: The approval rules
      headers: *common-headers
      content:
        application/json:
          schema: {$ref: "#/components/schemas/FourEyes"}
          example: {ledger: main, amounts: {USD/2: "100000"}, periods: true}
    Chart:
      description: The chart of accounts
      headers:
        <<: *common-headers
        ETag: {$ref: "#/components/headers/ETag"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Chart"}
          example: {ledger: main, version: 1, created_at: "2026-03-31T12:00:00.000000Z", strict: false, classes: [{match: fees, type: revenue}]}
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
      x-read: ReadIdField
      type: string
      pattern: "^[A-Za-z0-9._:@-]{1,64}$"
    LongId:
      description: The id of an account or a transaction
      x-read: ReadLongId
      type: string
      pattern: "^[A-Za-z0-9._:@-]{1,128}$"
    Asset:
      description: A currency or other asset as `CODE/scale`. The scale is the number of decimal places. Letter case matters
      type: string
      pattern: "^[A-Za-z0-9][A-Za-z0-9._]{0,15}/([0-9]|[12][0-9]|30)$"
      examples: [USD/2, JPY/0, BTC/8]
    Amount:
      description: A whole number of minor units from 1 to 2^127-1, without a sign, fraction, exponent or leading zero
      oneOf:
        - {type: string, pattern: "^[1-9][0-9]{0,38}$"}
        - {type: integer, format: int64, minimum: 1, maximum: 9007199254740992}
    AmountOrZero:
      description: An `Amount`, or 0
      oneOf:
        - {type: string, pattern: "^(0|[1-9][0-9]{0,38})$"}
        - {type: integer, format: int64, minimum: 0, maximum: 9007199254740992}
    Total:
      description: A whole number of minor units from 0 to 2^128-1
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
      x-read: ReadMetadata
      description: Your own JSON object of up to 4 KiB. It is stored as you sent it
      type: object
      additionalProperties: true
    Date:
      x-read: ReadDay
      description: A business day
      type: string
      format: date
      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"
    DateOrNull: {type: [string, "null"], format: date, pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"}
    AmountOrNull:
      oneOf:
        - {$ref: "#/components/schemas/AmountOrZero"}
        - {type: "null"}
    Final: {description: "In a read by business day, true if the days are closed, so that the result can never change", type: boolean}
    SearchedTo: {description: "If a search has more pages, it has examined everything newer than this time", type: [string, "null"], format: date-time}
    TimeZone: {x-read: ReadTimeZone, description: An IANA time zone name, type: string, examples: [Europe/Berlin, UTC]}
    DayEnds:
      x-read: ReadDayEnds
      description: |
        The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an earlier time on the next
        date. 00:00 is midnight
      type: string
      pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"
    SearchRules:
      x-read: ReadSearchRules
      description: The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches
      type: [object, "null"]
      additionalProperties: false
      properties:
        metadata: {description: The names of the searchable metadata fields, type: array, maxItems: 8, items: {type: string}}
        reference: {description: Enables search by word prefixes of the reference, type: boolean}
        amount: {type: boolean}
        refused: {description: "Makes declined transfers searchable, stores their details, and emits events for them", type: boolean}
    LedgerChange:
      x-struct: LedgerChangeBody
      x-rejected:
        cannot be changed: [id, metadata, placement, shard, created_at, shards, sandbox, generation]
        "is read-only: POST a period to close it": [closed_through]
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
        status:
          description: A ledger that is `suspended` rejects writes. One that is `deleted` appears only in the list
          type: string
          enum: [active, suspended, deleted]
        placement: {type: string, enum: [together, spread]}
        shard: {description: "The shard that stores the ledger, counted from 0. Absent if the ledger is `spread`", type: integer, format: int64}
        shards: {description: The number of shards in the cluster, type: integer, format: int64}
        sandbox: {description: "Present only for a sandbox, which holds no real money", type: boolean, enum: [true]}
        generation: {description: Increases by one each time that a sandbox is emptied, type: integer, format: int64, minimum: 1}
        created_at: {type: [string, "null"], format: date-time, description: Null for `main`}
        time_zone: {$ref: "#/components/schemas/TimeZone"}
        day_ends: {$ref: "#/components/schemas/DayEnds"}
        search: {$ref: "#/components/schemas/SearchRules"}
        closed_through: {description: The last closed day, $ref: "#/components/schemas/DateOrNull"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    LedgerStatusChange:
      x-struct: LedgerStatusBody
      type: object
      additionalProperties: false
      required: [status]
      properties:
        status: {type: string, enum: [active, suspended]}
        reason: {description: One line for other operators. The ledger's own keys cannot read it, type: string, minLength: 1, maxLength: 255, x-read: ReadLine}
        allow_caller:
          description: "With `suspended`, the credential of this request may still write, until a later request omits this. Scheduled transfers stay unpaid"
          type: boolean
        copy_of: {description: "With `suspended`, the ledger that this one is a copy of. If omitted, it keeps its value", $ref: "#/components/schemas/Id"}
        undelete: {description: "With `suspended`, undo a deletion. Revoked keys and ended webhooks do not return", type: boolean}
        force: {description: "With `active`, resume the ledger although it is an unfinished copy, or its source or a copy is active", type: boolean}
    LedgerStatus:
      type: object
      required: [ledger, status, reason, waiting_for, changed_at, changed_by]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        status:
          description: "While it is `suspending`, a write that began earlier can still commit"
          type: string
          enum: [active, suspending, suspended, deleted]
        reason: {type: [string, "null"]}
        waiting_for: {description: "While it is `suspending`, the nodes that are silent or have a write in flight", type: array, items: {type: string}}
        changed_at: {description: Null if the status was never set, type: [string, "null"], format: date-time}
        changed_by: {description: The name of the credential that set it, type: [string, "null"]}
        copy_of: {$ref: "#/components/schemas/Id"}
        allowed_caller: {description: The name of the credential that may write to the suspended ledger, type: string}
        erase_at: {description: "Until this time, the deletion can be undone. Then the keys of its personal data are destroyed", type: string, format: date-time}
        erased: {description: Whether the keys of the deleted ledger's personal data have been destroyed, type: boolean}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    LedgerPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Ledger"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    Period:
      description: An accounting period. While it is `closing`, only its ledger and last day are known
      type: object
      required: [through, status]
      properties:
        dry_run: {$ref: "#/components/schemas/DryRun"}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
        ledger: {$ref: "#/components/schemas/Id"}
        from: {description: The first day. Null for the first period, $ref: "#/components/schemas/DateOrNull"}
        through: {$ref: "#/components/schemas/Date"}
        status: {type: string, enum: [closing, closed]}
        ends_at: {description: The first instant after the period, type: string, format: date-time}
        cut: {description: Every transfer dated in the period was committed by this time, type: string, format: date-time}
        report_sha256: {$ref: "#/components/schemas/Hash"}
        signature:
          description: Present when you read a single period from a data centre that has a signing key
          type: object
          required: [data_centre, text, value, public_key]
          properties:
            data_centre: {type: string}
            text:
              description: The signed text, with the lines `paxledger period 1`, `cluster ID`, `ledger L`, `through D` and `report SHA`
              type: string
            value: {description: The Ed25519 signature in hexadecimal, type: string}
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
          description: The accounts with a posting in or before the period, sorted by id. `opening` and `closing` are balances on the normal side
          type: array
          items:
            type: object
            required: [account, asset, normal_side, opening, debits, credits, closing]
            properties:
              account: {$ref: "#/components/schemas/LongId"}
              asset: {$ref: "#/components/schemas/Asset"}
              normal_side: {type: string, enum: [debit, credit]}
              opening: {$ref: "#/components/schemas/SignedTotal"}
              debits: {$ref: "#/components/schemas/Total"}
              credits: {$ref: "#/components/schemas/Total"}
              closing: {$ref: "#/components/schemas/SignedTotal"}
    Subject: {description: "The id of the person that `personal` belongs to. The id itself can never be erased, so use a number and not a name", $ref: "#/components/schemas/Id"}
    Personal:
      description: |
        Personal data of up to 2,048 bytes. Requires `subject`. It is encrypted with the subject's key before it is stored. A node without a key store
        returns 409 `no_key_store`
      type: object
      additionalProperties: true
    PersonalSealed: {description: "The encrypted form of `personal`, in base64url", type: string}
    PersonalData:
      type: object
      required: [id, subject, personal, forgotten]
      properties:
        id: {type: string}
        subject: {type: [string, "null"]}
        personal: {description: "Null if there is no personal data, or if it was erased", type: [object, "null"], additionalProperties: true}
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
        Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's calendar. A payment counts
        when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A limit that you set during a day counts from the
        start of that day. In an update, omitted limits keep their values, and null in place of the object removes all three.
      type: [object, "null"]
      additionalProperties: false
      properties:
        payment: {description: The limit on the sum of the account's transfers in one transaction, $ref: "#/components/schemas/AmountOrNull"}
        day: {$ref: "#/components/schemas/AmountOrNull"}
        month: {$ref: "#/components/schemas/AmountOrNull"}
    LowBalance: {description: The ledger emits a `balance_low` event when the balance falls below this amount, $ref: "#/components/schemas/AmountOrNull"}
    NewAccount:
      type: object
      required: [asset]
      additionalProperties: false
      properties:
        id: {$ref: "#/components/schemas/LongId"}
        asset: {$ref: "#/components/schemas/Asset"}
        normal_side: {description: The side that increases the balance. Defaults to `credit`, type: string, enum: [debit, credit]}
        limit:
          description: The balance limit. Defaults to `none`
          type: string
          enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]
        overdraft:
          description: The amount by which the account can exceed its `limit`
          $ref: "#/components/schemas/AmountOrZero"
        metadata: {$ref: "#/components/schemas/Metadata"}
        frozen: {description: A new account cannot be frozen, type: string, const: none}
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        subject: {$ref: "#/components/schemas/Subject"}
        personal: {$ref: "#/components/schemas/Personal"}
    AccountChange:
      description: Omitted fields keep their values
      type: object
      additionalProperties: false
      properties:
        limit: {type: string, enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]}
        overdraft:
          description: The amount by which the account can exceed its `limit`. It is 0 if you set the limit to `none`
          $ref: "#/components/schemas/AmountOrZero"
        frozen:
          description: Blocks transfers, holds and captures that debit the account, credit it, or both. Voids and expiries still work
          type: string
          enum: [none, debits, credits, both]
        status: {description: "To be closed, the account must have no balance, no hold and no open scheduled transfer", type: string, enum: [open, closed]}
        metadata:
          description: Merged into the existing metadata (RFC 7396). Null removes all metadata
          type: [object, "null"]
          additionalProperties: true
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        subject:
          description: Personal data is encrypted for its subject. To change the subject of an account that has some, send `personal` too. A null subject removes both
          type: [string, "null"]
        personal: {$ref: "#/components/schemas/Personal"}
        force: {description: Sets `limit` and `overdraft` even if the account is already beyond them. It is not stored, type: boolean}
    Account:
      type: object
      required: [id, asset, normal_side, limit, overdraft, metadata, frozen, status, balances, version, created_at]
      properties:
        id: {$ref: "#/components/schemas/LongId"}
        asset: {$ref: "#/components/schemas/Asset"}
        normal_side: {type: string, enum: [debit, credit]}
        limit: {type: string, enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]}
        overdraft: {$ref: "#/components/schemas/Total"}
        metadata: {$ref: "#/components/schemas/Metadata"}
        frozen: {type: string, enum: [none, debits, credits, both]}
        status: {type: string, enum: [open, closed]}
        balances: {$ref: "#/components/schemas/Balances"}
        version: {type: integer, format: int64, minimum: 1}
        created_at: {type: [string, "null"], format: date-time}
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        spent:
          description: The amounts that currently count against the spending limits. Present when you read a single account that has such limits
          type: object
          properties:
            day: {$ref: "#/components/schemas/AmountOrNull"}
            month: {$ref: "#/components/schemas/AmountOrNull"}
        subject: {$ref: "#/components/schemas/Subject"}
        personal_sealed: {$ref: "#/components/schemas/PersonalSealed"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
    AccountReceipt:
      description: |
        The response for a caller without read permission. After a creation, it repeats the fields of the request. After an update, it has only the id and
        version
      type: object
      required: [id, version]
      additionalProperties: false
      properties:
        id: {$ref: "#/components/schemas/LongId"}
        asset: {$ref: "#/components/schemas/Asset"}
        normal_side: {type: string, enum: [debit, credit]}
        limit: {type: string, enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]}
        overdraft: {$ref: "#/components/schemas/Total"}
        metadata: {$ref: "#/components/schemas/Metadata"}
        spending: {$ref: "#/components/schemas/Spending"}
        low_balance: {$ref: "#/components/schemas/LowBalance"}
        subject: {$ref: "#/components/schemas/Subject"}
        personal_sealed: {$ref: "#/components/schemas/PersonalSealed"}
        version: {type: integer, format: int64, minimum: 1}
        dry_run: {$ref: "#/components/schemas/DryRun"}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
    Balances:
      description: |
        `balance` is the posted balance on the account's normal side. `available` subtracts outgoing amounts that are on hold or whose outcome is unknown.
        It does not add incoming amounts whose outcome is unknown.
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
          description: If the account has an overdraft, the amount by which its posted totals exceed the limit
          $ref: "#/components/schemas/Total"
        overdraft_left:
          description: The part of the overdraft that is not used, on hold, or reserved by a transfer whose outcome is unknown
          $ref: "#/components/schemas/Total"
    PastBalances:
      description: The posted totals at a past time. `balance` is on the account's normal side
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
        account: {$ref: "#/components/schemas/LongId"}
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
              ledger: {description: Present if another ledger owns the hold, $ref: "#/components/schemas/Id"}
              side: {type: string, enum: [debit, credit]}
              counterpart: {$ref: "#/components/schemas/LongId"}
              counterpart_ledger: {description: Present if that account is in another ledger, $ref: "#/components/schemas/Id"}
              amount: {$ref: "#/components/schemas/Total"}
              remaining_amount: {$ref: "#/components/schemas/Total"}
              expires_at: {type: [string, "null"], format: date-time}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    DryRun:
      description: Marks the result of a dry run. Nothing was changed
      type: boolean
      enum: [true]
    Job:
      description: A background job. Jobs run one at a time. The unit of `progress` depends on the job.
      type: object
      required: [id, status, progress, created_at, ended_at, failure]
      properties:
        id: {description: "The id of the job. For an audit of one ledger, `~` and the ledger's id are appended", type: string}
        status: {type: string, enum: [waiting, running, done, failed]}
        progress:
          type: object
          required: [done, total]
          properties:
            done: {type: integer, format: int64}
            total: {type: integer, format: int64, description: "0 until the total is known"}
        created_at: {type: string, format: date-time}
        ended_at: {type: [string, "null"], format: date-time}
        failure: {type: [string, "null"], description: The reason why the job failed}
        asks: {type: boolean, description: True if you can fix the failure by setting the option that `failure` names}
        asked_options: {type: array, items: {type: string}, description: "The options that can resolve `failure`, without their dashes"}
        expires_at: {description: "When the text of the statement is erased. Present for a finished reconciliation with `retention_seconds`", type: string, format: date-time}
    RetentionSeconds:
      description: |
        Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the text is kept permanently.
        Needs a key store. See `docs/guides/reconciliation.md`.
      type: integer
      format: int64
      minimum: 1
      maximum: 3155760000
    ReconciliationInput:
      type: object
      required: [account, columns, csv]
      additionalProperties: false
      properties:
        id: {$ref: "#/components/schemas/Id"}
        ledger: {description: Defaults to `main`, $ref: "#/components/schemas/Id"}
        account: {$ref: "#/components/schemas/LongId"}
        from: {type: string, format: date-time, description: The start of the period. Defaults to the day of the earliest line}
        until: {type: string, format: date-time, description: The end of the period. Defaults to the day of the latest line}
        days_apart_max: {description: "The date tolerance for matching, in days. Defaults to 3", type: integer, format: int64, minimum: 0, maximum: 366}
        perspective:
          description: Use `opposite` if a credit on the statement is a debit on your account. Defaults to `same`
          type: string
          enum: [same, opposite]
        delimiter: {type: string, pattern: "^[^\"\\r\\n]$", description: Defaults to a comma}
        date_format: {type: string, description: A strftime format. Defaults to `%Y-%m-%d`}
        columns:
          description: Templates with column names in braces, such as `{booking}-{number}`
          type: object
          required: [amount, date]
          additionalProperties: false
          properties:
            reference: {type: string}
            amount: {type: string, description: "The amount in major units, such as dollars. Positive is a credit, and negative is a debit"}
            debit: {type: string, description: Use this if debits have their own column}
            date: {type: string}
        retention_seconds: {$ref: "#/components/schemas/RetentionSeconds"}
        csv: {type: string, description: The content of the file. Its first line names the columns}
    Reconciliation:
      allOf:
        - $ref: "#/components/schemas/Job"
        - type: object
          properties:
            result: {$ref: "#/components/schemas/ReconciliationResult"}
    ReconciliationResult:
      description: Present when the job is done
      type: object
      required: [ledger, account, asset, first_day, last_day, counts, differing, missing_here, missing_there, matched]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        account: {$ref: "#/components/schemas/LongId"}
        asset: {$ref: "#/components/schemas/Asset"}
        first_day: {type: string, format: date}
        last_day: {type: string, format: date}
        counts:
          type: object
          required: [matched, differing, missing_here, missing_there]
          properties:
            matched: {type: integer, format: int64}
            differing: {type: integer, format: int64}
            missing_here: {type: integer, format: int64}
            missing_there: {type: integer, format: int64}
            proposed: {type: integer, format: int64}
            decided: {type: integer, format: int64}
            suggested: {type: integer, format: int64, description: Present unless it is 0}
        id: {type: string}
        follows: {type: string, description: The reconciliation from which open lines were carried over}
        explained: {type: boolean, description: "True if there are no findings, and no differing, missing, proposed or suggested items"}
        opening_balance: {type: string, description: "The statement's opening balance in major units, such as dollars"}
        closing_balance: {type: string}
        findings: {type: array, items: {type: string}, description: A message for each failed check that nobody has explained}
        reading: {type: array, items: {type: string}, description: What was detected about the file's format}
        mapping: {type: string}
        skipped: {type: array, items: {type: string}, description: The first rows that were skipped because they are not payments}
        proposed: {type: array, items: {$ref: "#/components/schemas/ReconciledGroup"}}
        decided: {type: array, items: {$ref: "#/components/schemas/ReconciledGroup"}}
        groups: {type: array, items: {$ref: "#/components/schemas/ReconciledGroup"}, description: One-to-many matches}
        differing: {type: array, items: {$ref: "#/components/schemas/ReconciledPair"}}
        missing_here: {type: array, items: {$ref: "#/components/schemas/TheirLine"}}
        missing_there: {type: array, items: {$ref: "#/components/schemas/OurLine"}}
        matched: {type: array, items: {$ref: "#/components/schemas/ReconciledPair"}}
        in_transit: {type: array, items: {$ref: "#/components/schemas/OurLine"}, description: "With `transit_days`, the open transfers that are not overdue"}
        balance_items: {type: array, items: {$ref: "#/components/schemas/TheirLine"}, description: "Failed checks, missing statements and an unexplained difference, as lines for a decision"}
        as_of: {type: string, format: date, description: "The end of the account's latest statement, from which ages are counted"}
        proof: {$ref: "#/components/schemas/BalanceProof"}
        dry_run: {type: boolean}
        checks: {type: array, items: {$ref: "#/components/schemas/StatementCheck"}, description: "A failure that a person has explained counts as passed"}
        covered_through: {type: [string, "null"], format: date, description: "The last day that a closing balance reaches, for every bank account"}
        strict: {type: boolean, description: Present if true}
        suggested: {type: array, items: {$ref: "#/components/schemas/ReconciledGroup"}, description: "Items that a stored rule matches once their `transfer` is booked"}
        dropped: {type: array, items: {$ref: "#/components/schemas/DroppedLine"}, description: Lines that left the register with a replaced or withdrawn file}
        released: {type: array, items: {$ref: "#/components/schemas/OurLine"}, description: "Open transfers that are no longer due after a withdrawal with `release`"}
        superseded_by: {type: string, description: "The account's newest reconciliation, if it is another one. Only that has all open items"}
        reconciliation_id: {type: string, description: "In the state of an account, this replaces `id`. Decide on open items in that reconciliation"}
    DroppedLine:
      type: object
      required: [there, was_matched_with]
      properties:
        there: {$ref: "#/components/schemas/TheirLine"}
        was_matched_with: {type: array, items: {type: string}, description: The ids of transfers whose match has ended}
    SuggestedTransfer:
      description: Post it as it is. Its id depends on the line, so it is booked only once
      type: object
      required: [id, debit_account, credit_account, amount, effective_date]
      properties:
        id: {type: string}
        debit_account: {type: string}
        credit_account: {type: string}
        amount: {$ref: "#/components/schemas/Total"}
        effective_date: {type: string, format: date}
    NewReconciliationSettings:
      description: Up to 32 KiB. A parameter of a run overrides the field with its name
      type: object
      additionalProperties: false
      properties:
        <<: &reconciliation-options
          bank_accounts: {type: array, maxItems: 32, items: {type: string, minLength: 1, maxLength: 255}, description: The bank accounts whose statements belong to this account}
          strict: {type: boolean}
          mapping: {$ref: "#/components/schemas/Id", description: The name of a shared or built-in mapping}
          perspective: {type: string, enum: [same, opposite]}
          transit_days: {type: integer, format: int64, minimum: 0, maximum: 366}
          days_apart_max: {type: integer, format: int64, minimum: 0, maximum: 366}
          tolerance: {type: string, description: "In major units, such as `0.05`"}
          group_by: {type: string, minLength: 1, maxLength: 255}
          retention_seconds: {$ref: "#/components/schemas/RetentionSeconds"}
          rules: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/MatchingRule"}, description: They run in this order}
        ledger: {description: Ignored}
        account: {description: Ignored}
        version: {description: Ignored}
        changed_by: {description: Ignored}
        changed_at: {description: Ignored}
    ReconciliationSettings:
      type: object
      required: [ledger, account, version]
      properties:
        <<: *reconciliation-options
        ledger: {$ref: "#/components/schemas/Id"}
        account: {$ref: "#/components/schemas/LongId"}
        version: {type: integer, format: int64}
        changed_by: {type: string, description: The name of the API key}
        changed_at: {type: string, format: date-time}
        dry_run: {$ref: "#/components/schemas/DryRun"}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
    MatchingRule:
      description: Pairs open lines and transfers whose amounts are equal, apart from a fee
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Id"}
        line: {$ref: "#/components/schemas/LineCondition"}
        transfer: {$ref: "#/components/schemas/TransferCondition"}
        same: {type: array, maxItems: 4, items: {$ref: "#/components/schemas/SameFields"}}
        days: {type: array, minItems: 2, maxItems: 2, items: {type: integer, format: int64, minimum: -366, maximum: 366}, description: "The least and the most for the line's date less the transfer's"}
        group_by: {type: string, description: "Sums the transfers of one `date`, or with one value of a field such as `metadata.payout`"}
        group_lines_by: {type: string, enum: [date, reference, end_to_end_id, bank_id, batch_id]}
        fee: {$ref: "#/components/schemas/FeeLimit"}
        result: {type: string, enum: [match, propose], description: "Defaults to `propose`. `match` needs `same`, or a condition on the line's text, code or reference"}
    LineCondition:
      description: Selects lines. A field must contain the given words, ignoring case and accents
      type: object
      additionalProperties: false
      properties:
        text: {type: string, minLength: 1, maxLength: 255, description: Includes the counterparty}
        code: {type: string, minLength: 1, maxLength: 255, description: "The bank's code of the line, such as `NCHG`"}
        reference: {type: string, minLength: 1, maxLength: 255}
        <<: &amount-condition
          min: {$ref: "#/components/schemas/AmountOrZero"}
          max: {$ref: "#/components/schemas/AmountOrZero"}
          side: {type: string, enum: [debit, credit], description: The side of the account in this ledger}
    TransferCondition:
      description: Selects transfers. A field must equal the given value
      type: object
      additionalProperties: false
      properties:
        code: {type: string, minLength: 1, maxLength: 255}
        metadata: {type: object, maxProperties: 4, additionalProperties: {type: string, minLength: 1, maxLength: 255}}
        <<: *amount-condition
    SameFields:
      description: The line's field must contain the transfer's value as whole words, ignoring case and accents
      type: object
      required: [line, transfer]
      additionalProperties: false
      properties:
        line: {type: string, enum: [text, reference, end_to_end_id, bank_id, batch_id, code]}
        transfer: {type: string, description: "`reference`, `id`, `code`, or a field such as `metadata.party`"}
    FeeLimit:
      description: The most that the bank may keep of one match. Without `rate` and `fixed`, the whole line is the fee
      type: object
      required: [account]
      additionalProperties: false
      properties:
        account: {$ref: "#/components/schemas/LongId"}
        rate: {type: string, description: "A fraction of the transfers' sum, such as `3/100`"}
        fixed: {$ref: "#/components/schemas/AmountOrZero"}
    BalanceProof:
      description: Present if the statement has a balance. The other amounts add up to `ledger_balance`. All are in major units, with the statement's signs
      type: object
      required: [date, bank_balance, before_ledger, open_in_ledger, open_at_bank, missing_statements, explained, tolerated, timing, unexplained, ledger_balance]
      properties:
        date: {type: string, format: date, description: The day of the account's latest bank balance}
        bank_balance: {type: string}
        before_ledger: {type: string, description: "Takes off the first opening balance, if the account has no earlier transfer"}
        open_in_ledger: {type: string}
        open_at_bank: {type: string}
        missing_statements: {type: string}
        explained: {type: string}
        tolerated: {type: string}
        timing: {type: string, description: Matches whose other side is dated after this day}
        unexplained: {type: string}
        ledger_balance: {type: string}
    ReconciliationPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/ReconciliationSummary"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    ReconciliationSummary:
      type: object
      required: [id, created_at, first_day, last_day]
      properties:
        id: {type: string}
        created_at: {type: string, format: date-time}
        first_day: {type: string, format: date}
        last_day: {type: string, format: date}
        open_items: {type: integer, format: int64, description: "Open items and findings. For the newest, they include later decisions. Can be absent"}
    TransferReconciliation:
      type: object
      required: [transfer_id, status, reconciled, there]
      properties:
        transfer_id: {type: string}
        status: {type: string, enum: [matched, explained, open, in_transit, not_compared]}
        reconciled: {type: boolean, description: True if it is matched or explained}
        rule: {type: string}
        there: {type: array, items: {$ref: "#/components/schemas/TheirLine"}}
    ReconciledGroup:
      type: object
      required: [rule, there, here]
      properties:
        rule: {type: string, description: "The matching rule or, for a decision, its action"}
        there: {type: array, items: {$ref: "#/components/schemas/TheirLine"}}
        here: {type: array, items: {$ref: "#/components/schemas/OurLine"}}
        who: {type: string, description: The name of the API key that made the decision}
        why: {type: string}
        decided_at: {type: string, format: date-time}
        difference: {type: string, description: "The bank's amount less the ledger's in major units, if they differ"}
        settings_version: &settings-version {type: integer, format: int64, description: "For a stored rule, the version of the settings that had it"}
        ambiguous: {type: boolean, description: True if other transfers fit the stored rule as well}
        transfer: {$ref: "#/components/schemas/SuggestedTransfer"}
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
                description: "`match` requires equal sums. `explain` requires `why`. `reject` discards a proposed match. `reopen` undoes any match or explanation. `withdraw` takes the whole file out of the register"
                type: string
                enum: [match, explain, reject, reopen, withdraw]
              there: {type: array, items: {type: string}, description: "Statement lines, identified by `name`, or by `line` if they have no name"}
              here: {type: array, items: {type: string}, description: Transfer ids}
              why: {type: string, maxLength: 255}
              release: {type: boolean, description: "With `withdraw`, transfers are no longer due on the days that only this file had"}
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
              number: {type: integer, format: int64}
              who: {type: string, description: The name of the API key that stored the record}
              kept_at: {type: string, format: date-time}
              record: {type: object, additionalProperties: true, description: The record as it was sent}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    ImportRecord:
      description: The importing program's report, such as the output of `ledgerctl import --json`. The cluster does not verify it against the ledger.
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
          description: "`ready`: `plan` lists the transfers. `asks`: you must set an option. `unreadable`: the file cannot be used"
          type: string
          enum: [ready, asks, unreadable]
        why: {type: string, description: "Why the import is not ready. Options are named by their command-line flags, such as `--decimal`"}
        reading: {type: array, items: {type: string}, description: What was detected about the file's format}
        mapping: {type: string, description: "Your mapping, completed with what was detected from the file's content or suggested by its header"}
        columns: {type: array, items: {type: string}}
        lacking: {type: array, items: {type: string, enum: [debit, credit, asset, amount]}, description: Options that you still have to set}
        asked_options: {type: array, items: {type: string}, description: "The options that can resolve `why`, without their dashes"}
        findings: {type: array, items: {type: string}, description: "Where the file's balances, totals or account differ from its rows or from earlier imports"}
        plan: {$ref: "#/components/schemas/ImportPlan"}
        checks: {type: array, items: {$ref: "#/components/schemas/StatementCheck"}, description: "Which checks passed, failed or were not possible"}

    StatementCheck:
      description: A check of what a statement says about itself
      type: object
      required: [name, status]
      properties:
        name: {type: string, description: "`account`, `complete`, `continuous` or `consistent`. A reconciliation also has `proof` and `current`"}
        status: {type: string, enum: [passed, failed, not_possible]}
        reason: {type: string, description: Why the check failed or was not possible}

    ImportPlan:
      type: object
      required: [asset, series, marks, ids_count_rows, given_back, reject_columns, rows]
      properties:
        asset: {$ref: "#/components/schemas/Asset"}
        series: {$ref: "#/components/schemas/Id", description: The `id` to use with the `import-marks` route}
        marks: {type: array, items: {$ref: "#/components/schemas/MarksRecord"}, description: Store these under `import-marks` before you create the first transfer}
        ids_count_rows: {type: boolean, description: "True if the ids use `{row}`, which can shift between downloads. If any id belongs to a different payment, import nothing"}
        given_back: {type: boolean, description: True if the file is the rejects file of an earlier import}
        reject_columns: {type: array, items: {type: string}, description: "The header of the rejects file, as CSV fields"}
        rows: {type: array, items: {$ref: "#/components/schemas/ImportRow"}}

    ImportRow:
      type: object
      required: [row, line, standing]
      properties:
        row: {type: integer, format: int64, description: "The value of `{row}` for this row"}
        line: {type: integer, format: int64}
        standing: {type: string, enum: [payment, skipped, refused, in_doubt], description: Create transfers only for rows marked `payment`}
        code: {type: string, description: "The reason code, if the row is not a payment"}
        why: {type: string}
        day: {type: string, format: date}
        payment: {$ref: "#/components/schemas/ImportedTransfer"}
        fee: {$ref: "#/components/schemas/ImportedTransfer", description: Create this transfer after the payment has succeeded}
        reject: {type: array, items: {type: string}, description: "The row's line for the rejects file, as CSV fields that are quoted and safe for spreadsheets. Absent for skipped rows"}

    ImportedTransfer:
      type: object
      required: [transfer, again_id]
      properties:
        transfer: {$ref: "#/components/schemas/NewTransfer"}
        again_id: {$ref: "#/components/schemas/Id", description: "The id for a retry. If the ledger records a decline under the transfer's id, put this in `_id` or `_fee_id` of the rejects file"}

    MarksRecord:
      description: Fingerprints of imported rows. See `docs/internals/formats.md#imported-ids`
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
        text: {type: string, maxLength: 8192, description: "Mapping lines such as `amount = {Betrag}`"}
    ReconciledPair:
      type: object
      required: [by, there, here]
      properties:
        by: {type: string, enum: [reference, amount]}
        rule: {type: string}
        there: {$ref: "#/components/schemas/TheirLine"}
        here: {$ref: "#/components/schemas/OurLine"}
        difference: {type: string, description: "The bank's amount less the ledger's in major units, if they differ"}
        settings_version: *settings-version
    TheirLine:
      type: object
      required: [line, reference, date, side, amount]
      properties:
        line: {type: integer, format: int64, description: The line number in the file}
        name: {type: string, description: "The name to use in a decision, if it differs from the line number"}
        text: {type: string}
        carried: {type: boolean, description: True if the line was carried over from an earlier statement}
        text_erased: {type: boolean, description: "True if that statement has expired, so that the line has no reference and no text"}
        reference: {type: [string, "null"]}
        date: {type: string, format: date}
        side: {type: string, enum: [debit, credit], description: The side of the account in this ledger}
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
              accounts: {type: integer, format: int64}
              debits_posted: {$ref: "#/components/schemas/Sum"}
              credits_posted: {$ref: "#/components/schemas/Sum"}
              debit_balances:
                description: The sum of debits minus credits, over the accounts that have more debits than credits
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
              account: {$ref: "#/components/schemas/LongId"}
              asset: {$ref: "#/components/schemas/Asset"}
              normal_side: {type: string, enum: [debit, credit]}
              debits_posted: {$ref: "#/components/schemas/Total"}
              credits_posted: {$ref: "#/components/schemas/Total"}
              balance: {$ref: "#/components/schemas/SignedTotal"}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    AccountPattern:
      description: |
        Segments that are separated by `:`. `*` matches one whole segment, and a final `**` any number of them, also none. `user:1` never matches `user:10`
      type: string
      pattern: "^[A-Za-z0-9._:@*-]{1,128}$"
      examples: ["user:*:cash"]
    AccountType: {type: string, enum: [asset, liability, equity, revenue, expense]}
    AccountClass:
      description: The accounts whose ids match a pattern
      type: object
      additionalProperties: false
      required: [match, type]
      properties:
        match: {$ref: "#/components/schemas/AccountPattern"}
        type: {$ref: "#/components/schemas/AccountType"}
        name: {description: The label in reports, type: string, maxLength: 100}
        open_on_first_credit:
          description: A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing
          type: [object, "null"]
          additionalProperties: false
          required: [asset]
          properties:
            asset: {$ref: "#/components/schemas/Asset"}
            normal_side: {description: "The default is debit for assets and expenses, and otherwise credit", type: string, enum: [debit, credit]}
            limit: {type: string, enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]}
            overdraft: {$ref: "#/components/schemas/AmountOrZero"}
        clears_within_hours:
          description: The time within which each account should return to zero. See `GET .../uncleared-accounts`
          type: [integer, "null"]
          format: int64
          minimum: 0
          maximum: 87840
        require:
          description: |
            A new account with other settings gets 422 `class_requirement_not_met`. Existing accounts and later changes are not checked.
            `open_on_first_credit` must agree, and takes its default limit and normal side from here
          type: [object, "null"]
          additionalProperties: false
          properties:
            asset: {$ref: "#/components/schemas/Asset"}
            normal_side: {type: string, enum: [debit, credit]}
            limit: {type: string, enum: [none, debits_must_not_exceed_credits, credits_must_not_exceed_debits]}
        pays_refunds: {description: Whether a refund may name these accounts in `paid_by`. The default is false, type: boolean}
        overdrawn_as:
          description: Of an asset or liability class. The balance sheet shows its overdrawn accounts under this name, on the other side
          type: string
    NewChart:
      description: You can send back a chart that you have read. Its `version` and `created_at` are ignored
      type: object
      additionalProperties: false
      required: [classes]
      properties:
        strict: {description: Whether to reject new accounts that have no class. The default is false, type: boolean}
        year_starts:
          description: The month and day on which the fiscal year starts. The balance sheet then splits retained earnings there
          type: [string, "null"]
          pattern: "^[0-9]{2}-[0-9]{2}$"
          examples: ["01-01"]
        closing_code: {description: "The `code` of closing entries, which the income statement leaves out", type: [string, "null"], minLength: 1, maxLength: 64}
        classes: {description: No two classes may match the same id, type: array, maxItems: 1000, items: {$ref: "#/components/schemas/AccountClass"}}
        ledger: {$ref: "#/components/schemas/Id"}
        version: {description: Ignored}
        created_at: {description: Ignored}
    Chart:
      type: object
      required: [ledger, version, created_at, strict, classes]
      properties:
        dry_run: {$ref: "#/components/schemas/DryRun"}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
        ledger: {$ref: "#/components/schemas/Id"}
        version: {description: Counts from 1, type: integer, format: int64}
        created_at: {type: [string, "null"], format: date-time}
        strict: {type: boolean}
        year_starts: {description: The month and day on which the fiscal year starts, type: string}
        closing_code: {description: The `code` of closing entries, type: string}
        classes: {type: array, items: {$ref: "#/components/schemas/AccountClass"}}
        accounts_without_class: {description: "In a dry run, up to 1,000 accounts that would have no class", type: array, items: {type: string}}
        more_accounts_without_class: {description: "In a dry run, whether that list is incomplete", type: boolean}
    GroupSum:
      type: object
      required: [asset, accounts, debits_posted, credits_posted, debit_balances, credit_balances]
      properties:
        group: {description: "With `group_by`, the first segments or the class's pattern. Null stands for no class", type: [string, "null"]}
        type: {$ref: "#/components/schemas/AccountType"}
        name: {description: The name of the class, type: string}
        asset: {$ref: "#/components/schemas/Asset"}
        accounts: {description: The number of accounts, type: integer, format: int64}
        debits_posted: {$ref: "#/components/schemas/Sum"}
        credits_posted: {$ref: "#/components/schemas/Sum"}
        debits_pending: {$ref: "#/components/schemas/Sum"}
        credits_pending: {$ref: "#/components/schemas/Sum"}
        debit_balances: {description: "Posted debits minus credits, over the accounts that have more debits", $ref: "#/components/schemas/Sum"}
        credit_balances: {description: "Posted credits minus debits, over the accounts that have more credits", $ref: "#/components/schemas/Sum"}
    NamedBalance:
      type: object
      required: [account, asset, normal_side, balances]
      properties:
        account: {$ref: "#/components/schemas/LongId"}
        asset: {$ref: "#/components/schemas/Asset"}
        normal_side: {type: string, enum: [debit, credit]}
        balances:
          description: With `at` or `on`, only the posted totals and the balance
          anyOf:
            - {$ref: "#/components/schemas/Balances"}
            - type: object
              required: [debits_posted, credits_posted, balance]
              properties:
                debits_posted: {$ref: "#/components/schemas/Total"}
                credits_posted: {$ref: "#/components/schemas/Total"}
                balance: {$ref: "#/components/schemas/SignedTotal"}
    GroupBalances:
      type: object
      required: [ledger, at, data, has_more, next_cursor]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        at: {description: The time of the snapshot, type: [string, "null"], format: date-time}
        "on": {$ref: "#/components/schemas/Date"}
        final: {$ref: "#/components/schemas/Final"}
        data: {type: array, items: {anyOf: [{$ref: "#/components/schemas/GroupSum"}, {$ref: "#/components/schemas/NamedBalance"}]}}
        not_found: {description: "With `account`, the ids of the accounts that did not exist", type: array, items: {type: string}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    UnclearedAccounts:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data:
          type: array
          items:
            type: object
            required: [account, match, asset, balance, since, age_seconds, overdue]
            properties:
              account: {$ref: "#/components/schemas/LongId"}
              match: {$ref: "#/components/schemas/AccountPattern"}
              asset: {$ref: "#/components/schemas/Asset"}
              balance: {description: On the normal side of the class's type, $ref: "#/components/schemas/SignedTotal"}
              since: {description: The commit time at which the balance last left zero, type: string, format: date-time}
              age_seconds: {type: integer, format: int64}
              overdue: {type: boolean}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    SignedSum:
      description: The exact sum over many accounts, in integer minor units. It can be negative
      type: string
      pattern: "^-?(0|[1-9][0-9]{0,57})$"
    ReportClasses:
      description: The classes that have transfers on the report's days, by type and then in the order of the chart
      type: array
      items:
        type: object
        required: [type, match, amount]
        properties:
          type: {$ref: "#/components/schemas/AccountType"}
          match: {$ref: "#/components/schemas/AccountPattern"}
          name: {type: string}
          amount: {description: On the normal side of the type, $ref: "#/components/schemas/SignedSum"}
          overdrawn: {description: True for the overdrawn accounts of a class that has `overdrawn_as`, type: boolean}
    AccountTotals:
      type: object
      required: [account, asset, normal_side, from_date, until_date, at, final, debits, credits, net, data, has_more, next_cursor]
      properties:
        account: {$ref: "#/components/schemas/LongId"}
        asset: {$ref: "#/components/schemas/Asset"}
        normal_side: {type: string, enum: [debit, credit]}
        from_date: {$ref: "#/components/schemas/DateOrNull"}
        until_date: {$ref: "#/components/schemas/DateOrNull"}
        at: {description: The totals include what was committed by this time, type: [string, "null"], format: date-time}
        final: {$ref: "#/components/schemas/Final"}
        debits: {description: "Of all codes, on every page", $ref: "#/components/schemas/Total"}
        credits: {description: "Of all codes, on every page", $ref: "#/components/schemas/Total"}
        net: {description: The change of the balance on these days, $ref: "#/components/schemas/SignedTotal"}
        data: {type: array, items: {$ref: "#/components/schemas/CodeTotal"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    CodeTotal:
      type: object
      required: [code, lines, debits, credits, net]
      properties:
        code: {description: Null stands for the lines without a code, type: [string, "null"]}
        lines: {description: The number of statement lines, type: integer, format: int64}
        debits: {$ref: "#/components/schemas/Total"}
        credits: {$ref: "#/components/schemas/Total"}
        net: {description: On the account's normal side, $ref: "#/components/schemas/SignedTotal"}
    AssetRate:
      description: An asset, a colon, and the value of one major unit of it in major units of `in`
      type: string
      pattern: "^[A-Za-z0-9._]{1,16}/[0-9]{1,2}:[0-9]{1,18}([.][0-9]{1,18})?$"
      examples: ["EUR/2:1.0850"]
    ReportRate:
      description: The rates at which one asset was translated
      type: object
      required: [asset, rate, average_rate]
      properties:
        asset: {$ref: "#/components/schemas/Asset"}
        rate: {type: string}
        average_rate: {type: string}
        historical_rate: {description: Only in a balance sheet, type: string}
    BalanceSheet:
      type: object
      required: [ledger, "on", at, final, chart_version, data]
      properties:
        year_from: {description: "If the chart has `year_starts`, the first day of the fiscal year", $ref: "#/components/schemas/Date"}
        in: {description: The asset into which the report was translated, $ref: "#/components/schemas/Asset"}
        rates: {description: Only with `in`, type: array, items: {$ref: "#/components/schemas/ReportRate"}}
        ledger: {$ref: "#/components/schemas/Id"}
        "on": {$ref: "#/components/schemas/Date"}
        at: {description: The report includes what was committed by this time, type: [string, "null"], format: date-time}
        final: {description: True if the days are closed. Only a change of chart can then change the report, type: boolean}
        chart_version: {type: integer, format: int64}
        data:
          type: array
          items:
            type: object
            required: [asset, assets, liabilities, equity, retained_earnings, unclassified, other_ledgers, classes]
            properties:
              asset: {$ref: "#/components/schemas/Asset"}
              assets: {$ref: "#/components/schemas/SignedSum"}
              liabilities: {$ref: "#/components/schemas/SignedSum"}
              equity: {description: Includes `retained_earnings`, $ref: "#/components/schemas/SignedSum"}
              retained_earnings: {description: All revenue minus all expenses, $ref: "#/components/schemas/SignedSum"}
              earlier_years: {description: The part of `retained_earnings` from before `year_from`, $ref: "#/components/schemas/SignedSum"}
              this_year: {description: The part of `retained_earnings` since `year_from`, $ref: "#/components/schemas/SignedSum"}
              translation_difference:
                description: With `in`, what different rates and rounding leave over. It is part of `equity`
                $ref: "#/components/schemas/SignedSum"
              unclassified: {description: Credits minus debits of the accounts without a class, $ref: "#/components/schemas/SignedSum"}
              other_ledgers: {description: "What this ledger's accounts paid to other ledgers, net", $ref: "#/components/schemas/SignedSum"}
              classes: {$ref: "#/components/schemas/ReportClasses"}
    IncomeStatement:
      type: object
      required: [ledger, from_date, until_date, at, final, chart_version, data]
      properties:
        closing_code: {description: The `code` of the closing entries that are left out, type: string}
        in: {description: The asset into which the report was translated, $ref: "#/components/schemas/Asset"}
        rates: {description: Only with `in`, type: array, items: {$ref: "#/components/schemas/ReportRate"}}
        ledger: {$ref: "#/components/schemas/Id"}
        from_date: {$ref: "#/components/schemas/DateOrNull"}
        until_date: {$ref: "#/components/schemas/Date"}
        at: {description: The report includes what was committed by this time, type: [string, "null"], format: date-time}
        final: {description: True if the days are closed. Only a change of chart can then change the report, type: boolean}
        chart_version: {type: integer, format: int64}
        data:
          type: array
          items:
            type: object
            required: [asset, revenue, expenses, net_income, unclassified, classes]
            properties:
              asset: {$ref: "#/components/schemas/Asset"}
              revenue: {$ref: "#/components/schemas/SignedSum"}
              expenses: {$ref: "#/components/schemas/SignedSum"}
              net_income: {$ref: "#/components/schemas/SignedSum"}
              translation_difference:
                description: With `in`, the net income at `rate` minus `net_income`. It is not part of `net_income`
                $ref: "#/components/schemas/SignedSum"
              unclassified: {description: Credits minus debits of the accounts without a class. Not part of `net_income`, $ref: "#/components/schemas/SignedSum"}
              classes: {$ref: "#/components/schemas/ReportClasses"}
    TransferPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Transfer"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
        searched_to: {$ref: "#/components/schemas/SearchedTo"}
    TransactionPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Transaction"}}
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
        One transfer on the account. `debits_posted`, `credits_posted` and `balance` are running totals that include this line. `balance` is on the
        account's normal side.
      type: object
      required: [transfer_id, transaction_id, side, amount, counterpart, committed_at, effective_at, code, reference,
                 debits_posted, credits_posted, balance]
      properties:
        transfer_id: {type: string}
        transaction_id: {$ref: "#/components/schemas/LongId"}
        ledger: {description: The ledger that owns these ids, type: string}
        side: {type: string, enum: [debit, credit]}
        amount: {$ref: "#/components/schemas/Total"}
        counterpart: {description: The transfer's other account, $ref: "#/components/schemas/LongId"}
        counterpart_ledger: {description: Present if that account is in another ledger, $ref: "#/components/schemas/Id"}
        settlement: {description: The settlement that covers this line. Absent until there is one, type: string}
        of_settlement: {description: "The settlement of this account that the line pays or returns. No settlement covers such a line", type: string}
        committed_at: {type: string, format: date-time}
        effective_at: {type: [string, "null"], format: date-time}
        effective_date: {$ref: "#/components/schemas/Date"}
        date: {description: "The line's business day, in a statement by business day", $ref: "#/components/schemas/Date"}
        concerns: {description: "For a correction, the day that it corrects", $ref: "#/components/schemas/Date"}
        code: {type: [string, "null"]}
        reference: {type: [string, "null"]}
        name: {description: The name of the order's leg, $ref: "#/components/schemas/LegName"}
        type: {$ref: "#/components/schemas/TransferType"}
        original: {$ref: "#/components/schemas/Original"}
        debits_posted: {$ref: "#/components/schemas/Total"}
        credits_posted: {$ref: "#/components/schemas/Total"}
        balance: {$ref: "#/components/schemas/SignedTotal"}
    StatementPage:
      type: object
      required: [account, asset, closed_until, data, has_more, next_cursor]
      properties:
        account: {$ref: "#/components/schemas/LongId"}
        asset: {$ref: "#/components/schemas/Asset"}
        closed_until: {description: No line will ever be added at or before this time, type: [string, "null"], format: date-time}
        final: {$ref: "#/components/schemas/Final"}
        data: {type: array, items: {$ref: "#/components/schemas/StatementLine"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    Event:
      type: object
      required: [id, type, shard, committed_at, transaction]
      properties:
        id: {description: "The event's id, made of its shard, journal index and position in that entry. After a restore, new events also have a suffix", type: string}
        type: {type: string, const: transaction.committed}
        shard: {description: The shard that emitted the event, type: integer, format: int64}
        committed_at: {type: string, format: date-time}
        transaction: {$ref: "#/components/schemas/Transaction"}
    EventType:
      description: |
        `payment` is an immediate transfer or a capture. `refund` includes the capture of a pending refund. `hold_released` is a void or an expiry.
        A capture or an adjustment keeps its type if it also voids a leg. `refund_reversed` undoes a refund, and `refund` selects it too.
        A transaction with both posted and held legs is a `payment`, unless your filter selects only its holds. The `plan` types concern scheduled
        transfers. `refused` is a decline, and is emitted only if its details are stored (see `RefusalFigures`).
      type: string
      enum: [payment, hold, hold_released, refund, plan, plan_voided, refused, balance_low, hold_expiring, plan_lapsed, period_closed, hold_adjusted,
             refund_reversed, approval_requested, approval_finished, annotated]
    TypedEvent:
      description: |
        The fields depend on `type`.

        * `balance_low` has `account`, `account_ledger`, `asset`, `threshold`, `balance` and `transaction_id`.
        * `hold_expiring` identifies the hold and has `expires_at`.
        * `plan_lapsed` identifies the scheduled transfer that expired, and has its last decline in `refusal`.
        * `period_closed` has `period`.
        * `approval_requested` and `approval_finished` have `approval`.
        * `annotated` has `transaction_id`, `annotations` (all of them, after the change), `annotations_version` and `author`. You get it only if you name
          it, and do not filter by `account`.
        * All other types have `transaction`.
      type: object
      required: [id, type, shard, at]
      properties:
        id: {description: "The event's id, made of its shard, journal index and position in that entry", type: string}
        type: {$ref: "#/components/schemas/EventType"}
        shard: {description: The shard that emitted the event, type: integer, format: int64}
        at: {type: string, format: date-time}
        transaction: {$ref: "#/components/schemas/Transaction"}
        account: {$ref: "#/components/schemas/LongId"}
        account_ledger: {description: Present if that account is in another ledger, $ref: "#/components/schemas/Id"}
        asset: {type: [string, "null"]}
        threshold: {$ref: "#/components/schemas/Total"}
        balance: {$ref: "#/components/schemas/SignedTotal"}
        transaction_id: {type: string}
        transfer_id: {type: string}
        debit_account: {$ref: "#/components/schemas/LongId"}
        credit_account: {$ref: "#/components/schemas/LongId"}
        debit_ledger: {description: Present if that account is in another ledger, $ref: "#/components/schemas/Id"}
        credit_ledger: {description: Present if that account is in another ledger, $ref: "#/components/schemas/Id"}
        amount: {$ref: "#/components/schemas/Total"}
        expires_at: {type: string, format: date-time}
        refusal: {$ref: "#/components/schemas/RefusalOrNull"}
        period: {$ref: "#/components/schemas/Period"}
        approval: {$ref: "#/components/schemas/ApprovalSummary"}
        annotations: {$ref: "#/components/schemas/Annotations"}
        annotations_version: {$ref: "#/components/schemas/AnnotationsVersion"}
        author: {$ref: "#/components/schemas/Author"}
        ledger: {description: The ledger of the event. Only a webhook with `ledgers` includes it, $ref: "#/components/schemas/Id"}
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
        next_cursor: {description: The cursor for the events after this page. Present even if there are none yet, type: string}
    NewTransfer:
      allOf:
        - {$ref: "#/components/schemas/TransferFields"}
        - type: object
          required: [debit_account, amount]
          properties:
            amount: {$ref: "#/components/schemas/Amount"}
            id:
              description: The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one
              $ref: "#/components/schemas/LongId"
            debit_account: {$ref: "#/components/schemas/LongId"}
            amount_mode:
              description: "`up_to` moves or holds as much of `amount` as both accounts allow. `settle` pays what the debit account earned. Defaults to `exact`"
              type: string
              enum: [exact, up_to, settle]
            until: {description: "The cut-off of a settlement, which covers the lines committed up to this time. Required with `settle`, and must be in the past", type: string, format: date-time}
            reserve: {$ref: "#/components/schemas/Reserve"}
            min_amount: {description: "If a settlement would pay less than this after its fee, it pays 0 and carries everything forward", $ref: "#/components/schemas/AmountOrZero"}
            fee: {$ref: "#/components/schemas/PayoutFee"}
            recorded_fee: {description: The fee that goes with `recorded_amount`, $ref: "#/components/schemas/AmountOrZero"}
            recorded_amount:
              description: Records a settlement that was already paid, as after a restore. It pays exactly this much, and carries the difference forward. Not compared in a retry
              $ref: "#/components/schemas/AmountOrZero"
            min_balance: {description: "With `up_to`, the debit account keeps at least this much available, whatever its limit", $ref: "#/components/schemas/AmountOrZero"}
            execute_on: {description: "Schedules the transfer for this business day. Cannot be combined with `pending`, `up_to`, conditions or an effective date", $ref: "#/components/schemas/DateOrNull"}
            retry_until: {description: "The last day on which a scheduled transfer is tried, up to 366 days after `execute_on`", $ref: "#/components/schemas/DateOrNull"}
      unevaluatedProperties: false
    Reserve:
      description: A rolling reserve. The settlement withholds `rate` of the credits in the `days` before `until`, rounded down. Returned payouts do not count
      type: object
      required: [rate, days]
      properties:
        rate: {description: "A fraction from 0 to 1, such as `10/100`", type: string, pattern: "^(0|[1-9][0-9]{0,18})/[1-9][0-9]{0,18}$"}
        days: {description: Days of 24 hours, type: integer, format: int64, minimum: 1, maximum: 3660}
        of: {description: "With `net`, the debits of those days are subtracted from the credits first. Defaults to `credits`", type: string, enum: [credits, net]}
      additionalProperties: false

    PayoutFee:
      description: |
        A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a transaction of two
        legs that are held as one: the payout `{id}~0`, and the leg `fee`. A void or a refund returns both, unless the refund keeps `fee`.
      type: object
      required: [credit_account]
      additionalProperties: false
      properties:
        credit_account: {description: Receives the fee. It is in the ledger of the settled account, $ref: "#/components/schemas/LongId"}
        rate: {description: "A fraction from 0 to 1, such as `1/100`", type: string, pattern: "^(0|[1-9][0-9]{0,38})/[1-9][0-9]{0,38}$"}
        fixed: {$ref: "#/components/schemas/AmountOrZero"}
        min: {$ref: "#/components/schemas/AmountOrZero"}
        max: {$ref: "#/components/schemas/AmountOrZero"}
        round: {description: How the result of `rate` is rounded. Defaults to `half_up`, type: string, enum: [half_up, half_even, down, up]}
    Settlement:
      description: |
        How the amount of a settlement was calculated. The amount is `brought_forward` + `credits` - `debits` - `reserved` - `fee` - `carried_forward`.
        You see it only in the ledger of the settled account, and with the scope `accounts:read` or `transfers:read`.
      type: object
      required: [previous, after, until, brought_forward, credits, debits, reserved, carried_forward, failed]
      properties:
        previous: {description: The id of the account's previous settlement, type: [string, "null"]}
        after: {description: The cut-off of the previous settlement, type: [string, "null"], format: date-time}
        until: {type: string, format: date-time}
        brought_forward: {description: "What was earned up to `after`, less all settlements that were pending or paid", $ref: "#/components/schemas/SignedTotal"}
        credits: {description: "The credits after `after` and up to `until`, without those that returned a settlement", $ref: "#/components/schemas/Total"}
        debits: {description: "The debits in that range, without those that paid a settlement", $ref: "#/components/schemas/Total"}
        reserved: {description: What the reserve withheld. Never more than was due, $ref: "#/components/schemas/Total"}
        carried_forward: {description: What was due but not available or above `amount`. Negative if the account is in debt, $ref: "#/components/schemas/SignedTotal"}
        failed:
          description: The first 20 settlements that were voided or refunded since the previous one. Their amounts are part of `brought_forward`
          type: array
          items: {$ref: "#/components/schemas/FailedSettlement"}
        fee: {description: What the settlement's `fee` took, $ref: "#/components/schemas/Total"}
    FailedSettlement:
      type: object
      required: [id, amount]
      properties:
        id: {type: string}
        amount: {description: The amount that came back, $ref: "#/components/schemas/Total"}
    TransferFields:
      type: object
      required: [credit_account]
      properties:
        credit_account: {$ref: "#/components/schemas/LongId"}
        amount: {$ref: "#/components/schemas/AmountOrZero"}
        force: {$ref: "#/components/schemas/Force"}
        advice: {$ref: "#/components/schemas/Advice"}
        asset:
          description: Must match the asset of both accounts. Defaults to their asset
          oneOf:
            - {$ref: "#/components/schemas/Asset"}
            - {type: "null"}
        effective_at: {description: The time for accounting purposes. The money still moves immediately, type: [string, "null"], format: date-time}
        effective_date: {description: The business day for accounting purposes. Cannot be combined with `effective_at`, $ref: "#/components/schemas/DateOrNull"}
        concerns: {description: "For a correction, the day that it corrects. That day can be closed", $ref: "#/components/schemas/DateOrNull"}
        code: {type: [string, "null"], maxLength: 64}
        reference: {description: Your own reference, type: [string, "null"], maxLength: 256}
        metadata: {$ref: "#/components/schemas/Metadata"}
        subject: {$ref: "#/components/schemas/Subject"}
        personal: {$ref: "#/components/schemas/Personal"}
        pending: {description: "If true, holds the amount until it is captured, is voided or expires. Defaults to false", type: boolean}
        timeout_seconds:
          description: Seconds until the hold expires. If 0 or omitted, it never expires
          type: integer
          format: int64
          minimum: 0
          maximum: 316224000
        notice_seconds: {description: Emits a `hold_expiring` event this many seconds before the hold expires. Must be less than `timeout_seconds`, type: integer, format: int64}
        conditions:
          description: Up to 16 bounds on balances, checked just before the transfer. If one is not met, the transfer is declined with `condition_failed`
          type: array
          items: {$ref: "#/components/schemas/Condition"}
        debit_ledger: {description: "The debit account's ledger, if it is not the ledger in the path", type: [string, "null"]}
        credit_ledger: {description: "The credit account's ledger, if it is not the ledger in the path", type: [string, "null"]}
    Force:
      description: |
        Skips balance and spending limits, but not frozen or closed accounts or a closed period. Requires the scope `transfers:force`, and may need approval.
        In a batch, an item that needs approval is `invalid` with `approval_needed`
      type: boolean
    Advice:
      description: |
        Like `force`, but also passes freezes and never counts as spending. Requires the scope `transfers:advice`, and so does changing a hold that has it.
        A capture then needs an id and an amount, and also works on a hold that has ended
      type: boolean
    Source:
      type: object
      required: [account]
      additionalProperties: false
      properties:
        account: {$ref: "#/components/schemas/LongId"}
        max: {description: "The most that this entry of `sources` pays, also over later adjustments and captures", $ref: "#/components/schemas/AmountOrZero"}
        overdraft: {description: "If true, the source also pays from the account's `overdraft`", type: boolean}
        unlimited: {description: "If true, the source pays whatever is still owed, and only the account's own limit applies. Cannot be combined with `overdraft`", type: boolean}
    LegName:
      type: string
      pattern: "^[A-Za-z0-9._:@-]{1,64}$"
    Share:
      description: |
        Computes the leg's amount from an earlier leg: `rate` times that leg's amount, less the legs in `less`, rounded, plus `fixed`, within `min` and `max`.
        A share of a leg of 0 is 0. A held order applies the rule again at each capture and adjustment, to everything that is captured so far.

        A share is deducted from the nearest leg in its chain of `of` that credits its debit account. If the deducted shares exceed that leg, the request is
        declined with `shares_exceed_amount`. Any other share is paid on top.

        A `rest` empties its debit account. A request is rejected if another share would overdraw that account or stay in it, or if a capture or an
        adjustment gives the rest too little.
      type: object
      required: [of]
      additionalProperties: false
      properties:
        of:
          description: The name of an earlier leg. In an order with `customer` it can list several, and then means their sum
          oneOf:
            - {$ref: "#/components/schemas/LegName"}
            - {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/LegName"}}
        less: {description: Earlier legs that are subtracted before `rate` applies, type: array, maxItems: 16, items: {$ref: "#/components/schemas/LegName"}}
        rate: {description: "A fraction from 0 to 1, such as `29/1000` for 2.9%", type: string, pattern: "^(0|[1-9][0-9]{0,38})/[1-9][0-9]{0,38}$"}
        fixed: {description: "Charged once, however many captures there are", $ref: "#/components/schemas/AmountOrZero"}
        min: {$ref: "#/components/schemas/AmountOrZero"}
        max: {$ref: "#/components/schemas/AmountOrZero"}
        round: {description: How the result of `rate` is rounded. Defaults to `half_up`, type: string, enum: [half_up, half_even, down, up]}
        rest: {description: "If true, the leg gets what the other deducted shares leave. It must come after them, and takes no field but `of`", type: boolean}
        amount:
          description: A figure that you computed, such as a coupon. It stays in proportion to `of`. It needs `customer`, and takes no field but `of`
          $ref: "#/components/schemas/AmountOrZero"
      examples:
        - {of: charge, less: [tax], rate: 25/100, min: "100"}
    Original:
      description: The payment or hold that began a chain of captures, voids, adjustments and refunds
      type: object
      required: [id, reference, code, metadata]
      properties:
        id: {type: string}
        reference: {type: [string, "null"]}
        code: {type: [string, "null"]}
        metadata: {$ref: "#/components/schemas/Metadata"}
        latest_code:
          description: The code of the nearest capture or refund in the chain that has one, if any. A transfer without a code counts under it in totals
          type: string
    Condition:
      description: Bounds on an account's `available`, `balance` or both. The account must be in the ledger in the path
      type: object
      required: [account]
      additionalProperties: false
      properties:
        account: {$ref: "#/components/schemas/LongId"}
        available: {$ref: "#/components/schemas/Bounds"}
        balance: {$ref: "#/components/schemas/Bounds"}
      examples:
        - {account: alice, available: {gte: "100"}}
    Bounds:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        gte: {description: The inclusive minimum, $ref: "#/components/schemas/AmountOrZero"}
        lte: {description: The inclusive maximum, $ref: "#/components/schemas/AmountOrZero"}
    Customer:
      description: |
        Declares which legs the customer pays and receives, by name. Every `amount` and total of the order is then exactly the customer's net, and a
        refund applies the share rules. A leg with an `amount` is an item, and must be in `pays`. Every other leg must be a share.
      type: object
      required: [pays]
      additionalProperties: false
      properties:
        pays: {description: "The items, and the shares that the customer pays on top", type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/LegName"}}
        receives: {description: "Shares that go to the customer, such as a coupon", type: array, maxItems: 1000, items: {$ref: "#/components/schemas/LegName"}}

    NewTransaction:
      type: object
      required: [transfers]
      additionalProperties: false
      properties:
        id:
          description: The idempotency key, permanently unique within the ledger. If you supply no id, the server generates one
          $ref: "#/components/schemas/LongId"
        reference: {type: [string, "null"], maxLength: 256}
        code: {type: [string, "null"], maxLength: 64}
        metadata: {$ref: "#/components/schemas/Metadata"}
        effective_at: {type: [string, "null"], format: date-time}
        effective_date: {$ref: "#/components/schemas/DateOrNull"}
        concerns: {description: "For a correction, the day that it corrects. That day can be closed", $ref: "#/components/schemas/DateOrNull"}
        pending: {description: Holds all legs as one, type: boolean}
        customer: {$ref: "#/components/schemas/Customer"}
        timeout_seconds: {description: Seconds until its holds expire, type: integer, format: int64, minimum: 0, maximum: 316224000}
        transfers:
          type: array
          minItems: 1
          maxItems: 1000
          items:
            allOf:
              - {$ref: "#/components/schemas/TransferFields"}
              - type: object
                properties:
                  name: {description: "Unique in the transaction. Shares, captures, adjustments and refunds refer to the leg by it", $ref: "#/components/schemas/LegName"}
                  amount:
                    description: Required unless the leg has `share`. A named leg other than the first can be 0. It is then not booked, but a held order can raise it later
                    $ref: "#/components/schemas/AmountOrZero"
                  share: {$ref: "#/components/schemas/Share"}
                  debit_account: {description: Required unless the leg has `sources`, $ref: "#/components/schemas/LongId"}
                  sources:
                    description: |
                      Accounts to draw from in order, each up to what it has available. The response has one leg for each source that pays. All accounts of
                      the transaction must be on one shard
                    type: array
                    minItems: 1
                    maxItems: 16
                    items: {$ref: "#/components/schemas/Source"}
                  amount_mode: {description: Only single transfers support `up_to` and `settle`, type: string, const: exact}
                  pending: {description: "If true, holds this leg. Defaults to the transaction's `pending`, and cannot be false if that is true", type: boolean}
                  timeout_seconds:
                    description: Seconds until the hold expires, or 0 for never. Defaults to the transaction's `timeout_seconds`
                    type: integer
                    format: int64
                    minimum: 0
                    maximum: 316224000
            unevaluatedProperties: false
    FollowUpFields:
      type: object
      properties:
        id:
          description: The id of the new transfer. If you supply no id, the server generates one
          $ref: "#/components/schemas/LongId"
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
        effective_date: {description: The business day for accounting purposes. Cannot be combined with `effective_at`, $ref: "#/components/schemas/DateOrNull"}
        concerns: {description: "For a correction, the day that it corrects. That day can be closed", $ref: "#/components/schemas/DateOrNull"}
    RefundFields:
      type: object
      properties:
        amount: {description: The amount of a partial refund. Requires an id, $ref: "#/components/schemas/Amount"}
        rest: {description: "If true, refunds everything that is not yet refunded. Requires an id, and cannot be combined with `amount`. Defaults to false", type: boolean}
        pending: {description: Makes the refund a hold. Requires an id, type: boolean}
        timeout_seconds: {description: Seconds until a pending refund expires, type: integer, format: int64, minimum: 0, maximum: 316224000}
        force: {$ref: "#/components/schemas/Force"}
        advice: {$ref: "#/components/schemas/Advice"}
    CaptureFields:
      type: object
      properties:
        amount: {description: The amount to capture. Defaults to everything that is held, $ref: "#/components/schemas/Amount"}
        final:
          description: True (the default) releases the rest of the hold. False keeps it on hold, and requires `amount` and an id
          type: boolean
        over_capture: {description: Lets the amount exceed the hold. The excess is checked like a new payment, type: boolean}
        force: {$ref: "#/components/schemas/Force"}
        advice: {$ref: "#/components/schemas/Advice"}
    LegAmounts:
      type: object
      properties:
        transfers:
          description: |
            The amount for each leg, by transfer id or name. 0 skips that leg. In a capture, a share that is not listed follows its rule. Cannot be combined
            with `amount`
          type: object
          additionalProperties: {$ref: "#/components/schemas/AmountOrZero"}
        others:
          description: What the legs that `transfers` does not list get. Defaults to `all`. In an order with `customer`, omitting it means `none`
          type: string
          enum: [all, none]
        only:
          description: The items that the request acts on, in an order with `customer`. Their shares follow. Cannot be combined with `transfers`
          type: array
          minItems: 1
          maxItems: 1000
          items: {type: string}
    RefundOptions:
      type: object
      properties:
        keep:
          description: The names or ids of legs that are not refunded. The other legs pay the whole `amount`. Only an order with `customer` takes it together with `transfers`
          type: array
          minItems: 1
          maxItems: 1000
          items: {type: string}
        paid_by:
          description: |
            By leg name or id, the account that pays the leg's part in place of its credit account. The account's class in the chart of accounts must have
            `pays_refunds`. In a declared order, it replaces that credit account in every leg of the refund
          type: object
          minProperties: 1
          maxProperties: 1000
          additionalProperties: {$ref: "#/components/schemas/LongId"}
        over_refund:
          description: Lets a chargeback exceed what is refundable. Requires `force`, and cannot be combined with `rest` or `pending`
          type: boolean
        recorded:
          description: Books the amounts in `transfers` without the order's share rules and guards, as after a restore. Requires the scope `transfers:force`
          type: boolean
    Reversal:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - {$ref: "#/components/schemas/FollowUpDates"}
        - {$ref: "#/components/schemas/RefundFields"}
      unevaluatedProperties: false
    TransactionReversal:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - {$ref: "#/components/schemas/FollowUpDates"}
        - {$ref: "#/components/schemas/RefundFields"}
        - {$ref: "#/components/schemas/LegAmounts"}
        - {$ref: "#/components/schemas/RefundOptions"}
      unevaluatedProperties: false
    HoldPosting:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - {$ref: "#/components/schemas/FollowUpDates"}
        - {$ref: "#/components/schemas/CaptureFields"}
      unevaluatedProperties: false
    TransactionCapture:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - {$ref: "#/components/schemas/FollowUpDates"}
        - {$ref: "#/components/schemas/CaptureFields"}
        - {$ref: "#/components/schemas/LegAmounts"}
      unevaluatedProperties: false
    HoldAdjustment:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - type: object
          properties:
            amount: {description: The amount to hold from now on. It does not include what was already captured, $ref: "#/components/schemas/Amount"}
            timeout_seconds: {description: "Seconds from now until the hold expires, or 0 for never", type: integer, format: int64, minimum: 0, maximum: 316224000}
            expected_amount: {description: Declines the request with `unexpected_amount` unless this much is held, $ref: "#/components/schemas/AmountOrZero"}
      unevaluatedProperties: false
    TransactionAdjustment:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - type: object
          properties:
            amount: {description: The total to hold from now on. It does not include what was already captured, $ref: "#/components/schemas/Amount"}
            timeout_seconds: {description: "Seconds from now until the holds expire, or 0 for never", type: integer, format: int64, minimum: 0, maximum: 316224000}
            expected_amount: {description: Declines the request with `unexpected_amount` unless this total is held, $ref: "#/components/schemas/AmountOrZero"}
            transfers:
              description: |
                What each leg holds from now on, by transfer id or name. A share that is not listed follows its rule, and any other leg stays as it is.
                A listed share, except a rest, keeps that amount in later captures and adjustments. Cannot be combined with `amount`
              type: object
              additionalProperties: {$ref: "#/components/schemas/AmountOrZero"}
      unevaluatedProperties: false
    HoldItem:
      allOf:
        - {$ref: "#/components/schemas/FollowUpFields"}
        - {$ref: "#/components/schemas/FollowUpDates"}
        - {$ref: "#/components/schemas/CaptureFields"}
        - type: object
          required: [id]
          properties:
            id: {$ref: "#/components/schemas/LongId"}
            capture: {description: The id of the hold or held transaction to capture, type: string}
            post: {description: Another name for `capture`, type: string}
            void: {description: The id of the hold or held transaction to void. The item then takes no amount or date, type: string}
      unevaluatedProperties: false
    TransferType:
      description: |
        What a transfer or a transaction did. `payment`, `capture`, `refund` and `refund_reversal` move money. A pending refund is a `hold`, and its
        capture is a `refund`. A `refund_reversal` undoes a refund. A transaction has the first type in this list that any of its legs has.
      type: string
      enum: [refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled, scheduled_void]
    Annotations:
      description: Your own JSON object of up to 3,000 bytes, which can change after the booking
      type: object
      additionalProperties: true
    AnnotationsVersion: {description: The number of changes of the annotations so far. It is also their `ETag`, type: integer, format: int64, minimum: 0}
    AnnotationsChange:
      type: object
      required: [annotations]
      additionalProperties: false
      properties:
        annotations:
          description: Merged into the existing annotations (RFC 7396). The result can have up to 3,000 bytes. Null removes all annotations
          type: [object, "null"]
          additionalProperties: true
    TransactionAnnotations:
      type: object
      required: [transaction_id, version]
      properties:
        transaction_id: {$ref: "#/components/schemas/LongId"}
        version: {$ref: "#/components/schemas/AnnotationsVersion"}
        annotations: {$ref: "#/components/schemas/Annotations"}
        author: {description: Who made the last change. Absent at version 0, $ref: "#/components/schemas/Author"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
    Author:
      description: |
        Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved request, `author` is the maker and
        `approved_by` the checker. Other ledgers see neither
      type: object
      required: [caller]
      properties:
        caller: {description: "The name of the API key, token or certificate", type: string}
        person: {type: string}
    TransferStatus:
      type: string
      enum: [posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled]
    Transfer:
      description: |
        If the request never reached a shard, or the id was cancelled, only the outcome is known. The transfer then has only `id`, `status`, `refusal`,
        `transaction_id`, `ledger`, `committed_at` and `shards`.

        In a list or event of a ledger that does not own the transfer, `debit_ledger` and `credit_ledger` are relative to the listed ledger. `conditions`
        and personal data are omitted there.
      type: object
      required: [id, status, refusal, transaction_id, committed_at, shards]
      properties:
        id: {type: string}
        debit_account: {$ref: "#/components/schemas/LongId"}
        credit_account: {$ref: "#/components/schemas/LongId"}
        amount:
          description: The amount. If the request did not fix it (`up_to`, `settle`, or a full capture), this is the amount moved. 0 for a transfer that moves nothing
          $ref: "#/components/schemas/Total"
        asset: {description: "The asset in the request, or else that of the accounts. Null if the node could not read them in time", type: [string, "null"]}
        pending: {type: boolean}
        timeout_seconds: {type: integer, format: int64}
        effective_at: {type: [string, "null"], format: date-time}
        code: {type: [string, "null"]}
        reference: {type: [string, "null"]}
        metadata: {$ref: "#/components/schemas/Metadata"}
        amount_mode: {type: string, enum: [exact, up_to, settle]}
        until: {description: The cut-off of a settlement, type: string, format: date-time}
        reserve: {$ref: "#/components/schemas/Reserve"}
        recorded_amount: {$ref: "#/components/schemas/Total"}
        min_amount: {$ref: "#/components/schemas/Total"}
        fee: {$ref: "#/components/schemas/PayoutFee"}
        recorded_fee: {$ref: "#/components/schemas/Total"}
        settlement: {$ref: "#/components/schemas/Settlement"}
        of_settlement: {description: "The settlement that this capture, void or refund belongs to", type: string}
        conditions: {description: One entry for each bound, type: array, items: {$ref: "#/components/schemas/Condition"}}
        debit_ledger: {type: [string, "null"]}
        credit_ledger: {type: [string, "null"]}
        status: {$ref: "#/components/schemas/TransferStatus"}
        refusal:
          description: The reason, if the transfer was declined
          oneOf:
            - {$ref: "#/components/schemas/Refusal"}
            - {type: "null"}
        transaction_id: {type: string}
        ledger: {description: The ledger that owns the id, type: string}
        committed_at: {type: [string, "null"], format: date-time}
        shards: {type: array, items: {type: integer, format: int64}}
        kind:
          description: Absent for an ordinary payment. `post` is a capture, `reverse` is a refund, and `plan` is a scheduled transfer
          type: string
          enum: [hold, post, void, expire, reverse, plan, adjust]
        follows: {description: "The transfer that this one captured, voided, adjusted or refunded. A hold that has it is a pending refund", type: string}
        original: {$ref: "#/components/schemas/Original"}
        type: {$ref: "#/components/schemas/TransferType"}
        author: {$ref: "#/components/schemas/Author"}
        captured: {description: What this leg has moved. Present if its transaction is shown with `totals`, $ref: "#/components/schemas/Total"}
        refunded: {description: "How much of `captured` was refunded, including pending refunds and what other accounts paid. With `over_refund` it can be more", $ref: "#/components/schemas/Total"}
        name: {description: "The name of the order's leg. Its captures, voids, adjustments and refunds have it too", $ref: "#/components/schemas/LegName"}
        held_as_one: {description: "True for a leg of a transaction that is held as one, and for what captures, voids or adjusts such a leg", type: boolean}
        force: {description: Also true for an advice, type: boolean}
        advice: {type: boolean}
        approved_by: {$ref: "#/components/schemas/Author"}
        over_capture: {type: boolean}
        over_refund: {type: boolean}
        paid_for: {description: "The account that would have paid this refund without `paid_by`. Also present on what captures, voids or undoes that refund", type: string}
        paid_for_ledger: {description: "The ledger of `paid_for`, if it is another one", type: string}
        received_for: {description: "The account that would have received this refund without `paid_by`", type: string}
        received_for_ledger: {description: "The ledger of `received_for`, if it is another one", type: string}
        customer: {description: "Present on the legs of an order with `customer`, and on what follows them", type: string, enum: [pays, receives, none]}
        min_balance: {$ref: "#/components/schemas/Total"}
        expected_amount: {$ref: "#/components/schemas/Total"}
        expires_at: {description: When the hold expires. Present when you read a hold, type: [string, "null"], format: date-time}
        posted_amount: {description: The amount captured so far. Present when you read a hold, $ref: "#/components/schemas/Total"}
        remaining_amount: {description: The amount still held. Present when you read a hold, $ref: "#/components/schemas/Total"}
        resolved_by:
          description: The latest transfer that captured, adjusted, paid or voided this one, in full or in part. Present when you read a hold or scheduled transfer
          type: [string, "null"]
        reversed_by: {description: The transfer that completed the refund. Present when you read a fully refunded transfer, type: string}
        refunded_amount: {description: "The total refunded so far. Present on a payment with partial refunds, and in the response to a partial refund", $ref: "#/components/schemas/Total"}
        refundable_amount: {description: The amount of the payment that can still be refunded, $ref: "#/components/schemas/Total"}
        effective_date: {$ref: "#/components/schemas/Date"}
        concerns: {$ref: "#/components/schemas/Date"}
        notice_seconds: {type: integer, format: int64}
        execute_on: {$ref: "#/components/schemas/Date"}
        retry_until: {$ref: "#/components/schemas/Date"}
        due_at: {description: The time of the first attempt. Present when you read a scheduled transfer, type: [string, "null"], format: date-time}
        tries: {description: The number of a scheduled transfer's latest attempt. Attempt n is made in the nth hour from `due_at`, type: integer, format: int64}
        last_refusal: {description: Why the last attempt was declined. Present when you read a scheduled transfer, $ref: "#/components/schemas/RefusalOrNull"}
        plan: {description: The id of the scheduled transfer that created this payment, type: string}
        subject: {$ref: "#/components/schemas/Subject"}
        personal_sealed: {$ref: "#/components/schemas/PersonalSealed"}
        annotations: {description: Those of its transaction. Present if you ask with `with_annotations`, $ref: "#/components/schemas/Annotations"}
        annotations_version: {$ref: "#/components/schemas/AnnotationsVersion"}
        refusal_figures: {$ref: "#/components/schemas/RefusalFigures"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
    Transaction:
      type: object
      required: [id, status, refusal, transaction_id, committed_at, shards, refused_transfer, transfers]
      properties:
        id: {description: "The transaction's id. An expiry appears only in events, and has an id that clients cannot choose", type: string}
        status: {$ref: "#/components/schemas/TransferStatus"}
        refusal:
          oneOf:
            - {$ref: "#/components/schemas/Refusal"}
            - {type: "null"}
        transaction_id: {type: string}
        ledger: {description: The ledger that owns the id, type: string}
        committed_at: {type: [string, "null"], format: date-time}
        shards: {type: array, items: {type: integer, format: int64}}
        refused_transfer: {description: The id of the transfer that broke the rule, type: [string, "null"]}
        transfers: {type: array, items: {$ref: "#/components/schemas/Transfer"}}
        type: {$ref: "#/components/schemas/TransferType"}
        author: {$ref: "#/components/schemas/Author"}
        approved_by: {$ref: "#/components/schemas/Author"}
        reference: {description: Present if all legs have the same, type: string}
        code: {description: Present if all legs have the same, type: string}
        metadata: {description: Present if all legs have the same, $ref: "#/components/schemas/Metadata"}
        annotations: {description: Present if you ask with `with_annotations`, $ref: "#/components/schemas/Annotations"}
        annotations_version: {$ref: "#/components/schemas/AnnotationsVersion"}
        follows: {description: "The transaction that this one captures, voids, adjusts or refunds", type: string}
        item_names: {description: "What `only` can list. Present when you read an order with `customer`", type: array, items: {type: string}}
        totals:
          description: One entry for each asset. Present when you read or list a transaction that moves or holds money
          type: array
          items: {$ref: "#/components/schemas/TransactionTotals"}
        related:
          description: |
            Its captures, voids, adjustments and refunds, oldest first. Present when you read one transaction, unless it has more than 10,000 or the ledger's
            index is being built
          type: array
          items: {$ref: "#/components/schemas/RelatedTransaction"}
        refusal_figures: {$ref: "#/components/schemas/RefusalFigures"}
        dry_run: {$ref: "#/components/schemas/DryRun"}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
    TransactionTotals:
      description: |
        Each amount is what the payers pay together, less what they receive, or 0 if that is negative. The payers are the accounts that paid more than they
        received when the transaction was created. Money that only passes through an account counts once. An account that receives money does not become
        a payer by paying shares of it, and `paid_by` does not change a refund's total
      type: object
      required: [asset, total, held, captured, refunded, refundable]
      properties:
        asset: {$ref: "#/components/schemas/Asset"}
        total: {description: As it was created, $ref: "#/components/schemas/Sum"}
        held: {$ref: "#/components/schemas/Sum"}
        captured: {description: Includes legs that were never held, $ref: "#/components/schemas/Sum"}
        refunded: {description: What the net payers have got back. Includes pending refunds, $ref: "#/components/schemas/Sum"}
        refundable: {description: What the net payers can still get back, $ref: "#/components/schemas/Sum"}
    RelatedTransaction:
      type: object
      required: [id, kind, status, committed_at]
      properties:
        id: {type: string}
        kind: {description: "`post` is a capture, `reverse` is a refund, and `move` is the payment of a scheduled transfer", type: string, enum: [post, void, adjust, reverse, move]}
        type: {$ref: "#/components/schemas/TransferType"}
        follows: {description: "The id of the transaction that this one captures, voids, adjusts or refunds", type: string}
        status: {$ref: "#/components/schemas/TransferStatus"}
        committed_at: {type: string, format: date-time}
        amount: {description: "Its part of the order's total, or the new total of an adjustment. If that is 0, as for a fee alone, its own total", $ref: "#/components/schemas/Sum"}
        asset: {type: string}
        warning:
          description: It was booked although it breaks a guard of its order, so it may have moved the wrong money. Present when you read the order itself
          type: string
          enum: [exceeds_amount, exceeds_payment, paid_by_gain, keep_changed_other_item]
    Refusal:
      description: |
        The reason for a decline. It is the first rule, in the order listed, that the first failing transfer breaks. The exceptions are:

        * `not_pending`, `not_posted` and `dated_before_payment` are checked first.
        * For a partial refund, `already_reversed` and `refund_exceeds_payment` come next.
        * A capture or void is not checked again against the rules that the hold passed, except that a freeze blocks a capture without `advice`, and a
          closed account a late capture.
        * With `amount_mode: up_to`, `period_closed` comes before `insufficient_funds`.
        * If accounts on different shards break rules, either rule can be reported.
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
        - held_as_one
        - unexpected_amount
        - shares_exceed_amount
        - already_settled
    RefusalOrNull:
      oneOf:
        - {$ref: "#/components/schemas/Refusal"}
        - {type: "null"}
    RefusalFigures:
      description: |
        The details of a decline. Every retry returns the same details. They are stored for `refund_exceeds_payment`, `period_closed`,
        `spending_limit_exceeded`, `day_is_over` and `dated_before_payment`, and for `already_reversed` after a partial refund. A ledger with
        `search.refused` stores them for all declines. You see `limit` and `left` only with the scope `accounts:read`.
      type: object
      properties:
        refused_at: {type: string, format: date-time}
        account: {description: The account that caused the decline, $ref: "#/components/schemas/LongId"}
        account_ledger: {description: Present if that account is in another ledger, $ref: "#/components/schemas/Id"}
        rule: {type: string, enum: [payment, day, month, overdraft]}
        limit: {$ref: "#/components/schemas/Total"}
        left: {description: The largest amount that could have been accepted, $ref: "#/components/schemas/Total"}
        resets_at: {description: When the daily or monthly limit resets, type: string, format: date-time}
        paid: {$ref: "#/components/schemas/Total"}
        refunded: {description: "It can exceed `paid`, for example after a refund with `over_refund`", $ref: "#/components/schemas/Total"}
        refundable: {$ref: "#/components/schemas/Total"}
        posted_by: {description: "Only in the problem document of `not_posted`: the latest capture of the hold, which can be refunded", type: string}
        held: {description: "Only in a problem document: the amount on hold, if a capture or adjustment did not fit it", $ref: "#/components/schemas/Total"}
        closed_through: {$ref: "#/components/schemas/Date"}
        first_open: {$ref: "#/components/schemas/Date"}
    MalformedItem:
      description: Any other value in a batch. It gets the status `invalid` while the other items are processed, so a validating proxy must let it through
      type: [object, array, string, number, boolean, "null"]
      items: {}
    OpenedItem:
      type: object
      required: [id, status]
      properties:
        id: {type: [string, "null"]}
        status: {type: string, enum: [opened, exists, refused, invalid, in_doubt, aborted]}
        detail: {description: "With the code `class_requirement_not_met`, the settings that the class requires", type: string}
        code: {$ref: "#/components/schemas/Code"}
        retryable: {type: boolean}
        errors: {type: array, items: {$ref: "#/components/schemas/FieldError"}}
    PostedItem:
      type: object
      required: [id, status]
      properties:
        id: {type: [string, "null"]}
        status:
          description: |
            The item's outcome. `refused` means declined. If the code is `idempotency_conflict`, a different request has the id, and that request may have
            been booked
          type: string
          enum: [posted, pending, planned, refused, invalid, in_doubt, aborted]
        amount: {description: "The amount moved or held, if the request did not fix it", $ref: "#/components/schemas/Total"}
        code: {$ref: "#/components/schemas/Code"}
        replayed: {description: True if this is the recorded outcome of an earlier request, type: boolean}
        retryable: {description: True if this attempt had no effect and you can send the item again, type: boolean}
        detail: {description: "The cause, if the code is `archive_unavailable`", type: string}
        refusal_figures: {$ref: "#/components/schemas/RefusalFigures"}
        recovery: {description: "If the status is `in_doubt`, pass this token as `recovery` when you read the transfer", type: string}
        errors: {type: array, items: {$ref: "#/components/schemas/FieldError"}}
    Code:
      description: |
        A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403 concern the credential, 404 is a
        missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if `retryable` is true, the attempt had no effect. See
        `docs/reference/errors.md`.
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
        - archive_unavailable
        - chart_not_found
        - account_without_class
        - class_requirement_not_met
        - period_not_found
        - period_not_over
        - subject_not_found
        - subject_forgotten
        - reconciliation_expired
        - no_key_store
        - access_not_confirmed
        - cluster_closed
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
        - ledger_suspended
        - ledger_deleted
        - ledger_status_conflict
        - sources_on_several_shards
        - order_declared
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
        - held_as_one
        - unexpected_amount
        - shares_exceed_amount
        - already_settled
    FieldError:
      description: An error in one field. `pointer`, `parameter` or `header` identifies the field
      type: object
      required: [code, reason]
      properties:
        pointer: {description: JSON Pointer into the request's body, type: string}
        parameter: {type: string}
        header: {type: string}
        code:
          description: "`invalid_field`, `unknown_field`, or the reason why a transfer was declined"
          $ref: "#/components/schemas/Code"
        reason: {type: string}
        transfer_id: {description: The id of the declined transfer, type: string}
    Problem:
      allOf:
        - {$ref: "#/components/schemas/RefusalFigures"}
      type: object
      required: [type, title, status, detail, instance, code, retryable, errors]
      properties:
        type: {type: string, format: uri}
        title: {type: string}
        status: {type: integer, format: int64}
        detail: {type: string}
        instance: {type: string}
        code: {$ref: "#/components/schemas/Code"}
        doc_url: {description: "A link to the explanation of `code`, relative to the endpoint", type: string}
        retryable: {description: "This attempt had no effect, and the same request may be sent again. It says nothing about an earlier attempt", type: boolean}
        recorded:
          description: >-
            Present, and true, if the ledger stores this decline under the id: no request with that id was or will be booked. A capture, void or refund
            without an id has it only if no attempt can ever be booked
          type: boolean
        errors: {type: array, items: {$ref: "#/components/schemas/FieldError"}}
        next_cursor: {description: "With `books_restored`, the cursor from which to continue", type: string}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
        approval: {description: "Present with `approval_needed` and `approval_decided`, and if an approved request failed", $ref: "#/components/schemas/ApprovalLink"}
    Totals:
      description: Checksums for comparing shards and replicas, computed modulo 2^128. For exact sums, use the trial balance
      type: object
      required: [asset, debits_posted, credits_posted, debits_pending, credits_pending]
      properties:
        counterpart: {description: The other shard of a clearing account, type: integer, format: int64}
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
        replica: {type: integer, format: int64}
        has_quorum: {type: boolean}
        clock_offset_us: {description: How far the clock of the machine is ahead of the time of most nodes, type: integer, format: int64}
        clock_withheld_us: {description: Only in the audit status. A forward step of the machine's clock that this node does not follow, type: integer, format: int64}
        peers_up: {type: array, items: {type: integer, format: int64}}
    DiskBytes:
      description: The disk space that this node's data used a few seconds ago
      type: object
      required: [total, write_ahead, log, meta, state, queues, tables]
      properties:
        total: {type: integer, format: int64}
        write_ahead: {type: integer, format: int64}
        log: {$ref: "#/components/schemas/TableBytes"}
        meta: {$ref: "#/components/schemas/TableBytes"}
        state: {$ref: "#/components/schemas/TableBytes"}
        queues: {$ref: "#/components/schemas/TableBytes"}
        tables: {$ref: "#/components/schemas/TableBytes"}
        history: {$ref: "#/components/schemas/TableBytes"}
    DiskStanding:
      description: |
        Whether the disk has every write that the node ever acknowledged. The node votes on payments only when this is `good`. `set_back` means that the
        disk is an older copy
      type: string
      enum: [good, in_doubt, set_back]
    DiskTrust:
      type: object
      required: [node, disk_standing]
      properties:
        node: {type: string}
        disk_standing: {$ref: "#/components/schemas/DiskStanding"}
    ArchiveSegments:
      type: object
      required: [segments, has_more]
      properties:
        segments: {type: array, items: {$ref: "#/components/schemas/ArchiveSegment"}}
        has_more: {type: boolean}
    ArchiveSegment:
      type: object
      required: [first_entry, last_entry, object, bytes, record]
      properties:
        first_entry: {type: integer, format: int64}
        last_entry: {type: integer, format: int64}
        object: {description: Its name in the store, type: string}
        bytes: {type: integer, format: int64}
        record: {description: "The segment's record in the journal, in base64", type: string}
        error: {description: "Why the object cannot be read. Without `verify`, only damage that the node has already found", type: string}
    IndexRebuild:
      x-struct: IndexRebuildBody
      type: object
      additionalProperties: false
      required: [index, data_centre]
      properties:
        index: {type: string, enum: [days, search, sums, transfers]}
        data_centre: {$ref: "#/components/schemas/Id"}
        ledger: {description: Defaults to `main`. The index `transfers` covers all ledgers, $ref: "#/components/schemas/Id"}
    SegmentRepair:
      x-struct: SegmentRepairBody
      type: object
      additionalProperties: false
      required: [last_entry]
      properties:
        last_entry: {description: The journal entry at which the segment ends, type: integer, format: int64, minimum: 1}
        record: {description: "The record of an uploaded replacement, in base64. Without it, a replica writes one from its own disk", type: string, maxLength: 1024}
    AcceptedClock:
      type: object
      required: [node, moved_us, time]
      properties:
        node: {type: string}
        moved_us: {description: How far the node's time moved. 0 if it already followed its clock, type: integer, format: int64, minimum: 0}
        time: {description: The time that the node uses now, type: string, format: date-time}
    TableBytes:
      type: object
      required: [rows, blobs]
      properties:
        rows: {description: Bytes in sorted files, type: integer, format: int64}
        blobs: {description: Bytes in files of large values, type: integer, format: int64}
    AuditStatus:
      allOf:
        - {$ref: "#/components/schemas/Node"}
        - type: object
          required: [disk_bytes, disk_standing, disk_waits_for, shards]
          properties:
            books:
              description: Identifies the cluster's data. A restored cluster inherits the id from the backup
              type: object
              required: [id, generation]
              properties:
                id: {description: The id of the cluster in which the data originated, type: string}
                generation: {description: "0 if the data was never restored. Each restore increases it", type: integer, format: int64}
                drill: {description: True for a read-only test restore, type: boolean}
                restores:
                  type: array
                  items:
                    type: object
                    required: [generation, log_indexes, complete_until]
                    properties:
                      generation: {type: integer, format: int64}
                      log_indexes: {description: The index of the last restored entry of each shard, type: array, items: {type: integer, format: int64}}
                      complete_until: {description: The restore includes everything that was confirmed up to this time, type: string, format: date-time}
                      tag: {description: "A random number that makes the ids of later events unique", type: integer, format: int64}
            disk_standing: {$ref: "#/components/schemas/DiskStanding"}
            disk_waits_for: {description: "Nodes that must respond before this node can vote, or before all open entries can be decided", type: array, items: {type: string}}
            trusted_disks: {$ref: "#/components/schemas/TrustedDisks"}
            disk_bytes: {$ref: "#/components/schemas/DiskBytes"}
            shards: {type: array, items: {$ref: "#/components/schemas/ShardStatus"}}
    NodeStatus:
      allOf:
        - {$ref: "#/components/schemas/Node"}
        - type: object
          required: [disk_bytes, disk_standing, disk_waits_for, shards]
          properties:
            disk_standing: {$ref: "#/components/schemas/DiskStanding"}
            disk_waits_for: {description: Nodes that must respond before this node can vote, type: array, items: {type: string}}
            disk_bytes:
              type: object
              required: [total]
              properties:
                total: {description: The disk space that this node's data uses, type: integer, format: int64}
            node: {description: The name of this node, type: string}
            format_level: {description: The cluster's format level, type: integer, format: int64}
            archive:
              type: object
              required: [configured, last_error]
              properties:
                configured: {description: True if this node's configuration names an archive, type: boolean}
                last_error: {description: "Why the work that is due failed last. Otherwise, why a read failed in the last 10 minutes, or null", type: [string, "null"]}
            shards:
              type: array
              items:
                type: object
                required: [shard, hosted]
                properties:
                  shard: {type: integer, format: int64}
                  hosted: {description: True if this node has a replica that has caught up, type: boolean}
                  applied: {description: The index of the last applied journal entry, type: integer, format: int64}
                  in_doubt: {description: The number of transactions that have no outcome yet, type: integer, format: int64}
                  archive: {$ref: "#/components/schemas/ShardArchive"}
            busiest_ledgers:
              description: The 20 ledgers that got the most requests at this node in about the last minute, the busiest first
              type: array
              items: {$ref: "#/components/schemas/LedgerLoad"}
    LedgerLoad:
      description: The recent requests for one ledger at one node
      type: object
      required: [ledger, requests, rejected]
      properties:
        ledger: {description: The ledger that the requests named, type: string}
        requests: {description: "The number of responses. A batch counts once, and so does each part of a combined request", type: integer, format: int64}
        rejected: {description: "How many of these requests were rejected because of overload, a quota or a capacity limit", type: integer, format: int64}
    ShardArchive:
      description: How much of a shard's history is in the archive, as one node sees it
      type: object
      required: [archived_through, archived_until, pruned_through, segments, bytes, due]
      properties:
        archived_through: {description: "The index of the last journal entry in the archive, or 0", type: integer, format: int64}
        archived_until: {description: The time of that entry, type: [string, "null"], format: date-time}
        pruned_through: {description: This node has removed its local copy of the history up to this index, type: integer, format: int64}
        segments: {description: The number of segments in the archive, type: integer, format: int64}
        bytes: {description: The total size of those segments, type: integer, format: int64}
        due: {description: "True if history is waiting to be archived, or to be removed from this node. Updated about once a second", type: boolean}
    ShardStatus:
      description: |
        The status of one shard. If the responding node does not host the shard or is replacing its state, you get only `shard`, `hosted`, the last known
        `owner` and `members`, and the comparison of its replicas.
      type: object
      required: [shard, hosted, owner, members, agreement, agreed_at, replicas, divergence]
      properties:
        shard: {type: integer, format: int64}
        hosted: {description: True if the responding node has a replica that has caught up, type: boolean}
        members: {description: The replicas that vote, type: array, items: {type: integer, format: int64}}
        agreement:
          description: |
            Whether the replicas have the same state at the same index. `split` means that no majority agrees. `journals_differ` means that even the journal
            entries differ, which copying another replica's state cannot fix
          type: string
          enum: [unknown, agree, others_differ, here_differs, split, journals_differ]
        agreed_at: {description: The newest index at which all responding replicas had the same state, type: integer, format: int64}
        replicas: {description: The other replicas, type: array, items: {$ref: "#/components/schemas/ReplicaComparison"}}
        divergence:
          description: The latest divergence since the node started
          oneOf:
            - {$ref: "#/components/schemas/Divergence"}
            - {type: "null"}
        applied: {type: integer, format: int64}
        highest_seen: {type: integer, format: int64}
        owner: {description: The replica that can write the next entry without a prepare round, type: integer, format: int64}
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
        in_doubt: {type: integer, format: int64}
    ReplicaComparison:
      type: object
      required: [replica, data_centre, applied, clock, compared_at, agrees]
      properties:
        replica: {type: integer, format: int64}
        data_centre: {type: [string, "null"]}
        applied: {description: The index of the last applied entry. 0 while the replica has no state, type: integer, format: int64}
        clock: {type: [string, "null"], format: date-time}
        compared_at: {description: The newest index at which the replica was compared, type: integer, format: int64}
        agrees: {description: True if the states were equal at `compared_at`, type: boolean}
    Divergence:
      type: object
      required: [index, noticed_at, over, times, replicas, keys]
      properties:
        index: {description: The first entry after which the states are known to differ, type: integer, format: int64}
        noticed_at: {type: [string, "null"], format: date-time}
        over: {description: True if all replicas agree again, type: boolean}
        times:
          description: |
            How often the responding node has found its own state wrong since it started. From the second time, it stops serving the shard for one minute,
            then two, then four, and so on
          type: integer
          format: int64
        replicas: {description: "The replicas that differ from the majority or, if there is no majority, from this node", type: array, items: {type: integer, format: int64}}
        keys:
          description: The records that differ
          type: array
          items:
            type: object
            required: [key, here, elsewhere]
            properties:
              key: {description: "`{ledger}/{id}`", type: string}
              here: {type: [string, "null"]}
              elsewhere: {type: [string, "null"]}
    Silent:
      description: Data centres that did not respond. Their items are missing from the list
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
              description: Present when the job is done
              type: object
              required: [report]
              properties:
                report: {description: The id of the report, type: string}
    Hash: {description: SHA-256 in hexadecimal, type: string, pattern: "^[0-9a-f]{64}$"}
    HashPath:
      description: The hashes of a Merkle path, from the leaf to the root
      type: array
      items: {$ref: "#/components/schemas/Hash"}
    PublicKey:
      description: |
        The responding data centre's Ed25519 public key in PEM, or null if it has none. To verify signatures, get the key from the operator and not from
        this response.
      type: [string, "null"]
    TreeHead:
      type: object
      required: [cluster_id, data_centre, shard, tree_size, root, log_index, time, signature]
      properties:
        cluster_id: {type: string}
        data_centre: {description: The data centre whose key signed the head, type: string}
        shard: {type: integer, format: int64}
        tree_size: {description: The number of transfers in the tree, type: integer, format: int64}
        root: {$ref: "#/components/schemas/Hash"}
        log_index: {description: The index of the newest journal entry in the tree, type: integer, format: int64}
        time: {description: The shard's time at that entry, type: string, format: date-time}
        signature: {description: "The Ed25519 signature in hexadecimal, or null if the data centre has no signing key", type: [string, "null"]}
        restores:
          description: Every restore from a backup, oldest first. Absent if there was none. See `docs/reference/proof-formats.md`
          type: array
          items:
            type: object
            required: [generation, log_index, complete_until, signature]
            properties:
              generation: {type: integer, format: int64}
              log_index: {description: The index of the shard's last restored entry, type: integer, format: int64}
              complete_until: {description: The restore includes everything that was confirmed up to this time, type: string, format: date-time}
              signature: {description: A signature in the same format as that of the head, type: [string, "null"]}
    JournalEnd:
      type: object
      required: [shard, applied]
      properties:
        shard: {type: integer, format: int64}
        applied: {type: integer, format: int64, description: "The index of the last entry, or 0 if the journal is empty"}
    JournalEnds:
      type: object
      required: [data]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/JournalEnd"}}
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
        shard: {type: integer, format: int64}
        from: {type: integer, format: int64}
        to: {type: integer, format: int64}
        path: {$ref: "#/components/schemas/HashPath"}
        head: {$ref: "#/components/schemas/TreeHead"}
        public_key: {$ref: "#/components/schemas/PublicKey"}
    TransferProof:
      type: object
      required: [transfer, leaf_index, path, head, public_key]
      properties:
        transfer:
          description: The content of the leaf
          type: object
          required: [ledger, transaction_id, number, debit_ledger, debit_account, credit_ledger, credit_account, asset, amount,
            committed_at, transaction_digest]
          properties:
            ledger: {$ref: "#/components/schemas/Id"}
            transaction_id: {$ref: "#/components/schemas/LongId"}
            number: {description: The transfer's position in its transaction, type: integer, format: int64}
            debit_ledger: {$ref: "#/components/schemas/Id"}
            debit_account: {$ref: "#/components/schemas/LongId"}
            credit_ledger: {$ref: "#/components/schemas/Id"}
            credit_account: {$ref: "#/components/schemas/LongId"}
            asset: {$ref: "#/components/schemas/Asset"}
            amount: {$ref: "#/components/schemas/Total"}
            committed_at: {type: string, format: date-time}
            transaction_digest: {$ref: "#/components/schemas/Hash"}
        leaf_index: {type: integer, format: int64}
        path: {$ref: "#/components/schemas/HashPath"}
        head: {$ref: "#/components/schemas/TreeHead"}
        public_key: {$ref: "#/components/schemas/PublicKey"}
    DigestsAt:
      type: object
      required: [index, journal_hash, state_digest]
      properties:
        index: {type: integer, format: int64}
        journal_hash: {type: string}
        state_digest: {type: string}
    Cluster:
      allOf:
        - {$ref: "#/components/schemas/Node"}
        - type: object
          required: [node, version, level, nodes, pins, shards]
          properties:
            node: {description: The name of the responding node, type: string}
            version: {description: The version of the cluster's list of nodes and settings, type: integer, format: int64}
            level: {description: The format level. `PUT /v1/cluster/format-level` raises it, type: integer, format: int64}
            nodes: {type: array, items: {$ref: "#/components/schemas/ClusterNode"}}
            pins:
              type: array
              items:
                type: object
                required: [shard, node]
                properties:
                  shard: {type: integer, format: int64}
                  node: {type: string}
            shards: {type: array, items: {$ref: "#/components/schemas/ShardPlace"}}
            queued_moves: {description: The number of planned moves that have not started. Absent if there are none, type: integer, format: int64}
            trusted_disks: {$ref: "#/components/schemas/TrustedDisks"}
    TrustedDisks:
      description: |
        Each use of `trust-disk`, in which an operator declared a disk current. If that was wrong, payments confirmed earlier were lost. Absent if it was
        never used
      type: array
      items:
        type: object
        required: [node, number, write, at]
        properties:
          node: {type: string}
          number: {type: integer, format: int64}
          write: {description: The number of the disk's last write at that time, type: integer, format: int64}
          at: {type: string, format: date-time}
    ClusterNode:
      type: object
      required: [name, number, data_centre, state, peer_address, https_address, up, replicas]
      properties:
        name: {type: string}
        number: {description: "The node's number, which also identifies its replicas. It is never reused", type: integer, format: int64}
        data_centre: {type: string}
        state: {type: string, enum: [active, draining]}
        peer_address: {description: Empty if the address is only in the genesis file, type: string}
        https_address: {description: Empty if unknown, type: string}
        machine: {description: The label that the nodes of one machine share. Absent if the node has a machine of its own, type: string}
        up: {description: True if the responding node can reach this node, type: boolean}
        replicas: {description: The number of shards for which the node is a member, type: integer, format: int64}
        level_max: {description: The highest format level that the node's release supports. Absent if the node has been silent for a minute, type: integer, format: int64}
    ClusterNodes:
      type: object
      required: [data, version]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/ClusterNode"}}
        version: {type: integer, format: int64}
    ShardPlace:
      description: The current and desired placement of a shard
      type: object
      required: [shard, owner, applied, voting, members, members_since, wanted, replicas, newest, state, step]
      properties:
        shard: {type: integer, format: int64}
        owner: {description: The number of the node that can write the next entry without a prepare round, type: integer, format: int64}
        applied: {description: The last index that the responding node has applied. 0 if it does not host the shard, type: integer, format: int64}
        voting: {type: boolean}
        members: {description: Numbers of the nodes that vote, type: array, items: {type: integer, format: int64}}
        members_since: {description: The index of the journal entry that set the current members, type: integer, format: int64}
        wanted: {type: array, items: {type: integer, format: int64}}
        replicas:
          type: array
          items:
            type: object
            required: [number, durable, member]
            properties:
              number: {type: integer, format: int64}
              durable: {description: The last reported index up to which this replica has every entry, type: integer, format: int64}
              member: {type: boolean}
        newest: {description: The highest index that any replica is known to have, type: integer, format: int64}
        state: {type: string, enum: [in_place, moving, waiting]}
        step: {description: A human-readable description of the next step, type: string}
    ClusterChange:
      type: object
      required: [number, version]
      properties:
        number: {description: "The node's number, or 0 if the change is not about a node", type: integer, format: int64}
        version: {description: The cluster's `version` after the change, type: integer, format: int64}
    RebalancePlan:
      type: object
      required: [version, queued_moves, nodes, shards, moves]
      properties:
        version: {description: The cluster's `version` that the plan is based on, type: integer, format: int64}
        queued_moves: {description: The number of earlier moves that have not started. The plan assumes that they will be made, type: integer, format: int64}
        nodes: {type: array, items: {$ref: "#/components/schemas/NodeLoad"}}
        shards: {type: array, items: {$ref: "#/components/schemas/ShardLoad"}}
        moves: {description: Empty if no move would help, type: array, items: {$ref: "#/components/schemas/ShardMove"}}
    NodeLoad:
      type: object
      required: [name, data_centre, shards, load, planned_shards, planned_load]
      properties:
        name: {type: string}
        data_centre: {type: string}
        shards: {description: The number of shards that are assigned to the node now, type: integer, format: int64}
        load: {description: The sum of the loads of those shards, type: integer, format: int64}
        planned_shards: {description: The number of shards after all moves, type: integer, format: int64}
        planned_load: {description: The load after all moves, type: integer, format: int64}
        has_disk_space: {description: False if the node has too little disk space to take a shard. Absent if the node did not respond, type: boolean}
    ShardLoad:
      type: object
      required: [shard, load]
      properties:
        shard: {type: integer, format: int64}
        load: {description: The number of commands in the last ten minutes, type: integer, format: int64}
    ShardMove:
      type: object
      additionalProperties: false
      required: [shard, to]
      properties:
        shard: {type: integer, format: int64}
        from: {description: The node that gives up its replica. It is ignored in a request, type: string}
        to: {description: The node that gets the replica of its data centre, type: string}
    RebalanceRequest:
      type: object
      additionalProperties: false
      required: [moves]
      properties:
        moves: {type: array, maxItems: 7168, items: {$ref: "#/components/schemas/ShardMove"}}
        if_version: {description: Returns 412 unless the cluster's `version` has this value, type: integer, format: int64}
        request: {$ref: "#/components/schemas/Id"}
    NodeWish:
      type: object
      additionalProperties: false
      properties:
        data_centre: {type: string, pattern: "^[A-Za-z0-9_-]{1,32}$"}
        peer_address: {description: "An address as `host:port`", type: string}
        https_address: {description: "An address as `host:port`", type: string}
        state: {type: string, enum: [active, draining, gone]}
        give_up_data_centre: {description: Drains the node even if it is the last one in its data centre, type: boolean}
        if_version: {description: Returns 412 unless the cluster's `version` has this value, type: integer, format: int64}
        request: {$ref: "#/components/schemas/Id"}
    NodeReplacement:
      type: object
      additionalProperties: false
      properties:
        peer_address: {description: "An address as `host:port`. Unchanged if omitted", type: string}
        https_address: {description: "An address as `host:port`. Unchanged if omitted", type: string}
        if_version: {type: integer, format: int64}
        request: {$ref: "#/components/schemas/Id"}
    DoorList:
      type: object
      required: [node, books, version, data]
      properties:
        node: {description: The responding node, type: string}
        books: {description: The value to send in the `Books-Id` header, type: string}
        version: {description: The same value as the `Doors-Version` header, type: integer, format: int64}
        data: {type: array, items: {$ref: "#/components/schemas/Door"}}
    Door:
      type: object
      required: [node, number, data_centre, state]
      properties:
        node: {type: string}
        number: {type: integer, format: int64}
        data_centre: {type: string}
        state: {type: string, enum: [active, draining, resting]}
        url: {description: Absent if the node has not advertised an address, type: string}
    SettingList:
      type: object
      required: [node, version, ignored, values, data]
      properties:
        node: {description: The responding node, type: string}
        version: {type: integer, format: int64}
        ignored: {description: Settings that this node ignores because they are unknown to it or out of range, type: array, items: {type: string}}
        values: {type: array, items: {$ref: "#/components/schemas/SettingValue"}}
        data: {type: array, items: {$ref: "#/components/schemas/Setting"}}
    Setting:
      type: object
      required: [name, help, unit, default, least, most, acts_on]
      properties:
        name: {type: string}
        help: {type: string}
        unit: {type: string}
        default: {type: integer, format: int64}
        least: {type: integer, format: int64}
        most: {type: integer, format: int64}
        acts_on: {type: string, enum: [requests, nodes]}
    SettingValue:
      type: object
      required: [name, value]
      properties:
        name: {type: string}
        ledger: {description: Restricts the value to this ledger, type: string}
        data_centre: {description: Restricts the value to this data centre, type: string}
        node: {description: Restricts the value to this node, type: string}
        value: {type: string}
    SettingWish:
      type: object
      additionalProperties: false
      required: [value]
      properties:
        value: {description: The new value. An empty string removes the value, type: string}
        why: {type: string}
        ledger: {description: Restricts the value to this ledger, type: string}
        data_centre: {description: Restricts the value to this data centre, type: string}
        node: {description: Restricts the value to this node, type: string}
        at_once: {description: "Applies the value immediately, without a staged rollout or automatic rollback", type: boolean}
        step_seconds: {description: "The minimum duration of each step, from 1 to 86400. Defaults to 240", type: integer, format: int64}
        shares: {description: "The percentage of accounts in each step, increasing and at most 50. Defaults to 1, 10, 50", type: array, items: {type: integer, format: int64}}
        request: {description: An idempotency key. Repeating the request has no further effect, type: string}
        if_version: {description: Returns 412 unless the cluster's `version` has this value, type: integer, format: int64}
    UndoWish:
      type: object
      additionalProperties: false
      properties:
        why: {type: string}
        request: {description: An idempotency key. Repeating the request has no further effect, type: string}
        if_version: {description: Returns 412 unless the cluster's `version` has this value, type: integer, format: int64}
    SettingChangeList:
      type: object
      required: [node, version, data]
      properties:
        node: {description: The responding node, type: string}
        version: {type: integer, format: int64}
        data: {type: array, items: {$ref: "#/components/schemas/SettingChange"}}
    SettingChange:
      type: object
      required: [version, name, old_value, value, by, why, at, state, verdict, steps, step, step_seconds, decided_at]
      properties:
        version: {type: integer, format: int64}
        name: {type: string}
        ledger: {description: Restricts the value to this ledger, type: string}
        data_centre: {description: Restricts the value to this data centre, type: string}
        node: {description: Restricts the value to this node, type: string}
        old_value: {type: string}
        value: {type: string}
        by: {description: "The name of the API key", type: string}
        why: {type: string}
        at: {type: string, format: date-time}
        state: {type: string, enum: [under_way, done, taken_back]}
        verdict: {description: "Why the change was rolled back, or what the rollout is waiting for", type: string}
        steps: {type: array, items: {type: string}}
        step: {description: The number of steps in effect. 0 while the baseline is being measured, type: integer, format: int64}
        step_seconds: {type: integer, format: int64}
        decided_at: {type: string, format: date-time}
    AlertList:
      type: object
      required: [node, data]
      properties:
        node: {description: The responding node, type: string}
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
        value: {type: integer, format: int64}
        since: {type: string, format: date-time}
    MinuteList:
      type: object
      required: [node, data]
      properties:
        node: {description: The responding node, type: string}
        data: {type: array, items: {$ref: "#/components/schemas/Minute"}}
    Minute:
      type: object
      required: [from, payments, over_100_ms, over_1_s, failed, transactions, seconds_without_quorum, lag_entries, disk_free_bytes]
      properties:
        from: {type: string, format: date-time}
        payments: {description: "Requests that move money, excluding batches", type: integer, format: int64}
        over_100_ms: {type: integer, format: int64}
        over_1_s: {type: integer, format: int64}
        failed: {description: "Payments that returned 5xx, 429 or 202", type: integer, format: int64}
        unknown: {description: The failed payments whose outcome the client did not learn (202 or 500), type: integer, format: int64}
        seconds: {description: "How many of the minute's seconds were measured", type: integer, format: int64}
        p50_us: {description: "The median payment latency, rounded up to a step of 1, 2.5 or 5 times a power of ten. Absent if there were no payments", type: integer, format: int64}
        p99_us: {description: "The p99 payment latency, rounded in the same way", type: integer, format: int64}
        transactions: {description: "The number of transactions, including those in batches", type: integer, format: int64}
        seconds_without_quorum: {type: integer, format: int64}
        lag_entries: {type: integer, format: int64}
        disk_free_bytes: {type: integer, format: int64}
    DoubtList:
      type: object
      required: [node, data]
      properties:
        node: {description: The responding node, type: string}
        data: {type: array, items: {$ref: "#/components/schemas/Doubt"}}
    Doubt:
      type: object
      required: [ledger, id, shards]
      properties:
        ledger: {type: string}
        id: {type: string}
        shards: {type: array, items: {type: integer, format: int64}}
        due_at: {description: When the request timed out, type: string, format: date-time}
    DrillList:
      type: object
      required: [node, data]
      properties:
        node: {description: The responding node, type: string}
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
        summary: {description: Free text of up to 255 bytes, type: string}
        request: {description: An idempotency key. Repeating the request has no further effect, type: string}
        if_version: {description: Returns 412 unless the cluster's `version` has this value, type: integer, format: int64}
    BackupList:
      type: object
      required: [node, data]
      properties:
        node: {description: The responding node, type: string}
        data: {type: array, items: {$ref: "#/components/schemas/Backup"}}
    Backup:
      type: object
      required: [writer, trouble, complete_at, told_at]
      properties:
        writer: {type: string}
        trouble: {type: string}
        complete_at: {description: The backup includes everything that was confirmed before this time, type: string, format: date-time}
        told_at: {type: string, format: date-time}
        history_changed: {description: True if the cluster no longer has entries that the writer has copied, type: boolean}
    BackupReport:
      type: object
      additionalProperties: false
      required: [age_seconds]
      properties:
        age_seconds: {type: integer, format: int64}
        trouble: {type: string}
        history_changed: {description: True if the cluster no longer has entries that the writer has copied, type: boolean}
    LevelWish:
      type: object
      required: [level]
      additionalProperties: false
      properties:
        level: {type: integer, format: int64}
        without: {description: Nodes to skip because they are down. They will need the newer release to rejoin, type: array, items: {type: string}}
        if_version: {type: integer, format: int64}
        request: {$ref: "#/components/schemas/Id"}
    ShardWish:
      type: object
      additionalProperties: false
      properties:
        pin: {description: The node that should hold the shard in its data centre, type: string}
        unpin: {description: The node whose pin to remove. An empty string removes all pins of the shard, type: string}
        if_version: {type: integer, format: int64}
        request: {$ref: "#/components/schemas/Id"}
    Rights: {x-read: ReadScopeNames, type: array, description: Scopes and roles. `*` grants all, minItems: 1, maxItems: 32, items: {type: string}}
    LedgerPatterns:
      x-read: ReadLedgerPatterns
      type: array
      description: Ledger ids, prefixes such as `shop-*`, or `*` for all ledgers
      minItems: 1
      maxItems: 16
      items: {type: string, pattern: "^([A-Za-z0-9._:@-]{1,64}\\*?|\\*)$"}
    Caller:
      type: object
      required: [name, person, source, proof, scopes, ledgers, expires_at, rate, burst]
      properties:
        name: {type: string, description: "The key's name, or `{issuer}/{sub}` for a JWT"}
        person: {type: string}
        source: {type: string, enum: [file, key, issuer]}
        proof: {type: string, enum: [secret, certificate, jwt, short_token]}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
        expires_at: {type: [string, "null"], format: date-time}
        rate: {type: [integer, "null"], format: int64}
        burst: {type: [integer, "null"], format: int64}
    ShortTokenWish:
      x-struct: ShortTokenBody
      type: object
      additionalProperties: false
      description: "`scopes` and `ledgers` default to those of the caller"
      properties:
        seconds: {type: integer, format: int64, minimum: 1, maximum: 900, description: The token's lifetime. Defaults to 300}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
    ShortToken:
      type: object
      required: [access_token, token_type, expires_in, expires_at, scopes, ledgers]
      properties:
        access_token: {type: string}
        token_type: {type: string, enum: [Bearer]}
        expires_in: {type: integer, format: int64}
        expires_at: {type: string, format: date-time}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
    NewKey:
      x-struct: NewKeyBody
      type: object
      additionalProperties: false
      description: |
        Send exactly one of `sha256`, `certificate_sha256` and `certificate_name`. `ledgers` defaults to all ledgers, or to `sandbox-*` for a test key.
      required: [name, scopes]
      properties:
        name: {$ref: "#/components/schemas/Id"}
        person: {x-read: ReadLine, type: string, minLength: 1, maxLength: 255, description: "The key's owner, which approvals use to tell people apart. Defaults to the key's name"}
        scopes: {$ref: "#/components/schemas/Rights"}
        ledgers: {$ref: "#/components/schemas/LedgerPatterns"}
        test: {type: boolean, description: Restricts the key to sandboxes. A secret that starts with `pxl_test_` works only for a test key. Defaults to false}
        expires_at: {x-read: ReadExpiry, type: [string, "null"], format: date-time}
        rate: {type: integer, format: int64, minimum: 1, maximum: 1000000000, description: "The rate limit, in requests or batch items per second"}
        burst: {type: integer, format: int64, minimum: 1, maximum: 1000000000, description: The number of items allowed at once. Requires `rate`}
        sha256: {x-read: ReadKeyProof, x-member: proof, type: string, pattern: "^[0-9a-f]{64}$", description: The SHA-256 of the secret}
        certificate_sha256: {x-read: ReadKeyProof, x-member: proof, type: string, pattern: "^[0-9a-f]{64}$", description: The SHA-256 of a client certificate in DER format}
        certificate_name: {x-read: ReadKeyProof, x-member: proof, type: string, minLength: 1, maxLength: 255, description: "A subject alternative name of a certificate from the client CA, without a prefix such as `DNS:`"}
    KeyRotation:
      x-struct: KeyRotationBody
      type: object
      additionalProperties: false
      description: Send exactly one of `sha256`, `certificate_sha256` and `certificate_name`. If you omit `expires_at`, the key's expiry is unchanged.
      properties:
        sha256: {x-read: ReadKeyProof, x-member: proof, type: string, pattern: "^[0-9a-f]{64}$"}
        certificate_sha256: {x-read: ReadKeyProof, x-member: proof, type: string, pattern: "^[0-9a-f]{64}$"}
        certificate_name: {x-read: ReadKeyProof, x-member: proof, type: string, minLength: 1, maxLength: 255}
        overlap_seconds: {type: integer, format: int64, minimum: 0, maximum: 2592000, description: How long the previous credential stays valid. Defaults to 86400}
        expires_at: {x-read: ReadExpiry, type: [string, "null"], format: date-time}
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
        rate: {type: [integer, "null"], format: int64}
        burst: {type: [integer, "null"], format: int64}
        made_at: {type: string, format: date-time}
        made_by: {type: string}
        revoked_at: {type: [string, "null"], format: date-time}
        proofs: {type: array, maxItems: 2, description: "The key's credentials, newest first", items: {$ref: "#/components/schemas/KeyProof"}}
    KeyProof:
      type: object
      required: [number, kind, hint, made_at, ends_at, last_used_hour]
      properties:
        number: {type: integer, format: int64, description: Increases with each rotation}
        kind: {type: string, enum: [sha256, certificate_sha256, certificate_name]}
        hint: {type: string, description: "The first 8 digits of the digest, or the certificate's name"}
        made_at: {type: string, format: date-time}
        ends_at: {type: [string, "null"], format: date-time, description: The end of the overlap after a rotation}
        last_used_hour: {type: [string, "null"], format: date-time, description: The hour of the last use. Always null in the response to a write}
    KeyPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/Key"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    RefusedTokens:
      x-struct: TokenBlockBody
      type: object
      additionalProperties: false
      required: [issuer, claim, value]
      properties:
        issuer: {x-read: ReadLine, type: string, minLength: 1, maxLength: 255, description: The `iss` value of an issuer in the node's configuration file}
        claim: {type: string, enum: [sub, client_id, jti]}
        value: {x-read: ReadLine, type: string, minLength: 1, maxLength: 255}
        until: {x-read: ReadExpiry, type: [string, "null"], format: date-time, description: When the block ends. Null means never}
    RefusedTokensPage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/RefusedTokens"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
    WebhookUrl: {x-read: ReadWebhookUrl, description: "An HTTPS URL with a host name. `docs/guides/webhooks.md` lists the allowed destinations. The URL is stored in the journal, so do not put a secret in it", type: string, maxLength: 1024}
    UnorderedAccounts: {x-read: ReadIds, description: "Accounts whose events can be delivered out of order, such as a fee account", type: array, maxItems: 16, items: {$ref: "#/components/schemas/LongId"}}
    MaxEvents: {description: The maximum number of events in one message, type: integer, format: int64, minimum: 1, maximum: 256}
    HoldFor: {description: Seconds for which a rejected event delays later events of the same accounts, type: integer, format: int64, minimum: 0, maximum: 259200}
    NewWebhook:
      x-struct: NewWebhookBody
      type: object
      required: [id, url]
      additionalProperties: false
      properties:
        id: {$ref: "#/components/schemas/Id"}
        url: {$ref: "#/components/schemas/WebhookUrl"}
        types: {description: The event types to deliver. Defaults to all except `annotated` and those of approvals, type: array, minItems: 1, items: {$ref: "#/components/schemas/EventType"}}
        account: {description: Includes only events that involve this account, $ref: "#/components/schemas/LongId"}
        cross_ledger: {description: "`false` leaves out transactions that other ledgers own. True by default", type: [boolean, "null"]}
        unordered: {$ref: "#/components/schemas/UnorderedAccounts"}
        max_events: {description: The maximum number of events in one message. Defaults to 1, $ref: "#/components/schemas/MaxEvents"}
        hold_for_seconds: {description: Seconds for which a rejected event delays later events of the same accounts. Defaults to 3600, $ref: "#/components/schemas/HoldFor"}
        ledgers:
          description: Delivers the events of these ledgers instead of this one's, including ledgers that are created later. Your key must cover them
          $ref: "#/components/schemas/LedgerPatterns"
    WebhookChange:
      x-struct: WebhookChangeBody
      x-rejected: {"cannot be changed: create a new webhook": [id, types, account, cross_ledger, ledgers]}
      description: Omitted fields keep their values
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
        cross_ledger: {description: Whether the webhook includes transactions that other ledgers own, type: boolean}
        unordered: {$ref: "#/components/schemas/UnorderedAccounts"}
        max_events: {$ref: "#/components/schemas/MaxEvents"}
        hold_for_seconds: {$ref: "#/components/schemas/HoldFor"}
        status:
          description: |
            `gone` means that the receiver returned 410. `expired` means that events were removed before they were delivered. In both cases, the webhook has
            ended
          type: string
          enum: [active, paused, ended, gone, expired]
        created_at: {type: string, format: date-time}
        secret: {description: "The signing secret, `whsec_…`. Returned only on creation and rotation", type: string}
        old_secret_until: {description: Messages are also signed with the previous secret until this time, type: [string, "null"], format: date-time}
        events_gone_until: {description: "If the webhook has expired, events between `delivered_until` and this time may be missing", type: [string, "null"], format: date-time}
        delivery:
          type: object
          required: [sender, delivered_until, dead_letters, trouble, trouble_since]
          properties:
            sender: {description: The node that delivers the webhook, type: [string, "null"]}
            delivered_until: {description: Every event up to this time was delivered or is a dead letter, type: [string, "null"], format: date-time}
            dead_letters: {type: integer, format: int64}
            trouble: {description: "The last delivery error: an HTTP status such as `503`, or `not_allowed`, `no_address`, `connection`, `tls`, `timeout`, `busy` or `other_door_key` (the node has a different signing secret)", type: [string, "null"]}
            trouble_since: {type: [string, "null"], format: date-time}
        ledgers: {description: "The ledgers whose events it delivers, if you named any", $ref: "#/components/schemas/LedgerPatterns"}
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
        id: {description: The dead letter's id, type: string}
        event_id: {type: string, examples: [3-1042-0]}
        type: {$ref: "#/components/schemas/EventType"}
        at: {type: string, format: date-time}
        transaction_id: {type: [string, "null"]}
        status: {type: string, enum: [dead, replaying, received]}
        trouble: {description: The receiver's last response, type: [string, "null"]}
        given_up_at: {type: string, format: date-time}
        ledger: {description: "The ledger of the event, if the webhook has `ledgers`", type: string}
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
        data: {description: "The events, in order. Empty only in a message with `restore`", type: array, items: {$ref: "#/components/schemas/TypedEvent"}}
        skipped: {description: The ids of earlier events of these accounts that were not delivered, type: array, items: {type: string}}
        restore: {$ref: "#/components/schemas/RestoreEvent"}
    RestoreEvent:
      description: |
        The cluster was restored from a backup. An event that you received earlier was undone if its id starts with `SHARD-ENTRY-`, and `ENTRY` is greater
        than `last_entries[SHARD]`. This message precedes all events of the restored cluster.
      type: object
      required: [id, type, last_entries, complete_until]
      properties:
        id: {type: string, examples: [restore-r5f1d2c3b]}
        type: {type: string, const: books_restored}
        last_entries: {description: The last restored journal entry of each shard, type: array, items: {type: integer, format: int64}}
        complete_until: {description: Every transaction that was confirmed up to this time was restored, type: string, format: date-time}
    FourEyesWish:
      type: object
      additionalProperties: false
      properties:
        amounts:
          description: A threshold for each asset. A refund or a new limit of at least this amount needs approval. Assets that are not listed need none
          type: object
          maxProperties: 32
          additionalProperties: {$ref: "#/components/schemas/Amount"}
        periods: {description: Whether closing a period needs approval, type: boolean}
        chart: {description: Whether changing the chart of accounts needs approval, type: boolean}
        reconciliation: {description: Whether changing an account's reconciliation settings needs approval, type: boolean}
        platform_keys:
          description: |
            Whether the checkers of this ledger, instead of those of the ledgers concerned, approve API keys for several ledgers. Turning it on needs a key
            for all ledgers, and the same approval as a new key for all ledgers
          type: boolean
    FourEyes:
      type: object
      required: [ledger, amounts, periods]
      properties:
        dry_run: {$ref: "#/components/schemas/DryRun"}
        approval_needed: {$ref: "#/components/schemas/ApprovalNeeded"}
        ledger: {$ref: "#/components/schemas/Id"}
        amounts: {type: object, additionalProperties: {$ref: "#/components/schemas/Total"}}
        periods: {type: boolean}
        chart: {description: Present if true, type: boolean}
        platform_keys: {description: Present if true, type: boolean}
        reconciliation: {description: Present if true, type: boolean}
    ApprovalStatus:
      description: "`approved` means that the request is being carried out. `failed` means that it was approved, but was then declined or rejected"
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
    ApprovalAmount:
      type: object
      required: [ledger, asset, amount]
      properties:
        ledger: {$ref: "#/components/schemas/Id"}
        asset: {$ref: "#/components/schemas/Asset"}
        amount: {description: "What the accounts pay, less what each of them receives, in the transfers that touch this ledger", $ref: "#/components/schemas/Total"}
        max_amount: {description: "The most that some of the legs could move, such as a capture by leg or the accounts in `paid_by`. Present if that is more", $ref: "#/components/schemas/Total"}
    ApprovalNeeded:
      description: Present in the result of a dry run if the request would wait for approval
      type: object
      required: [ledger]
      properties:
        ledger: {description: The ledger that would have the approval, $ref: "#/components/schemas/Id"}
        reason: {type: string}
        amounts: {description: "What a refund or forced request moves, for each ledger and asset. It never moves more", type: array, items: {$ref: "#/components/schemas/ApprovalAmount"}}
        has_more_amounts: {description: "The request has more assets than `amounts` can list. Their amounts are fixed too", type: boolean}
    ApprovalSummary:
      description: An approval as it was when its event was emitted
      type: object
      required: [id, ledger, status, digest, method, path, asked, expires_at]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        ledger: {$ref: "#/components/schemas/Id"}
        status: {$ref: "#/components/schemas/ApprovalStatus"}
        digest: {$ref: "#/components/schemas/Hash"}
        method: {type: string}
        path: {type: string}
        asked: {$ref: "#/components/schemas/ApprovalAct"}
        expires_at: {type: string, format: date-time}
        decided: {$ref: "#/components/schemas/ApprovalAct"}
        amounts: {description: "What a refund or forced request moves, for each ledger and asset. It never moves more", type: array, items: {$ref: "#/components/schemas/ApprovalAmount"}}
        has_more_amounts: {description: "The request has more assets than `amounts` can list. Their amounts are fixed too", type: boolean}
        replaced_by: {description: "The approval that asks again, because the request would have moved more than `amounts`", $ref: "#/components/schemas/Id"}
        outcome:
          type: object
          required: [status]
          properties:
            status: {type: integer, format: int64}
            code: {$ref: "#/components/schemas/Code"}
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
        digest: {description: A hash of the request and the requester, $ref: "#/components/schemas/Hash"}
        reason: {description: A human-readable reason why approval is needed. Amounts are in minor units, type: string}
        method: {type: string}
        path: {type: string}
        asked: {$ref: "#/components/schemas/ApprovalAct"}
        expires_at: {type: string, format: date-time}
        decided: {$ref: "#/components/schemas/ApprovalAct"}
        amounts: {description: "What a refund or forced request moves, for each ledger and asset. It never moves more", type: array, items: {$ref: "#/components/schemas/ApprovalAmount"}}
        has_more_amounts: {description: "The request has more assets than `amounts` can list. Their amounts are fixed too", type: boolean}
        replaced_by: {description: "The approval that asks again, because the request would have moved more than `amounts`", $ref: "#/components/schemas/Id"}
        outcome:
          description: The response to the request, once the approval is `done` or `failed`
          type: object
          required: [status]
          properties:
            status: {type: integer, format: int64}
            code: {$ref: "#/components/schemas/Code"}
        request:
          description: The original request. Present only when you read a single approval
          type: object
          required: [body]
          properties:
            body: {type: object, additionalProperties: true}
            partly_hidden: {description: "Present if `body` leaves out parts that belong to ledgers that you cannot access", type: boolean}
            idempotency_key: {type: string}
            if_match: {description: The versions that the request's `If-Match` accepts, type: array, items: {type: integer, format: int64}}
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
        noted_at: {description: When the entry was committed, type: string, format: date-time}
        kind: {type: string, enum: [request, refusals]}
        at: {description: "When the request arrived. An entry of the kind `refusals` counts denied requests, and this is the start of their minute", type: string, format: date-time}
        node: {type: string}
        caller: {description: "Absent for denied requests if the caller is unknown, or if the entry combines several callers", type: string}
        person: {type: string}
        method: {type: string}
        route: {description: "The path template, as written in this document", type: string}
        ledger: {type: string}
        target: {description: The id in the path, type: string}
        query: {type: string}
        request_id: {type: string}
        client_address: {description: "The client's IP address. Present if the node has `https.trusted_proxies`", type: string}
        transaction_id: {description: "The id that the request gave to its refund or forced transfer. Absent if it gave none", type: string}
        body_sha256: {description: "Absent if there was no body, or if the body contained personal data", $ref: "#/components/schemas/Hash"}
        status: {description: The HTTP status of the denied requests. Absent if the entry combines several statuses, type: integer, format: int64}
        count: {description: The number of denied requests, type: integer, format: int64}
    AccessNotePage:
      type: object
      required: [data, has_more, next_cursor]
      properties:
        data: {type: array, items: {$ref: "#/components/schemas/AccessNote"}}
        has_more: {type: boolean}
        next_cursor: {type: [string, "null"]}
