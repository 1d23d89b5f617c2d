paxledger_test(engine_test integration AREA storage SOURCES
  asio_executor_test.cc blob_sweep_test.cc engine_trouble_test.cc checkpoint_files_test.cc rocks_engine_test.cc rocks_reader_test.cc
  scan_cost_test.cc tmpfs_memory_test.cc
  LIBS base_io replication_store RocksDB::rocksdb-shared)

paxledger_test(network_test integration AREA consensus SOURCES outbound_test.cc peer_addresses_test.cc peer_guard_test.cc tls_transport_test.cc
  repeat_request_test.cc ${PROJECT_SOURCE_DIR}/ops/ledgerd/repeat_request.cc
  LIBS services_http_client base_io replication_net Boost::url OpenSSL::SSL)

paxledger_test(https_test integration AREA clients SOURCES client_gateway_test.cc response_parser_test.cc server_tls_test.cc
  LIBS api_server_tls client_core Boost::headers OpenSSL::SSL)

paxledger_test(server_test integration AREA api SOURCES
  api_server_test.cc api_writes_test.cc client_failover_test.cc client_outcome_test.cc client_trouble_test.cc crowded_server_test.cc
  http_forms_test.cc ledgerctl_flags_test.cc ledgerctl_test.cc ledgerctl_text_test.cc slow_readers_test.cc
  LIBS api_server base_io ledgerctl_commands OpenSSL::SSL)
target_compile_definitions(server_test PRIVATE PAXLEDGER_LEDGERCTL="$<TARGET_FILE:ledgerctl>")
add_dependencies(server_test ledgerctl)

paxledger_test(capacity_test integration AREA api SOURCES node_capacity_test.cc LIBS api_server base_io OpenSSL::SSL)

# Much load for a long virtual time: too slow for the sanitizers.
paxledger_test(sim_test full AREA transactions SOURCES sim_test.cc ${PROJECT_SOURCE_DIR}/tests/unit/txn/txn_routing_test.cc
  LIBS txn_shell_cluster)

# Counts allocations with its own operator new, which a sanitizer would have to share. The optimiser removes some of them.
paxledger_test(load_cost_test simulator AREA transactions OPTIMISED SOURCES load_cost_test.cc
  LIBS ledgerctl_commands txn_shell_cluster)

paxledger_test_tool(tamper tamper.cc LIBS replication_driver txn_core RocksDB::rocksdb-shared)
paxledger_test_tool(client_example ${PROJECT_SOURCE_DIR}/clients/cpp/pay.cc LIBS client_core Boost::json absl::str_format)
paxledger_test_tool(client_driver client_drivers/driver.cc LIBS client_core Boost::json)

