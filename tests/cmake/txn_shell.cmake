# Whole nodes over the simulator's ports, in virtual time.
add_library(txn_shell_cluster STATIC EXCLUDE_FROM_ALL ${CMAKE_CURRENT_SOURCE_DIR}/unit/txn_shell_cluster.cc)
target_link_libraries(txn_shell_cluster PUBLIC sim_world txn_proto)

# The shell of `txn` on them.
paxledger_test(txn_shell_test
  SOURCES
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/calendar_change_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/catch_up_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/commit_cost_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/dry_run_shell_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/ledger_names_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/follow_up_shell_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/cut_everywhere_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/identity_shell_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/membership_shell_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/read_cost_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/reads_shell_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/recorded_outcomes_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/recovery_token_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/replay_shell_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/search_paging_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/shard_ahead_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/strong_reads_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/tally_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/transfer_list_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/tree_reader_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/trial_balance_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/txn_contention_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/txn_node_messages_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/txn_remote_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/txn_feeds_test.cc
    ${CMAKE_CURRENT_SOURCE_DIR}/unit/txn_shell_test.cc
  LIBS txn_shell_cluster audit_proofs)

# Much load for a long virtual time: sanitizers would take minutes.
paxledger_test(txn_routing_test LAYER integration
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/unit/txn_routing_test.cc
  LIBS txn_shell_cluster)

# Counts allocations with an operator new of its own, which a sanitizer would have to share.
paxledger_test(load_cost_test LAYER integration
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/integration/load_cost_test.cc
  LIBS txn_shell_cluster tools_core)

paxledger_test(index_rows_test SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/unit/index_rows_test.cc LIBS txn_shell)
