# Rules for Prometheus; docs/operating/runbook.md says what to do. Those of the form `paxledger_METRIC > NUMBER` (or <, ==) are built into the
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
        annotations: {summary: "Another node is unreachable, and one more failure may stop payments"}
      - alert: NoQuorum
        expr: paxledger_quorum == 0
        for: 10s
        labels: {severity: page}
        annotations: {summary: "The node cannot reach a majority, so it cannot confirm payments"}
      - alert: InDoubt
        expr: paxledger_in_doubt_overdue > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "Money is reserved for transactions that have no outcome yet"}
      - alert: DiskInDoubt
        expr: paxledger_disk_doubt > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The node cannot confirm payments until it has verified that its disk is current"}
      - alert: BooksDiffered
        expr: paxledger_books_differed > 0
        for: 0s
        labels: {severity: page}
        annotations: {summary: "Replicas were found to hold different data"}
      - alert: DiskLow
        expr: paxledger_disk_days_left < 14
        for: 1h
        labels: {severity: ticket}
        annotations: {summary: "At the rate of the last 24 hours, the disk will be full within 14 days"}
      - alert: DiskAlmostFull
        expr: paxledger_disk_reserves_free < 4
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Free disk space is below four times min_free_mib"}
      - alert: DiskFull
        expr: paxledger_disk_full > 0
        for: 10s
        labels: {severity: page}
        annotations: {summary: "The disk is full, and the node has stopped writing"}
      - alert: Lagging
        expr: paxledger_lag_entries > 1000
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The node is more than 1,000 journal entries behind the others"}
      - alert: ClockOff
        expr: paxledger_clock_alarm > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "The clock differs from the other nodes by more than 500 ms"}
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
        annotations: {summary: "The node cannot load a renewed certificate"}
      - alert: ConfigurationUnread
        expr: paxledger_api_keys_unread > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The node cannot load its configuration file, so API keys removed from it still work"}
      - alert: PaymentsSlow
        expr: paxledger_payments_bad_permille > 10
        for: 2m
        labels: {severity: page}
        annotations: {summary: "More than 1% of payments fail or take over 100 ms"}
      - alert: ReleaseWaits
        expr: paxledger_release_waiting > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "A rollout has stalled and needs an operator"}
      - alert: NodeRests
        expr: paxledger_resting > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "The node is cordoned"}
      - alert: BackupOld
        expr: paxledger_backup_newest_age_seconds > 30
        for: 5m
        labels: {severity: page}
        annotations: {summary: "The latest payments are not backed up"}
      - alert: BackupMissing
        expr: paxledger_backup_unreported_seconds > 30
        for: 5m
        labels: {severity: page}
        annotations: {summary: "No backup writer has reported to the node since it started"}
      - alert: BackupHistoryChanged
        expr: paxledger_backup_history_changed > 0
        for: 0s
        labels: {severity: page}
        annotations: {summary: "The cluster no longer has entries that are in the backup"}
      - alert: BackupWriterDown
        expr: up{job="paxledger-backup"} == 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "Prometheus cannot reach a backup writer"}
      - alert: KeyEnds
        expr: paxledger_api_keys_ending > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "An API key expires within 14 days"}
      - alert: AccessUnread
        expr: paxledger_access_unread_seconds > 10
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The node cannot refresh the cluster's API keys, so it cannot see revocations"}
      - alert: WebhookBehind
        expr: paxledger_webhook_backlog_seconds > 10
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Webhook deliveries have been delayed for several minutes"}
      - alert: WebhookDeadLetters
        expr: paxledger_webhook_dead_letters > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "A webhook has stopped retrying some events"}
      - alert: WebhookEventsPileUp
        expr: paxledger_webhook_kept_percent > 49
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "The storage for undelivered webhook events is at least 50% full"}
      - alert: WebhookAboutToExpire
        expr: paxledger_webhook_kept_percent > 79
        for: 1m
        labels: {severity: page}
        annotations: {summary: "A webhook will soon lose events: their storage is at least 80% full"}
      - alert: WebhookExpired
        expr: paxledger_webhooks_expired > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "A webhook has expired and lost events"}
      - alert: KeyMirrorFailing
        expr: paxledger_key_mirror_failing > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "The node cannot update the mirror of personal-data keys"}
      - alert: KeyMirrorOld
        expr: paxledger_key_mirror_age_seconds > 30
        for: 5m
        labels: {severity: page}
        annotations: {summary: "The latest personal-data keys are not in the mirror"}
      - alert: SecretFileExposed
        expr: paxledger_secret_file_exposed > 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "Other users of the machine can read or write a secret file"}
      - alert: SigningSecretDiffers
        expr: paxledger_signing_secret_mismatches > 0
        for: 15m
        labels: {severity: ticket}
        annotations: {summary: "The nodes do not all have the same signing secret"}
      - alert: ArchiveBehind
        expr: paxledger_archive_overdue_seconds > 30
        for: 1h
        labels: {severity: ticket}
        annotations: {summary: "History is not being archived, or not removed from the node"}
      - alert: ArchiveUnreadable
        expr: paxledger_archive_reads_failing > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "Reads of archived history fail"}
      - alert: ArchiveDamaged
        expr: paxledger_archive_damaged_segments > 0
        for: 2m
        labels: {severity: page}
        annotations: {summary: "An object of the archive is missing or damaged"}
      - alert: TimersPaused
        expr: paxledger_timers_paused > 0
        for: 1h
        labels: {severity: page}
        annotations: {summary: "Scheduled transfers and expiries are paused"}
