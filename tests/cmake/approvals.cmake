# Four eyes and the access journal. The functions of the last two lines are defined by later parts.
paxledger_test(approvals_test SOURCES unit/approvals_test.cc unit/nodes_behind_doors.cc LIBS txn_shell_cluster api_handlers)
cmake_language(DEFER CALL paxledger_process_test integration/approvals_test.py)
cmake_language(DEFER CALL paxledger_fuzz fuzz/approval_fuzz.cc api_core)
