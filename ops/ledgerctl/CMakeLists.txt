# What all command groups and ledger-bench share: the command table, the connection, and output.
paxledger_library(cli_core
  cli/account_asset.cc cli/words/approval_words.cc cli/await_job.cc cli/words/change_words.cc cli/command_table.cc cli/connection.cc cli/consistency.cc
  cli/filters.cc cli/json_read.cc cli/listing.cc cli/metadata_flag.cc cli/node_status.cc cli/pages.cc cli/personal.cc cli/progress.cc cli/qualified_id.cc
  cli/read_file.cc cli/words/refusal_words.cc cli/spelling.cc cli/table.cc cli/terminal.cc cli/transfer_ids.cc)
target_link_libraries(cli_core PUBLIC client_core audit_report Boost::json absl::flat_hash_map absl::str_format PRIVATE txn_core)

# Opens accounts and posts rows in batches. ledger-bench prepares its accounts with it.
paxledger_library(cli_batches import/batch_sender.cc import/import.cc import/import_chart.cc import/import_plan.cc import/row_order.cc)
target_link_libraries(cli_batches PUBLIC cli_core ledger_core)

# Reads the lines of `import --format requests`.
paxledger_library(cli_request_lines import/request_file.cc import/request_line.cc import/request_rounds.cc import/request_trials.cc)
target_link_libraries(cli_request_lines PUBLIC files_core absl::flat_hash_map PRIVATE api_requests)

# Reads a chart of accounts from YAML or JSON.
paxledger_library(cli_chart_file charts/chart_file.cc)
target_link_libraries(cli_chart_file PUBLIC files_core PRIVATE Boost::json yaml)

# The command groups. A library, so that a test can list the commands.
paxledger_library(ledgerctl_commands
  GROUP COLD
    audit/audit_command.cc audit/audit_compare.cc audit/audit_decide.cc audit/audit_export.cc audit/audit_pages.cc audit/audit_proof.cc
    audit/audit_quick.cc audit/audit_reconcile.cc audit/audit_reindex.cc
    audit/audit_report.cc audit/audit_run.cc audit/audit_verify.cc audit/audit_watch.cc
    audit/audit_settings.cc audit/help_audit.cc audit/proof_file.cc audit/reconciliation_view.cc
  GROUP COLD
    backup/backup_access_changes.cc backup/backup_command.cc backup/backup_copy.cc backup/backup_flags.cc backup/backup_read.cc backup/backup_resend.cc
    backup/backup_run.cc backup/backup_salvage.cc backup/backup_verify.cc backup/backup_writer.cc backup/https_journal_source.cc
    backup/metrics_server.cc backup/backup_maintenance.cc backup/archive_maintenance.cc
  GROUP COLD
    audit/period_command.cc access/access_journal_command.cc access/approval_command.cc access/help_access.cc access/keys_command.cc
    accounts/account_command.cc accounts/account_views.cc accounts/help_accounts.cc accounts/ledger_command.cc accounts/postings_command.cc
    cluster/accept_clock.cc cluster/alerts_command.cc cluster/capacity.cc cluster/capacity_command.cc cluster/cluster_command.cc
    cluster/cluster_view.cc cluster/doctor_checks.cc cluster/doctor_command.cc cluster/help_cluster.cc cluster/settings_command.cc
    cluster/archive_command.cc cluster/archive_progress.cc cluster/archive_view.cc cluster/rebalance_plan.cc
    cluster/status_command.cc import/help_files.cc import/import_command.cc import/import_report.cc import/import_run.cc
    import/balance_files.cc
    import/import_setup.cc import/mapping_command.cc import/mappings.cc payments/declined_account.cc payments/events_command.cc
    payments/help_payments.cc payments/help_transactions.cc payments/payment_calls.cc payments/payment_lists.cc payments/payment_views.cc
    payments/transaction_command.cc payments/transfer_command.cc payments/transfer_writes.cc payments/webhook_command.cc commands.cc dispatch.cc
    payments/annotations_command.cc payments/leg_words.cc payments/order_check.cc payments/order_legs.cc accounts/totals_command.cc
    help_pages.cc charts/balances_command.cc charts/chart_command.cc charts/chart_templates.cc charts/help_charts.cc charts/report_command.cc
  GROUP
    import/request_command.cc import/request_import.cc
  GROUP COLD
    warehouse/export_command.cc warehouse/https_source.cc warehouse/usage_command.cc)
target_link_libraries(ledgerctl_commands PUBLIC
  cli_core cli_chart_file cli_batches cli_request_lines files_core audit_core audit_documents audit_proofs audit_scratch audit_signing audit_text backup_tools
  warehouse_io warehouse_usage version services_auth OpenSSL::Crypto)
target_include_directories(ledgerctl_commands PUBLIC ${PROJECT_BINARY_DIR}/gen)

paxledger_program(ledgerctl COLD main.cc)
target_link_libraries(ledgerctl PRIVATE ledgerctl_commands)
paxledger_use_jemalloc(ledgerctl)
