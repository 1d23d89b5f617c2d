configure_file(version.h.in ${PROJECT_BINARY_DIR}/gen/ops/version.h @ONLY)

add_subdirectory(backup)
add_subdirectory(ledgerd)
add_subdirectory(ledgerctl)
add_subdirectory(bench)
