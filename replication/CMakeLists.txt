paxledger_library(replication_core
  PLANTED
  core/barrier.cc core/configuration.cc core/envelope.cc core/shard_log.cc core/shard_log_learner.cc core/shard_log_membership.cc
  core/shard_log_pipeline.cc core/shard_log_proposer.cc core/slot.cc core/write_state.cc)
target_link_libraries(replication_core PUBLIC base_core)

paxledger_library(replication_driver
  GROUP PLANTED
    recovery/catch_up_install.cc rollback_guard/disk_trust.cc driver/guarded_clock.cc driver/peers.cc driver/replica_recovery.cc
    driver/replica_state.cc rollback_guard/resume_guard.cc rollback_guard/start_inquiry.cc rollback_guard/stop_notes.cc
  GROUP
    recovery/backfill.cc recovery/catch_up.cc driver/command_router.cc driver/disk_watch.cc recovery/entry_fetch.cc
    recovery/journal_repair.cc driver/log_row.cc driver/log_store.cc driver/peer_watch.cc
    driver/owner_fitness.cc driver/replica.cc driver/replica_hosting.cc
    driver/replica_reads.cc driver/routing.cc recovery/row_pull.cc recovery/row_source.cc recovery/scrub.cc driver/shard_replica.cc
    recovery/snapshot_install.cc driver/state_health.cc recovery/catch_up_floor.cc recovery/catch_up_progress.cc recovery/readable_rows.cc)
target_link_libraries(replication_driver PUBLIC replication_core PRIVATE base_log)

# The data models over the engine port: 2-D table and FIFO queue.
paxledger_library(replication_models store/fifo_queue.cc store/table_2d.cc)
target_link_libraries(replication_models PUBLIC base_core)

# The engine on disk.
paxledger_library(replication_store
  store/blob_sweep.cc store/compaction_room.cc store/data_directory.cc store/disk_room.cc store/merges_under_way.cc
  store/read_only_engine.cc store/rocks_engine.cc store/rocks_options.cc store/rocks_reader.cc store/tmpfs_memory.cc
  store/write_ahead_check.cc store/history_files.cc store/batch_file.cc store/range_reclaimer.cc store/obsolete_files.cc store/manifest_check.cc)
target_link_libraries(replication_store PUBLIC base_core base_log PRIVATE RocksDB::rocksdb-shared)

# Frames between nodes, and the transport over mutual TLS that carries them.
paxledger_protobuf(replication_net_proto HOT replication/net/peer.proto)
target_link_libraries(replication_net_proto PUBLIC service_proto)

paxledger_library(replication_codec net/message_rules.cc net/peer_codec.cc GROUP PLANTED net/peer_link.cc)
target_link_libraries(replication_codec PUBLIC replication_core PRIVATE replication_net_proto)

paxledger_library(replication_net net/find_addresses.cc net/guest.cc net/tls_greeting.cc net/tls_setup.cc net/tls_transport.cc)
target_link_libraries(replication_net PUBLIC base_core base_log replication_codec PRIVATE Boost::headers OpenSSL::SSL OpenSSL::Crypto)
