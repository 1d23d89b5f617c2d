#include "tests/sim/plan.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger::sim {
namespace {

constexpr Profile kProfiles[] = {Profile::kChaos,  Profile::kCalm,   Profile::kDisk,    Profile::kNetwork,
                                 Profile::kDuel,   Profile::kRot,    Profile::kReads,   Profile::kCopies,
                                 Profile::kAbsent, Profile::kHolds,  Profile::kBatches, Profile::kDays,
                                 Profile::kSkew,   Profile::kBlocks, Profile::kTimers};

/// On in `per_hundred` of 100 seeds, then every `low`..`high` seconds.
int64_t DrawInterval(Random& random, uint64_t per_hundred, int64_t low_s, int64_t high_s) {
  bool on = random.Chance(per_hundred, 100);
  int64_t interval = random.Between(low_s * 1'000'000, high_s * 1'000'000);
  return on ? interval : 0;
}

uint32_t DrawRate(Random& random, uint64_t per_hundred, uint64_t max) {
  bool on = random.Chance(per_hundred, 100);
  uint64_t rate = 1 + random.Below(max);
  return on ? static_cast<uint32_t>(rate) : 0;
}

void DrawDelays(NetworkProfile& network, Random& random) {
  switch (random.Below(4)) {
    case 0:  // one metropolitan area
      network.delay_us_min = 150;
      network.delay_us_max = 600;
      break;
    case 1:  // one country
      network.delay_us_min = 2'000;
      network.delay_us_max = 6'000;
      break;
    case 2:  // one continent
      network.delay_us_min = 8'000;
      network.delay_us_max = 25'000;
      break;
    default:  // anything
      network.delay_us_min = 100;
      network.delay_us_max = 30'000;
      break;
  }
  network.tail_per_thousand = DrawRate(random, 60, 50);
  network.tail_us_max = random.Between(5'000, 200'000);
}

void DrawLinkTrouble(Plan& plan, Random& random) {
  plan.network.loss_per_million = DrawRate(random, 40, 20'000);
  plan.network.reset_per_million = DrawRate(random, 30, 1'000);
  plan.cut_every_us = DrawInterval(random, 40, 2, 15);
  plan.partition_every_us = DrawInterval(random, 35, 4, 25);
  plan.cut_us_max = random.Between(200'000, 5'000'000);
  plan.reset_every_us = DrawInterval(random, 30, 1, 10);
}

void DrawDisk(DiskProfile& disk, Random& random) {
  if (random.Chance(1, 3)) {
    disk.sync_us_min = 2'000;
    disk.sync_us_max = 15'000;
  }
  disk.slow_per_thousand = DrawRate(random, 50, 30);
  disk.slow_us_max = random.Between(10'000, 400'000);
}

void DrawDiskTrouble(Plan& plan, Random& random, uint64_t per_hundred) {
  plan.slow_disk_every_us = DrawInterval(random, per_hundred, 4, 25);
  plan.slow_disk_us_max = random.Between(500'000, 8'000'000);
  plan.slow_sync_us_max = random.Between(20'000, 1'000'000);
  plan.full_disk_every_us = DrawInterval(random, per_hundred, 5, 25);
  plan.full_disk_us_max = random.Between(300'000, 5'000'000);
  plan.failing_write_every_us = DrawInterval(random, per_hundred, 4, 25);
}

void DrawProcessTrouble(Plan& plan, Random& random) {
  plan.crash_every_us = DrawInterval(random, 65, 2, 20);
  plan.down_us_max = random.Between(100'000, 6'000'000);
  plan.pause_every_us = DrawInterval(random, 30, 3, 20);
  plan.pause_us_max = random.Between(50'000, 4'000'000);
  plan.rare_choices_per_thousand = DrawRate(random, 50, 100);
  plan.hand_over_every_us = DrawInterval(random, 25, 1, 15);
  plan.planned_restart_every_us = DrawInterval(random, 20, 4, 25);
}

void DrawClocks(Plan& plan, Random& random) {
  plan.clock_jump_every_us = DrawInterval(random, 25, 3, 20);
  plan.clock_jump_us_max = random.Between(10'000, 3'000'000);
  plan.clock_skew_us_max = random.Chance(1, 2) ? random.Between(100, 700'000) : 0;
}

void DrawLoss(Plan& plan, const SimOptions& options, Random& random, uint64_t per_hundred) {
  plan.loss_at_us = random.Between(1'000'000, options.seconds * 1'000'000);
  uint64_t kind = random.Below(4);
  if (!random.Chance(per_hundred, 100)) return;
  plan.loss = kind == 0   ? Plan::Loss::kEmptiedDisk
              : kind == 1 ? Plan::Loss::kRestoredDisk
                          : Plan::Loss::kDeath;
}

void DrawClients(Plan& plan, Random& random) {
  plan.clients = 2 + static_cast<uint32_t>(random.Below(12));
  plan.accounts = 4 + static_cast<uint32_t>(random.Below(40));
  plan.hot_accounts = 1 + static_cast<uint32_t>(random.Below(3));
  plan.client_timeout_us = random.Between(300'000, 5'000'000);
  constexpr uint32_t kHttpShares[] = {1000, 1000, 500, 0};
  plan.http_per_thousand = kHttpShares[random.Below(4)];
  plan.reads_per_thousand = DrawRate(random, 80, 500);
  plan.dense_readers = random.Chance(1, 6) ? 2 + static_cast<uint32_t>(random.Below(3)) : 0;
  plan.dense_read_every_us = random.Between(5'000, 60'000);
  plan.tagged_amounts = plan.dense_readers > 0 || random.Chance(1, 3);
  plan.barrier_every_us = DrawInterval(random, 50, 0, 1);
  plan.duplicates_per_thousand = DrawRate(random, 60, 200);
  plan.other_bodies_per_thousand = DrawRate(random, 40, 100);
}

void DrawClientTrouble(Plan& plan, Random& random) {
  plan.answers_lost_per_thousand = DrawRate(random, 40, 100);
  plan.clients_die_per_thousand = DrawRate(random, 40, 50);
  plan.gateway_dies_per_thousand = DrawRate(random, 40, 20);
}

/// Owners fall silent, are cut off and hand over, while gateways everywhere want the same few shards.
void DrawDuel(Plan& plan, Random& random) {
  plan.shards = 1 + static_cast<uint32_t>(random.Below(2));
  plan.clients = 8 + static_cast<uint32_t>(random.Below(12));
  plan.pause_every_us = random.Between(300'000, 2'000'000);
  plan.pause_us_max = random.Between(50'000, 800'000);
  plan.cut_every_us = random.Between(300'000, 2'000'000);
  plan.cut_us_max = random.Between(100'000, 1'500'000);
  plan.hand_over_every_us = random.Between(200'000, 2'000'000);
  plan.rare_choices_per_thousand = DrawRate(random, 80, 200);
}

void DrawHolds(Plan& plan, Random& random) {
  DrawLinkTrouble(plan, random);
  DrawProcessTrouble(plan, random);
  DrawClocks(plan, random);
  DrawClientTrouble(plan, random);
  plan.shards = 2 + static_cast<uint32_t>(random.Below(3));
  plan.accounts = 3 + static_cast<uint32_t>(random.Below(8));
}

void DrawBatches(Plan& plan, Random& random) {
  DrawLinkTrouble(plan, random);
  DrawProcessTrouble(plan, random);
  DrawDiskTrouble(plan, random, 20);
  DrawClientTrouble(plan, random);
  plan.shards = 1 + static_cast<uint32_t>(random.Below(2));  // so that many stay within one
  plan.batch_max = 2 + static_cast<uint32_t>(random.Below(14));
}

/// Days end, periods are closed and plans fall due while machines crash and clocks differ.
void DrawDays(Plan& plan, Random& random) {
  DrawHolds(plan, random);
  plan.day_us = random.Between(1'500'000, 2'500'000);
  if (random.Chance(3, 4)) plan.crash_every_us = random.Between(1'500'000, 6'000'000);
  plan.down_us_max = random.Between(100'000, 3'000'000);
  if (random.Chance(1, 2)) plan.cut_every_us = random.Between(1'500'000, 6'000'000);
  if (random.Chance(1, 2)) plan.clock_skew_us_max = random.Between(20'000, 500'000);
  plan.checkpoint_commands = 8U << random.Below(4);
  if (plan.nodes_per_data_centre == 1 && random.Chance(1, 5)) plan.nodes_per_data_centre = 2;
  if (random.Chance(1, 4)) plan.batch_max = 2 + static_cast<uint32_t>(random.Below(4));
  plan.http_per_thousand = 0;         // tests/sim/http_words has no words for it
  plan.client_timeout_us += 700'000;  // a read by date takes many rounds
  plan.dense_readers = 0;
  plan.tagged_amounts = false;
  plan.upgrade = plan.alters_state = plan.busy_account = false;
}

/// Others take over and start anew while one of them forgets.
void DrawCopies(Plan& plan, Random& random) {
  DrawDuel(plan, random);
  DrawProcessTrouble(plan, random);
  plan.crash_every_us = random.Between(500'000, 3'000'000);
  plan.down_us_max = random.Between(50'000, 2'000'000);
  if (random.Chance(1, 3)) plan.planned_restart_every_us = random.Between(300'000, 2'000'000);
}

/// Little else happens, so that each round comes to its end.
void DrawAbsent(Plan& plan, const SimOptions& options, Random& random) {
  plan.shards = 1 + static_cast<uint32_t>(random.Below(2));
  plan.clients = 8 + static_cast<uint32_t>(random.Below(12));
  plan.slow_disk_every_us = DrawInterval(random, 40, 1, 5);
  plan.slow_sync_us_max = random.Between(20'000, 1'000'000);
  plan.hand_over_every_us = random.Between(200'000, 2'000'000);
  plan.rare_choices_per_thousand = DrawRate(random, 80, 200);
  plan.upgrade = false;  // an older release does not know how
  plan.snapshot_at_us = random.Between(1'000'000, 1'000'000 + options.seconds * 300'000);
  if (random.Chance(1, 3)) plan.resumed_after_us = 6'000'000 + random.Between(0, options.seconds * 300'000);
  plan.witnesses_absent = true;
}

/// Several transactions between the same accounts are in doubt at once, and reach the shards in different orders.
void DrawReads(Plan& plan, Random& random) {
  plan.network.tail_per_thousand = 300;
  plan.shards = 2 + static_cast<uint32_t>(random.Below(3));
  plan.accounts = plan.hot_accounts = 2;
  plan.clients = 12;
  plan.burst_every_us = 500'000;
  plan.dense_readers = 12;
  plan.dense_read_every_us = 1'000;
  plan.tagged_amounts = true;
}

/// The slow shard may cast a transaction's last vote at a time before that of a read that has long begun (transactions.md rule 10b).
void DrawSkew(Plan& plan, Random& random) {
  plan.shards = 3 + static_cast<uint32_t>(random.Below(2));
  plan.accounts = plan.hot_accounts = 4;
  plan.clock_skew_us_max = random.Between(100'000, 700'000);
  plan.network.delay_us_min = 150;
  plan.network.delay_us_max = random.Between(600, 4'000);
  plan.network.slow_shard = ShardId{static_cast<uint32_t>(random.Below(plan.shards))};
  plan.network.slow_shard_us_max = random.Between(30'000, 250'000);
  plan.clients = 8 + static_cast<uint32_t>(random.Below(8));
  plan.burst_every_us = random.Chance(1, 2) ? random.Between(200'000, 800'000) : 0;
  plan.dense_readers = 4 + static_cast<uint32_t>(random.Below(6));
  plan.dense_read_every_us = random.Between(2'000, 20'000);
  plan.tagged_amounts = true;
  plan.client_timeout_us += 1'000'000;
  plan.upgrade = plan.alters_state = plan.busy_account = false;
  if (random.Chance(1, 4)) DrawProcessTrouble(plan, random);
}

/// From numbers of its own, so that what a seed does besides is as it was.
void DrawMore(Plan& plan, uint64_t seed) {
  Random random(~seed);
  plan.add_node_every_us = DrawInterval(random, 35, 5, 30);
  plan.remove_node_every_us = DrawInterval(random, 35, 5, 30);
  int64_t grow_every_us = DrawInterval(random, 30, 4, 25);
  if (plan.data_centres == 3) plan.add_data_centre_every_us = grow_every_us;
  int64_t replace_after_us = random.Between(10'000, 15'000'000);
  bool comes_back = plan.loss != Plan::Loss::kNone && plan.loss != Plan::Loss::kRot && random.Chance(2, 3);
  uint32_t losses = 1 + static_cast<uint32_t>(random.Below(3));
  if (comes_back) {
    plan.replace_after_us = replace_after_us;
    plan.losses = losses;
  }
  bool joins = comes_back || plan.add_node_every_us > 0 || plan.add_data_centre_every_us > 0;
  plan.joins_max = joins ? 8 : 0;
  plan.ingester_dies_per_thousand = DrawRate(random, 30, 50);
}

/// From numbers of its own as well. Half of these operations are followed by one or two more.
uint32_t DrawRicher(const SimOptions& options) {
  Random random(~options.seed + 1);
  if (options.profile == Profile::kHolds || options.profile == Profile::kTimers) return 700;
  if (options.profile == Profile::kDays) return 300;
  return options.profile == Profile::kReads ? 0 : DrawRate(random, 75, 250);
}

/// Likewise.
void DrawScenes(Plan& plan, uint64_t seed) {
  Random random(~seed + 2);
  plan.alters_state = random.Chance(1, 16);
  plan.busy_account = random.Chance(1, 16);
  plan.upgrade = random.Chance(1, 4);
}

/// Likewise.
void DrawOldCopies(Plan& plan, const SimOptions& options) {
  Random random(~options.seed + 3);
  if (options.profile == Profile::kCalm || options.profile == Profile::kAbsent ||
      options.profile == Profile::kSkew)
    return;
  plan.reboots_per_hundred = static_cast<uint32_t>(random.Below(100));
  const int64_t every_us = DrawInterval(random, 40, 2, 20);
  const bool protocol_helps =
      plan.loss == Plan::Loss::kNone && !plan.upgrade;  // an older release does not know how
  if (protocol_helps) plan.set_back_every_us = every_us;
  if (options.profile == Profile::kCopies) {
    plan.upgrade = false;
    plan.set_back_every_us = random.Between(300'000, 2'000'000);
  }
  plan.copy_age_us_max = random.Between(10'000, 8'000'000);
  // A younger snapshot nobody can tell (ResumeWatch).
  const bool resumed = random.Chance(1, 8) && plan.set_back_every_us > 0;
  plan.snapshot_at_us = random.Between(1'000'000, 1'000'000 + options.seconds * 300'000);
  if (resumed) plan.resumed_after_us = 6'000'000 + random.Between(0, options.seconds * 300'000);
}

/// Likewise. Older releases would follow the clock.
void DrawWrongSource(Plan& plan, const SimOptions& options) {
  if (!IsActive(Feature::kStrictOrder, options.level) || plan.upgrade || plan.clock_jump_every_us == 0)
    return;
  Random random(~options.seed + 19);
  plan.wrong_source_every_us = DrawInterval(random, 50, 3, 20);
}

/// Likewise, and only from level 7 on.
void DrawObservers(Plan& plan, const SimOptions& options) {
  if (!IsActive(Feature::kStrictOrder, options.level)) return;
  Random random(~options.seed + 17);
  plan.snapshots_per_thousand = DrawRate(random, 40, 300);
  plan.overviews_per_thousand = DrawRate(random, 60, 100);
  if (!plan.upgrade) plan.cancels_per_thousand = DrawRate(random, 40, 100);
}

// Without a draw, so that what a seed does besides is as it was. In three of four seeds machines are far behind within a minute.
CatchUpOptions CatchUpOf(uint64_t seed) {
  CatchUpOptions catch_up;
  catch_up.entries_patience_us = 0;
  catch_up.part_bytes = 2'000;
  catch_up.ingest_bytes = 10'000;
  if (seed % 4 == 0) return catch_up;
  catch_up.snapshot_behind_entries = uint64_t{8} << (2 * (seed % 4));
  catch_up.snapshot_empty_entries = 4;
  catch_up.backfill_bytes_per_second = uint64_t{20'000} << (2 * (seed % 5));
  return catch_up;
}

void DrawBlocks(Plan& plan, Random& random) {
  DrawProcessTrouble(plan, random);
  DrawLinkTrouble(plan, random);
  plan.upgrade = plan.alters_state = plan.busy_account = false;
  plan.checkpoint_commands = 8U << random.Below(3);
  plan.down_us_max = random.Between(100'000, 1'500'000);
  plan.damaged_block_every_us = random.Between(800'000, 3'000'000);
  if (random.Chance(1, 3)) plan.loss = Plan::Loss::kRot;
}

void DrawTrouble(Plan& plan, const SimOptions& options, Random& random) {
  switch (options.profile) {
    case Profile::kChaos:
      DrawLinkTrouble(plan, random);
      DrawProcessTrouble(plan, random);
      DrawDiskTrouble(plan, random, 20);
      DrawClocks(plan, random);
      DrawClientTrouble(plan, random);
      DrawLoss(plan, options, random, 25);
      break;
    case Profile::kCalm:
      plan.disk.slow_per_thousand = 0;
      plan.network.tail_per_thousand = 0;
      break;
    case Profile::kDisk:
      DrawProcessTrouble(plan, random);
      DrawDiskTrouble(plan, random, 70);
      DrawLoss(plan, options, random, 50);
      break;
    case Profile::kNetwork:
      DrawLinkTrouble(plan, random);
      DrawClientTrouble(plan, random);
      break;
    case Profile::kDuel:
      DrawDuel(plan, random);
      DrawClocks(plan, random);
      break;
    case Profile::kRot:
      DrawProcessTrouble(plan, random);
      plan.loss = Plan::Loss::kRot;
      plan.loss_at_us = random.Between(1'000'000, options.seconds * 500'000);
      plan.rot_every_us = random.Between(200'000, 3'000'000);
      plan.disk.misdirected_per_million = DrawRate(random, 50, 2'000);
      break;
    case Profile::kReads:
      DrawReads(plan, random);
      break;
    case Profile::kCopies:
      DrawCopies(plan, random);
      break;
    case Profile::kAbsent:
      DrawAbsent(plan, options, random);
      break;
    case Profile::kHolds:
      DrawHolds(plan, random);
      break;
    case Profile::kBatches:
      DrawBatches(plan, random);
      break;
    case Profile::kDays:
      DrawDays(plan, random);
      break;
    case Profile::kSkew:
      DrawSkew(plan, random);
      break;
    case Profile::kBlocks:
      DrawBlocks(plan, random);
      break;
    case Profile::kTimers:
      DrawHolds(plan, random);
      plan.pause_timers_every_us = random.Between(1'000'000, 6'000'000);
      break;
  }
}

}  // namespace

std::string_view ProfileName(Profile profile) {
  switch (profile) {
    case Profile::kChaos:
      return "chaos";
    case Profile::kCalm:
      return "calm";
    case Profile::kDisk:
      return "disk";
    case Profile::kNetwork:
      return "network";
    case Profile::kDuel:
      return "duel";
    case Profile::kRot:
      return "rot";
    case Profile::kReads:
      return "reads";
    case Profile::kCopies:
      return "copies";
    case Profile::kAbsent:
      return "absent";
    case Profile::kHolds:
      return "holds";
    case Profile::kBatches:
      return "batches";
    case Profile::kDays:
      return "days";
    case Profile::kSkew:
      return "skew";
    case Profile::kBlocks:
      return "blocks";
    case Profile::kTimers:
      return "timers";
  }
  return "?";
}

std::optional<Profile> ProfileFromName(std::string_view name) {
  for (Profile profile : kProfiles) {
    if (ProfileName(profile) == name) return profile;
  }
  return std::nullopt;
}

namespace {

constexpr uint64_t kLastSeedWithoutArchive = 1'000'000;

// From numbers of its own, so that the rest of a seed's plan is the same with and without an archive.
void DrawArchive(Plan& plan, const SimOptions& options) {
  Random random(options.seed ^ 0xa7c41feU);
  if (random.Chance(1, 3)) plan.catch_up.entries_patience_us = 4'000'000;
  if (!options.archive && random.Chance(1, 3)) return;
  plan.archive = {
      .on = true,
      .keep_local_us = random.Chance(1, 2) ? 0 : random.Between(0, 4'000'000),
      .delay_us = random.Between(100'000, 1'500'000),
      .segment_bytes = size_t{4'000} << random.Below(6),
      .block_bytes = size_t{1'000} << random.Below(4),
      .cache_bytes = size_t{200'000} << random.Below(4),
      .latency_us_max = int64_t{500} << random.Below(5),
      .faults_per_thousand = options.profile == Profile::kCalm ? 0U : (1U << (2 * random.Below(5))) - 1};
}

// From numbers of its own. Tests pin low seeds, and seeds that draw their number of nodes, so those keep their course.
void DrawHosts(Plan& plan, const SimOptions& options) {
  if (!IsActive(Feature::kPipeline, options.level) || options.nodes_per_data_centre == 1 ||
      options.seed <= kLastSeedWithoutArchive)
    return;
  Random random(options.seed ^ 0x405751U);
  plan.even_placement = random.Chance(1, 2) && !plan.upgrade && !plan.converts;
  plan.queues_moves = true;
  // A snapshot resumes one node alone, and the scene with absent witnesses decides itself who is down.
  if (options.profile == Profile::kCalm || plan.witnesses_absent || plan.resumed_after_us > 0 ||
      random.Chance(1, 3))
    return;
  plan.nodes_per_host = 2 + static_cast<uint32_t>(random.Below(plan.nodes_per_data_centre - 1));
  plan.host_crash_every_us = DrawInterval(random, 80, 3, 20);
}

// In every second seed. The scene with absent witnesses decides itself who reaches whom.
void DrawGreyFailures(Plan& plan, const SimOptions& options) {
  if (options.seed % 2 != 0 || options.profile == Profile::kCalm || plan.witnesses_absent) return;
  plan.grey_failure_every_us = Random(options.seed ^ 0x96e7U).Between(1'500'000, 10'000'000);
}

}  // namespace

Plan DrawPlan(const SimOptions& options, Random& random) {
  Plan plan;
  plan.level = options.level;
  plan.catch_up = CatchUpOf(options.seed);
  plan.richer_per_thousand = DrawRicher(options);
  DrawScenes(plan, options.seed);
  // Thousands of payments in a few seconds: a journal that would not be filled in before the run ends.
  if (plan.busy_account) plan.catch_up.backfill_bytes_per_second *= 16;
  bool five = random.Chance(1, 5);
  plan.data_centres = options.data_centres != 0 ? options.data_centres : (five ? 5 : 3);
  plan.nodes_per_data_centre = options.nodes_per_data_centre;
  plan.shards = 1 + static_cast<uint32_t>(random.Below(6));
  plan.checkpoint_commands = 16U << random.Below(6);
  DrawDelays(plan.network, random);
  if (options.distant) {
    plan.network.delay_us_min = std::max<int64_t>(plan.network.delay_us_min, 4'000);
    plan.network.delay_us_max = std::max<int64_t>(plan.network.delay_us_max, 8'000);
  }
  DrawDisk(plan.disk, random);
  DrawClients(plan, random);
  DrawTrouble(plan, options, random);
  DrawOldCopies(plan, options);
  DrawWrongSource(plan, options);
  DrawObservers(plan, options);
  if (plan.nodes_per_data_centre > 1) {
    plan.move_every_us = DrawInterval(random, 60, 1, 10);
    plan.node_state_every_us = DrawInterval(random, 40, 2, 15);
  }
  bool swarm = options.profile == Profile::kChaos || options.profile == Profile::kDisk;
  if (swarm) DrawMore(plan, options.seed);
  if (options.shards != 0) plan.shards = options.shards;
  plan.primary_shards = random.Chance(1, 4) ? 1 + static_cast<uint32_t>(random.Below(plan.shards)) : 0;
  // A state that is altered must be that of a shard with entries.
  plan.together =
      options.seed % 16 == 5 && !plan.upgrade && !plan.alters_state && options.profile != Profile::kSkew;
  if (plan.day_us > 0) plan.together = options.seed % 4 == 0;
  if (IsActive(Feature::kHistory, options.level) && options.seed > 1000 && options.seed % 3 == 0)
    plan.cached_accounts = options.seed % 4;
  plan.converts = IsActive(Feature::kHistory, options.level) && options.seed > 1000 && options.seed % 5 < 2 &&
                  !plan.upgrade;
  // Tests pin low seeds and older levels, whose course must not change.
  if (IsActive(Feature::kOrderChecks, options.level) && options.seed > 1000 && options.seed % 7 == 3) {
    plan.network.far_node = 1 + static_cast<uint32_t>(options.seed / 7 % plan.data_centres);
    plan.network.far_us = plan.network.delay_us_min + 4'000;
  }
  if (IsActive(Feature::kArchive, options.level) &&
      (options.archive || options.seed > kLastSeedWithoutArchive))
    DrawArchive(plan, options);
  DrawHosts(plan, options);
  DrawGreyFailures(plan, options);
  return plan;
}

std::string Plan::Describe() const {
  std::string text = absl::StrCat(data_centres, " data centres", nodes_per_data_centre > 1 ? " of " : "",
                                  nodes_per_data_centre > 1 ? absl::StrCat(nodes_per_data_centre) : "", ", ",
                                  shards, " shards, ", clients, " clients, ", accounts, " accounts, delay ",
                                  network.delay_us_min, "..", network.delay_us_max, " us");
  auto every = [&text](int64_t interval_us, absl::string_view what) {
    if (interval_us > 0) absl::StrAppend(&text, ", ", what, " every ", interval_us / 1'000, " ms");
  };
  if (nodes_per_host > 1) absl::StrAppend(&text, ", ", nodes_per_host, " nodes on a host");
  if (even_placement) absl::StrAppend(&text, ", placed evenly");
  if (network.far_node != 0) absl::StrAppend(&text, ", node ", network.far_node, " far away");
  if (together) absl::StrAppend(&text, ", all accounts on one");
  if (primary_shards > 0) absl::StrAppend(&text, ", ", primary_shards, " shards with a primary");
  if (alters_state) absl::StrAppend(&text, ", an altered state first");
  if (busy_account) absl::StrAppend(&text, ", a busy account first");
  if (day_us > 0) absl::StrAppend(&text, ", days of ", day_us / 1'000, " ms");
  if (archive.on)
    absl::StrAppend(&text, ", an archive after ", archive.keep_local_us / 1'000, " ms with ",
                    archive.faults_per_thousand, " faults in 1000");
  if (upgrade) absl::StrAppend(&text, ", an upgrade");
  if (converts) absl::StrAppend(&text, ", a conversion");
  if (dense_readers > 0) absl::StrAppend(&text, ", ", dense_readers, " dense readers");
  if (richer_per_thousand > 0)
    absl::StrAppend(&text, ", ", richer_per_thousand, " of 1000 with holds and the like");
  every(crash_every_us, "crash");
  every(host_crash_every_us, "host crash");
  every(pause_every_us, "pause");
  every(cut_every_us, "cut");
  every(partition_every_us, "partition");
  every(reset_every_us, "reset");
  every(grey_failure_every_us, "grey failure");
  every(clock_jump_every_us, "clock jump");
  every(wrong_source_every_us, "clock days ahead");
  every(slow_disk_every_us, "slow disk");
  every(full_disk_every_us, "full disk");
  every(failing_write_every_us, "failing write");
  every(hand_over_every_us, "hand-over");
  every(move_every_us, "shard moved");
  every(node_state_every_us, "node drained");
  every(planned_restart_every_us, "planned restart");
  every(rot_every_us, "rot");
  every(damaged_block_every_us, "damaged block");
  every(set_back_every_us, "disk set back");
  if (witnesses_absent) absl::StrAppend(&text, ", old copies where witnesses are absent");
  if (resumed_after_us > 0)
    absl::StrAppend(&text, ", a machine resumed as it was ", resumed_after_us / 1'000, " ms before");
  every(add_node_every_us, "node added");
  every(remove_node_every_us, "node removed");
  every(add_data_centre_every_us, "data centre added");
  if (gateway_dies_per_thousand > 0)
    absl::StrAppend(&text, ", gateway dies in ", gateway_dies_per_thousand, " of 1000");
  if (ingester_dies_per_thousand > 0)
    absl::StrAppend(&text, ", dies after ", ingester_dies_per_thousand, " of 1000 files");
  if (clock_skew_us_max > 0) absl::StrAppend(&text, ", skew ", clock_skew_us_max, " us");
  if (network.slow_shard_us_max > 0) absl::StrAppend(&text, ", shard ", network.slow_shard.value, " slow");
  static constexpr const char* kLosses[] = {"", "a death", "an emptied disk", "a restored disk", "rot"};
  if (loss != Loss::kNone) {
    absl::StrAppend(&text, ", ", kLosses[static_cast<size_t>(loss)], " at ", loss_at_us / 1'000, " ms");
    if (losses > 1) absl::StrAppend(&text, ", ", losses, " in all");
    if (replace_after_us > 0) absl::StrAppend(&text, ", replaced ", replace_after_us / 1'000, " ms later");
  }
  if (network.loss_per_million > 0) absl::StrAppend(&text, ", loss ", network.loss_per_million, " ppm");
  if (network.reset_per_million > 0)
    absl::StrAppend(&text, ", frame resets ", network.reset_per_million, " ppm");
  return text;
}

}  // namespace paxledger::sim
