# What an audit says.
add_library(audit_report report/report.cc)
target_link_libraries(audit_report PUBLIC base_core)

# The second opinion: an own reader of the formats, an own fold. Nothing of ledger/, txn/ or replication/ is in it.
add_library(audit_core
  fold/auditor.cc
  fold/books.cc
  fold/calendar.cc
  fold/clearing.cc
  fold/decisions.cc
  fold/facts.cc
  fold/findings.cc
  fold/fold.cc
  fold/holds.cc
  fold/in_flight.cc
  fold/journal_format.cc
  fold/periods.cc
  fold/plans.cc
  fold/post.cc
  fold/reversals.cc
  fold/rules.cc
  fold/saved.cc
  fold/spending.cc)
target_link_libraries(audit_core PUBLIC audit_report absl::statusor absl::strings absl::time)

# Where a fold keeps the ids that it met, and where it ended.
add_library(audit_scratch fold/scratch.cc)
target_link_libraries(audit_scratch PUBLIC audit_core audit_signing PRIVATE RocksDB::rocksdb-shared)
