add_library(replication_core
  core/configuration.cc
  core/envelope.cc
  core/barrier.cc
  core/shard_log.cc
  core/shard_log_learner.cc
  core/shard_log_membership.cc
  core/shard_log_proposer.cc
  core/slot.cc
  core/write_state.cc)
target_link_libraries(replication_core PUBLIC base_core)

add_library(replication_driver
  backfill.cc
  catch_up.cc
  catch_up_install.cc
  command_router.cc
  disk_trust.cc
  disk_watch.cc
  entry_fetch.cc
  guarded_clock.cc
  journal_repair.cc
  log_row.cc
  log_store.cc
  peer_watch.cc
  peers.cc
  replica.cc
  replica_hosting.cc
  replica_reads.cc
  replica_recovery.cc
  resume_guard.cc
  replica_state.cc
  routing.cc
  row_pull.cc
  row_source.cc
  scrub.cc
  shard_replica.cc
  snapshot_install.cc
  start_inquiry.cc
  state_health.cc
  stop_notes.cc)
target_link_libraries(replication_driver PUBLIC replication_core PRIVATE base_log)

include(${CMAKE_CURRENT_SOURCE_DIR}/store/store.cmake)
include(${CMAKE_CURRENT_SOURCE_DIR}/net/net.cmake)
