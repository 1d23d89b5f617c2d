# Wrong wall clocks on real processes. The shim lies beside the programs, where the tests look for it.
if("integration" IN_LIST PAXLEDGER_LAYERS)
  add_library(paxledger_clock_shim MODULE integration/clock_shim.c)
  set_target_properties(paxledger_clock_shim PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  target_compile_options(paxledger_clock_shim PRIVATE -Wall -Wextra)
  add_dependencies(paxledger_tests paxledger_clock_shim)
  paxledger_process_test(integration/clocks_test.py)
endif()
