# The pure part: keys, commands, the state machine of a shard. Its index of ids and its checkpoints go through `Engine`.
add_library(txn_core
  compare/digest_verdict.cc
  shard/account_cache.cc
  shard/account_list.cc
  shard/applier.cc
  shard/applier_notices.cc
  shard/audit_pages.cc
  shard/body_judge.cc
  shard/books.cc
  shard/bounds_judge.cc
  shard/checkpoint.cc
  shard/closed_period.cc
  shard/command.cc
  shard/command_view.cc
  shard/current_windows.cc
  shard/entry_row.cc
  shard/fence_table.cc
  shard/follow_up_judge.cc
  shard/follow_up_encoding.cc
  shard/follow_up_table.cc
  shard/id_filter.cc
  shard/id_index.cc
  shard/key_set.cc
  shard/line_key.cc
  shard/notice.cc
  shard/outbox.cc
  shard/packed_changes.cc
  shard/placement.cc
  shard/plan_judge.cc
  shard/plan_queue.cc
  shard/plan_times.cc
  shard/rules_table.cc
  shard/shard_machine.cc
  shard/state_rows.cc
  shard/state_rows_check.cc
  shard/statement_scan.cc
  shard/statement_table.cc
  shard/tally.cc
  shard/transfer_index.cc
  shard/transfer_tree.cc
  shard/try_table.cc
  write/recovery_token.cc)
target_link_libraries(txn_core PUBLIC ledger_core replication_core cluster_directory replication_models)

# The shell: coroutines that run transactions and reads over the shards of a node.
include(${CMAKE_CURRENT_SOURCE_DIR}/shell.cmake)
