# The provider profiles are compiled in, so that the programs need no data folder.
file(GLOB profile_files CONFIGURE_DEPENDS profiles/data/*.profile)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${profile_files})
foreach(profile_file IN LISTS profile_files)
  cmake_path(GET profile_file STEM profile_name)
  file(READ ${profile_file} profile_text)
  string(APPEND profile_entries "{\"${profile_name}\", R\"profile(${profile_text})profile\"},\n")
endforeach()
configure_file(profiles/built_in_profiles.cc.in built_in_profiles.cc @ONLY)
add_library(files_built_in_profiles OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/built_in_profiles.cc)
target_link_libraries(files_built_in_profiles PRIVATE base_core)

paxledger_library(files_core
  cells/amount.cc cells/column_hints.cc cells/currency.cc cells/day.cc cells/mapping.cc cells/number.cc cells/patterns.cc
  cells/template.cc cells/text.cc cells/words.cc cells/zone.cc
  claims/bank_account.cc claims/checks.cc claims/claims.cc
  formats/bai2.cc formats/camt.cc formats/delimited.cc formats/encoding.cc formats/formats.cc formats/mt940.cc formats/ofx.cc
  formats/spool.cc formats/table.cc formats/workbook.cc formats/xml.cc formats/zip.cc payments/payment.cc payments/payment_list.cc
  payments/imported_transfers.cc payments/posting.cc profiles/profile.cc rows/apply_profile.cc
  rows/checks/census.cc rows/checks/qualifier_columns.cc rows/checks/skipped_rows.cc rows/checks/summary_rows.cc rows/checks/unbooked_rows.cc
  rows/checks/unused_columns.cc rows/file_claims.cc rows/own_account.cc payments/import_claims.cc payments/lacking_rows.cc
  rows/balances.cc rows/file.cc rows/footer.cc rows/header.cc rows/reader.cc rows/rejects.cc rows/roles.cc rows/row.cc
  rows/row_amounts.cc rows/row_selection.cc rows/survey.cc)
target_sources(files_core PRIVATE $<TARGET_OBJECTS:files_built_in_profiles>)
target_link_libraries(files_core PUBLIC base_core absl::function_ref PRIVATE absl::str_format expat icuuc zip)
# Each fuzz target shows on a planted bug that it can find one.
if(PAXLEDGER_FUZZ)
  target_compile_definitions(files_core PUBLIC PAXLEDGER_PLANTED_BUGS)
endif()
