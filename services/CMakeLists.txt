# Addresses, URLs, and the guard on where a request may go. Pure.
paxledger_library(services_guard http_client/address.cc http_client/failure.cc http_client/guard.cc http_client/url.cc)
target_link_libraries(services_guard PUBLIC base_core)

# Requests to other services. Only http_client/transport.cc uses libcurl.
paxledger_library(services_http_client COLD http_client/outbound.cc http_client/resolver.cc http_client/transport.cc)
target_link_libraries(services_http_client PUBLIC services_guard PRIVATE CURL::libcurl OpenSSL::SSL Threads::Threads)

# Authentication: API keys and scopes, tokens of issuers, their key sets, client certificates, and the secret that the nodes share.
paxledger_library(services_auth
  GROUP # every request runs through these
    auth/access_list.cc auth/auth.cc auth/keyring.cc auth/principal.cc auth/scopes.cc
  GROUP COLD
    auth/access_token.cc auth/client_certificate.cc auth/door_key.cc auth/issuer_keys.cc auth/jose.cc auth/key_set.cc
    auth/client_authorities.cc auth/providers.cc auth/token_verifier.cc)
target_link_libraries(services_auth PUBLIC base_core PRIVATE services_guard base_log OpenSSL::SSL Threads::Threads)

# The services that keep their state in system tables, and the thread of all workers.
paxledger_library(services_state COLD
  access_log/access_log.cc access_log/access_note.cc access_log/refusal_sums.cc approvals/approval.cc approvals/approval_finisher.cc
  approvals/approval_policy.cc approvals/approved_amounts.cc approvals/payment_policy.cc approvals/approval_store.cc approvals/four_eyes.cc
  approvals/visible_body.cc auth/access_refresher.cc auth/access_store.cc
  auth/signing_secret_check.cc ledgers/calendars.cc ledgers/ledger_catalog.cc ledgers/shard_choice.cc ledgers/tzdata_guard.cc
  runtime/event_id.cc runtime/id_maker.cc runtime/worker_thread.cc settings/settings_saver.cc system_tables/system_rows.cc
  annotations/annotation_store.cc ledgers/ledger_status.cc ledgers/status_store.cc ledgers/status_workers.cc)
target_link_libraries(services_state PUBLIC base_log cluster_settings services_auth txn_shell Threads::Threads)

# The keys that encrypt personal data: their cipher, their files, and their replication.
paxledger_library(services_privacy COLD privacy/cipher.cc privacy/key_coordinator.cc privacy/key_repair.cc privacy/key_store.cc privacy/key_words.cc
  privacy/vault.cc)
target_link_libraries(services_privacy PUBLIC txn_core base_log cluster_settings Threads::Threads PRIVATE OpenSSL::Crypto)

# Spans for a trace collector, and request logs.
paxledger_library(services_tracing COLD tracing/collector_headers.cc tracing/request_lines.cc tracing/spans.cc tracing/trace.cc
  tracing/tracer.cc)
target_link_libraries(services_tracing PUBLIC txn_core services_http_client PRIVATE base_log)

# Delivery of webhooks.
paxledger_library(services_webhooks COLD
  webhooks/messages.cc webhooks/pace.cc webhooks/records.cc webhooks/request_slots.cc webhooks/schedule.cc webhooks/webhook_dispatcher.cc
  webhooks/webhook_sender.cc
    webhooks/sender_set.cc webhooks/webhook_store.cc)
target_link_libraries(services_webhooks PUBLIC services_http_client services_state)

# Reconciliation jobs and their result documents.
paxledger_library(services_jobs COLD jobs/reconciliation_job.cc jobs/reconciliation_page.cc jobs/render_reconciliation.cc
  jobs/settings_store.cc jobs/statement_postings.cc
  jobs/upload_expiry.cc jobs/upload_keys.cc)
target_link_libraries(services_jobs PUBLIC audit_archive audit_desk audit_jobs audit_reconcile services_privacy services_state)

# The deletion of a ledger, which reaches into keys, webhooks and personal data.
paxledger_library(services_tenants COLD tenants/ledger_deletion.cc)
target_link_libraries(services_tenants PUBLIC services_jobs services_webhooks)

# The alert rules, and the node's metrics history.
add_custom_command(
  OUTPUT alert_rules.cc
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/alerts/alerts_to_cc.py ${CMAKE_CURRENT_SOURCE_DIR}/alerts/alerts.yaml
          alert_rules.cc
  DEPENDS alerts/alerts_to_cc.py alerts/alerts.yaml)
paxledger_library(services_alerts COLD alerts/monitor.cc)
target_sources(services_alerts PRIVATE alert_rules.cc)
target_link_libraries(services_alerts PUBLIC base_log cluster_settings)
