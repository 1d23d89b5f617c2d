# The functions with which each folder's CMakeLists.txt declares its libraries and programs.

# CMake would also pass the header's text with -include. Clang does not need it, and ccache would hash its absolute path.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
endif()

# paxledger_precompile(NAME [OPTIONS flag...] [LIBS library...] HEADERS header...): third-party headers, parsed once for many targets.
# Every source still includes what it uses: ops/lint compiles without these.
function(paxledger_precompile name)
  cmake_parse_arguments(ARG "" "" "OPTIONS;LIBS;HEADERS" ${ARGN})
  if(NOT PAXLEDGER_PRECOMPILE)
    return()
  endif()
  file(CONFIGURE OUTPUT ${name}.cc CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${name}.cc)
  target_link_libraries(${name} PRIVATE paxledger_options ${ARG_LIBS})
  target_compile_options(${name} PRIVATE "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>" ${ARG_OPTIONS})
  target_precompile_headers(${name} PRIVATE ${ARG_HEADERS})
  # A precompiled header holds the path of its build tree. So it is never cached itself, and ccache hashes this file in its place. The
  # headers in it are still hashed, as dependencies of each object.
  set_target_properties(${name} PROPERTIES CXX_COMPILER_LAUNCHER "")
  file(CONFIGURE OUTPUT CMakeFiles/${name}.dir/cmake_pch.hxx${CMAKE_PCH_EXTENSION}.sum CONTENT "${ARG_OPTIONS} ${ARG_HEADERS}\n")
endfunction()

# paxledger_sources(TARGET [PLANTED|COLD] source... [GROUP [PLANTED|COLD] source...]...)
# With PAXLEDGER_UNITY, each group is one translation unit (unity.py). Groups of a few thousand lines keep all cores busy. If the compiler
# finds a name twice in a group, move one of the two sources to another.
# PLANTED: the group has planted bugs (base/planted.h), so ledger-sim-bugs compiles it a second time.
# COLD: little run time is spent in the group, so it is compiled with PAXLEDGER_COLD_OPTIONS. Not with PLANTED: both copies of
# such a group must define the same inline functions, or the linker takes both.
function(paxledger_sources target)
  set(number 0)
  foreach(word ${ARGN} GROUP)
    if(word STREQUAL "PLANTED")
      set(planted TRUE)
    elseif(word STREQUAL "COLD")
      set(cold TRUE)
    elseif(NOT word STREQUAL "GROUP")
      cmake_path(ABSOLUTE_PATH word NORMALIZE)
      list(APPEND group ${word})
      cmake_path(RELATIVE_PATH word BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
      list(APPEND from_root ${word})
    elseif(group)
      set_property(TARGET ${target} APPEND PROPERTY PAXLEDGER_SOURCES ${group})
      list(LENGTH group count)
      if(PAXLEDGER_UNITY AND count GREATER 1)
        math(EXPR number "${number} + 1")
        set(unit ${PROJECT_BINARY_DIR}/unity/${target}_${number}.cc)
        add_custom_command(
          OUTPUT ${unit}
          COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/ops/cmake/unity.py ${PROJECT_SOURCE_DIR} ${unit} ${from_root}
          DEPENDS ${PROJECT_SOURCE_DIR}/ops/cmake/unity.py ${group}
          VERBATIM)
        set_property(GLOBAL APPEND_STRING PROPERTY PAXLEDGER_UNITY_FILES "${unit};${group}\n")
        set(group ${unit})
        list(APPEND units ${unit})
      endif()
      target_sources(${target} PRIVATE ${group})
      if(planted)
        set_property(GLOBAL APPEND PROPERTY PAXLEDGER_PLANTED_UNITS ${group})
      endif()
      if(cold)
        set_property(SOURCE ${group} PROPERTY COMPILE_OPTIONS ${PAXLEDGER_COLD_OPTIONS})
      endif()
      unset(cold)
      unset(from_root)
      unset(group)
      unset(planted)
    endif()
  endforeach()
  if(units)
    # Without a target of their own, the units would be written only after the libraries of `target` are built.
    add_custom_target(${target}_unity DEPENDS ${units})
  endif()
  target_link_libraries(${target} PRIVATE paxledger_options)
endfunction()

function(paxledger_reuse_headers target precompiled)
  if(PAXLEDGER_PRECOMPILE)
    target_precompile_headers(${target} REUSE_FROM ${precompiled})
  endif()
endfunction()

# paxledger_library(NAME source...) and paxledger_program(NAME source...): the sources are as for paxledger_sources.
function(paxledger_library name)
  add_library(${name} STATIC EXCLUDE_FROM_ALL)
  paxledger_sources(${name} ${ARGN})
  paxledger_reuse_headers(${name} precompiled_headers)
endfunction()

function(paxledger_program name)
  add_executable(${name})
  paxledger_sources(${name} ${ARGN})
  paxledger_reuse_headers(${name} precompiled_headers)
endfunction()

# glibc's allocator took a quarter of a busy node's time. The sanitizers bring their own.
function(paxledger_use_jemalloc target)
  if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
    target_link_libraries(${target} PRIVATE jemalloc)
  endif()
endfunction()

# paxledger_protobuf(NAME [HOT] FILE...): a library of what protoc makes of the files, which are named from the root.
# It is compiled like a COLD group, unless it is marked HOT.
function(paxledger_protobuf name)
  cmake_parse_arguments(PARSE_ARGV 1 arg HOT "" "")
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/gen)
  foreach(file ${arg_UNPARSED_ARGUMENTS})
    string(REGEX REPLACE "proto$" "pb" made ${PROJECT_BINARY_DIR}/gen/${file})
    add_custom_command(
      OUTPUT ${made}.cc ${made}.h
      COMMAND protobuf::protoc --cpp_out ${PROJECT_BINARY_DIR}/gen -I ${PROJECT_SOURCE_DIR} -I ${Protobuf_INCLUDE_DIR} ${file}
      DEPENDS ${PROJECT_SOURCE_DIR}/${file} ${PROJECT_SOURCE_DIR}/base/service.proto
      WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
      VERBATIM)
    list(APPEND generated ${made}.cc ${made}.h)
  endforeach()
  add_library(${name} STATIC EXCLUDE_FROM_ALL ${generated})
  if(NOT arg_HOT)
    set_property(SOURCE ${generated} PROPERTY COMPILE_OPTIONS ${PAXLEDGER_COLD_OPTIONS})
  endif()
  target_link_libraries(${name} PUBLIC protobuf::libprotobuf)
  target_include_directories(${name} PUBLIC ${PROJECT_BINARY_DIR}/gen)
endfunction()
