# What ledgerctl shares with ledger-bench.
paxledger_library(tools_core
  cli/arguments.cc audit/audit_quick.cc cli/await_job.cc import/batch_sender.cc cluster/capacity.cc cli/change_words.cc
  cluster/cluster_view.cc cli/command_table.cc cli/connection.cc backup/id_list.cc import/import.cc import/import_plan.cc cli/json_read.cc
  cli/node_status.cc cli/progress.cc audit/proof_file.cc cli/read_file.cc cli/refusal_words.cc import/row_order.cc cluster/doctor_checks.cc
  cli/spelling.cc cli/table.cc cli/terminal.cc)
target_link_libraries(tools_core PUBLIC api_client audit_report audit_text Boost::json absl::flat_hash_map absl::str_format)

# A library, so that a test can list the commands.
paxledger_library(ledgerctl_commands
  GROUP COLD
    cluster/accept_clock.cc access/access_journal_command.cc accounts/account_command.cc accounts/account_views.cc cluster/alerts_command.cc
    access/approval_command.cc audit/audit_command.cc audit/audit_compare.cc audit/audit_decide.cc audit/audit_export.cc
    audit/audit_pages.cc audit/audit_proof.cc audit/audit_reconcile.cc audit/audit_report.cc audit/audit_run.cc audit/audit_verify.cc
    audit/audit_watch.cc backup/backup_books.cc backup/backup_command.cc backup/backup_door.cc backup/backup_read.cc backup/backup_resend.cc
    backup/backup_run.cc backup/backup_salvage.cc backup/backup_verify.cc backup/backup_writer.cc cluster/capacity_command.cc
    cluster/cluster_command.cc
  GROUP COLD
    commands.cc cli/consistency.cc payments/events_command.cc cli/filters.cc import/import_command.cc import/import_report.cc
    import/import_run.cc import/import_setup.cc access/keys_command.cc accounts/ledger_command.cc cli/listing.cc import/mapping_command.cc
    import/mappings.cc backup/metrics_door.cc cli/pages.cc accounts/period_command.cc cli/personal.cc accounts/postings_command.cc
    cli/qualified_id.cc audit/reconciliation_view.cc backup/recorded_request.cc cluster/settings_command.cc cluster/status_command.cc
    payments/transfer_command.cc payments/transfer_writes.cc payments/webhook_command.cc payments/declined_account.cc dispatch.cc
    access/help_access.cc accounts/help_accounts.cc audit/help_audit.cc cluster/help_cluster.cc import/help_files.cc help_pages.cc
    payments/help_payments.cc backup/backup_access_changes.cc cluster/doctor_command.cc cli/metadata_flag.cc)
target_link_libraries(ledgerctl_commands PUBLIC
  tools_core api_imports files_core audit_core audit_documents audit_scratch backup_builder backup_stores OpenSSL::Crypto)
target_include_directories(ledgerctl_commands PUBLIC ${PROJECT_BINARY_DIR}/gen)

paxledger_program(ledgerctl COLD main.cc)
target_link_libraries(ledgerctl PRIVATE ledgerctl_commands)
paxledger_use_jemalloc(ledgerctl)
