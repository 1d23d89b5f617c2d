apiVersion: v2
name: paxledger
description: A PaxLedger cluster in three or more zones
type: application
version: 0.11.0
appVersion: 0.11.0
