#pragma once

#include <cstdint>
#include <string_view>

#include "absl/status/status.h"

namespace paxledger {

/// What is asked for. Rates are means a second.
struct Demand {
  double transfers = 0;
  double reads = 0;
  double peak = 3;  // times the mean
  double batched_percent = 0;
  double accounts = 1e6;
  double years = 10;
  double data_centres = 3;
  bool archive = false;
  double keep_local_days = 30;
  double indexed_percent = 0;
  double ledgers = 0;
  double open_holds = 0;
  double api_keys = 0;  // `ledgers` already includes one key and one webhook for each
  double webhooks = 0;
  double event_streams = 0;
};

/// Of one transfer in a ledger that stays together, at three data centres. The defaults are measured: docs/operating/sizing.md, "Capacity".
struct UnitCosts {
  double single_cpu_us = 164;  // of all nodes together; a read is taken to cost as much
  double batched_cpu_us = 34;
  double disk_bytes = 225;          // of one node
  double archived_disk_bytes = 70;  // what stays on a node
  double archive_bytes = 113;
  double backup_bytes = 78;
  double single_wire_bytes = 1345;  // between data centres
  double batched_wire_bytes = 155;
  double account_bytes = 600;  // of memory
  // What a time zone, search and a chart add.
  double index_cpu_us = 17;  // of one node
  double index_bytes = 291;  // of one node, also for an archived transfer
  // CPU time of event loops. ops/bench/scale measures these on your machine.
  double single_loop_us = 46;  // of a node that hosts the shard
  double batched_loop_us = 12;
  double single_hop_us = 300;  // what it adds, over both nodes, if the request arrives at another node
  double batched_hop_us = 1.6;
  double idle_loop_us = 12000;  // per second, of a node without peers
  double frame_us = 68;         // to send a frame and to receive it
};

/// One node, and what things cost a month.
struct Offer {
  double cores = 2;  // that a node keeps busy: its shards share one thread
  double memory_gib = 256;
  double disk_tb = 16;
  double node_price = 600;
  double disk_tb_price = 80;
  double backup_tb_price = 20;
  double wire_tb_price = 20;
};

/// The shape of one cluster. 0: the plan chooses.
struct ClusterShape {
  double nodes_per_data_centre = 0;
  double nodes_per_machine = 1;
  double shards = 0;
  double busy_shards = 0;  // that divide the load equally; 0: all
};

/// At the end of the years.
struct Capacity {
  uint64_t clusters = 0;
  uint64_t nodes_per_data_centre = 0;  // of each cluster
  uint64_t nodes = 0;
  uint64_t machines = 0;
  uint64_t shards = 0;  // of each cluster
  std::string_view bound_by;
  double disk_tb_per_node = 0;
  double memory_gib_per_node = 0;
  double backup_tb = 0;
  double archive_tb = 0;
  double wire_bytes_per_second = 0;     // between data centres, to replicate transfers
  double traffic_bytes_per_second = 0;  // the same plus forwarded commands, reads and idle traffic
  // At the average load, with all data centres up. Each includes the work of reads and of idle nodes.
  double busiest_node_share = 0;  // of its data centre's load
  double busiest_loop_us_per_transfer = 0;
  double messages_per_transfer = 0;  // between any two nodes
  double peer_bytes_per_transfer = 0;
  // What one node holds of such a demand, and so one ledger that stays together.
  double ledger_transfers_max = 0;  // a second, in the mean
  double ledger_accounts_max = 0;
  double price = 0;  // a month
};

/// Leaves room for the peak while a data centre is lost, and for compactions.
/// `shape` must pass `CheckShape`.
Capacity PlanCapacity(const Demand& demand, const UnitCosts& costs, const Offer& offer,
                      const ClusterShape& shape = {});

/// Errors: kInvalidArgument  no cluster can have this shape, or idle work alone would overload its nodes; the text names the flag
absl::Status CheckShape(const Demand& demand, const UnitCosts& costs, const Offer& offer,
                        const ClusterShape& shape);

}  // namespace paxledger
