# Generated histories against a cluster and a reference model (README.md).
paxledger_process_test(model_test.py AREA model ALONE FULL EXCEPT timers_are_paused)
paxledger_process_test(checker_test.py AREA model)
