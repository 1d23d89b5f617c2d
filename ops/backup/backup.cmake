# Backups: the format, what writes it and where it is kept. The writer is ledgerctl.
set(backup_pb ${PROJECT_BINARY_DIR}/gen/ops/backup/archive.pb)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/gen)
add_custom_command(
  OUTPUT ${backup_pb}.cc ${backup_pb}.h
  COMMAND protobuf::protoc --cpp_out ${PROJECT_BINARY_DIR}/gen -I ${PROJECT_SOURCE_DIR} ops/backup/archive.proto
  DEPENDS backup/archive.proto
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  VERBATIM)
add_library(backup_proto ${backup_pb}.cc ${backup_pb}.h)
target_link_libraries(backup_proto PUBLIC protobuf::libprotobuf)
target_include_directories(backup_proto PUBLIC ${PROJECT_BINARY_DIR}/gen)

find_library(ZSTD_LIBRARY zstd REQUIRED)
add_library(backup_core
  backup/age.cc
  backup/archive.cc
  backup/archive_writer.cc
  backup/bech32.cc
  backup/copier.cc
  backup/cut.cc
  backup/folder_store.cc
  backup/join_slices.cc
  backup/journal_copy.cc
  backup/journal_feed.cc
  backup/slice.cc)
target_link_libraries(backup_core PUBLIC audit_core cluster_core PRIVATE audit_text backup_proto ${ZSTD_LIBRARY})

find_package(CURL REQUIRED)
add_library(backup_stores backup/open_store.cc backup/s3_store.cc)
target_link_libraries(backup_stores PUBLIC backup_core PRIVATE Boost::url CURL::libcurl)

# Books that are made anew from their journal.
add_library(backup_builder backup/book_builder.cc backup/built_books.cc backup/ledger_export.cc backup/salvage.cc)
target_link_libraries(backup_builder PUBLIC audit_exports audit_text backup_core base_io replication_store replication_driver txn_core)
