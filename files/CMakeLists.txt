paxledger_library(files_core
  cells/amount.cc cells/currency.cc cells/day.cc cells/mapping.cc cells/number.cc cells/template.cc cells/text.cc cells/words.cc
  formats/bai2.cc formats/camt.cc formats/delimited.cc formats/encoding.cc formats/formats.cc formats/mt940.cc formats/ofx.cc
  formats/spool.cc formats/table.cc formats/workbook.cc formats/xml.cc formats/zip.cc payments/payment.cc payments/payment_list.cc
  payments/posting.cc rows/balances.cc rows/file.cc rows/header.cc rows/reader.cc rows/rejects.cc rows/roles.cc rows/row.cc rows/survey.cc)
target_link_libraries(files_core PUBLIC base_core absl::function_ref PRIVATE absl::str_format expat icuuc zip)
# Each fuzz target shows on a planted bug that it can find one.
if(PAXLEDGER_FUZZ)
  target_compile_definitions(files_core PUBLIC PAXLEDGER_PLANTED_BUGS)
endif()
