paxledger_library(ledger_core
  PLANTED
  account_pattern.cc calendar.cc chart.cc checks.cc encoding.cc formats/extras_encoding.cc fiscal_year.cc group_totals.cc outcome.cc paid_for.cc posting.cc
  formats/request_fields.cc rules.cc scaling.cc settings.cc formats/shard_names.cc share_rules.cc shares.cc spending.cc
  GROUP settlement.cc formats/settlement_encoding.cc formats/settlement_json.cc)
target_link_libraries(ledger_core PUBLIC base_core)

paxledger_library(ledger_payments
  GROUP PLANTED payments/order_terms.cc payments/stored_request.cc
  GROUP
    payments/follow_up_bodies.cc payments/moved_amounts.cc payments/order_expander.cc payments/order_flow.cc payments/order_state.cc
    payments/share_payers.cc payments/source_bodies.cc payments/standby_legs.cc
  GROUP PLANTED
    payments/holds/amount_split.cc payments/holds/hold_expander.cc payments/holds/set_shares.cc payments/holds/share_split.cc
    payments/holds/source_draws.cc
  GROUP payments/refunds/broken_guards.cc payments/refunds/capture_parts.cc payments/refunds/item_refund.cc payments/refunds/kept_legs.cc
  GROUP PLANTED payments/plan.cc payments/refunds/order_limit.cc payments/refunds/refund_expander.cc payments/refunds/refund_options.cc)
target_link_libraries(ledger_payments PUBLIC ledger_core absl::cord)
