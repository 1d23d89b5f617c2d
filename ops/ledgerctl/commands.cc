#include "ops/ledgerctl/commands.h"

namespace paxledger {

std::vector<CliCommand> AllCommands() {
  return {ImportCommand(),         ImportsCommand(),      MappingCommand(),      AccountCommand(),
          TransferCommand(),       TransactionCommand(),  LedgerCommand(),       PeriodCommand(),
          SubjectCommand(),        KeysCommand(),         ApprovalCommand(),     AccessJournalCommand(),
          WebhookCommand(),        EventsCommand(),       StatusCommand(),       AlertsCommand(),
          CapacityCommand(),       ClusterCommand(),      AuditCommand(),        AuditRunCommand(),
          AuditReportCommand(),    AuditVerifyCommand(),  AuditWatchCommand(),   AuditExportCommand(),
          AuditReconcileCommand(), AuditDecideCommand(),  AuditCompareCommand(), AuditProofCommand(),
          BackupKeyCommand(),      BackupStatusCommand(), BackupRunCommand(),    BackupVerifyCommand(),
          BackupReadCommand(),     BackupResendCommand(), BackupSalvageCommand()};
}

}  // namespace paxledger
