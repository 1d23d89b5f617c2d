#pragma once

#include <vector>

#include "ops/ledgerctl/cli/command_table.h"

/// The commands of `ledgerctl`. Each function declares one command with its subcommands and flags.
namespace paxledger {

/// All of the commands below, in the order of the help.
std::vector<CliCommand> AllCommands();

CliCommand ImportCommand();
CliCommand ImportsCommand();
CliCommand MappingCommand();
CliCommand AccountCommand();
CliCommand TransferCommand();
CliCommand TransactionCommand();
CliCommand LedgerCommand();
CliCommand ChartCliCommand();
CliCommand BalancesCommand();
CliCommand ReportCommand();
CliCommand PeriodCommand();
CliCommand SubjectCommand();
CliCommand KeysCommand();
CliCommand ApprovalCommand();
CliCommand AccessJournalCommand();
CliCommand WebhookCommand();
CliCommand ExportCommand();
CliCommand UsageCommand();
CliCommand EventsCommand();
CliCommand StatusCommand();
CliCommand AlertsCommand();
CliCommand DoctorCommand();
CliCommand CapacityCommand();
CliCommand ClusterCommand();
CliCommand ArchiveCliCommand();
CliCommand AuditCommand();  // quick
CliCommand AuditRunCommand();
CliCommand AuditReportCommand();
CliCommand AuditReindexCommand();
CliCommand AuditVerifyCommand();
CliCommand AuditWatchCommand();
CliCommand AuditExportCommand();
CliCommand AuditReconcileCommand();
CliCommand AuditDecideCommand();
CliCommand AuditSettingsCommand();
CliCommand AuditCompareCommand();
CliCommand AuditProofCommand();
CliCommand BackupKeyCommand();
CliCommand BackupStatusCommand();
CliCommand BackupRunCommand();
CliCommand BackupVerifyCommand();
CliCommand BackupReadCommand();
CliCommand BackupResendCommand();
CliCommand BackupCopyCommand();
CliCommand BackupAccessChangesCommand();
CliCommand BackupSalvageCommand();
CliCommand BackupExpireCommand();
CliCommand BackupMarkDamagedCommand();

}  // namespace paxledger
