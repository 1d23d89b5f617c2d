cmake_minimum_required(VERSION 3.25)
project(paxledger VERSION 0.9.0 LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
option(PAXLEDGER_FUZZ "Build the fuzz targets" OFF)
option(PAXLEDGER_WERROR "Treat warnings as errors" OFF)

find_package(absl REQUIRED CONFIG)
find_package(OpenSSL REQUIRED)
find_package(Protobuf REQUIRED)
find_package(RocksDB REQUIRED CONFIG)
find_package(Threads REQUIRED)
find_package(Boost 1.81 REQUIRED COMPONENTS url json)
if(PROJECT_IS_TOP_LEVEL)
  find_package(GTest REQUIRED)
endif()

# Failed checks name their file: from the root of the checkout, so that no program holds a path of the machine that built it.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/= -fmacro-prefix-map=${PROJECT_BINARY_DIR}/=)

# One place for the flags of our own code; generated and foreign code does not link it.
add_library(paxledger_options INTERFACE)
target_include_directories(paxledger_options INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_options(paxledger_options INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wshadow -Wnon-virtual-dtor
  $<$<BOOL:${PAXLEDGER_WERROR}>:-Werror>)
target_compile_definitions(paxledger_options INTERFACE BOOST_ASIO_NO_DEPRECATED OPENSSL_SUPPRESS_DEPRECATED)

if(PROJECT_IS_TOP_LEVEL)
  enable_testing()
  include(GoogleTest)
endif()

# Which tests this build tree registers; the presets choose. Unit tests run under the sanitizers of `dev`; what starts
# processes, opens sockets or simulates for long runs the code of `release`.
set(PAXLEDGER_LAYERS "unit;integration" CACHE STRING "Layers of tests to register: unit, integration")
add_custom_target(paxledger_tests)

# paxledger_test(NAME [LAYER unit|integration] SOURCES ... LIBS ...): one test binary, found by ctest case by case. One of
# another layer can still be built by its name, but is not part of `paxledger_tests` and not registered.
function(paxledger_test name)
  cmake_parse_arguments(ARG "" "LAYER" "SOURCES;LIBS" ${ARGN})
  if(NOT ARG_LAYER)
    set(ARG_LAYER unit)
  endif()
  add_executable(${name} EXCLUDE_FROM_ALL ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE paxledger_options ${ARG_LIBS} GTest::gmock GTest::gtest_main)
  if(ARG_LAYER IN_LIST PAXLEDGER_LAYERS)
    add_dependencies(paxledger_tests ${name})
    gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST PROPERTIES LABELS ${ARG_LAYER} TIMEOUT 300)
  endif()
endfunction()

# paxledger_protobuf(NAME FILE...): a library of what protoc makes of the files, which are named from the root.
function(paxledger_protobuf name)
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/gen)
  foreach(file ${ARGN})
    string(REGEX REPLACE "proto$" "pb" made ${PROJECT_BINARY_DIR}/gen/${file})
    add_custom_command(
      OUTPUT ${made}.cc ${made}.h
      COMMAND protobuf::protoc --cpp_out ${PROJECT_BINARY_DIR}/gen -I ${PROJECT_SOURCE_DIR} -I ${Protobuf_INCLUDE_DIR} ${file}
      DEPENDS ${PROJECT_SOURCE_DIR}/${file} ${PROJECT_SOURCE_DIR}/base/service.proto
      WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
      VERBATIM)
    list(APPEND generated ${made}.cc ${made}.h)
  endforeach()
  add_library(${name} ${generated})
  target_link_libraries(${name} PUBLIC protobuf::libprotobuf)
  target_include_directories(${name} PUBLIC ${PROJECT_BINARY_DIR}/gen)
endfunction()

add_subdirectory(base)
add_subdirectory(files EXCLUDE_FROM_ALL)
add_subdirectory(ledger)
add_subdirectory(replication)
add_subdirectory(cluster)
add_subdirectory(txn)
add_subdirectory(audit EXCLUDE_FROM_ALL)
add_subdirectory(api EXCLUDE_FROM_ALL)
# Who builds a program against the client library needs no more than that.
if(PROJECT_IS_TOP_LEVEL)
  add_subdirectory(ops)
  add_subdirectory(tests)
endif()
include(ops/package/client_library.cmake)
if(PROJECT_IS_TOP_LEVEL)
  include(ops/package/install.cmake)
endif()

option(PAXLEDGER_PRECOMPILE "Read foreign headers once for all files" OFF)
if(PAXLEDGER_PRECOMPILE)
  include(precompiled.cmake)
endif()