# Libraries that tests preload into ledgerd for a wrong clock, a failing disk or allocation counts. The tests look for them beside the programs.
add_library(paxledger_allocation_shim MODULE allocation_shim.c)
add_library(paxledger_clock_shim MODULE clock_shim.c)
add_library(paxledger_disk_shim MODULE disk_shim.c)
foreach(shim paxledger_allocation_shim paxledger_clock_shim paxledger_disk_shim)
  set_target_properties(${shim} PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  target_compile_options(${shim} PRIVATE -Wall -Wextra)
  target_link_libraries(${shim} PRIVATE ${CMAKE_DL_LIBS})
endforeach()

# A test that .ci/tests.txt names is left out of a plain ops/test, even without FULL.

paxledger_process_test(approval_roles_test.py AREA access)
paxledger_process_test(approvals_test.py AREA access FULL)
paxledger_process_test(authorities_test.py AREA access FULL SANITIZED)
paxledger_process_test(certificates_test.py AREA access FULL)
paxledger_process_test(cluster_keys_test.py AREA access FULL)
paxledger_process_test(ended_credential_test.py AREA access SANITIZED)
paxledger_process_test(identity_providers_test.py AREA access FULL)
paxledger_process_test(key_rotation_test.py AREA access FULL)
paxledger_process_test(keys_test.py AREA access FULL)
paxledger_process_test(personal_test.py AREA access FULL EXCEPT nothing_that_is_left)
paxledger_process_test(rights_test.py AREA access)
paxledger_process_test(tls_policy_test.py AREA access SANITIZED)
paxledger_process_test(tokens_test.py AREA access FULL SANITIZED)

paxledger_process_test(accounting_test.py AREA accounting FULL EXCEPT "approval|files")
paxledger_process_test(export_test.py AREA accounting FULL)
paxledger_process_test(huge_sums_test.py AREA accounting FULL)
paxledger_process_test(year_end_test.py AREA accounting)

paxledger_process_test(answers_test.py AREA api FULL NEEDS server_test)
paxledger_process_test(api_load_test.py AREA api ALONE FULL)
paxledger_process_test(connections_test.py AREA api ALONE FULL)
paxledger_process_test(contract_routes_test.py AREA api FULL)
paxledger_process_test(defaults_test.py AREA api FULL)
paxledger_process_test(overload_test.py AREA api ALONE FULL)
paxledger_process_test(sandbox_test.py AREA api FULL EXCEPT emptied_sandbox)
paxledger_process_test(advices_test.py AREA payments)
paxledger_process_test(ledger_status_test.py AREA api FULL EXCEPT "using_up|can_be_undone|after_the_confirmation")
paxledger_process_test(slow_upload_test.py AREA api)
paxledger_process_test(time_zones_test.py AREA api SANITIZED)
paxledger_process_test(traces_test.py AREA api FULL)
paxledger_process_test(webhooks_test.py AREA api FULL EXCEPT "a_pattern|without_accounts" SANITIZED)

paxledger_process_test(archive_test.py AREA archive NEEDS tamper)
paxledger_process_test(archive_command_test.py AREA archive FULL)

paxledger_process_test(audit_test.py AREA audit FULL EXCEPT after_one_was_lost)
paxledger_process_test(audit_reports_test.py AREA audit FULL NEEDS tamper)
paxledger_process_test(audit_size_test.py AREA audit FULL)
paxledger_process_test(index_audit_test.py AREA audit FULL EXCEPT "each_kind|closes_a_period|builds_on")
# Jobs run at a low CPU priority, so the load of other tests would starve them.
paxledger_process_test(jobs_anywhere_test.py AREA audit ALONE FULL EXCEPT an_audit SANITIZED)
paxledger_process_test(planted_faults_test.py AREA audit NEEDS tamper)
paxledger_process_test(proofs_test.py AREA audit FULL EXCEPT "every_transfer|what_was_changed")
paxledger_process_test(rewritten_journal_test.py AREA audit FULL NEEDS tamper)

paxledger_process_test(after_restore_test.py AREA backup FULL EXCEPT "skips_known_ids|a_closed_cluster")
paxledger_process_test(backup_test.py AREA backup FULL EXCEPT "what_is_confirmed|drill_restores" SANITIZED)
paxledger_process_test(backup_snapshot_test.py AREA backup FULL)
paxledger_process_test(object_store_test.py AREA backup FULL EXCEPT "transient|profile|encryption" SANITIZED)
paxledger_process_test(recovery_test.py AREA backup FULL EXCEPT "a_pause|recorded_amounts|lost_store")
paxledger_process_test(ledger_copy_test.py AREA backup FULL EXCEPT "controls_of_its_source|spending_limit|forced_erasure" NEEDS paxledger_clock_shim)
paxledger_process_test(tenant_restore_test.py AREA backup FULL EXCEPT "first_seeds|kind_of_row|no_route|OneLedger|Controls")
paxledger_process_test(restore_test.py AREA backup FULL EXCEPT all_disks_are_lost)

paxledger_process_test(alerts_command_test.py AREA cli FULL)
paxledger_process_test(bench_test.py AREA cli FULL)
paxledger_process_test(ledgerctl_corrections_test.py AREA cli FULL)
paxledger_process_test(ledgerctl_outcomes_test.py AREA cli FULL)
paxledger_process_test(ledgerctl_requests_test.py AREA cli FULL)
paxledger_process_test(ledgerctl_usability_test.py AREA cli FULL EXCEPT "reference_is_current|old_verbs")
paxledger_process_test(ledgerctl_views_test.py AREA cli)

paxledger_process_test(clients_test.py AREA clients ALONE NEEDS client_driver client_example)
paxledger_process_test(combined_requests_test.py AREA clients SANITIZED NEEDS client_driver)
paxledger_process_test(hedging_test.py AREA clients ALONE NEEDS client_driver client_example)
paxledger_process_test(courier_test.py AREA clients FULL EXCEPT "^FrozenPayer")
paxledger_process_test(gateway_responses_test.py AREA clients SANITIZED)
paxledger_process_test(generated_client_test.py AREA clients FULL)
paxledger_process_test(proxies_test.py AREA clients NEEDS client_driver client_example)
paxledger_process_test(readers_test.py AREA clients)
paxledger_process_test(sdk_safety_test.py AREA clients NEEDS client_driver)
paxledger_process_test(sdks_test.py AREA clients NEEDS client_driver)

paxledger_process_test(fleet_test.py AREA cluster FULL)
paxledger_process_test(ledger_placement_test.py AREA cluster FULL EXCEPT retry_is_a_replay)
paxledger_process_test(membership_test.py AREA cluster FULL EXCEPT a_shard_moves)
paxledger_process_test(rebalance_test.py AREA cluster FULL EXCEPT two_busy_tenants)

paxledger_process_test(clocks_test.py AREA consensus FULL NEEDS paxledger_clock_shim)
paxledger_process_test(cluster_test.py AREA consensus SANITIZED)
paxledger_process_test(cut_off_node_test.py AREA consensus SANITIZED)
paxledger_process_test(drill_test.py AREA consensus ALONE FULL EXCEPT test_kill)
paxledger_process_test(fault_drill_test.py AREA consensus ALONE FULL NEEDS paxledger_disk_shim tamper)
paxledger_process_test(old_copies_test.py AREA consensus FULL)
paxledger_process_test(rejoin_test.py AREA consensus FULL)
paxledger_process_test(slow_disk_test.py AREA consensus ALONE FULL NEEDS paxledger_disk_shim)

paxledger_process_test(console_server_test.py AREA console FULL)

paxledger_process_test(growth_test.py AREA growth NEEDS paxledger_allocation_shim)
# It runs four nodes at once, whose audits have a low CPU priority.
set_tests_properties(growth_test.Growth.test_operations_grow_only_with_what_they_declare PROPERTIES PROCESSORS 2)

paxledger_process_test(manual_test.py AREA manual FULL EXCEPT "readme|tutorials" NEEDS package_texts paxledger_client)

paxledger_process_test(chart_test.py AREA operations FULL EXCEPT "^Manifest|^Scripts")
paxledger_process_test(configuration_test.py AREA operations FULL)
paxledger_process_test(first_start_test.py AREA operations)
paxledger_process_test(kubernetes_test.py AREA operations FULL)
paxledger_process_test(operator_commands_test.py AREA operations FULL)
paxledger_process_test(operator_errors_test.py AREA operations FULL)
paxledger_process_test(package_test.py AREA operations NEEDS package_texts paxledger_client)
paxledger_process_test(ports_test.py AREA operations FULL)
paxledger_process_test(release_packages_test.py AREA operations FULL EXCEPT a_new_version)
paxledger_process_test(setup_test.py AREA operations FULL EXCEPT "^Files|eight_steps")
paxledger_process_test(signals_test.py AREA operations FULL SANITIZED)

paxledger_process_test(annotations_test.py AREA payments)
paxledger_process_test(capture_refunds_test.py AREA payments SANITIZED)
paxledger_process_test(corrections_test.py AREA payments FULL)
paxledger_process_test(holds_test.py AREA payments FULL)
paxledger_process_test(large_batch_test.py AREA payments ALONE FULL)
paxledger_process_test(lists_test.py AREA payments FULL)
paxledger_process_test(marketplace_deployments_test.py AREA payments FULL NEEDS client_driver)
paxledger_process_test(marketplace_model_test.py AREA payments FULL)
paxledger_process_test(never_too_much_test.py AREA payments FULL)
paxledger_process_test(order_rules_test.py AREA payments SANITIZED)
paxledger_process_test(order_terms_test.py AREA payments SANITIZED HEAVY many_legs_and_captures)
paxledger_process_test(orders_test.py AREA payments FULL EXCEPT "restore|approval")
paxledger_process_test(refund_options_test.py AREA payments FULL EXCEPT "restore|checker")
paxledger_process_test(related_limit_test.py AREA payments FULL)
paxledger_process_test(replays_test.py AREA payments FULL)
paxledger_process_test(serializability_test.py AREA payments)
paxledger_process_test(declared_orders_test.py AREA payments FULL EXCEPT "together")
paxledger_process_test(settlements_test.py AREA payments)
paxledger_process_test(share_totals_test.py AREA payments FULL EXCEPT "generated")
paxledger_process_test(shares_test.py AREA payments FULL EXCEPT "restore|generated")

paxledger_process_test(files_test.py AREA reconciliation FULL)
paxledger_process_test(import_balances_test.py AREA reconciliation)
paxledger_process_test(import_test.py AREA reconciliation FULL)
paxledger_process_test(import_requests_test.py AREA cli FULL)
paxledger_process_test(manual_migration_test.py AREA cli FULL)
paxledger_process_test(import_preview_test.py AREA reconciliation FULL)
paxledger_process_test(reconciliation_settings_test.py AREA reconciliation)
paxledger_process_test(register_test.py AREA reconciliation SANITIZED)
paxledger_process_test(upload_retention_test.py AREA reconciliation FULL SANITIZED)

paxledger_process_test(damage_test.py AREA storage FULL EXCEPT "a_sample|the_table")
paxledger_process_test(disk_test.py AREA storage ALONE FULL NEEDS paxledger_disk_shim)
paxledger_process_test(full_disk_test.py AREA storage FULL NEEDS engine_test)

paxledger_process_test(conversion_test.py AREA upgrades ALONE FULL)
paxledger_process_test(index_upgrade_test.py AREA upgrades SANITIZED HEAVY "reads_and_cursors|new_search_setting")
paxledger_process_test(old_release_test.py AREA upgrades FULL EXCEPT opens_whole)
paxledger_process_test(same_digests_test.py AREA upgrades FULL)
paxledger_process_test(order_upgrade_test.py AREA upgrades FULL EXCEPT there_and_back)
paxledger_process_test(previous_release_test.py AREA upgrades)
paxledger_process_test(release_notes_test.py AREA upgrades FULL)
paxledger_process_test(stored_data_test.py AREA upgrades)

paxledger_process_test(manual_warehouse_test.py AREA warehouse FULL)
paxledger_process_test(usage_test.py AREA warehouse FULL EXCEPT what_the_auditor_counts NEEDS paxledger_clock_shim)
paxledger_process_test(warehouse_test.py AREA warehouse NEEDS paxledger_clock_shim)
paxledger_process_test(warehouse_advices_test.py AREA warehouse)
paxledger_process_test(warehouse_operations_test.py AREA warehouse NEEDS paxledger_clock_shim)

# Without network namespaces, these tests use the same ports.
get_directory_property(manual_tests TESTS)
list(FILTER manual_tests INCLUDE REGEX "^(manual|first_start)_test")
set_tests_properties(${manual_tests} PROPERTIES RESOURCE_LOCK development_ports)
