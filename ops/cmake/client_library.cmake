# `paxledger::client`, for programs outside: the client and base/ in one archive, so that they need no other library of ours.
add_library(paxledger_client STATIC $<TARGET_OBJECTS:client_core> $<TARGET_OBJECTS:base_core> $<TARGET_OBJECTS:base_json>)
set_target_properties(paxledger_client PROPERTIES OUTPUT_NAME paxledger EXPORT_NAME client LINKER_LANGUAGE CXX)
# Other compilers cannot link LLVM bitcode.
set_target_properties(client_core base_core base_json PROPERTIES INTERPROCEDURAL_OPTIMIZATION OFF)
# What debuggers read names the folder of the build.
add_custom_command(TARGET paxledger_client POST_BUILD COMMAND ${CMAKE_STRIP} --strip-debug $<TARGET_FILE:paxledger_client> VERBATIM)
target_compile_features(paxledger_client INTERFACE cxx_std_20)
target_include_directories(paxledger_client INTERFACE
  $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/clients/cpp/include> $<INSTALL_INTERFACE:include/paxledger>)
target_link_libraries(paxledger_client INTERFACE
  absl::any_invocable absl::flat_hash_map absl::span absl::status absl::statusor absl::str_format absl::strings absl::time
  Boost::headers Boost::json Boost::url OpenSSL::SSL OpenSSL::Crypto Threads::Threads xxhash)
add_library(paxledger::client ALIAS paxledger_client)
