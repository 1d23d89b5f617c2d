# The route table and the request bodies, generated from the OpenAPI document.
set(gen ${PROJECT_BINARY_DIR}/gen/api)
set(generated_headers ${gen}/http/routing/route_id.gen.h ${gen}/v1/common/handlers.gen.h ${gen}/v1/requests/bodies.gen.h)
add_custom_command(
  OUTPUT ${generated_headers} ${gen}/v1/routes.gen.cc ${gen}/v1/requests/bodies.gen.cc
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/codegen/generate.py ${CMAKE_CURRENT_SOURCE_DIR}/openapi.yaml
  ${PROJECT_BINARY_DIR}/gen
  DEPENDS codegen/bodies.py codegen/document.py codegen/generate.py codegen/routes.py openapi.yaml)

# The parsers of accounts and payments. `ledgerctl import` reads its lines with them too.
paxledger_library(api_requests
  v1/requests/account_change.cc v1/requests/body_fields.cc v1/requests/extras_fields.cc v1/requests/follow_up_fields.cc
  v1/requests/merge_patch.cc v1/requests/parse.cc v1/requests/parse_transactions.cc v1/requests/settlement_fields.cc
  v1/requests/share_fields.cc v1/requests/transfer_fields.cc)
target_link_libraries(api_requests PUBLIC base_core ledger_core txn_core)

# Parsing, admission and rendering. Pure: no sockets, no threads.
paxledger_library(api_core
  GROUP
    v1/requests/access_requests.cc v1/requests/approval_rules.cc middleware/authentication/admission.cc middleware/authentication/cors.cc
    v1/common/kept_query.cc v1/common/query.cc http/routing/router.cc http/routing/tokens.cc
    v1/responses/render.cc v1/responses/render_cluster.cc v1/responses/render_extras.cc v1/responses/render_feeds.cc
    v1/reports/exchange_rate.cc v1/reports/translation.cc
    v1/responses/render_proofs.cc v1/responses/render_reports.cc v1/responses/render_results.cc
  GROUP
    v1/responses/render_transfers.cc middleware/overload/classes.cc middleware/overload/control.cc middleware/overload/level.cc
    middleware/overload/queue_meter.cc middleware/rate_limits/quotas.cc middleware/overload/shares.cc v1/requests/cluster_wish.cc
    v1/requests/cursors.cc v1/requests/field_readers.cc v1/requests/chart_body.cc v1/responses/render_charts.cc v1/responses/render_orders.cc
    v1/requests/annotation_patch.cc v1/responses/render_annotations.cc middleware/overload/ledger_traffic.cc middleware/rate_limits/slots.cc
    v1/requests/same_request.cc middleware/sandbox/sandbox_outcome.cc http/server/client_address.cc http/wire/problem.cc
  GROUP # the only unit of the server that compiles Beast's HTTP templates
    http/server/request_parser.cc http/server/response_writer.cc
  GROUP PLANTED
    middleware/authentication/disclosure.cc)
target_sources(api_core PRIVATE ${generated_headers} ${gen}/v1/requests/bodies.gen.cc)
target_include_directories(api_core PUBLIC ${PROJECT_BINARY_DIR}/gen)
# Debian's Boost.Beast uses std::aligned_storage, which C++23 deprecates. Clang reports that where a template is instantiated.
target_compile_options(api_core PRIVATE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
target_link_libraries(api_core PUBLIC api_requests base_core ledger_core txn_core audit_proofs audit_signing services_guard services_state
  PRIVATE absl::flat_hash_map Boost::headers)

# Request bodies and responses of webhooks.
paxledger_library(api_webhooks COLD v1/webhooks/webhook_requests.cc)
target_link_libraries(api_webhooks PUBLIC api_core services_webhooks)

# Files that the server embeds: the contract (/openapi.json), its reference pages (/docs), and the console (/).
set(here ${CMAKE_CURRENT_SOURCE_DIR})
add_custom_command(
  OUTPUT openapi_json.cc
  COMMAND ${Python3_EXECUTABLE} ${here}/openapi_to_cc.py ${here}/openapi.yaml openapi_json.cc
  DEPENDS openapi_to_cc.py openapi.yaml)
add_custom_command(
  OUTPUT reference_page.cc
  COMMAND ${Python3_EXECUTABLE} ${here}/reference_page.py ${here}/openapi.yaml reference_page.cc
  DEPENDS reference_page.py reference_page.css openapi.yaml ${PROJECT_SOURCE_DIR}/docs/reference/errors.md)
# The script lists its own inputs, so a new page needs no new configuration.
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/console_files.cc
  COMMAND ${Python3_EXECUTABLE} ${here}/console_to_cc.py ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}
  DEPENDS console_to_cc.py
  DEPFILE ${CMAKE_CURRENT_BINARY_DIR}/console_files.d
  COMMENT "Building the console"
  VERBATIM)
