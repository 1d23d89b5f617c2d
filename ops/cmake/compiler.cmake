# The compiler is GCC 16. Clang 22 builds the presets that need LLVM's tools, with the standard library of that GCC (ADR 0083).
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 16)
  set(gcc ${CMAKE_CXX_COMPILER})
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 22)
  find_program(gcc g++ REQUIRED NO_CACHE)
else()
  message(FATAL_ERROR "PaxLedger needs GCC 16, but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}")
endif()

# paxledger_gcc_file(VARIABLE NAME): the real path of a file that belongs to GCC.
function(paxledger_gcc_file variable name)
  execute_process(COMMAND ${gcc} -print-file-name=${name} OUTPUT_VARIABLE path OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH ${path} path)
  set(${variable} ${path} PARENT_SCOPE)
endfunction()

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  paxledger_gcc_file(libgcc libgcc.a)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  add_compile_options(--gcc-install-dir=${gcc_folder})
  add_link_options(--gcc-install-dir=${gcc_folder})
endif()

# Debian's own libstdc++ is older than GCC's, so the programs must know where that one is.
paxledger_gcc_file(PAXLEDGER_LIBSTDCXX libstdc++.so)
cmake_path(GET PAXLEDGER_LIBSTDCXX PARENT_PATH runtime_folder)
list(APPEND CMAKE_BUILD_RPATH ${runtime_folder})

# -O2 implies these flags, and GCC rejects a precompiled header that was made with other values of them.
if(PAXLEDGER_COLD_OPTIONS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  list(APPEND PAXLEDGER_COLD_OPTIONS -munroll-only-small-loops -mvzeroupper)
endif()

# A libstdc++ that was built for an old glibc, as conda-forge's is, times the waits of condition variables by the wall clock. Setting that
# clock back would then stall every thread that waits for its next round.
add_compile_definitions(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1)

# Debian's Abseil includes <ciso646>, which has a #warning.
add_compile_options(-Wno-cpp)
# It also uses <cstdint> without including it. The precompiled header has it.
if(NOT PAXLEDGER_PRECOMPILE)
  add_compile_options("$<$<COMPILE_LANGUAGE:CXX>:SHELL:-include cstdint>")
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(PAXLEDGER_COMPILER_WARNINGS -Wshadow -Wsign-conversion)
else()
  # GCC's forms of those two also report `flag ? 1 : 0` and the parameters of constructors, so ops/lint has Clang check them.
  # GCC takes the sources of a unity file for headers, and its optimiser reports paths in the libraries that cannot be taken.
  set(PAXLEDGER_COMPILER_WARNINGS
    -Wshadow=local -Wno-subobject-linkage -Wno-array-bounds -Wno-maybe-uninitialized -Wno-stringop-overflow -Wno-stringop-overread
    -Wno-mismatched-new-delete)
  # GoogleTest's macros end in `else`, and declare a parameter `info`.
  list(APPEND PAXLEDGER_COMPILER_WARNINGS -Wno-dangling-else $<$<BOOL:$<TARGET_PROPERTY:PAXLEDGER_IS_TEST>>:-Wno-shadow=local>)
endif()
