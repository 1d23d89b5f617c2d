paxledger_test(overload_test SOURCES unit/overload_test.cc LIBS api_handlers)
paxledger_fuzz(fuzz/overload_fuzz.cc api_core Boost::json)
paxledger_process_test(integration/door_load_test.py ALONE)
