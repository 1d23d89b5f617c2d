apiVersion: v2
name: paxledger
description: A PaxLedger cluster with one node in each zone
type: application
version: 0.9.0
appVersion: 0.9.0
