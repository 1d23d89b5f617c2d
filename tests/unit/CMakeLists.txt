# Whole nodes over the simulator's ports, in virtual time.
paxledger_library(txn_shell_cluster txn/txn_shell_cluster.cc)
target_link_libraries(txn_shell_cluster PUBLIC sim_world txn_proto)

paxledger_test(base_test unit AREA storage SOURCES base/base_test.cc base/checked_rows_test.cc ops/descriptors_test.cc base/durable_file_test.cc
  base/fair_shares_test.cc base/sha256_batch_test.cc base/bulk_test.cc services/shared_map_test.cc
  LIBS base_core)

paxledger_test(files_test unit AREA reconciliation SOURCES files/file_properties_test.cc files/file_reader_test.cc audit/matching_test.cc
  files/provider_profiles_test.cc files/provider_properties_test.cc files/unexplained_money_test.cc files/claims_test.cc
  files/balance_files_test.cc files/times_test.cc
  LIBS any_file audit_reconcile)
target_compile_definitions(files_test PRIVATE PAXLEDGER_SAMPLES="${PROJECT_SOURCE_DIR}/tests/files/samples/")

paxledger_test(reconciliation_test unit AREA reconciliation SOURCES reconciliation/reconciled_account.cc reconciliation/statement_files.cc
  reconciliation/bank_month_test.cc reconciliation/register_checks_test.cc reconciliation/register_test.cc reconciliation/stored_rules_test.cc
  LIBS api_handlers)

paxledger_test(replication_test unit AREA consensus SOURCES
  replication/batch_pace_test.cc replication/disk_watch_test.cc replication/guarded_clock_test.cc base/host_port_test.cc
  replication/membership_core_test.cc replication/message_rules_test.cc replication/peer_codec_test.cc replication/replication_core_test.cc
  replication/resume_watch_test.cc replication/routing_test.cc replication/start_inquiry_test.cc replication/state_health_test.cc
  base/turn_meter_test.cc replication/shard_schedule_test.cc
  GROUP replication/owner_fitness_test.cc replication/peer_link_test.cc
  LIBS ledger_core replication_driver replication_net)

# Has its own main(), which takes --rewrite.
paxledger_test(core_trace_test unit AREA consensus SOURCES
  ${PROJECT_SOURCE_DIR}/tests/traces/trace_runner.cc replication/core_random_test.cc replication/duel_test.cc replication/explore_test.cc
  LIBS sim_core)
target_compile_definitions(core_trace_test PRIVATE PAXLEDGER_TRACES="${PROJECT_SOURCE_DIR}/tests/traces")

paxledger_test(cluster_test unit AREA cluster SOURCES
  ${PROJECT_SOURCE_DIR}/ops/ledgerd/clock_alarm.cc ${PROJECT_SOURCE_DIR}/ops/ledgerd/key_watch.cc ops/clock_alarm_test.cc
  cluster/cluster_directory_test.cc cluster/cluster_documents_test.cc cluster/cluster_guest_test.cc cluster/cluster_mover_test.cc
  clients/door_list_test.cc ops/key_watch_test.cc base/log_test.cc services/monitor_test.cc base/service_policy_test.cc
  cluster/placement_planner_test.cc cluster/settings_test.cc ops/memory_shares_test.cc sim/sim_checkers_test.cc sim/sim_ports_test.cc
  LIBS client_core cluster_core cluster_proto replication_net_proto txn_shell_cluster)

paxledger_test(chart_test unit AREA transactions SOURCES ledger/chart_test.cc ledger/chart_index_test.cc LIBS ledger_core)

