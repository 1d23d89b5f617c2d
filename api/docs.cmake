# The reference pages that /docs answers, made from the contract.
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/reference_page.cc
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/reference_page.py
          ${CMAKE_CURRENT_SOURCE_DIR}/openapi.yaml ${CMAKE_CURRENT_BINARY_DIR}/reference_page.cc
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/reference_page.py ${CMAKE_CURRENT_SOURCE_DIR}/reference_page.css
          ${CMAKE_CURRENT_SOURCE_DIR}/openapi.yaml)
target_sources(api_handlers PRIVATE handlers/docs.cc ${CMAKE_CURRENT_BINARY_DIR}/reference_page.cc)
