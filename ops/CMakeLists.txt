find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/config_help.cc
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/ledgerd/config_help.py ${PROJECT_SOURCE_DIR}/cluster/node_config.proto
          ${CMAKE_CURRENT_BINARY_DIR}/config_help.cc
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/ledgerd/config_help.py ${PROJECT_SOURCE_DIR}/cluster/node_config.proto)
configure_file(version.h.in ${PROJECT_BINARY_DIR}/gen/ops/version.h @ONLY)

# What an operator runs. `ledgerd` is the composition root: the only place where all layers meet.
add_executable(ledgerd
  ledgerctl/arguments.cc
  ${CMAKE_CURRENT_BINARY_DIR}/config_help.cc
  ledgerd/certificate_watch.cc
  ledgerd/clock_alarm.cc
  ledgerd/descriptors.cc
  ledgerd/disk_end.cc
  ledgerd/door_aids.cc
  ledgerd/init_command.cc
  ledgerd/join.cc
  ledgerd/key_watch.cc
  ledgerd/main.cc
  ledgerd/node_process.cc
  ledgerd/restore_command.cc
  ledgerd/restored_genesis.cc
  ledgerd/run_command.cc
  ledgerd/service_notify.cc
  ledgerd/signal_watch.cc
  ledgerd/try_command.cc)
target_link_libraries(ledgerd PRIVATE paxledger_options
  base_io base_log cluster_core replication_store replication_net txn_shell api_client api_server OpenSSL::Crypto audit_text backup_builder backup_stores)
target_include_directories(ledgerd PRIVATE ${PROJECT_BINARY_DIR}/gen)
# glibc's allocator took a quarter of a busy node's time. The sanitizers bring their own.
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_link_libraries(ledgerd PRIVATE jemalloc)
endif()

include(${CMAKE_CURRENT_SOURCE_DIR}/backup/backup.cmake)
# ledgerctl and ledger-bench.
include(${CMAKE_CURRENT_SOURCE_DIR}/tools.cmake OPTIONAL)
