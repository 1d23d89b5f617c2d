paxledger_test(access_test SOURCES unit/access_test.cc unit/unknown_outcome_test.cc LIBS api_handlers base_io base_log OpenSSL::Crypto)
# Later parts define these.
cmake_language(DEFER CALL target_link_libraries disclosure_test PRIVATE base_log OpenSSL::Crypto)
cmake_language(DEFER CALL paxledger_process_test integration/cluster_keys_test.py)
cmake_language(DEFER CALL paxledger_process_test integration/rights_test.py)
cmake_language(DEFER CALL paxledger_fuzz fuzz/access_fuzz.cc api_core)
