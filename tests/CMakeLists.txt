# Each test has one label that says its kind: lint, unit, integration, simulator, process, browser or fuzz. ops/test leaves out those
# labelled `full`, and builds the targets that `needs:TARGET` labels name.
include(GoogleTest)

# Each test also has one area, which `ops/test --area` selects. runner/folders.txt says which areas a change concerns.
set(test_areas access accounting api archive audit backup cli clients cluster consensus console growth levels lint manual model operations
  payments properties reconciliation simulator storage transactions upgrades warehouse)
string(JOIN "\n" area_lines ${test_areas} "")
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/test_areas.txt CONTENT "${area_lines}")

function(paxledger_check_area name area)
  if(NOT area IN_LIST test_areas)
    message(SEND_ERROR "the test ${name} needs an AREA, one of: ${test_areas}")
  endif()
endfunction()

# The tests in this list get the labels `ci` and `full`, however they are declared. ops/test --ci runs them with the others.
set(ci_list ${PROJECT_SOURCE_DIR}/.ci/tests.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ci_list})
file(STRINGS ${ci_list} ci_tests REGEX "^[^#]")

# Optimising the text of a test takes longer than it saves. The libraries under test are optimised.
paxledger_precompile(precompiled_test_headers OPTIONS -O0 LIBS GTest::gmock HEADERS ${common_headers} <gmock/gmock.h> <gtest/gtest.h>)

# Everything that the tests need.
add_custom_target(paxledger_tests)

# paxledger_test(NAME LABEL AREA area [OPTIMISED] SOURCES source... LIBS library...): a GoogleTest program, each case of which is a test.
function(paxledger_test name label)
  cmake_parse_arguments(ARG "OPTIMISED" "AREA" "SOURCES;LIBS" ${ARGN})
  paxledger_check_area(${name} "${ARG_AREA}")
  add_executable(${name} EXCLUDE_FROM_ALL)
  set_property(TARGET ${name} PROPERTY PAXLEDGER_IS_TEST ON)
  paxledger_sources(${name} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE ${ARG_LIBS} GTest::gmock GTest::gtest_main)
  if(ARG_OPTIMISED)
    paxledger_reuse_headers(${name} precompiled_headers)
  else()
    target_compile_options(${name} PRIVATE -O0)
    paxledger_reuse_headers(${name} precompiled_test_headers)
  endif()
  add_dependencies(paxledger_tests ${name})
  # A printed parameter has addresses, so the name would differ in every build and --resume would not find it.
  gtest_discover_tests(${name} NO_PRETTY_VALUES DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60 PROPERTIES LABELS ${label} TIMEOUT 300)
  get_target_property(sources ${name} PAXLEDGER_SOURCES)
  set_property(GLOBAL APPEND_STRING PROPERTY PAXLEDGER_TEST_PROGRAMS "${name};${label};${ARG_AREA};${sources}\n")
endfunction()

# paxledger_test_tool(NAME SOURCE LIBS library...): a program that only tests run.
function(paxledger_test_tool name source)
  cmake_parse_arguments(ARG "" "" "LIBS" ${ARGN})
  paxledger_program(${name} ${source})
  set_target_properties(${name} PROPERTIES EXCLUDE_FROM_ALL TRUE)
  target_link_libraries(${name} PRIVATE ${ARG_LIBS})
endfunction()

# paxledger_add_test(NAME LABEL AREA area [FULL] [ALONE] [CORES n] [TIMEOUT seconds] [LABELS label...] [NEEDS target...] COMMAND word...)
# ALONE: no other test runs beside it.
function(paxledger_add_test name label)
  cmake_parse_arguments(ARG "FULL;ALONE" "AREA;CORES;TIMEOUT" "LABELS;NEEDS;COMMAND" ${ARGN})
  paxledger_check_area(${name} "${ARG_AREA}")
  if(ARG_NEEDS)
    add_dependencies(paxledger_tests ${ARG_NEEDS})
  endif()
  list(TRANSFORM ARG_NEEDS PREPEND needs: OUTPUT_VARIABLE labels)
  list(APPEND labels ${label} area:${ARG_AREA} ${ARG_LABELS})
  if(name IN_LIST ci_tests)
    list(APPEND labels ci full)
    set_property(GLOBAL APPEND PROPERTY PAXLEDGER_CI_TESTS ${name})
  elseif(ARG_FULL)
    list(APPEND labels full)
  endif()
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 900)
  endif()
  if(NOT ARG_CORES)
    set(ARG_CORES 1)
  endif()
  add_test(NAME ${name} COMMAND ${ARG_COMMAND})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT ${ARG_TIMEOUT} PROCESSORS ${ARG_CORES} RUN_SERIAL ${ARG_ALONE}
    ENVIRONMENT "PAXLEDGER_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PAXLEDGER_PYTHON=${Python3_EXECUTABLE}")
