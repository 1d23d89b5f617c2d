# The interface, and a store in a folder.
paxledger_library(object_store_core COLD folder_store.cc object_store.cc)
target_link_libraries(object_store_core PUBLIC base_core)

# S3, and `OpenStore`.
paxledger_library(object_store_io COLD
  aws_config.cc aws_credentials.cc aws_responses.cc aws_signature.cc credential_process.cc curl_client.cc open_store.cc s3_store.cc)
target_link_libraries(object_store_io PUBLIC object_store_core PRIVATE absl::str_format Boost::json Boost::url CURL::libcurl)
