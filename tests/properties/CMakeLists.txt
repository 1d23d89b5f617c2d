# What users are promised about orders and approvals, checked on a cluster (README.md).
paxledger_process_test(properties_test.py AREA properties ALONE)
paxledger_process_test(marketplace_properties_test.py AREA properties ALONE)