add_library(api_embedded STATIC EXCLUDE_FROM_ALL console_files.cc openapi_json.cc reference_page.cc)
target_link_libraries(api_embedded PRIVATE base_core)

# What each route does, without sockets.
paxledger_library(api_handlers
  GROUP # what every payment runs through
    v1/common/batches.cc v1/common/large_pages.cc v1/approvals/four_eyes_rules.cc v1/common/handlers.cc v1/common/sealing.cc v1/transfers/transfers.cc
    v1/transfers/outcomes.cc v1/transfers/settlements.cc v1/transfers/hold_batches.cc
    middleware/overload/gate.cc middleware/pipeline.cc v1/common/stopped_ledgers.cc
  GROUP COLD
    v1/responses/render_fleet.cc v1/responses/render_jobs.cc v1/access/access.cc v1/access/access_journal.cc
    middleware/approvals/forced_batches.cc middleware/approvals/stored_calls.cc v1/accounts/account_changes.cc v1/accounts/accounts.cc v1/approvals/approvals.cc
    middleware/approvals/approved_requests.cc v1/audit/audit_journal.cc v1/audit/audit_reports.cc v1/accounts/balance.cc
    v1/common/books_reader.cc v1/cluster/cluster.cc v1/site/console.cc v1/accounts/days.cc v1/site/docs.cc v1/common/errands.cc
    v1/exports/export_statement.cc v1/exports/export_stream.cc v1/exports/exports.cc v1/events/feeds.cc
  GROUP COLD
    v1/cluster/archive_segments.cc v1/ledgers/statuses.cc
    v1/cluster/fleet.cc v1/transfers/explanations.cc v1/transfers/follow_ups.cc v1/common/future_times.cc v1/imports/import_preview.cc v1/audit/jobs_anywhere.cc
    v1/ledgers/ledgers.cc v1/audit/neighbour_words.cc v1/periods/periods.cc v1/personal/personal.cc v1/audit/proofs.cc
    v1/reconciliations/reconciliation_settings.cc v1/requests/reconciliation_settings_body.cc
    v1/reconciliations/reconciliation_request.cc v1/reconciliations/reconciliations.cc v1/common/recorded_requests.cc v1/audit/reports.cc
  GROUP COLD
    middleware/sandbox/sandbox.cc middleware/sandbox/sandbox_outcomes.cc v1/search/search.cc v1/imports/collections.cc
    middleware/approvals/supervision.cc v1/transfers/transfer_reads.cc v1/accounts/trial_balance_accounts.cc middleware/approvals/waiting.cc
    v1/webhooks/webhooks.cc v1/site/site.cc v1/workers.cc v1/transfers/transfer_lists.cc v1/transfers/annotations.cc
  GROUP COLD
    v1/accounts/group_balances.cc v1/charts/charts.cc v1/exports/day_journal.cc v1/reports/financial_report.cc
    v1/exports/transfer_rows.cc v1/reports/report_documents.cc v1/reports/reports.cc
    v1/accounts/account_totals.cc v1/accounts/code_totals.cc v1/reports/closing_entries.cc v1/reports/report_sums.cc)
target_sources(api_handlers PRIVATE ${gen}/v1/routes.gen.cc)
target_link_libraries(api_handlers
  PUBLIC api_core api_webhooks audit_desk audit_exports files_core services_alerts services_jobs services_privacy services_tenants services_tracing txn_shell
  PRIVATE api_embedded)

# The HTTPS server's certificate and session tickets.
paxledger_library(api_server_tls COLD http/server/server_tls.cc)
target_link_libraries(api_server_tls PUBLIC base_core PRIVATE OpenSSL::SSL)

# The HTTPS server, on Beast and Asio.
paxledger_library(api_server
  http/server/refusals.cc http/server/api_loop.cc http/server/background.cc http/server/connection_list.cc http/server/exchange.cc
  http/server/combined_request.cc
  http/server/http_connection.cc http/server/server.cc)
target_link_libraries(api_server PUBLIC api_handlers base_io PRIVATE api_server_tls base_log Boost::headers OpenSSL::SSL Threads::Threads)
