paxledger_library(ledger_core
  PLANTED
  account_pattern.cc calendar.cc chart.cc checks.cc encoding.cc extras_encoding.cc group_totals.cc outcome.cc posting.cc
  order_terms.cc request_fields.cc rules.cc scaling.cc settings.cc shares.cc spending.cc)
target_link_libraries(ledger_core PUBLIC base_core)
