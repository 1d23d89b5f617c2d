# Foreign headers that many files read are read once. Every file still names what it uses: presets tsan and fuzz, and ops/lint,
# read it without this.
file(CONFIGURE OUTPUT precompiled.cc CONTENT "")
function(paxledger_precompile name)
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/precompiled.cc)
  target_link_libraries(${name} PRIVATE paxledger_options Boost::headers OpenSSL::SSL GTest::gmock)
  # Without the time of its making in it, what ccache knows stays good.
  target_compile_options(${name} PRIVATE "SHELL:-Xclang -fno-pch-timestamp" ${ARGN})
  target_precompile_headers(${name} PRIVATE
    <algorithm> <array> <atomic> <chrono> <cstdint> <deque> <filesystem> <fstream> <functional> <map> <memory> <mutex> <optional>
    <set> <span> <string> <string_view> <thread> <unordered_map> <utility> <variant> <vector>
    <absl/container/flat_hash_map.h> <absl/functional/any_invocable.h> <absl/status/status.h> <absl/status/statusor.h>
    <absl/strings/str_cat.h> <absl/strings/str_format.h> <absl/strings/str_split.h>
    <boost/asio.hpp> <boost/asio/ssl.hpp> <boost/json.hpp> <gmock/gmock.h> <gtest/gtest.h>)
endfunction()
paxledger_precompile(precompiled_headers)
# Under the sanitizers it takes longer to optimize the text of a unit test than it saves. What they test is optimized.
paxledger_precompile(precompiled_headers_plain -O0)

function(paxledger_reuse_headers folder)
  get_property(subfolders DIRECTORY ${folder} PROPERTY SUBDIRECTORIES)
  foreach(subfolder ${subfolders})
    paxledger_reuse_headers(${subfolder})
  endforeach()
  get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    if(type STREQUAL "EXECUTABLE" AND target MATCHES "_test$" AND PAXLEDGER_LAYERS STREQUAL "unit")
      target_compile_options(${target} PRIVATE -O0)
      target_precompile_headers(${target} REUSE_FROM precompiled_headers_plain)
    elseif(type MATCHES "STATIC_LIBRARY|EXECUTABLE" AND NOT target MATCHES "_proto$|^precompiled_headers$|^paxledger_client$")
      target_precompile_headers(${target} REUSE_FROM precompiled_headers)
    endif()
  endforeach()
endfunction()
paxledger_reuse_headers(${PROJECT_SOURCE_DIR})
