# Backups: the format, what writes it, and where it is stored.
paxledger_protobuf(backup_proto ops/backup/archive.proto)

paxledger_library(backup_core
  PLANTED
  age.cc archive.cc archive_writer.cc bech32.cc copier.cc cut.cc stores/folder_store.cc join_slices.cc journal_copy.cc journal_feed.cc
  slice.cc stores/store.cc upkeep.cc)
target_link_libraries(backup_core PUBLIC audit_core cluster_core PRIVATE audit_text backup_proto zstd)

paxledger_library(backup_stores COLD
  stores/aws_config.cc stores/aws_credentials.cc stores/aws_responses.cc stores/credential_process.cc stores/curl_client.cc
  stores/open_store.cc stores/s3_store.cc)
target_link_libraries(backup_stores PUBLIC backup_core PRIVATE Boost::json Boost::url CURL::libcurl)

# Snapshots in a backup, and the state of the verification that writes them.
paxledger_library(backup_snapshots
  snapshots/catalog.cc snapshots/chunks.cc snapshots/download.cc snapshots/local_file.cc snapshots/manifest.cc snapshots/reread.cc
  snapshots/upload.cc snapshots/verify_state.cc)
target_link_libraries(backup_snapshots PUBLIC backup_core PRIVATE base_log OpenSSL::Crypto zstd)

# Rebuilds a node's data from a journal.
paxledger_library(backup_builder COLD book_builder.cc built_books.cc ledger_export.cc reclaim_space.cc salvage.cc)
target_link_libraries(backup_builder PUBLIC audit_exports audit_text backup_snapshots base_io replication_store replication_driver txn_core txn_segments
  PRIVATE services_state RocksDB::rocksdb-shared)
