# What nodes say to each other about transactions.
paxledger_protobuf(txn_proto txn/context/node.proto)
target_link_libraries(txn_proto PUBLIC service_proto)

add_library(txn_messages ${CMAKE_CURRENT_SOURCE_DIR}/context/node_messages.cc ${CMAKE_CURRENT_SOURCE_DIR}/context/node_values.cc)
target_link_libraries(txn_messages PUBLIC txn_core base_service PRIVATE txn_proto)

add_library(txn_shell
  compare/digest_survey.cc
  compare/digest_watch.cc
  compare/divergence_finder.cc
  context/neighbours.cc
  context/node_context.cc
  context/node_mail.cc
  context/remote_shards.cc
  context/vote_board.cc
  context/wakeup.cc
  days/day_books.cc
  days/period_closer.cc
  days/period_report.cc
  index/day_index.cc
  index/index_head.cc
  index/index_step.cc
  index/indexer.cc
  index/lookup_backfill.cc
  index/searcher.cc
  index/text_words.cc
  index/word_index.cc
  index/words.cc
  ledger_names.cc
  node.cc
  node_cluster.cc
  node_fleet.cc
  read/event_reader.cc
  read/journal_reader.cc
  read/moments.cc
  read/reader.cc
  read/statement_reader.cc
  read/strong_read.cc
  read/transfer_lister.cc
  read/tree_reader.cc
  read/trial_balance.cc
  shard_host.cc
  write/account_changer.cc
  write/account_opener.cc
  write/body_reader.cc
  write/convoys.cc
  write/coordinator.cc
  write/dry_run.cc
  write/fences.cc
  write/follow_up_bodies.cc
  write/follow_ups.cc
  write/open_plans.cc
  write/planner.cc
  write/rules_keeper.cc
  write/settler.cc
  write/transaction_reader.cc)
target_link_libraries(txn_shell PUBLIC txn_core txn_messages replication_driver cluster_shell PRIVATE icuuc)