paxledger_test(txn_core_test unit AREA transactions SOURCES
  ledger/calendar_test.cc ledger/chart_rules_test.cc txn/shard/corrections_core_test.cc txn/shard/follow_up_core_test.cc txn/shard/id_filter_test.cc
  txn/shard/recent_lookups_test.cc txn/shard/id_store_test.cc txn/shard/history_conversion_test.cc txn/shard/read_ahead_test.cc
  txn/shard/checkpoint_pace_test.cc txn/shard/account_cache_test.cc txn/shard/account_log_test.cc txn/shard/open_holds_test.cc
  txn/shard/shortfall_test.cc
  ledger/ledger_model_test.cc ledger/ledger_test.cc ledger/scaling_test.cc ledger/share_rules_test.cc ledger/shares_test.cc txn/shard/refusal_order_test.cc txn/shard/statement_test.cc
  replication/store_models_test.cc txn/shard/txn_core_checkpoint_test.cc txn/shard/txn_core_random_test.cc txn/shard/txn_core_test.cc
  txn/shard/packed_changes_test.cc txn/shard/journal_test.cc
  GROUP ledger/settlement_test.cc
  LIBS audit_core txn_core txn_shell)

paxledger_test(txn_shell_test unit AREA transactions SOURCES
  GROUP
    txn/busy_reads_test.cc txn/calendar_change_test.cc txn/catch_up_test.cc txn/commit_cost_test.cc txn/cut_everywhere_test.cc
    txn/digest_watch_test.cc txn/dry_run_shell_test.cc txn/event_span_test.cc txn/follow_up_shell_test.cc txn/identity_shell_test.cc
    txn/index_rows_test.cc txn/ledger_names_test.cc txn/ledger_sums_test.cc txn/indexer_test.cc txn/low_balance_test.cc txn/membership_shell_test.cc txn/neighbours_test.cc
  GROUP
    txn/read_cost_test.cc txn/reads_shell_test.cc txn/recorded_outcomes_test.cc txn/recovery_token_test.cc txn/replay_shell_test.cc
    txn/search_merge_test.cc txn/search_paging_test.cc txn/shard_ahead_test.cc txn/strong_reads_test.cc txn/tally_test.cc txn/transfer_list_test.cc
    txn/tree_reader_test.cc txn/trial_balance_test.cc txn/turn_bounds_test.cc txn/txn_contention_test.cc txn/txn_feeds_test.cc
    txn/txn_node_messages_test.cc txn/txn_remote_test.cc txn/txn_shell_test.cc
  GROUP
    txn/tenants/large_tenant_test.cc txn/tenants/overdue_holds_test.cc txn/segment_cache_test.cc txn/segment_format_test.cc txn/pipeline_test.cc
    txn/tenants/many_shards_test.cc
    txn/write/remote_convoys_test.cc
  GROUP
    txn/orders/round_trips_test.cc txn/orders/settlement_shell_test.cc
  GROUP
    txn/rare_situations_test.cc txn/write/failover_test.cc
  LIBS audit_core audit_proofs txn_shell_cluster)

paxledger_test(payments_test unit AREA payments SOURCES
  GROUP payments/kept_legs_test.cc payments/order_limit_test.cc payments/source_bodies_test.cc payments/stored_request_test.cc
  GROUP payments/scenario_file.cc payments/scenarios_test.cc
  LIBS audit_core txn_shell_cluster)
target_compile_definitions(payments_test PRIVATE PAXLEDGER_SCENARIOS="${PROJECT_SOURCE_DIR}/tests/scenarios")

paxledger_test(audit_test unit AREA audit SOURCES
  backup/age_test.cc audit/audit_corrections_test.cc audit/audit_documents_test.cc audit/audit_export_test.cc audit/audit_fold_test.cc
  audit/audit_jobs_test.cc audit/audit_signing_test.cc audit/auditor_test.cc base/merkle_test.cc audit/reconcile_test.cc
  audit/audit_annotations_test.cc audit/audit_orders_test.cc audit/audit_shares_test.cc audit/audit_refund_options_test.cc audit/replica_facts_test.cc txn/shard/transfer_tree_test.cc
  GROUP audit/audit_chart_rules_test.cc audit/audit_declared_orders_test.cc audit/audit_settlements_test.cc
  GROUP audit/audit_advices_test.cc
  LIBS audit_core audit_desk audit_exports audit_proofs audit_reconcile audit_signing backup_core txn_core)

