#pragma once

#include <vector>

#include "ops/ledgerctl/command_table.h"

/// The commands of `ledgerctl`. Each function declares one command with its subcommands and flags.
namespace paxledger {

/// All of the commands below.
std::vector<Command> AllCommands();

Command ImportCommand();
Command ImportsCommand();
Command MappingCommand();
Command AccountCommand();
Command TransferCommand();
Command TransactionCommand();
Command LedgerCommand();
Command PeriodCommand();
Command SubjectCommand();
Command KeysCommand();
Command ApprovalCommand();
Command AccessJournalCommand();
Command WebhookCommand();
Command EventsCommand();
Command StatusCommand();
Command AlertsCommand();
Command CapacityCommand();
Command ClusterCommand();
Command AuditCommand();  // quick
Command AuditRunCommand();
Command AuditReportCommand();
Command AuditVerifyCommand();
Command AuditWatchCommand();
Command AuditExportCommand();
Command AuditReconcileCommand();
Command AuditDecideCommand();
Command AuditCompareCommand();
Command AuditProofCommand();
Command BackupKeyCommand();
Command BackupStatusCommand();
Command BackupRunCommand();
Command BackupVerifyCommand();
Command BackupReadCommand();
Command BackupResendCommand();
Command BackupSalvageCommand();

}  // namespace paxledger
