paxledger_test(audit_fold_test
  SOURCES unit/audit_corrections_test.cc unit/audit_fold_test.cc unit/auditor_test.cc
  LIBS audit_core audit_scratch txn_core)
