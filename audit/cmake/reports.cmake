# Amounts and times for people.
add_library(audit_text report/text.cc)
target_link_libraries(audit_text PUBLIC base_core absl::time)

# What an audit found, as documents.
add_library(audit_documents report/html.cc report/documents_csv.cc report/documents_html.cc report/documents_json.cc
  report/page_cover.cc report/page_seal.cc report/page_words.cc)
target_link_libraries(audit_documents PUBLIC audit_report audit_text absl::str_format absl::time)

# Reports on a node's disk.
add_library(audit_report_store report/store.cc)
target_link_libraries(audit_report_store PUBLIC audit_documents)

# Audits that a node makes of its own books when it is asked to.
add_library(audit_desk jobs/node_pages.cc jobs/replica_facts.cc jobs/report_desk.cc)
target_link_libraries(audit_desk PUBLIC audit_jobs audit_report_store audit_scratch txn_core)
