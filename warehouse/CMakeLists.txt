# From a ledger's journal to windows of rows, without any I/O.
paxledger_library(warehouse_core
  exporter.cc follower/journal_cursor.cc follower/open_votes.cc follower/shard_follower.cc follower/shard_windows.cc follower/source.cc
  verify/row_checker.cc windows/bookings.cc
  windows/calendar_rows.cc windows/schema.cc windows/subtrees.cc windows/window.cc)
target_link_libraries(warehouse_core PUBLIC audit_proofs base_json txn_core absl::node_hash_map)

# Files and PostgreSQL.
paxledger_library(warehouse_io COLD
  destinations/compression.cc destinations/daily_files.cc destinations/export_files.cc destinations/file_destination.cc
  destinations/postgres_ca_file.cc destinations/postgres_connection.cc destinations/postgres_destination.cc destinations/postgres_rows.cc
  destinations/postgres_schema.cc verify/verifier.cc)
target_link_libraries(warehouse_io PUBLIC object_store_io warehouse_core PRIVATE absl::str_format PostgreSQL::PostgreSQL ZLIB::ZLIB zstd)

# What each ledger has used, by day.
paxledger_library(warehouse_usage usage/counting.cc usage/usage_folder.cc usage/usage_meter.cc usage/usage_state.cc)
target_link_libraries(warehouse_usage PUBLIC warehouse_core absl::flat_hash_set PRIVATE RocksDB::rocksdb-shared)
