#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/level.h"
#include "replication/driver/replica.h"
#include "tests/sim/sim_archive.h"
#include "tests/sim/sim_engine.h"
#include "tests/sim/sim_network.h"

namespace paxledger::sim {

/// What kinds of trouble a seed draws from.
enum class Profile : uint8_t {
  kChaos,    // the swarm: each seed switches some kinds on
  kCalm,     // none: what the cluster does when nothing goes wrong
  kDisk,     // disks: slow, full, failing, lost, and the crashes that show what was not synced
  kNetwork,  // links: loss, delay, cuts, partitions, resets
  kDuel,     // few shards, many gateways, and owners that keep falling silent
  kRot,      // bits that flip on one machine's disk, and reads that return another row
  kReads,    // money that goes to and fro between few accounts, and many who read them
  kCopies,   // one machine's disk goes back in time again and again, while others take shards over and reboot
  kAbsent,   // an older copy of a disk starts where nobody is who heard its last votes
  kHolds,    // mostly holds, reversals and what needs exact balances, on few accounts, under crashes and cuts
  kBatches,  // clients send many transactions at once, new and known ones, under crashes and cuts
  kDays,     // business days of seconds: refunds in parts, dates, plans, closings, limits and search
  kSkew,     // four accounts that many read, clocks that differ, and one shard whose commands are slow
  kBlocks,   // one machine finds unreadable blocks again and again, and repairs its database
  kTimers,   // as kHolds, while an operator pauses and resumes the timers
};
std::string_view ProfileName(Profile profile);
std::optional<Profile> ProfileFromName(std::string_view name);

struct SimOptions {
  uint64_t seed = 1;
  int64_t seconds = 60;       // of virtual time under faults, at least
  uint64_t transfers = 500;   // begun in that time, at least
  uint32_t data_centres = 0;  // 0: drawn
  uint32_t nodes_per_data_centre = 1;
  uint32_t shards = 0;  // 0: drawn
  Profile profile = Profile::kChaos;
  uint32_t level = kLevelMax;  // the highest that nodes know: a new one changes the course of a seed
  bool archive = false;        // every seed has an archive
  bool distant = false;        // every seed has links long enough for several entries in flight
  bool audit_only = false;     // nothing is a failure but what the audit finds
};

/// What one seed is made of: a swarm, so that each seed switches some kinds of fault on, with rates of its own. An interval
/// of 0 means never.
struct Plan {
  uint32_t data_centres = 3;
  uint32_t nodes_per_data_centre = 1;
  /// So many neighbouring founders of a data centre run on one host: they have one wall clock, and crash together when it does.
  uint32_t nodes_per_host = 1;
  uint32_t shards = 4;
  bool even_placement =
      false;  // the cluster begins with automatic pins; otherwise a hash places the replicas
  uint32_t level = kLevelMax;
  bool together = false;        // the ledger is on one shard (docs/adr/0021)
  uint32_t primary_shards = 0;  // the first so many are in mode primary (consensus.md rule 15)
  uint32_t checkpoint_commands = 64;
  size_t cached_accounts = 50'000;
  CatchUpOptions catch_up;
  NetworkProfile network;
  DiskProfile disk;
  ArchiveProfile archive;

  int64_t crash_every_us = 0;
  int64_t host_crash_every_us = 0;
  int64_t down_us_max = 3'000'000;
  int64_t pause_every_us = 0;
  int64_t pause_us_max = 2'000'000;
  int64_t cut_every_us = 0;        // one direction of one link
  int64_t partition_every_us = 0;  // a data centre from all others, or the links clogged one by one (swizzle)
  int64_t cut_us_max = 3'000'000;
  int64_t reset_every_us = 0;
  int64_t grey_failure_every_us = 0;  // tests/sim/failover/grey_failure.h, for up to `cut_us_max`
  int64_t clock_jump_every_us = 0;
  int64_t clock_jump_us_max = 0;
  int64_t clock_skew_us_max = 0;           // steady
  int64_t wrong_source_every_us = 0;       // the clock of one machine is days ahead for a while
  uint32_t rare_choices_per_thousand = 0;  // Fault points

  int64_t slow_disk_every_us = 0;  // one machine's disk, for a while
  int64_t slow_disk_us_max = 5'000'000;
  int64_t slow_sync_us_max = 500'000;
  int64_t full_disk_every_us = 0;
  int64_t full_disk_us_max = 3'000'000;
  int64_t failing_write_every_us = 0;
  int64_t hand_over_every_us = 0;        // by an operator
  int64_t move_every_us = 0;             // of a shard between the nodes of a data centre, by an operator
  bool queues_moves = false;             // half of those go through the queue, as those of a rebalance do
  int64_t node_state_every_us = 0;       // a node is drained, or active again, by an operator
  int64_t planned_restart_every_us = 0;  // drained first

