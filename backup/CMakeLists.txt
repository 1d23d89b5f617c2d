paxledger_protobuf(backup_proto backup/format/backup.proto)

# The format, the writer, and the choice of a recovery point. The simulator runs these.
paxledger_library(backup_core
  PLANTED
  format/age.cc format/bech32.cc format/journal_feed.cc format/listing.cc format/slice.cc replay/recovery_point.cc writer/copier.cc
  writer/join_slices.cc writer/journal_copy.cc writer/slice_writer.cc writer/upkeep.cc format/writer_gaps.cc)
target_link_libraries(backup_core PUBLIC cluster_core object_store_core txn_core PRIVATE absl::cord audit_text backup_proto zstd)

# Snapshots in a backup, and the state of the verification that writes them.
paxledger_library(backup_snapshots
  snapshots/catalog.cc snapshots/chunks.cc snapshots/download.cc snapshots/local_file.cc snapshots/manifest.cc snapshots/reread.cc
  snapshots/upload.cc snapshots/verify_state.cc snapshots/expiry.cc)
target_link_libraries(backup_snapshots PUBLIC backup_core PRIVATE base_log OpenSSL::Crypto zstd)

# What opens a node's database.
paxledger_library(backup_replay COLD
  replay/ledger_export.cc replay/reclaim_space.cc replay/replayed_ledgers.cc replay/replayer.cc writer/salvage.cc
  format/history_archive.cc replay/gap_bridge.cc replay/recorded_change.cc replay/recorded_changes.cc replay/control_changes.cc
  writer/archived_entries.cc)
target_link_libraries(backup_replay
  PUBLIC audit_exports audit_text backup_snapshots base_io object_store_io replication_store replication_driver txn_segments
  PRIVATE services_auth services_state services_webhooks RocksDB::rocksdb-shared)

# What only ledgerctl runs.
paxledger_library(backup_tools COLD
  archive/copy.cc archive/repair.cc archive/segment_list.cc verify/everything.cc verify/incremental.cc verify/replay_check.cc
  verify/restored_audit.cc verify/result.cc
  GROUP COLD
    resend/change_sender.cc resend/change_series.cc resend/id_list.cc resend/missing_payments.cc resend/recorded_amounts.cc
    resend/recorded_context.cc resend/recorded_request.cc resend/resend.cc resend/transaction_sender.cc
  GROUP COLD
    copy/account_copy.cc copy/copied_transaction.cc copy/copy_position.cc copy/copy_writer.cc copy/ledger_copy.cc copy/source_ledger.cc
    copy/spool.cc)
target_link_libraries(backup_tools PUBLIC backup_replay client_core PRIVATE audit_scratch services_state RocksDB::rocksdb-shared)
