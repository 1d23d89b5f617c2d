paxledger_program(ledger-bench event_log.cc load.cc main.cc)
target_link_libraries(ledger-bench PRIVATE cli_core cli_batches txn_core)

# The baseline of ops/rejoin-bench.
paxledger_program(bulk-write bulk_write.cc)
target_link_libraries(bulk-write PRIVATE replication_driver replication_store RocksDB::rocksdb-shared)
