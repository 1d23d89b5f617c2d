# The examples of all clients, through the same cases.
if("integration" IN_LIST PAXLEDGER_LAYERS)
  add_dependencies(paxledger_tests client_example)
endif()
add_executable(client_example EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/clients/cpp/pay.cc)
target_link_libraries(client_example PRIVATE paxledger_options api_client Boost::json absl::str_format)
cmake_language(DEFER CALL paxledger_process_test integration/clients_test.py)  # which a later part defines
