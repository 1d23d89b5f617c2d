add_library(any_file EXCLUDE_FROM_ALL files/any_file.cc)
target_link_libraries(any_file PUBLIC files_core icuuc zip)
paxledger_test(files_test
  SOURCES unit/file_reader_test.cc unit/file_properties_test.cc unit/matching_test.cc
  LIBS any_file audit_reconcile)
target_compile_definitions(files_test PRIVATE PAXLEDGER_SAMPLES="${CMAKE_CURRENT_SOURCE_DIR}/files/samples/")
paxledger_process_test(integration/files_test.py)
paxledger_process_test(integration/import_preview_test.py)

paxledger_fuzz(fuzz/file_table_fuzz.cc any_file)
paxledger_fuzz(fuzz/file_camt_fuzz.cc any_file)
paxledger_fuzz(fuzz/file_mt940_fuzz.cc any_file)
paxledger_fuzz(fuzz/file_ofx_fuzz.cc any_file)
paxledger_fuzz(fuzz/file_bai2_fuzz.cc any_file)
paxledger_fuzz(fuzz/file_sheet_fuzz.cc any_file)
paxledger_fuzz(fuzz/file_cell_fuzz.cc any_file)
paxledger_fuzz(fuzz/worksheet_fuzz.cc audit_reconcile)
