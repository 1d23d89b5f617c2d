#pragma once

#include "replication/store/engine.h"
#include "rocksdb/sst_file_writer.h"

namespace paxledger {

bool ChangesTable(const EngineBatch& batch, Table table);

/// Adds a batch's changes of one table to an open file. Of several changes of one key, the last counts. See Engine::IngestBatch.
rocksdb::Status AddChanges(const EngineBatch& batch, Table table, rocksdb::SstFileWriter& file);

}  // namespace paxledger
