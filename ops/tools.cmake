# What an operator works with: ledgerctl and ledger-bench, both over the client library.
add_library(tools_core
  ledgerctl/arguments.cc
  ledgerctl/audit_quick.cc
  ledgerctl/await_job.cc
  ledgerctl/batch_sender.cc
  ledgerctl/capacity.cc
  ledgerctl/change_words.cc
  ledgerctl/cluster_view.cc
  ledgerctl/command_table.cc
  ledgerctl/connection.cc
  ledgerctl/id_list.cc
  ledgerctl/import.cc
  ledgerctl/import_plan.cc
  ledgerctl/json_read.cc
  ledgerctl/node_status.cc
  ledgerctl/progress.cc
  ledgerctl/read_file.cc
  ledgerctl/refusal_words.cc
  ledgerctl/proof_file.cc
  ledgerctl/row_order.cc
  ledgerctl/table.cc
  ledgerctl/terminal.cc)
target_link_libraries(tools_core PUBLIC api_client audit_report audit_text Boost::json absl::flat_hash_map absl::str_format)

# A library, so that a test can walk the commands.
add_library(ledgerctl_commands
  ledgerctl/access_journal_command.cc
  ledgerctl/account_command.cc
  ledgerctl/account_views.cc
  ledgerctl/alerts_command.cc
  ledgerctl/approval_command.cc
  ledgerctl/audit_command.cc
  ledgerctl/audit_compare.cc
  ledgerctl/audit_decide.cc
  ledgerctl/audit_pages.cc
  ledgerctl/audit_run.cc
  ledgerctl/audit_report.cc
  ledgerctl/audit_verify.cc
  ledgerctl/audit_watch.cc
  ledgerctl/audit_export.cc
  ledgerctl/audit_reconcile.cc
  ledgerctl/audit_proof.cc
  ledgerctl/backup_books.cc
  ledgerctl/backup_command.cc
  ledgerctl/backup_door.cc
  ledgerctl/backup_read.cc
  ledgerctl/backup_resend.cc
  ledgerctl/backup_run.cc
  ledgerctl/backup_salvage.cc
  ledgerctl/backup_verify.cc
  ledgerctl/backup_writer.cc
  ledgerctl/capacity_command.cc
  ledgerctl/accept_clock.cc
  ledgerctl/cluster_command.cc
  ledgerctl/commands.cc
  ledgerctl/consistency.cc
  ledgerctl/events_command.cc
  ledgerctl/filters.cc
  ledgerctl/import_command.cc
  ledgerctl/import_report.cc
  ledgerctl/import_run.cc
  ledgerctl/import_setup.cc
  ledgerctl/keys_command.cc
  ledgerctl/ledger_command.cc
  ledgerctl/listing.cc
  ledgerctl/mapping_command.cc
  ledgerctl/mappings.cc
  ledgerctl/metrics_door.cc
  ledgerctl/pages.cc
  ledgerctl/period_command.cc
  ledgerctl/personal.cc
  ledgerctl/postings_command.cc
  ledgerctl/qualified_id.cc
  ledgerctl/reconciliation_view.cc
  ledgerctl/recorded_request.cc
  ledgerctl/settings_command.cc
  ledgerctl/status_command.cc
  ledgerctl/transfer_command.cc
  ledgerctl/transfer_writes.cc
  ledgerctl/webhook_command.cc)
target_link_libraries(ledgerctl_commands PUBLIC tools_core api_imports files_core audit_core audit_documents audit_scratch backup_builder backup_stores OpenSSL::Crypto)
target_include_directories(ledgerctl_commands PUBLIC ${PROJECT_BINARY_DIR}/gen)

add_executable(ledgerctl ledgerctl/main.cc)
target_link_libraries(ledgerctl PRIVATE ledgerctl_commands)
# It replays books as a node does.
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_link_libraries(ledgerctl PRIVATE jemalloc)
endif()

add_executable(ledger-bench
  bench/event_log.cc
  bench/load.cc
  bench/main.cc)
target_link_libraries(ledger-bench PRIVATE tools_core txn_core)

# What ops/rejoin-bench holds a rejoining node against.
add_executable(bulk-write bench/bulk_write.cc)
target_link_libraries(bulk-write PRIVATE replication_driver replication_store RocksDB::rocksdb-shared)
