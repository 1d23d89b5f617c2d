configure_file(version.h.in ${PROJECT_BINARY_DIR}/gen/ops/version.h @ONLY)

# The commit is in a source file of its own, so that a new one only relinks the programs.
set(version_source ${PROJECT_BINARY_DIR}/gen/ops/version.cc)
add_custom_target(version_now
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DOUTPUT=${version_source} -P ${CMAKE_CURRENT_SOURCE_DIR}/cmake/commit.cmake
  BYPRODUCTS ${version_source})
add_library(version STATIC EXCLUDE_FROM_ALL ${version_source})
add_dependencies(version version_now)

add_subdirectory(ledgerd)
add_subdirectory(ledgerctl)
add_subdirectory(bench)
