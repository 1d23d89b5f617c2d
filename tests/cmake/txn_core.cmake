paxledger_test(txn_core_test
  SOURCES unit/ledger_test.cc unit/txn_core_test.cc unit/id_filter_test.cc unit/txn_core_checkpoint_test.cc
          unit/txn_core_random_test.cc unit/ledger_model_test.cc unit/follow_up_core_test.cc unit/refusal_order_test.cc
          unit/statement_test.cc unit/store_models_test.cc unit/calendar_test.cc unit/corrections_core_test.cc
  LIBS txn_core audit_core)
