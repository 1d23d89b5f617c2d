# The books for other programs. Pure.
add_library(audit_exports export/camt053.cc export/journal.cc export/names.cc)
target_link_libraries(audit_exports PUBLIC base_core PRIVATE audit_text)

# Another party's statement against ours. Pure.
add_library(audit_reconcile reconcile/external_statement.cc reconcile/matching.cc reconcile/proposals.cc reconcile/reconcile.cc
  reconcile/statement_lines.cc reconcile/worksheet.cc reconcile/worksheet_codec.cc)
target_link_libraries(audit_reconcile PUBLIC base_core files_core)

# What takes longer than a request. Reports run as such jobs too.
add_library(audit_jobs jobs/jobs.cc)
target_link_libraries(audit_jobs PUBLIC base_core absl::function_ref Threads::Threads)

# What is kept in the cluster beside the books.
add_library(audit_archive jobs/archive.cc jobs/kept_reconciliations.cc)
target_link_libraries(audit_archive PUBLIC audit_jobs audit_reconcile txn_core PRIVATE absl::str_format zstd)
