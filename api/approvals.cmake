# Four eyes and the access journal (docs/approvals.md).
target_sources(api_core PRIVATE
  admission/access_note.cc
  admission/approval.cc
  admission/refusal_sums.cc
  requests/four_eyes.cc)
target_sources(api_handlers PRIVATE
  handlers/access_journal.cc
  handlers/approval_rows.cc
  handlers/approvals.cc
  handlers/approved_requests.cc
  handlers/four_eyes_rules.cc
  handlers/supervision.cc
  handlers/waiting.cc)
