paxledger_test(api_handlers_test SOURCES unit/api_exports_test.cc unit/api_intake_test.cc unit/api_jobs_test.cc LIBS api_handlers)
paxledger_test(vault_test SOURCES unit/vault_test.cc LIBS api_vault)
