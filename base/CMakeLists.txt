add_library(base_core
  bytes.cc
  check.cc
  column_template.cc
  csv.cc
  decimal.cc
  digest.cc
  host_port.cc
  durable_file.cc
  json_document.cc
  json_string.cc
  mark.cc
  merkle.cc
  memory_limit.cc
  metric_catalog.cc
  metrics.cc
  node_name.cc
  sha256_stream.cc
  timer_wheel.cc
  turn_meter.cc
  utf8.cc
  wide_amount.cc)
target_link_libraries(base_core PUBLIC paxledger_options
  absl::status absl::statusor absl::strings absl::time absl::any_invocable absl::flat_hash_map absl::span
  OpenSSL::Crypto xxhash)

# The log of a node's shell. Apart from base_core, so that pure code cannot link it by accident.
add_library(base_log log.cc)
target_link_libraries(base_log PUBLIC base_core)
include(${CMAKE_CURRENT_SOURCE_DIR}/base_io.cmake)

# What holds for the methods of internal services.
paxledger_protobuf(service_proto base/service.proto)
add_library(base_service service_policy.cc)
target_link_libraries(base_service PUBLIC base_core PRIVATE service_proto)
