# Pure: parses, renders, judges. No sockets, no threads.
add_library(api_core
  admission/admission.cc
  admission/auth.cc
  admission/disclosure.cc
  admission/kept_query.cc
  admission/query.cc
  admission/router.cc
  admission/tokens.cc
  answers/render.cc
  answers/render_cluster.cc
  answers/render_extras.cc
  answers/render_feeds.cc
  answers/render_proofs.cc
  answers/render_reports.cc
  answers/render_results.cc
  answers/render_transfers.cc
  requests/account_change.cc
  requests/body_fields.cc
  requests/cluster_wish.cc
  requests/cursors.cc
  requests/extras_fields.cc
  requests/ledger_fields.cc
  requests/merge_patch.cc
  requests/parse.cc
  requests/parse_transactions.cc
  requests/same_request.cc
  requests/transfer_fields.cc
  wire/canonical_json.cc
  wire/fields.cc
  wire/problem.cc)
target_link_libraries(api_core PUBLIC base_core ledger_core txn_core audit_proofs audit_signing)

# The contract, embedded as the JSON that /openapi.json answers.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/openapi_json.cc
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/openapi_to_cc.py
          ${CMAKE_CURRENT_SOURCE_DIR}/openapi.yaml ${CMAKE_CURRENT_BINARY_DIR}/openapi_json.cc
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/openapi_to_cc.py ${CMAKE_CURRENT_SOURCE_DIR}/openapi.yaml)

add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/alert_rules.cc
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/monitor/alerts_to_cc.py
          ${CMAKE_CURRENT_SOURCE_DIR}/monitor/alerts.yaml ${CMAKE_CURRENT_BINARY_DIR}/alert_rules.cc
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/monitor/alerts_to_cc.py ${CMAKE_CURRENT_SOURCE_DIR}/monitor/alerts.yaml)

# What the calls do, without sockets.
add_library(api_handlers
  answers/render_fleet.cc
  answers/render_jobs.cc
  handlers/access_rows.cc
  handlers/account_changes.cc
  handlers/accounts.cc
  handlers/audit_journal.cc
  handlers/audit_reports.cc
  handlers/balance.cc
  handlers/trial_balance_accounts.cc
  handlers/batches.cc
  handlers/books_reader.cc
  handlers/future_times.cc
  handlers/cluster.cc
  handlers/days.cc
  handlers/errands.cc
  handlers/export_statement.cc
  handlers/export_stream.cc
  handlers/exports.cc
  handlers/feeds.cc
  handlers/fleet.cc
  handlers/follow_ups.cc
  handlers/handlers.cc
  handlers/import_preview.cc
  handlers/jobs_anywhere.cc
  handlers/ledgers.cc
  handlers/neighbour_words.cc
  handlers/periods.cc
  handlers/personal.cc
  handlers/proofs.cc
  handlers/reconciliation_job.cc
  handlers/reconciliation_page.cc
  handlers/reconciliation_request.cc
  handlers/reconciliations.cc
  handlers/recorded_requests.cc
  handlers/render_reconciliation.cc
  handlers/reports.cc
  handlers/routes.cc
  handlers/sealing.cc
  handlers/search.cc
  handlers/shelves.cc
  handlers/transfer_reads.cc
  handlers/transfers.cc
  monitor/monitor.cc
  ${CMAKE_CURRENT_BINARY_DIR}/alert_rules.cc
  ${CMAKE_CURRENT_BINARY_DIR}/openapi_json.cc)
include(${CMAKE_CURRENT_SOURCE_DIR}/vault.cmake)
target_link_libraries(api_handlers PUBLIC api_vault txn_shell api_core audit_archive audit_desk audit_exports audit_jobs audit_reconcile api_imports cluster_settings)

# The server. Beast and Asio are here alone.
add_library(api_server server/connection_list.cc admission/refusals.cc server/http_connection.cc server/server.cc)
target_link_libraries(api_server PUBLIC api_handlers PRIVATE base_log Boost::headers OpenSSL::SSL Threads::Threads)