endfunction()

# paxledger_process_test(FILE AREA area [ALONE] [FULL] [EXCEPT regex] [SANITIZED] [HEAVY regex] [NEEDS target...])
# Each method of a Python unittest file that starts our programs is a test.
# FULL: only ops/test --full runs them, EXCEPT those whose names match. SANITIZED: --full also runs them under sanitizers,
# unless runner/unsanitized.txt lists them.
# HEAVY: the matching tests run alone under ThreadSanitizer, where one of their requests needs the whole machine to meet its deadline.
# Files that do more at night (by_size in cluster.py) get the label `size`.
function(paxledger_process_test file)
  cmake_parse_arguments(ARG "ALONE;FULL;SANITIZED" "AREA;EXCEPT;HEAVY" "NEEDS" ${ARGN})
  cmake_path(GET file STEM module)
  cmake_path(ABSOLUTE_PATH file)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  file(STRINGS ${file} sizes REGEX "by_size\\(")
  if(sizes)
    list(APPEND labels size)
  endif()
  if(ARG_SANITIZED)
    list(APPEND labels sanitized)
  endif()
  file(STRINGS ${file} lines REGEX "^class [A-Za-z]+\\(|^    def test_")
  foreach(line ${lines})
    if(line MATCHES "^class ([A-Za-z]+)")
      set(class ${CMAKE_MATCH_1})
    elseif(line MATCHES "def (test_[a-z0-9_]+)")
      set(method ${class}.${CMAKE_MATCH_1})
      list(APPEND methods ${method})
      unset(flags)
      if(ARG_FULL AND NOT (ARG_EXCEPT AND method MATCHES "${ARG_EXCEPT}"))
        list(APPEND flags FULL)
      endif()
      if(ARG_ALONE OR (ARG_HEAVY AND method MATCHES "${ARG_HEAVY}" AND CMAKE_CXX_FLAGS MATCHES "-fsanitize=thread"))
        list(APPEND flags ALONE)
      endif()
      paxledger_add_test(${module}.${method} process AREA ${ARG_AREA} ${flags} LABELS ${labels} NEEDS ledgerd ledgerctl ledger-bench ${ARG_NEEDS}
        COMMAND ${Python3_EXECUTABLE} ${file} ${method})
      set_tests_properties(${module}.${method} PROPERTIES SKIP_REGULAR_EXPRESSION "OK \\(skipped=")
      set_property(TEST ${module}.${method} APPEND PROPERTY ENVIRONMENT PAXLEDGER_CHECK_ANSWERS=1)
      if(ARG_SANITIZED AND CMAKE_CXX_FLAGS MATCHES "-fcoverage-mapping") # for runner/sanitizer_coverage.py
        set_property(TEST ${module}.${method} APPEND PROPERTY ENVIRONMENT
          LLVM_PROFILE_FILE=${PROJECT_BINARY_DIR}/profiles/${module}.${method}/%m%c.profraw)
      endif()
      if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
        set_property(TEST ${module}.${method} APPEND PROPERTY ENVIRONMENT PAXLEDGER_SANITIZED=1)
      endif()
    endif()
  endforeach()
  # Each alternative must match a test, so that renaming one cannot silently change how it runs.
  string(REGEX MATCHALL "[^|]+" patterns "${ARG_EXCEPT}|${ARG_HEAVY}")
  foreach(pattern ${patterns})
    set(matching ${methods})
    list(FILTER matching INCLUDE REGEX "${pattern}")
    if(NOT matching)
      message(SEND_ERROR "no test of ${module} matches ${pattern}")
    endif()
  endforeach()
