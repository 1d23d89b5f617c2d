# Rules for Prometheus; docs/runbook.md says what to do. Those of the form `paxledger_METRIC > NUMBER` (or <, ==) are built into the
# nodes too, which answer GET /v1/alerts with them.
groups:
  - name: paxledger
    rules:
      - alert: NodeDown
        expr: up{job="paxledger"} == 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "Prometheus cannot reach the node"}
      - alert: NodeAway
        expr: paxledger_nodes_away > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "Another node is not reached: one more loss may stop payments"}
      - alert: NoQuorum
        expr: paxledger_quorum == 0
        for: 10s
        labels: {severity: page}
        annotations: {summary: "This node hears too few others to confirm payments"}
      - alert: InDoubt
        expr: paxledger_in_doubt_overdue > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "Transactions have no outcome, and money is reserved for them"}
      - alert: DiskInDoubt
        expr: paxledger_disk_doubt > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The disk may be an older copy, so the node confirms no payments"}
      - alert: BooksDiffered
        expr: paxledger_books_differed > 0
        for: 0s
        labels: {severity: page}
        annotations: {summary: "The books of replicas were found to differ"}
      - alert: DiskLow
        expr: paxledger_disk_reserves_free < 4
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Less than four times min_free_mib is free"}
      - alert: DiskFull
        expr: paxledger_disk_full > 0
        for: 10s
        labels: {severity: page}
        annotations: {summary: "The node writes nothing for want of room"}
      - alert: Lagging
        expr: paxledger_lag_entries > 1000
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The disk of this node lacks what others have"}
      - alert: ClockOff
        expr: paxledger_clock_alarm > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "The clock is more than 500 ms off the others"}
      - alert: ClockStepNotFollowed
        expr: paxledger_clock_withheld_us > 0
        for: 3s
        labels: {severity: page}
        annotations: {summary: "The clock of the machine moved ahead, and the node keeps its earlier time"}
      - alert: ShardTimeAhead
        expr: paxledger_shard_time_ahead_us > 2000000
        for: 3s
        labels: {severity: page}
        annotations: {summary: "The time of a shard is ahead of the wall clock"}
      - alert: CertificateExpires
        expr: paxledger_certificate_left_seconds < 1209600
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "A certificate expires within 14 days"}
      - alert: CertificateUnread
        expr: paxledger_certificates_unread > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "A renewed certificate cannot be used"}
      - alert: ConfigurationUnread
        expr: paxledger_api_keys_unread > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The configuration file cannot be used, so revoked keys still work"}
      - alert: PaymentsSlow
        expr: paxledger_payments_bad_permille > 10
        for: 2m
        labels: {severity: page}
        annotations: {summary: "More than 1% of payments fail or take over 100 ms"}
      - alert: ReleaseWaits
        expr: paxledger_release_waiting > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "A release cannot be judged, and waits for a person"}
      - alert: NodeRests
        expr: paxledger_resting > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "The node takes no clients"}
      - alert: BackupOld
        expr: paxledger_backup_newest_age_seconds > 30
        for: 5m
        labels: {severity: page}
        annotations: {summary: "No backup has the latest payments"}
      - alert: BackupWriterDown
        expr: up{job="paxledger-backup"} == 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "Prometheus cannot reach a backup writer"}
      - alert: KeyEnds
        expr: paxledger_api_keys_ending > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "An API key ends within 14 days"}
      - alert: AccessUnread
        expr: paxledger_access_unread_seconds > 10
        for: 1m
        labels: {severity: page}
        annotations: {summary: "This node cannot read the cluster's keys, so no revocation reaches it"}
      - alert: WebhookBehind
        expr: paxledger_webhook_backlog_seconds > 10
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "A webhook has been behind for minutes"}
      - alert: WebhookDeadLetters
        expr: paxledger_webhook_dead_letters > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "A webhook has given up events"}
      - alert: WebhookEventsPileUp
        expr: paxledger_webhook_kept_percent > 49
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "Half of the room for undelivered events is in use"}
      - alert: WebhookAboutToExpire
        expr: paxledger_webhook_kept_percent > 79
        for: 1m
        labels: {severity: page}
        annotations: {summary: "A webhook will lose events"}
      - alert: WebhookExpired
        expr: paxledger_webhooks_expired > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "A webhook has lost events"}
