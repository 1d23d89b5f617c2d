paxledger_test(engine_test integration SOURCES
  asio_executor_test.cc blob_sweep_test.cc engine_trouble_test.cc checkpoint_files_test.cc rocks_engine_test.cc rocks_reader_test.cc
  scan_cost_test.cc tmpfs_memory_test.cc
  LIBS base_io replication_store RocksDB::rocksdb-shared)

paxledger_test(network_test integration SOURCES outbound_test.cc peer_addresses_test.cc peer_guard_test.cc tls_transport_test.cc
  repeat_request_test.cc ${PROJECT_SOURCE_DIR}/ops/ledgerd/repeat_request.cc
  LIBS services_http_client base_io replication_net Boost::url OpenSSL::SSL)

paxledger_test(server_test integration SOURCES
  api_server_test.cc api_writes_test.cc client_failover_test.cc client_outcome_test.cc client_trouble_test.cc crowded_server_test.cc
  http_forms_test.cc ledgerctl_flags_test.cc ledgerctl_test.cc ledgerctl_text_test.cc slow_readers_test.cc
  LIBS api_server base_io ledgerctl_commands OpenSSL::SSL)
target_compile_definitions(server_test PRIVATE PAXLEDGER_LEDGERCTL="$<TARGET_FILE:ledgerctl>")
add_dependencies(server_test ledgerctl)

# Much load for a long virtual time: too slow for the sanitizers.
paxledger_test(sim_test full SOURCES sim_test.cc ${PROJECT_SOURCE_DIR}/tests/unit/txn/txn_routing_test.cc
  LIBS txn_shell_cluster)

