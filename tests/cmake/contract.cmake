# Answers as clients of any data centre get them, and the contract that they are held against.
if("unit" IN_LIST PAXLEDGER_LAYERS)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME Contract COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/contract_test.py)
  set_tests_properties(Contract PROPERTIES LABELS unit TIMEOUT 60)
endif()
paxledger_test(neighbours_test
  SOURCES unit/neighbours_test.cc
  LIBS txn_shell_cluster api_handlers)
cmake_language(DEFER CALL paxledger_process_test integration/jobs_anywhere_test.py)  # which a later part defines
cmake_language(DEFER CALL paxledger_process_test integration/answers_test.py)
cmake_language(DEFER CALL paxledger_process_test integration/contract_routes_test.py)
cmake_language(DEFER CALL paxledger_process_test integration/huge_sums_test.py)
