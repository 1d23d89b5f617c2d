#include "ops/ledgerctl/cli/commands.h"

namespace paxledger {

std::vector<CliCommand> AllCommands() {
  return {
      AccountCommand(),        TransferCommand(),      TransactionCommand(),   LedgerCommand(),
      ChartCliCommand(),       BalancesCommand(),      ReportCommand(),        PeriodCommand(),
      EventsCommand(),         WebhookCommand(),       ImportCommand(),        ImportsCommand(),
      ExportCommand(),         UsageCommand(),         MappingCommand(),       SubjectCommand(),
      KeysCommand(),           ApprovalCommand(),      AccessJournalCommand(), StatusCommand(),
      AlertsCommand(),         DoctorCommand(),        CapacityCommand(),      ClusterCommand(),
      ArchiveCliCommand(),     AuditCommand(),         AuditRunCommand(),      AuditReportCommand(),
      AuditReindexCommand(),   AuditVerifyCommand(),   AuditWatchCommand(),    AuditExportCommand(),
      AuditReconcileCommand(), AuditDecideCommand(),   AuditSettingsCommand(), AuditCompareCommand(),
      AuditProofCommand(),     BackupKeyCommand(),     BackupStatusCommand(),  BackupRunCommand(),
      BackupVerifyCommand(),   BackupReadCommand(),    BackupResendCommand(),  BackupAccessChangesCommand(),
      BackupCopyCommand(),     BackupSalvageCommand(), BackupExpireCommand(),  BackupMarkDamagedCommand()};
}

}  // namespace paxledger
