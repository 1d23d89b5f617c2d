# The console that / answers, built by Vite and embedded. The script says itself what it depends on, so a new page needs no new configuration.
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/console_files.cc
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/console_to_cc.py ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/console_to_cc.py
  DEPFILE ${CMAKE_CURRENT_BINARY_DIR}/console_files.d
  COMMENT "Building the console"
  VERBATIM)
target_sources(api_handlers PRIVATE handlers/console.cc ${CMAKE_CURRENT_BINARY_DIR}/console_files.cc)
