paxledger_test(base_test SOURCES unit/base_test.cc LIBS base_core)
paxledger_test(replication_core_test
  SOURCES unit/replication_core_test.cc unit/disk_watch_test.cc unit/membership_core_test.cc unit/routing_test.cc
          unit/guarded_clock_test.cc unit/resume_watch_test.cc unit/start_inquiry_test.cc unit/state_health_test.cc
  LIBS replication_driver)
