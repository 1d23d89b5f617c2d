# What a node reads from its disk, and which files are there after a power cut.
paxledger_test(storage_test
  SOURCES unit/checked_rows_test.cc unit/durable_file_test.cc
  LIBS base_core)

paxledger_test(engine_trouble_test LAYER integration
  SOURCES integration/engine_trouble_test.cc
  LIBS replication_store base_io)

paxledger_test(scan_cost_test LAYER integration
  SOURCES integration/scan_cost_test.cc
  LIBS replication_store base_io RocksDB::rocksdb-shared)

paxledger_test(blob_sweep_test LAYER integration
  SOURCES integration/blob_sweep_test.cc
  LIBS replication_store RocksDB::rocksdb-shared)
