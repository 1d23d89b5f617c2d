add_custom_command(
  OUTPUT config_help.cc
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/config_help.py ${PROJECT_SOURCE_DIR}/cluster/node_config.proto config_help.cc
  DEPENDS config_help.py ${PROJECT_SOURCE_DIR}/cluster/node_config.proto)

# `ledgerd setup` sends this script to each server.
file(READ setup/server_steps.sh server_steps)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS setup/server_steps.sh)
file(CONFIGURE OUTPUT server_steps.cc @ONLY
  CONTENT "namespace paxledger {\nconst char* ServerSteps() { return R\"script(@server_steps@)script\"; }\n}\n")

# The server: the only place where all layers meet.
paxledger_program(ledgerd
  GROUP
    archive_access.cc certificate_watch.cc clock_alarm.cc descriptors.cc disk_end.cc door_aids.cc join.cc key_watch.cc node_process.cc run_command.cc
    master_key_rotation.cc secret_files.cc service_notify.cc signal_watch.cc
  GROUP
    setup/init_command.cc main.cc restore_command.cc restored_genesis.cc try_command.cc
  GROUP COLD
    setup/certificate_authority.cc setup/new_cluster.cc setup/new_file.cc setup/setup_command.cc setup/setup_deploy.cc
    setup/setup_folder.cc setup/machine_layout.cc repeat_request.cc database_repair.cc)
target_sources(ledgerd PRIVATE config_help.cc ${CMAKE_CURRENT_BINARY_DIR}/server_steps.cc)
# The linker keeps the first copy of an inline function, so fully optimised libraries come before those with COLD groups.
target_link_libraries(ledgerd PRIVATE
  base_core base_io base_log ledger_core ledger_payments replication_core replication_store replication_driver replication_codec replication_net txn_core
  api_core api_server audit_core audit_reconcile audit_text files_core txn_shell
  backup_replay version cluster_core cluster_proto Boost::url OpenSSL::SSL)
target_include_directories(ledgerd PRIVATE ${PROJECT_BINARY_DIR}/gen)
paxledger_use_jemalloc(ledgerd)
