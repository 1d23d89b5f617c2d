paxledger_test(webhook_core_test SOURCES unit/webhook_core_test.cc LIBS api_webhooks)
paxledger_test(event_span_test SOURCES unit/event_span_test.cc LIBS txn_shell_cluster)
paxledger_fuzz(fuzz/webhook_fuzz.cc api_webhooks)
paxledger_process_test(integration/webhooks_test.py)
