# The client library: no Asio or Beast in its headers, both in the one unit client/client.cc.
add_library(api_client
  client/client.cc
  client/door_list.cc
  client/outcome.cc
  client/requests.cc)
target_link_libraries(api_client
  PUBLIC base_core ledger_core api_core
  PRIVATE txn_core Boost::headers Boost::url Boost::json OpenSSL::SSL Threads::Threads)

# What a row of a file is sent as, by ledgerctl and by whoever asks the server for a preview.
add_library(api_imports client/imported_transfers.cc)
target_link_libraries(api_imports PUBLIC api_client files_core)
