#pragma once

#include <string>
#include <vector>

#include "ops/ledgerctl/connection.h"

/// The subcommands of `ledgerctl`. Each takes the words after its own name, prints, and gives the exit code.
namespace paxledger {

using Words = std::vector<std::string>;

ExitCode RunImport(const Words& words);
ExitCode RunImports(const Words& words);
ExitCode RunMapping(const Words& words);
ExitCode RunAccount(const Words& words);      // open, get, list, statement, limit, freeze, ...
ExitCode RunTransfer(const Words& words);     // post, hold, void, reverse, transaction, get, list
ExitCode RunTransaction(const Words& words);  // get, reverse
ExitCode RunLedger(const Words& words);       // create, get, set, list, balance, empty
ExitCode RunPeriod(const Words& words);       // close, list, get, report, verify
ExitCode RunSubject(const Words& words);      // forget, status
ExitCode RunKeys(const Words& words);         // make, list, show, rotate, revoke, self, refuse, refused
ExitCode ApprovalCommand(const Words& words);
ExitCode AccessJournalCommand(const Words& words);
ExitCode WebhookCommand(const Words& words);
ExitCode RunEvents(const Words& words);
ExitCode RunStatus(const Words& words);
ExitCode RunAlerts(const Words& words);
ExitCode RunCapacity(const Words& words);
ExitCode RunCluster(const Words& words);  // status, add-node, drain, ...
ExitCode RunAudit(const Words& words);    // quick, and the verbs below
ExitCode RunAuditRun(const Words& words);
ExitCode RunAuditReport(const Words& words);
ExitCode RunAuditVerify(const Words& words);
ExitCode RunAuditWatch(const Words& words);
ExitCode RunAuditExport(const Words& words);
ExitCode RunAuditReconcile(const Words& words);
ExitCode RunAuditDecide(const Words& words);
ExitCode RunAuditCompare(const Words& words);
ExitCode RunBackup(const Words& words);  // status, key, and the verbs below
ExitCode RunBackupRun(const Words& words);
ExitCode RunBackupVerify(const Words& words);
ExitCode RunBackupRead(const Words& words);
ExitCode RunBackupResend(const Words& words);
ExitCode RunBackupSalvage(const Words& words);
ExitCode RunProof(const Words& words);  // get, heads, verify

}  // namespace paxledger