# Counts allocations with its own operator new, which a sanitizer would have to share. The optimiser removes some of them.
paxledger_test(load_cost_test simulator OPTIMISED SOURCES load_cost_test.cc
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

# The main promises: payments, a killed owner, the manual, earlier releases, the installed package, a restore.
paxledger_process_test(cluster_test.py SANITIZED)
paxledger_process_test(drill_test.py ALONE FULL EXCEPT test_kill)
paxledger_process_test(manual_test.py FULL EXCEPT "readme|tutorials" NEEDS package_texts paxledger_client)
# Without network namespaces, all pages use the same ports.
get_directory_property(manual_tests TESTS)
list(FILTER manual_tests INCLUDE REGEX "^manual_test")
set_tests_properties(${manual_tests} PROPERTIES RESOURCE_LOCK development_ports)
paxledger_process_test(old_release_test.py FULL EXCEPT opens_whole)
paxledger_process_test(order_upgrade_test.py)
paxledger_process_test(index_upgrade_test.py SANITIZED)
paxledger_process_test(package_test.py NEEDS package_texts paxledger_client)
paxledger_process_test(previous_release_test.py)
paxledger_process_test(restore_test.py FULL EXCEPT all_disks_are_lost)
paxledger_process_test(setup_test.py FULL EXCEPT "^Files|eight_steps")
paxledger_process_test(stored_data_test.py)

# More of them: serializability, the audit, proofs, backups, membership, erasure and permissions.
paxledger_process_test(audit_test.py FULL EXCEPT after_one_was_lost)
paxledger_process_test(backup_test.py FULL EXCEPT "what_is_confirmed|drill_restores" SANITIZED)
paxledger_process_test(membership_test.py FULL EXCEPT a_shard_moves)
paxledger_process_test(rebalance_test.py FULL EXCEPT two_busy_tenants)
paxledger_process_test(personal_test.py FULL EXCEPT nothing_that_is_left)
paxledger_process_test(planted_faults_test.py NEEDS tamper)
paxledger_process_test(proofs_test.py FULL EXCEPT "every_transfer|what_was_changed")
paxledger_process_test(rights_test.py)
paxledger_process_test(growth_test.py NEEDS paxledger_allocation_shim)
paxledger_process_test(serializability_test.py)
paxledger_process_test(settlements_test.py)

# Output that once misled its reader.
paxledger_process_test(ledgerctl_usability_test.py FULL EXCEPT "reference_is_current|old_verbs")
paxledger_process_test(ledgerctl_views_test.py)
paxledger_process_test(sandbox_test.py FULL EXCEPT emptied_sandbox)

# All others.
paxledger_process_test(accounting_test.py FULL EXCEPT "approval|files")
paxledger_process_test(year_end_test.py)
paxledger_process_test(after_restore_test.py FULL EXCEPT skips_known_ids)
paxledger_process_test(annotations_test.py)
paxledger_process_test(answers_test.py FULL NEEDS server_test)
paxledger_process_test(approvals_test.py FULL)
paxledger_process_test(archive_command_test.py FULL)
paxledger_process_test(archive_test.py NEEDS tamper)
paxledger_process_test(damage_test.py FULL EXCEPT "a_sample|the_table")
paxledger_process_test(recovery_test.py FULL EXCEPT "a_pause|recorded_amounts|lost_store")
paxledger_process_test(audit_reports_test.py FULL NEEDS tamper)
paxledger_process_test(audit_size_test.py FULL)
paxledger_process_test(authorities_test.py FULL SANITIZED)
paxledger_process_test(backup_snapshot_test.py FULL)
paxledger_process_test(bench_test.py FULL)
paxledger_process_test(certificates_test.py FULL)
paxledger_process_test(chart_test.py FULL EXCEPT "^(Manifest|Scripts)")
paxledger_process_test(clients_test.py ALONE NEEDS client_driver client_example)
paxledger_process_test(clocks_test.py FULL NEEDS paxledger_clock_shim)
paxledger_process_test(cluster_keys_test.py FULL)
paxledger_process_test(configuration_test.py FULL)
paxledger_process_test(connections_test.py ALONE FULL)
paxledger_process_test(console_server_test.py FULL)
paxledger_process_test(contract_routes_test.py FULL)
paxledger_process_test(conversion_test.py ALONE FULL)
paxledger_process_test(corrections_test.py FULL)
paxledger_process_test(courier_test.py FULL EXCEPT "^FrozenPayer")
paxledger_process_test(disk_test.py ALONE FULL NEEDS paxledger_disk_shim)
paxledger_process_test(api_load_test.py ALONE FULL)
paxledger_process_test(export_test.py FULL)
paxledger_process_test(fault_drill_test.py ALONE FULL NEEDS paxledger_disk_shim tamper)
paxledger_process_test(files_test.py FULL)
paxledger_process_test(fleet_test.py FULL)
paxledger_process_test(full_disk_test.py FULL NEEDS engine_test)
paxledger_process_test(holds_test.py FULL)
paxledger_process_test(huge_sums_test.py FULL)
paxledger_process_test(identity_providers_test.py FULL)
paxledger_process_test(import_preview_test.py FULL)
paxledger_process_test(import_test.py FULL)
paxledger_process_test(index_audit_test.py FULL EXCEPT "each_kind|closes_a_period|builds_on")
# Jobs run at a low CPU priority, so the load of other tests would starve them.
paxledger_process_test(jobs_anywhere_test.py ALONE FULL EXCEPT an_audit SANITIZED)
paxledger_process_test(key_rotation_test.py FULL)
paxledger_process_test(keys_test.py FULL)
paxledger_process_test(kubernetes_test.py FULL)
paxledger_process_test(large_batch_test.py ALONE FULL)
paxledger_process_test(ledger_placement_test.py FULL EXCEPT retry_is_a_replay)
paxledger_process_test(ledgerctl_corrections_test.py FULL)
paxledger_process_test(ledgerctl_outcomes_test.py FULL)
paxledger_process_test(ledgerctl_requests_test.py FULL)
paxledger_process_test(lists_test.py FULL)
paxledger_process_test(never_too_much_test.py FULL)
paxledger_process_test(object_store_test.py FULL EXCEPT "transient|profile" SANITIZED)
paxledger_process_test(old_copies_test.py FULL)
paxledger_process_test(operator_commands_test.py FULL)
paxledger_process_test(operator_errors_test.py FULL)
paxledger_process_test(order_rules_test.py SANITIZED)
paxledger_process_test(order_terms_test.py SANITIZED)
paxledger_process_test(shares_test.py FULL EXCEPT "restore|generated")
paxledger_process_test(refund_options_test.py FULL EXCEPT "restore|checker")
paxledger_process_test(orders_test.py FULL EXCEPT "restore|approval")
paxledger_process_test(overload_test.py ALONE FULL)
paxledger_process_test(ports_test.py FULL)
paxledger_process_test(register_test.py SANITIZED)
paxledger_process_test(rejoin_test.py FULL)
paxledger_process_test(replays_test.py FULL)
paxledger_process_test(rewritten_journal_test.py FULL NEEDS tamper)
paxledger_process_test(proxies_test.py NEEDS client_driver client_example)
paxledger_process_test(readers_test.py)
paxledger_process_test(combined_requests_test.py SANITIZED NEEDS client_driver)
paxledger_process_test(sdk_safety_test.py NEEDS client_driver)
paxledger_process_test(sdks_test.py NEEDS client_driver)
paxledger_process_test(marketplace_model_test.py FULL)
paxledger_process_test(signals_test.py FULL SANITIZED)
paxledger_process_test(slow_disk_test.py ALONE FULL NEEDS paxledger_disk_shim)
paxledger_process_test(tokens_test.py FULL SANITIZED)
paxledger_process_test(traces_test.py FULL)
paxledger_process_test(upload_retention_test.py FULL SANITIZED)
paxledger_process_test(warehouse_operations_test.py NEEDS paxledger_clock_shim)
paxledger_process_test(warehouse_test.py NEEDS paxledger_clock_shim)
paxledger_process_test(webhooks_test.py FULL EXCEPT "a_pattern|without_accounts" SANITIZED)
