# Each file of console/tests is a test: NAME.test.js needs Node alone, NAME.walk.js drives Chromium against a cluster.
function(paxledger_console_tests ending layer)
  if(NOT layer IN_LIST PAXLEDGER_LAYERS)
    return()
  endif()
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  file(GLOB files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/console/tests/*.${ending}.js)
  foreach(file ${files})
    get_filename_component(name ${file} NAME_WLE)
    add_test(NAME console.${name} COMMAND node --test ${file} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/console)
    set_tests_properties(console.${name} PROPERTIES LABELS ${layer} TIMEOUT 900
      ENVIRONMENT "PAXLEDGER_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PAXLEDGER_PYTHON=${Python3_EXECUTABLE}")
  endforeach()
endfunction()

paxledger_console_tests(test unit)
paxledger_console_tests(walk integration)
