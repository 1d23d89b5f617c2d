cmake_minimum_required(VERSION 4.4)
project(paxledger VERSION 0.11.0 LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
option(PAXLEDGER_FUZZ "Build the fuzz targets" OFF)
option(PAXLEDGER_WERROR "Treat warnings as errors" OFF)
option(PAXLEDGER_PRECOMPILE "Parse third-party headers once for all sources" OFF)
option(PAXLEDGER_UNITY "Compile groups of sources as one translation unit: faster from scratch, slower after an edit" OFF)
set(PAXLEDGER_COLD_OPTIONS "" CACHE STRING "Compiler options that trade speed for compile time, for the groups of sources marked COLD")
include(ops/cmake/compiler.cmake)

find_package(absl REQUIRED CONFIG)
find_package(OpenSSL 3.0 REQUIRED)
find_package(Protobuf 3.21 REQUIRED)
find_package(Threads REQUIRED)
find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS url json)
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

# Failed checks name their file: from the root of the checkout, so that no program holds a path of the machine that built it.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/= -fmacro-prefix-map=${PROJECT_BINARY_DIR}/=)

# One place for the flags of our own code; generated and foreign code does not link it.
add_library(paxledger_options INTERFACE)
target_include_directories(paxledger_options INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_options(paxledger_options INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wnon-virtual-dtor ${PAXLEDGER_COMPILER_WARNINGS} $<$<BOOL:${PAXLEDGER_WERROR}>:-Werror>)
target_compile_definitions(paxledger_options INTERFACE BOOST_ASIO_NO_DEPRECATED OPENSSL_SUPPRESS_DEPRECATED)

include(ops/cmake/targets.cmake)
set(common_headers
  <algorithm> <array> <atomic> <chrono> <coroutine> <cstdint> <deque> <filesystem> <fstream> <functional> <map> <memory> <mutex> <optional>
  <set> <span> <string> <string_view> <thread> <unordered_map> <utility> <variant> <vector>
  <absl/container/btree_map.h> <absl/container/flat_hash_map.h> <absl/container/flat_hash_set.h> <absl/functional/any_invocable.h>
  <absl/status/status.h> <absl/status/statusor.h> <absl/strings/str_cat.h> <absl/strings/str_format.h> <absl/strings/str_join.h>
  <absl/strings/str_split.h> <absl/time/time.h>)
paxledger_precompile(precompiled_headers HEADERS ${common_headers})

add_subdirectory(base)
add_subdirectory(clients/cpp/src)
include(ops/cmake/client_library.cmake)

# A project that includes this one for the client library needs no more than that.
if(PROJECT_IS_TOP_LEVEL)
  find_package(RocksDB REQUIRED CONFIG)
  find_package(CURL REQUIRED)
  find_package(PostgreSQL REQUIRED)
  find_package(ZLIB REQUIRED)
  foreach(folder files object_store ledger replication cluster txn audit services api backup warehouse ops ops/package)
    add_subdirectory(${folder})
  endforeach()
  # ops/up does not install GoogleTest.
  find_package(GTest 1.12 QUIET CONFIG)
  if(TARGET GTest::gmock)
    enable_testing()
    add_subdirectory(tests)
  else()
    message(STATUS "GoogleTest is not installed, so there are no tests: ops/install-packages test")
  endif()
endif()

# The sources of each unity file, for ops/lint.
get_property(unity_files GLOBAL PROPERTY PAXLEDGER_UNITY_FILES)
file(CONFIGURE OUTPUT unity.txt CONTENT "${unity_files}")
