# The C++ client. Its public header includes neither Asio nor Beast. ops/cmake/client_library.cmake packages it as `paxledger::client`.
paxledger_library(client_core answer_status.cc client.cc combined_calls.cc discovery.cc
  door_list.cc jobs.cc outcome.cc public_methods.cc requests.cc response_ids.cc)
target_include_directories(client_core INTERFACE ${PROJECT_SOURCE_DIR}/clients/cpp/include)
target_link_libraries(client_core PUBLIC base_json PRIVATE Boost::headers Boost::url Boost::json OpenSSL::SSL Threads::Threads)
