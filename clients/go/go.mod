module paxledger

go 1.19
