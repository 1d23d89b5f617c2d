# The result of an audit.
paxledger_library(audit_report report/report.cc)
target_link_libraries(audit_report PUBLIC base_core)

# The independent auditor, with its own reader of the formats. It links nothing of ledger/, txn/ or replication/.
paxledger_library(audit_core
  fold/auditor.cc fold/books.cc fold/calendar.cc fold/classes.cc fold/clearing.cc fold/decisions.cc fold/facts.cc fold/findings.cc fold/fold.cc
  fold/payments/holds.cc fold/in_flight.cc fold/journal_format.cc fold/payments/orders.cc fold/payments/share_rules.cc fold/periods.cc fold/payments/plans.cc fold/post.cc fold/payments/reversals.cc fold/rules.cc
  fold/saved.cc fold/spending.cc fold/state/row_store.cc fold/annotations.cc
  fold/indexes/auditor_indexes.cc fold/indexes/index_check.cc fold/indexes/index_pages.cc fold/indexes/index_sums.cc fold/indexes/search_words.cc
  GROUP fold/chart_rules.cc fold/payments/declared_orders.cc fold/payments/line_history.cc fold/payments/settlements.cc)
target_link_libraries(audit_core PUBLIC audit_report absl::statusor absl::strings absl::time PRIVATE absl::str_format base_json icuuc)

# Where the auditor keeps the ids that it has seen, and its position.
paxledger_library(audit_scratch fold/scratch.cc)
target_link_libraries(audit_scratch PUBLIC audit_core audit_signing PRIVATE RocksDB::rocksdb-shared)

# Proofs that a customer can check alone: that a transfer is in the ledger, and that the ledger was only appended to.
paxledger_library(audit_proofs proof/proof.cc)
target_link_libraries(audit_proofs PUBLIC base_core)

paxledger_library(audit_signing proof/key_id.cc proof/signing.cc)
target_link_libraries(audit_signing PUBLIC base_core)

# Amounts and times for people.
paxledger_library(audit_text report/text.cc)
target_link_libraries(audit_text PUBLIC base_core absl::time)

# Audit reports as documents.
paxledger_library(audit_documents
  GROUP COLD
    report/documents_csv.cc report/documents_html.cc report/documents_json.cc report/html.cc report/page_cover.cc report/page_words.cc
  GROUP COLD
    report/page_seal.cc)
target_link_libraries(audit_documents PUBLIC audit_report audit_signing audit_text absl::str_format absl::time)

# Reports on a node's disk.
paxledger_library(audit_report_store report/store.cc)
target_link_libraries(audit_report_store PUBLIC audit_documents)

# Audits that a node runs on its own data on request.
paxledger_library(audit_desk COLD jobs/node_pages.cc jobs/replica_facts.cc jobs/report_desk.cc)
target_link_libraries(audit_desk PUBLIC audit_jobs audit_report_store audit_scratch txn_core)

# Exports for other programs. Pure.
paxledger_library(audit_exports export/camt053.cc export/journal.cc export/names.cc)
target_link_libraries(audit_exports PUBLIC base_core PRIVATE audit_text)

# Reconciliation of another party's statement with ours. Pure.
paxledger_library(audit_reconcile
  reconcile/external_statement.cc reconcile/matching.cc reconcile/proposals.cc reconcile/reconcile.cc reconcile/retention.cc
  reconcile/statement_lines.cc reconcile/worksheet.cc reconcile/worksheet_codec.cc
  reconcile/balance_proof.cc reconcile/bank_lines.cc reconcile/ledger_lines.cc reconcile/register.cc reconcile/register_update.cc reconcile/statement_gaps.cc
  GROUP reconcile/balance_chains.cc reconcile/lacking_lines.cc reconcile/register_checks.cc reconcile/register_files.cc reconcile/register_proof.cc
  reconcile/rule_fields.cc reconcile/stored_rules.cc)
target_link_libraries(audit_reconcile PUBLIC base_core files_core)

# Jobs that take longer than a request, such as reports.
paxledger_library(audit_jobs jobs/jobs.cc)
target_link_libraries(audit_jobs PUBLIC base_core absl::function_ref Threads::Threads)

# Results of jobs that are stored in the cluster.
paxledger_library(audit_archive COLD jobs/archive.cc jobs/kept_reconciliations.cc)
target_link_libraries(audit_archive PUBLIC audit_jobs audit_reconcile txn_core PRIVATE absl::str_format zstd)
