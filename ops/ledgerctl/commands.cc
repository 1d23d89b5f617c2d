#include "ops/ledgerctl/cli/commands.h"

namespace paxledger {

std::vector<CliCommand> AllCommands() {
  return {
      AccountCommand(),       TransferCommand(),       TransactionCommand(),  LedgerCommand(),
      ChartCommand(),         BalancesCommand(),       ReportCommand(),       PeriodCommand(),
      EventsCommand(),        WebhookCommand(),        ImportCommand(),       ImportsCommand(),
      MappingCommand(),       SubjectCommand(),        KeysCommand(),         ApprovalCommand(),
      AccessJournalCommand(), StatusCommand(),         AlertsCommand(),       DoctorCommand(),
      CapacityCommand(),      ClusterCommand(),        ArchiveCommand(),      AuditCommand(),
      AuditRunCommand(),      AuditReportCommand(),    AuditVerifyCommand(),  AuditWatchCommand(),
      AuditExportCommand(),   AuditReconcileCommand(), AuditDecideCommand(),  AuditCompareCommand(),
      AuditProofCommand(),    BackupKeyCommand(),      BackupStatusCommand(), BackupRunCommand(),
      BackupVerifyCommand(),  BackupReadCommand(),     BackupResendCommand(), BackupAccessChangesCommand(),
      BackupSalvageCommand()};
}

}  // namespace paxledger
