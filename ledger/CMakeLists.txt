paxledger_library(ledger_core
  PLANTED
  account_pattern.cc calendar.cc chart.cc checks.cc encoding.cc formats/extras_encoding.cc fiscal_year.cc group_totals.cc outcome.cc paid_for.cc posting.cc
  order_terms.cc formats/request_fields.cc rules.cc scaling.cc settings.cc share_rules.cc shares.cc formats/stored_shares.cc spending.cc
  GROUP settlement.cc formats/settlement_encoding.cc formats/settlement_json.cc)
target_link_libraries(ledger_core PUBLIC base_core)
