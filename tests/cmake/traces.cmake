paxledger_test(tracer_test SOURCES unit/tracer_test.cc LIBS api_traces base_log)
paxledger_fuzz(fuzz/trace_fuzz.cc api_traces)
paxledger_process_test(integration/traces_test.py)
