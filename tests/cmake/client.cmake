paxledger_test(client_trouble_test LAYER integration
  SOURCES integration/client_outcome_test.cc integration/client_trouble_test.cc integration/ledgerctl_text_test.cc
  LIBS api_client OpenSSL::SSL OpenSSL::Crypto)
if(TARGET client_trouble_test)
  target_compile_definitions(client_trouble_test PRIVATE PAXLEDGER_LEDGERCTL="$<TARGET_FILE:ledgerctl>")
  add_dependencies(client_trouble_test ledgerctl)
endif()

paxledger_test(written_text_test
  SOURCES unit/written_text_test.cc
  LIBS tools_core audit_documents audit_exports)
paxledger_test(reconciliation_csv_test
  SOURCES unit/reconciliation_csv_test.cc
  LIBS api_handlers)

if("unit" IN_LIST PAXLEDGER_LAYERS)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME ToolsOutput COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/unit/tools_output_test.py)
  set_tests_properties(ToolsOutput PROPERTIES LABELS unit TIMEOUT 60)
endif()
