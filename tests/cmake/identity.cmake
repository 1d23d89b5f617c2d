# Tokens, key sets, client certificates, and requests to others.
find_package(CURL REQUIRED)
paxledger_test(identity_test SOURCES unit/address_guard_test.cc unit/identity_test.cc LIBS api_identity api_guard OpenSSL::SSL)
paxledger_test(outbound_test LAYER integration SOURCES integration/outbound_test.cc LIBS api_outbound Boost::headers OpenSSL::SSL)
paxledger_process_test(integration/tokens_test.py)
paxledger_fuzz(fuzz/access_token_fuzz.cc api_identity)
paxledger_fuzz(fuzz/key_set_fuzz.cc api_identity)
paxledger_fuzz(fuzz/outbound_url_fuzz.cc api_guard CURL::libcurl)