paxledger_test(backup_test unit AREA backup SOURCES backup/backup_format_test.cc backup/backup_aws_test.cc backup/backup_copier_test.cc backup/backup_cut_test.cc
  GROUP backup/backup_snapshot_test.cc backup/replayer_test.cc
  GROUP backup/change_series_test.cc backup/control_changes_test.cc backup/copied_transaction_test.cc
  LIBS audit_core backup_replay backup_tools services_webhooks txn_core)

paxledger_test(exporter_test unit AREA warehouse SOURCES warehouse/exporter_test.cc LIBS warehouse_core)
paxledger_test(usage_test unit AREA warehouse SOURCES warehouse/usage_test.cc LIBS warehouse_usage)

# API servers over those nodes.
paxledger_library(api_nodes api/api_nodes.cc)
target_link_libraries(api_nodes PUBLIC services_guard api_handlers base_io txn_shell_cluster OpenSSL::SSL GTest::gmock)

paxledger_test(api_test unit AREA api SOURCES
  GROUP
    services/address_guard_test.cc api/overload_test.cc api/request_parser_test.cc services/tracer_test.cc
    services/webhook_core_test.cc api/response_writer_test.cc api/report_arithmetic_test.cc
  GROUP
    api/archive_unavailable_test.cc
  GROUP
    api/api_contract_test.cc api/api_core_test.cc api/api_exports_test.cc api/api_fields_test.cc api/api_intake_test.cc
    api/api_jobs_test.cc api/reconciliation_csv_test.cc api/same_request_test.cc
    api/unknown_outcome_test.cc api/changed_account_test.cc api/annotations_test.cc api/chart_level_test.cc services/webhook_sender_test.cc
  LIBS api_nodes)

paxledger_test(stopped_writes_test unit AREA transactions SOURCES txn/tenants/stopped_writes_test.cc LIBS txn_shell_cluster)

paxledger_test(access_test unit AREA access SOURCES
  GROUP
    services/identity_test.cc services/vault_test.cc api/ended_credential_test.cc api/tenant_approvals_test.cc
  GROUP
    api/access_test.cc api/approvals_test.cc api/approved_amounts_test.cc api/disclosure_test.cc
  GROUP
    api/ledger_status_test.cc
  LIBS api_nodes)

paxledger_test(request_lines_test unit AREA cli SOURCES ops/request_lines_test.cc LIBS cli_request_lines)
paxledger_test(tools_test unit AREA cli SOURCES ops/client_tools_test.cc ops/written_text_test.cc
  LIBS audit_documents audit_exports ledgerctl_commands)

paxledger_test_tool(report_sample audit/report_sample.cc LIBS audit_documents)
paxledger_add_test(ReportPage browser AREA audit FULL NEEDS report_sample
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/audit/report_page_test.py $<TARGET_FILE:report_sample>)
paxledger_add_test(ToolsOutput unit AREA cli COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/ops/tools_output_test.py)
paxledger_add_test(ApiCodegen unit AREA api COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/api/codegen_test.py)
paxledger_add_test(JavaConstructors unit AREA clients COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/clients/java_constructors_test.py)
set_tests_properties(JavaConstructors PROPERTIES SKIP_REGULAR_EXPRESSION "OK \\(skipped=")
set(drill_figures ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/ops/drill_figures_test.py)
paxledger_add_test(DrillFigures unit AREA operations COMMAND ${drill_figures} Year Alerts)
paxledger_add_test(HistoryChecker unit AREA operations COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/ops/history_checker_test.py)
paxledger_add_test(AlertRules process AREA operations FULL COMMAND ${drill_figures} Prometheus)

include(released_levels.cmake)
