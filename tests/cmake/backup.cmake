paxledger_test(backup_test SOURCES unit/age_test.cc unit/backup_archive_test.cc unit/backup_copier_test.cc unit/backup_cut_test.cc
  LIBS backup_core txn_core)
paxledger_process_test(integration/backup_test.py)
paxledger_process_test(integration/restore_test.py)
paxledger_process_test(integration/personal_test.py)
