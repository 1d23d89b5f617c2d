add_custom_command(
  OUTPUT config_help.cc
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/config_help.py ${PROJECT_SOURCE_DIR}/cluster/node_config.proto config_help.cc
  DEPENDS config_help.py ${PROJECT_SOURCE_DIR}/cluster/node_config.proto)

# The server: the only place where all layers meet.
paxledger_program(ledgerd
  ${PROJECT_SOURCE_DIR}/ops/ledgerctl/arguments.cc certificate_watch.cc clock_alarm.cc descriptors.cc disk_end.cc door_aids.cc
  init_command.cc join.cc key_watch.cc main.cc node_process.cc restore_command.cc restored_genesis.cc run_command.cc service_notify.cc
  signal_watch.cc try_command.cc)
target_sources(ledgerd PRIVATE config_help.cc)
target_link_libraries(ledgerd PRIVATE
  api_client api_server audit_text backup_builder backup_stores base_io base_log cluster_core replication_net replication_store txn_shell
  OpenSSL::Crypto)
target_include_directories(ledgerd PRIVATE ${PROJECT_BINARY_DIR}/gen)
paxledger_use_jemalloc(ledgerd)
