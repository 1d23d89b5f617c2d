paxledger_library(ledger_core
  PLANTED
  calendar.cc checks.cc encoding.cc extras_encoding.cc outcome.cc posting.cc request_fields.cc rules.cc scaling.cc settings.cc spending.cc)
target_link_libraries(ledger_core PUBLIC base_core)
