# Generated histories against a cluster and a reference model (model/README.md).
paxledger_process_test(model/model_test.py ALONE)
paxledger_process_test(model/checker_test.py)
