# What users are promised about orders and approvals, checked on a cluster (README.md).
paxledger_process_test(properties_test.py ALONE)
