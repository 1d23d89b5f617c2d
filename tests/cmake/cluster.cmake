paxledger_test(cluster_test
  SOURCES unit/clock_alarm_test.cc unit/cluster_directory_test.cc unit/cluster_documents_test.cc
          unit/cluster_mover_test.cc unit/log_test.cc
          ${PROJECT_SOURCE_DIR}/ops/ledgerd/clock_alarm.cc
  LIBS cluster_core base_log sim_world)


paxledger_process_test(integration/cluster_test.py)
paxledger_process_test(integration/holds_test.py)
paxledger_process_test(integration/corrections_test.py)
paxledger_process_test(integration/never_too_much_test.py)
paxledger_process_test(integration/ledgerctl_corrections_test.py)
paxledger_process_test(integration/lists_test.py)
paxledger_process_test(integration/audit_test.py)
paxledger_process_test(integration/proofs_test.py)
paxledger_process_test(integration/operator_errors_test.py)
paxledger_process_test(integration/import_test.py)
paxledger_process_test(integration/manual_test.py)
paxledger_process_test(integration/membership_test.py)
paxledger_process_test(integration/old_copies_test.py)
paxledger_process_test(integration/old_release_test.py)
paxledger_process_test(integration/previous_release_test.py)
paxledger_process_test(integration/stored_data_test.py)
paxledger_process_test(integration/drill_test.py ALONE)
paxledger_process_test(integration/overload_test.py ALONE)
paxledger_process_test(integration/bench_test.py)
paxledger_process_test(integration/rejoin_test.py)
paxledger_process_test(integration/serializability_test.py)