  /// A running machine's disk is copied, and some time later put back. Not where a machine is lost: no protocol would get over that.
  int64_t set_back_every_us = 0;
  int64_t copy_age_us_max = 5'000'000;
  /// tests/sim/absent_witnesses
  bool witnesses_absent = false;
  /// The same machine is resumed once from a snapshot, memory and all, and that much later; 0: never.
  int64_t snapshot_at_us = 0;
  int64_t resumed_after_us = 0;
  /// Of crashes of a machine, not only of its process: it remembers nothing then.
  uint32_t reboots_per_hundred = 0;

  /// What a machine does not come back from, one at a time: the data centre dies, its disk is found empty or as it once
  /// was, or rows of it are damaged from then on.
  enum class Loss : uint8_t { kNone, kDeath, kEmptiedDisk, kRestoredDisk, kRot };
  Loss loss = Loss::kNone;
  int64_t loss_at_us = 0;
  uint32_t losses = 1;  // one after the other: the next when the last machine was replaced and all is well
  int64_t rot_every_us = 0;
  int64_t damaged_block_every_us = 0;

  // Who is in the cluster changes, by operators (tests/sim/operators).
  int64_t pause_timers_every_us = 0;
  int64_t add_node_every_us = 0;
  int64_t remove_node_every_us = 0;
  int64_t add_data_centre_every_us = 0;  // until there are five
  int64_t replace_after_us =
      0;                   // the lost machine comes back under a new number so long after its loss; 0: never
  uint32_t joins_max = 0;  // numbers that are given out besides those of the creation document

  // Scenes before the faults begin.
  bool alters_state = false;  // tests/sim/altered_state
  bool busy_account = false;  // it is paid without pause while it is read
  /// Nodes begin with a release that knows level 1 alone; restarts bring the newer one, or the older one back, until an operator
  /// finishes the upgrade.
  bool upgrade = false;
  /// All nodes run the new release, but the cluster begins at level 10, and converts its history while the faults go on.
  bool converts = false;

  uint32_t clients = 6;
  uint32_t accounts = 24;
  uint32_t hot_accounts = 2;
  int64_t client_timeout_us = 2'000'000;
  uint32_t http_per_thousand = 1000;  // requests that come as HTTP; the others are made of the node itself
  uint32_t answers_lost_per_thousand = 0;
  uint32_t reads_per_thousand = 200;
  /// Clients that do nothing but read the hot accounts, each read this long after the last one, anywhere.
  uint32_t dense_readers = 0;
  int64_t dense_read_every_us = 20'000;
  uint32_t snapshots_per_thousand = 0;  // of the reads of an account
  uint32_t overviews_per_thousand = 0;  // operations that also list the accounts or read the trial balance
  uint32_t cancels_per_thousand = 0;    // bodies whose id somebody cancels meanwhile
  bool tagged_amounts = false;          // tests/sim/amounts
  /// Clients begin what they do at moments so far apart, all at once; 0: whenever they like.
  int64_t burst_every_us = 0;
  int64_t barrier_every_us = 0;
  /// Operations that are more than a transfer: holds and what becomes of them, reversals, conditions, changes of accounts.
  uint32_t richer_per_thousand = 0;
  int64_t day_us =
      0;  // of the ledger's calendar; 0: it has none, and clients do nothing of docs/corrections.md
  uint32_t duplicates_per_thousand = 60;
  uint32_t batch_max = 0;  // transactions in one request; 0: no client sends batches
  uint32_t other_bodies_per_thousand = 30;
  uint32_t clients_die_per_thousand = 10;
  /// A machine dies just after it has ingested a file: what names the rows in it may not be there then.
  uint32_t ingester_dies_per_thousand = 0;
  /// A gateway dies just after it took a request, and half of the time the client with it: what it began, others end.
  uint32_t gateway_dies_per_thousand = 0;

  /// Those of the creation document, numbered from 1, those of the first data centre first.
  uint32_t founders() const { return data_centres * nodes_per_data_centre; }
  /// The faults that are on, in a line.
  std::string Describe() const;
};

/// The plan of a seed; the seed of everything else that runs in it is drawn after it, from the same `random`.
Plan DrawPlan(const SimOptions& options, Random& random);

}  // namespace paxledger::sim
