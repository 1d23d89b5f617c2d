paxledger_library(base_core
  bytes.cc check.cc text/column_template.cc text/csv.cc text/decimal.cc digest.cc durable_file.cc host_port.cc json/json_document.cc
  json/json_string.cc json/quote_numbers.cc mark.cc memory_limit.cc merkle.cc metrics/metric_catalog.cc metrics/metrics.cc node_name.cc sha256_stream.cc
  async/timer_wheel.cc metrics/turn_meter.cc text/utf8.cc wide_amount.cc json/canonical_json.cc text/fields.cc time_zones.cc
  text/arguments.cc json/transfer_json.cc bulk/byte_arena.cc bulk/byte_buffer.cc bulk/byte_cursor.cc bulk/hashed_key.cc
  bulk/key_order.cc bulk/sha256_batch.cc status/cause.cc text/moment.cc
  text/text_file.cc text/url_encode.cc capacity/fair_shares.cc)
target_link_libraries(base_core PUBLIC paxledger_options
  absl::cord absl::status absl::statusor absl::strings absl::time absl::any_invocable absl::flat_hash_map absl::span OpenSSL::Crypto xxhash)

# Whole JSON documents as Boost.JSON values, for clients and tools.
paxledger_library(base_json json/exact_json.cc json/json_objects.cc)
target_link_libraries(base_json PUBLIC base_core Boost::json PRIVATE absl::str_format)

# The node's log. Separate from base_core, so that pure code cannot link it by accident.
paxledger_library(base_log log.cc)
target_link_libraries(base_log PUBLIC base_core)

# The real Executor and Clock, which need Asio.
paxledger_library(base_io async/asio_executor.cc async/loop_waker.cc)
target_link_libraries(base_io PUBLIC base_core absl::btree Boost::headers)

# Policies for the methods of internal services.
paxledger_protobuf(service_proto base/service.proto)
paxledger_library(base_service service_policy.cc)
target_link_libraries(base_service PUBLIC base_core PRIVATE service_proto)
