paxledger_test(same_request_test SOURCES unit/same_request_test.cc LIBS api_handlers base_io)
paxledger_test(disclosure_test SOURCES unit/disclosure_test.cc LIBS api_handlers base_io)
paxledger_test(key_watch_test
  SOURCES unit/key_watch_test.cc ${PROJECT_SOURCE_DIR}/ops/ledgerd/key_watch.cc
  LIBS api_core cluster_core base_log)
paxledger_process_test(integration/keys_test.py)
paxledger_process_test(integration/replays_test.py)
