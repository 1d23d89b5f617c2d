#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {
namespace {

constexpr HelpTopic kClusterTopics[] = {
    {"ledgerctl cluster status", R"(Show the nodes, the shards, and the data that is being moved.

Usage: ledgerctl cluster status [flags]

Examples:
  ledgerctl cluster status
)"},
    {"ledgerctl cluster add-node",
     R"(Add a node to a data centre.

Usage: ledgerctl cluster add-node NAME --dc DC --peer HOST:PORT [flags]

The command prints what to run on the new machine. See docs/operating/cluster-changes.md.

Examples:
  ledgerctl cluster add-node dc1-b --dc dc1 --peer dc1-b.example.com:7201
)",
     {{{"no-wait", "has no effect, because this command never waits"}}}},
    {"ledgerctl cluster grow",
     R"(Add a data centre with one node.

Usage: ledgerctl cluster grow --dc DC --peer HOST:PORT [flags]

Every shard gets a replica there. See docs/operating/cluster-changes.md.

Examples:
  ledgerctl cluster grow --dc dc4 --peer dc4.example.com:7201
)",
     {{{"no-wait", "has no effect, because this command never waits"}}}},
    {"ledgerctl cluster drain", R"(Move a node's data to the other nodes of its data centre.

Usage: ledgerctl cluster drain NAME [flags]

The command waits until the data has moved. Interrupting it does not stop the move.

Examples:
  ledgerctl cluster drain dc1-b
)"},
    {"ledgerctl cluster activate", R"(Undo a drain, so that the node holds data again.

Usage: ledgerctl cluster activate NAME [flags]

Examples:
  ledgerctl cluster activate dc1-b
)"},
    {"ledgerctl cluster remove", R"(Remove a drained node permanently.

Usage: ledgerctl cluster remove NAME [flags]

Examples:
  ledgerctl cluster remove dc1-b
)"},
    {"ledgerctl cluster replace", R"(Replace a node whose disk or machine is lost.

Usage: ledgerctl cluster replace NAME [flags]

Afterwards, start the replacement with `ledgerd rejoin`. See docs/operating/failures.md.

Examples:
  ledgerctl cluster replace dc2
)"},
    {"ledgerctl cluster move", R"(Move a shard's replica to a node, and pin it there.

Usage: ledgerctl cluster move SHARD --to NAME [flags]

This affects only the replica in that node's data centre.

Examples:
  ledgerctl cluster move 3 --to dc1-b
)"},
    {"ledgerctl cluster unpin", R"(Let the cluster choose the nodes of a shard again.

Usage: ledgerctl cluster unpin SHARD [flags]

Examples:
  ledgerctl cluster unpin 3
)"},
    {"ledgerctl cluster rebalance", R"(Show the load of each node, and move shards to even it out.

Usage: ledgerctl cluster rebalance [flags]

Without --apply, this is a dry run. With it, the cluster makes one move at a time, and the command shows the progress.
Interrupting the command does not stop the moves. See docs/operating/cluster-changes.md.

Examples:
  ledgerctl cluster rebalance
  ledgerctl cluster rebalance --apply --timeout 2h
)"},
    {"ledgerctl cluster wait", R"(Wait until every shard is on its assigned nodes.

Usage: ledgerctl cluster wait [flags]

Examples:
  ledgerctl cluster wait --timeout 1h
)"},
    {"ledgerctl cluster set-address", R"(Change the address at which other nodes contact a node.

Usage: ledgerctl cluster set-address NAME --peer HOST:PORT [flags]

The node keeps its data. Stop it first, and start it at the new address afterwards. If its data is lost, use `ledgerctl cluster replace`.

Examples:
  ledgerctl cluster set-address dc2 --peer db6.example:7201
)"},
    {"ledgerctl cluster can-stop", R"(Check whether payments continue if a node or a machine is stopped.

Usage: ledgerctl cluster can-stop [NAME] [flags]

The exit code is 0 if they continue, and 1 if they do not.

Examples:
  ledgerctl cluster can-stop dc2
  ledgerctl cluster can-stop --machine db1.example
)"},
    {"ledgerctl cluster cordon", R"(Keep clients away from a node or a machine.

Usage: ledgerctl cluster cordon [NAME] [flags]

A cordoned node reports "not ready" and leads the writes of no shard, but it still votes. Only one machine can be cordoned at a time.

Examples:
  ledgerctl cluster cordon dc2 --why 'slow disk'
  ledgerctl cluster cordon --machine db1.example
)"},
    {"ledgerctl cluster uncordon", R"(Let a cordoned node or machine serve clients again.

Usage: ledgerctl cluster uncordon [NAME] [flags]

Examples:
  ledgerctl cluster uncordon dc2 --why 'disk replaced'
  ledgerctl cluster uncordon --machine db1.example
)"},
    {"ledgerctl cluster trust-disk", R"(Declare that a node's disk is its latest one, and not an older copy.

Usage: ledgerctl cluster trust-disk NAME [flags]

Use this only when a node that would have to confirm it is permanently lost. Read docs/operating/failures.md first.

Examples:
  ledgerctl cluster trust-disk dc2
)"},
    {"ledgerctl cluster accept-clock", R"(Make one node, or all nodes, follow a clock that jumped forward.

Usage: ledgerctl cluster accept-clock [NAME] [flags]

This cannot be undone. Read docs/operating/clocks.md first.

Examples:
  ledgerctl cluster accept-clock dc2
)"},
    {"ledgerctl cluster settings", R"(List the runtime settings and their values.

Usage: ledgerctl cluster settings [flags]

Examples:
  ledgerctl cluster settings
)"},
    {"ledgerctl cluster set",
     R"(Roll out a new value of a setting.

Usage: ledgerctl cluster set NAME=VALUE [flags]

The cluster applies the value in steps, and rolls it back if payments get worse. NAME= removes the value.
Follow the rollout with `ledgerctl cluster release wait`. See docs/operating/settings.md.

Examples:
  ledgerctl cluster set request.timeout_ms=3000 --why 'clients time out after 3 s'
  ledgerctl cluster set quota.per_second=500 --ledger shop --at-once
)",
     {{{"dc", "set the value only for this data centre"},
       {"node", "set the value only for this node"},
       {"ledger", "set the value only for this ledger"}}}},
    {"ledgerctl cluster history", R"(Show who changed which setting, when and why.

Usage: ledgerctl cluster history [flags]

Examples:
  ledgerctl cluster history
)"},
    {"ledgerctl cluster undo", R"(Roll back a change of a setting immediately.

Usage: ledgerctl cluster undo VERSION [flags]

VERSION is a number from `ledgerctl cluster history`, or `last` for the latest change by an operator.

Examples:
  ledgerctl cluster undo last --why 'set by mistake'
)"},
    {"ledgerctl cluster release", R"(Follow or roll back the latest rollout of a setting.

Usage: ledgerctl cluster release COMMAND [flags]

See docs/operating/settings.md.
)"},
    {"ledgerctl cluster release status", R"(Show the progress or the result of the latest rollout.

Usage: ledgerctl cluster release status [flags]

Examples:
  ledgerctl cluster release status
)"},
    {"ledgerctl cluster release wait",
     R"(Wait until the latest rollout ends.

Usage: ledgerctl cluster release wait [flags]

The exit code is 5 if it was rolled back.

Examples:
  ledgerctl cluster release wait
)",
     {{{"timeout", "how long to wait; without this flag there is no limit"}}}},
    {"ledgerctl cluster release undo", R"(Roll back the latest rollout.

Usage: ledgerctl cluster release undo [flags]

Examples:
  ledgerctl cluster release undo --why 'latency went up'
)"},
    {"ledgerctl cluster upgrade", R"(Upgrade the cluster to a new release, one node at a time.

Usage: ledgerctl cluster upgrade COMMAND [flags]

See docs/operating/upgrades.md.
)"},
    {"ledgerctl cluster upgrade next",
     R"(Measure a baseline, then print the node to upgrade next.

Usage: ledgerctl cluster upgrade next [flags]

It prints no node once all of them are upgraded.

Examples:
  ledgerctl cluster upgrade next
)",
     {{{"timeout", "how long to wait; without this flag there is no limit"}}}},
    {"ledgerctl cluster upgrade watch",
     R"(Compare an upgraded node with the others.

Usage: ledgerctl cluster upgrade watch NAME [flags]

The comparison starts once the node runs the new release. Exit code 5 means that it performs worse: reinstall the old release.

Examples:
  ledgerctl cluster upgrade watch dc1
)",
     {{{"timeout", "how long to wait; without this flag there is no limit"}}}},
    {"ledgerctl cluster upgrade status",
     R"(Show which nodes support a newer format level than the cluster uses.

Usage: ledgerctl cluster upgrade status [flags]

Examples:
  ledgerctl cluster upgrade status
)",
     {{{"except", "with --json: ignore these nodes when working out `level_at_hand`"}}}},
    {"ledgerctl cluster upgrade finish", R"(Raise the format level of the cluster.

Usage: ledgerctl cluster upgrade finish [flags]

After this, no node can go back to the previous release.

Examples:
  ledgerctl cluster upgrade finish
)"},
    {"ledgerctl backup", R"(Create, check and read backups.

Usage: ledgerctl backup COMMAND [flags]

To restore a cluster, use `ledgerd setup restore`. See docs/operating/restore.md.
)"},
    {"ledgerctl archive status", R"(Show how much history is archived, and what is due.

Usage: ledgerctl archive status [flags]

The first table shows the archive of each shard. The second shows how far each node has removed its local copy.
Positions are indexes of journal entries. "due" means that history is waiting to be archived or removed.

Examples:
  ledgerctl archive status
)"},
    {"ledgerctl archive wait", R"(Wait until no history is due to be archived or removed.

Usage: ledgerctl archive wait [flags]

A shard is also finished on a node once that node has removed all history from before the command started.
So the command ends even while payments continue. It fails if no node has an archive, or if a node does not respond for 5 seconds.

Examples:
  ledgerctl archive wait --timeout 30m
)"},
    {"ledgerctl archive verify", R"(Have the nodes read and check every object of the archive.

Usage: ledgerctl archive verify [flags]

Examples:
  ledgerctl archive verify
)"},
    {"ledgerctl archive repair", R"(Rebuild the missing and damaged objects of the archive.

Usage: ledgerctl archive repair [flags]

A replica that still has the history uploads it again. For older history, give the backup and the archive.
Payments continue, and you can safely run it again. See docs/operating/archive.md.

Examples:
  ledgerctl archive repair
  ledgerctl archive repair --from file:/mnt/backup --identity backup.key --scratch scratch --archive file:/mnt/archive --archive-key archive.key
)"},
    {"ledgerctl archive copy", R"(Copy the archive to another store, and check that the copy is complete.

Usage: ledgerctl archive copy --archive URL --archive-key FILE --to URL [flags]

It copies only what the new store lacks. See docs/operating/archive.md.

Examples:
  ledgerctl archive copy --archive file:/mnt/archive --archive-key archive.key --to file:/mnt/new-archive
)"},
};

}  // namespace

std::span<const HelpTopic> ClusterTopics() { return kClusterTopics; }

}  // namespace paxledger