endfunction()

# Checks of the sources themselves.
set(python ${Python3_EXECUTABLE})
paxledger_add_test(Tidy lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/tidy.py)
paxledger_add_test(TidyItself lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/tidy_test.py)
paxledger_add_test(ManualText lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/manual_text_test.py)
paxledger_add_test(BenchmarkPage lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/benchmark_page_test.py)
paxledger_add_test(GeneratedSdks lint AREA lint COMMAND ${PROJECT_SOURCE_DIR}/clients/generator/generate --check)
paxledger_add_test(ReferencePages lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/reference_pages_test.py)
paxledger_add_test(Format lint AREA lint COMMAND ${PROJECT_SOURCE_DIR}/ops/format --check)
# It needs the generated headers, and takes minutes where many files are new.
paxledger_add_test(Lint lint AREA lint CORES 2 TIMEOUT 3000 NEEDS ledgerd sim_build_facts COMMAND ${PROJECT_SOURCE_DIR}/ops/lint --build
  ${PROJECT_BINARY_DIR})
paxledger_add_test(LintSample lint AREA lint FULL CORES 2 NEEDS ledgerd sim_build_facts COMMAND ${PROJECT_SOURCE_DIR}/ops/lint --sample 6 --build
  ${PROJECT_BINARY_DIR})
paxledger_add_test(Workflows lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/ci_test.py Workflows)
set_tests_properties(Workflows PROPERTIES SKIP_REGULAR_EXPRESSION "OK \\(skipped=")
paxledger_add_test(MissingPrograms lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/ci_test.py MissingPrograms)
paxledger_add_test(LintItself lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
paxledger_add_test(Version lint AREA lint COMMAND ${python} ${PROJECT_SOURCE_DIR}/ops/version --check)
paxledger_add_test(UnityFiles unit AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/unit/ops/unity_test.py)
paxledger_add_test(TestRunner unit AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/runner/runner_test.py ${PROJECT_BINARY_DIR})
paxledger_add_test(OpenApi lint AREA lint COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/openapi_check.py)
paxledger_add_test(Contract unit AREA api COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/contract_test.py)
file(GLOB scripts CONFIGURE_DEPENDS LIST_DIRECTORIES false ${PROJECT_SOURCE_DIR}/ops/* ${PROJECT_SOURCE_DIR}/.ci/run)
foreach(script ${scripts})
  file(READ ${script} interpreter LIMIT 30)
  if(interpreter MATCHES "^#!.*bash")
    list(APPEND shell_scripts ${script})
  endif()
endforeach()
paxledger_add_test(ShellScripts lint AREA lint COMMAND shellcheck --external-sources --source-path=${PROJECT_SOURCE_DIR}/ops ${shell_scripts})

foreach(folder files sim model properties fuzz)
  add_subdirectory(${folder})
endforeach()
# The linker keeps the first copy of an inline function. With a test's objects last, the libraries keep their optimised copies, which halves the
# time of the unit tests. Only mold accepts this order.
if(CMAKE_EXE_LINKER_FLAGS MATCHES "-fuse-ld=mold")
  string(REPLACE "<OBJECTS>" "" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
  string(APPEND CMAKE_CXX_LINK_EXECUTABLE " <OBJECTS>")
endif()
add_subdirectory(unit)
add_subdirectory(integration)
add_subdirectory(${PROJECT_SOURCE_DIR}/console/tests console)

# A stale name fails a test. An error here would also stop ops/up.
get_property(declared GLOBAL PROPERTY PAXLEDGER_CI_TESTS)
set(stale ${ci_tests})
list(REMOVE_ITEM stale ${declared})
list(TRANSFORM stale PREPEND "\n.ci/tests.txt names a test that does not exist: ")
paxledger_add_test(CiList lint AREA lint COMMAND ${CMAKE_COMMAND} -E echo ${stale})
set_tests_properties(CiList PROPERTIES FAIL_REGULAR_EXPRESSION "does not exist")

# Lets ops/test find a case's program before it is built.
get_property(programs GLOBAL PROPERTY PAXLEDGER_TEST_PROGRAMS)
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/test_programs.txt CONTENT "${programs}")
