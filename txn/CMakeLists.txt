# The pure part: keys, commands, the state machine of a shard. Its index of ids and its checkpoints go through `Engine`.
paxledger_library(txn_core
  GROUP PLANTED
    shard/tables/account_cache.cc shard/state/packed_table.cc
    shard/account_log/account_block.cc shard/account_log/account_log.cc shard/account_log/account_log_check.cc
    shard/command_resolver.cc shard/pending/open_hold_cache.cc
    shard/applier.cc shard/body_judge.cc shard/bounds_judge.cc shard/state/checkpoint.cc shard/command.cc
    shard/command_view.cc shard/follow_up_judge.cc shard/tables/id_index.cc shard/tables/line_key.cc shard/placement.cc shard/plan_judge.cc
    shard/opening_judge.cc shard/order_judge.cc shard/tables/rules_table.cc shard/tally.cc
  GROUP
    compare/digest_verdict.cc shard/tables/account_list.cc shard/applier_notices.cc shard/audit_pages.cc shard/books.cc
    shard/tables/closed_period.cc shard/current_windows.cc shard/state/entry_row.cc shard/tables/fence_table.cc
    shard/follow_up_encoding.cc shard/tables/follow_up_table.cc shard/tables/id_filter.cc shard/notice.cc
    shard/tables/outbox.cc shard/state/packed_changes.cc shard/plan_times.cc shard/shard_machine.cc
    shard/state/state_rows.cc shard/state/state_rows_check.cc shard/tables/statement_scan.cc shard/tables/statement_table.cc
    shard/tables/transfer_index.cc shard/tables/transfer_tree.cc shard/tables/try_table.cc write/recovery_token.cc
    shard/tables/account_snapshot.cc shard/tables/class_totals.cc shard/tables/recent_changes.cc shard/tables/recent_lookups.cc
  GROUP PLANTED
    shard/state/history_layout.cc shard/state/history_writer.cc shard/id_store/id_block.cc shard/id_store/id_run.cc shard/id_store/id_store.cc
    shard/id_store/id_store_check.cc shard/id_store/id_store_update.cc shard/id_store/run_filter.cc shard/read_ahead.cc
  GROUP
    shard/archive/archive_catalog.cc shard/archive/archive_command.cc shard/archive/line_sums.cc
    shard/journal/command_lookup.cc shard/journal/decoded_entry.cc shard/journal/pages.cc shard/tables/first_entries.cc
    shard/archive/line_links.cc shard/changes/change_log.cc shard/changes/event_entries.cc shard/overdue_judge.cc
    shard/pending/due_queue.cc shard/pending/held_totals.cc shard/pending/hold_index.cc shard/pending/key_set.cc
    shard/annotation_record.cc
  GROUP PLANTED
    shard/settlement_judge.cc shard/tables/settlement_table.cc)
target_link_libraries(txn_core PUBLIC ledger_payments replication_core cluster_directory replication_models)

# The objects of the archive, and their cache.
paxledger_library(txn_segments
  PLANTED
  segments/disk_cache.cc segments/local_history.cc segments/segment_cache.cc segments/segment_cipher.cc segments/segment_format.cc segments/segment_rows.cc)
target_link_libraries(txn_segments PUBLIC object_store_core txn_core replication_driver absl::cord PRIVATE zstd)

# Messages between nodes about transactions.
paxledger_protobuf(txn_proto txn/context/codec_options.proto txn/context/node.proto)
target_link_libraries(txn_proto PUBLIC service_proto)

set(node_calls ${PROJECT_BINARY_DIR}/gen/txn/context/node.rpc.h ${PROJECT_BINARY_DIR}/gen/txn/context/node.codec.inc)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/gen/txn/context)
add_custom_command(
  OUTPUT ${node_calls}
  COMMAND ${Python3_EXECUTABLE} context/node_calls_to_cc.py context/node.proto ${node_calls}
  DEPENDS context/node_calls_to_cc.py context/node.proto
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  VERBATIM)

# node_messages.cc is alone in its group: a unity file would move the include of the generated codecs out of their struct.
paxledger_library(txn_messages COLD context/node_messages.cc GROUP context/node_values.cc context/watch_lists.cc)
target_sources(txn_messages PRIVATE ${node_calls})
target_include_directories(txn_messages PUBLIC ${PROJECT_BINARY_DIR}/gen)
target_link_libraries(txn_messages PUBLIC txn_core base_service PRIVATE txn_proto)

# Coroutines that run transactions and reads over the shards of a node.
paxledger_library(txn_shell
  GROUP PLANTED
    context/remote_shards.cc days/period_closer.cc node_cluster.cc read/reader.cc read/strong_read.cc
    write/account_changer.cc write/convoys.cc write/coordinator.cc write/planner.cc
  GROUP
    write/write_gate.cc
    compare/digest_survey.cc compare/digest_watch.cc compare/divergence_finder.cc context/neighbours.cc context/node_context.cc
    context/node_mail.cc context/vote_board.cc context/wakeup.cc days/day_books.cc days/period_report.cc
    index/first_entry_backfill.cc index/lookup_backfill.cc index/search/search_merge.cc index/searcher.cc ledger_names.cc list_watches.cc node.cc
  GROUP
    index/day_index.cc index/day_rows.cc index/day_run.cc index/day_tail.cc index/search/hit_order.cc index/index_head.cc index/row_overlay.cc
    index/search/text_words.cc index/search/word_index.cc index/search/word_rows.cc index/search/word_writer.cc index/search/words.cc
    index/search/leg_filter.cc
  GROUP PLANTED
    index/pass/document_feed.cc index/pass/index_builder.cc index/pass/index_changes.cc index/pass/index_set.cc index/pass/index_step.cc
    index/pass/journal_slice.cc index/indexer.cc
  GROUP COLD
    node_fleet.cc read/event_reader.cc read/journal_reader.cc read/moments.cc read/statement_reader.cc read/transfer_lister.cc
    read/last_change.cc read/tree_reader.cc read/trial_balance.cc shard_host.cc write/account_opener.cc write/body_reader.cc write/dry_run.cc write/fences.cc
    write/class_check.cc write/follow_ups.cc write/open_plans.cc write/rules_keeper.cc write/settler.cc write/transaction_reader.cc
  GROUP
    orders/bulk_reader.cc orders/hold_batch.cc orders/order_reader.cc orders/order_state_reader.cc orders/order_writer.cc orders/originals.cc
    orders/replay_finder.cc
  GROUP
    context/ledger_lookup.cc orders/hold_expirer.cc read/account_slices.cc read/change_reader.cc read/feed_watch.cc write/due_scan.cc
  GROUP PLANTED
    balances/account_scan.cc balances/balances_reader.cc balances/class_totals_builder.cc balances/shard_balances.cc index/class_days.cc
    index/index_audit.cc index/index_probes.cc index/posted_lines.cc
  GROUP PLANTED
    archive/archiver.cc archive/collected_history.cc archive/pruner.cc archive/segment_check.cc archive/segment_writer.cc
    archive/archive_scrubber.cc context/history_reader.cc
  GROUP PLANTED
    orders/settlement_writer.cc read/settlement_reader.cc)
target_link_libraries(txn_shell PUBLIC txn_core txn_segments txn_messages replication_driver cluster_shell PRIVATE icuuc)
