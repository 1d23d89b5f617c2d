# The deterministic simulator. sim_core drives the pure core with random steps and scripts; sim_world runs whole nodes.
paxledger_library(sim_core
  GROUP PLANTED
    core_commands.cc core_world.cc
  GROUP
    core_driver.cc core_facts.cc core_node.cc duel_rounds.cc explore_core.cc explore_names.cc explore_shard.cc explore_txn.cc
    path_on_abort.cc)
target_link_libraries(sim_core PUBLIC txn_core)

# The git revision and the names of the coverage marks. One small file, so that a commit rebuilds no more than that.
set(build_facts ${PROJECT_BINARY_DIR}/gen/tests/sim/build_facts.cc)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/gen/tests/sim)
add_custom_target(sim_build_facts_now
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/build_facts.py ${PROJECT_SOURCE_DIR} ${build_facts}
  BYPRODUCTS ${build_facts})
add_library(sim_build_facts STATIC EXCLUDE_FROM_ALL ${build_facts})
target_link_libraries(sim_build_facts PRIVATE paxledger_options)
add_dependencies(sim_build_facts sim_build_facts_now)

paxledger_library(sim_world
  GROUP PLANTED
    sim_engine.cc
  GROUP
    absent_witnesses.cc altered_state.cc audit_checker.cc backup_checker.cc barrier_probe.cc business_days.cc client_calls.cc checkpoint_checker.cc
    days_checker.cc faults.cc feed_checker.cc history.cc history_order.cc hold_fold.cc http_words.cc http_words_bodies.cc journal_fold.cc
    journal_fold_days.cc journal_fold_end.cc log_checker.cc operators.cc order_graph.cc period_fold.cc plan.cc
  GROUP
    plan_fold.cc refund_fold.cc restored_cluster.cc resumed_machine.cc runner.cc scheduler.cc search_scan.cc serializability.cc
    settings_fold.cc sim_cluster.cc sim_network.cc spending_fold.cc summary.cc workload.cc workload_days.cc workload_days_reads.cc
    workload_follow_ups.cc workload_observers.cc world.cc
  GROUP
    archive_checker.cc damaged_block.cc sim_archive.cc failover/grey_failure.cc
  GROUP
    sim_api.cc scale_run.cc
  GROUP COLD
    warehouse_checker.cc)
target_link_libraries(sim_world PUBLIC audit_core backup_core txn_shell api_handlers replication_codec sim_build_facts warehouse_core)

paxledger_library(sim_scenes
  batch_equivalence.cc clock_scene.cc closing_scene.cc overload_scene.cc overtaken_read_scene.cc release_scene.cc two_clusters_scene.cc
  GROUP
    orders/order_clients.cc orders/order_history.cc orders/order_scene.cc orders/ride_scene.cc charts/chart_scene.cc charts/sum_check.cc annotation_scene.cc index_run_scene.cc
    settlements/settlement_history.cc settlements/settlement_scene.cc
  GROUP
    orders/plan_scene.cc orders/shop_history.cc orders/shop_orders.cc orders/shop_scene.cc
  GROUP
    failover/liveness_scene.cc orders/overtaken_refund_scene.cc
  GROUP
    advices/advice_history.cc advices/advice_scene.cc)
target_link_libraries(sim_scenes PUBLIC sim_world txn_shell_cluster)

paxledger_program(ledger-sim main.cc)
target_link_libraries(ledger-sim PRIVATE sim_world sim_core sim_scenes)
paxledger_use_jemalloc(ledger-sim)

# The simulator with the planted bugs. The groups that have any are compiled again with the define, and are linked before the libraries.
get_property(planted GLOBAL PROPERTY PAXLEDGER_PLANTED_UNITS)
paxledger_test_tool(ledger-sim-bugs main.cc LIBS sim_world sim_core sim_scenes)
target_sources(ledger-sim-bugs PRIVATE ${planted})
target_compile_definitions(ledger-sim-bugs PRIVATE PAXLEDGER_PLANTED_BUGS)
paxledger_use_jemalloc(ledger-sim-bugs)
paxledger_add_test(PlantedBugs simulator AREA simulator CORES 2 TIMEOUT 1800 NEEDS ledger-sim-bugs ledgerd
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs_test.py --build ${PROJECT_BINARY_DIR})
paxledger_add_test(PlantedBugsSwitchedOff simulator AREA simulator FULL CORES 2 TIMEOUT 1800 NEEDS ledger-sim-bugs ledgerd
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs_test.py --build ${PROJECT_BINARY_DIR} --controls)

# paxledger_simulation(NAME [AREA area] argument...): a run of ledger-sim, as a test. The default area is `simulator`.
function(paxledger_simulation name)
  cmake_parse_arguments(ARG "" "AREA" "" ${ARGN})
  if(NOT ARG_AREA)
    set(ARG_AREA simulator)
  endif()
  paxledger_add_test(${name} simulator AREA ${ARG_AREA} NEEDS ledger-sim COMMAND ledger-sim ${ARG_UNPARSED_ARGUMENTS})
endfunction()

# Every interleaving of so many events over three real shard logs, or over two real shards and their coordinators.
paxledger_simulation(Explorer.ConsensusFromTheEmptyLog AREA consensus --explore consensus --depth 13)
paxledger_simulation(Explorer.ConsensusWithAnOwner AREA consensus --explore consensus --start 1 --depth 11)
paxledger_simulation(Explorer.ConsensusWithAReader AREA consensus --explore consensus --start 1 --reads 1 --depth 9)
paxledger_simulation(Explorer.ConsensusOnShortLinks AREA consensus --explore consensus --start 1 --near 1 --reads 1 --depth 9)
paxledger_simulation(Explorer.ConsensusWithAHandOver AREA consensus --explore consensus --start 1 --hand-overs 1 --depth 9)
paxledger_simulation(Explorer.ConsensusWithADroppedReplica AREA consensus --explore consensus --start 2 --depth 12)
foreach(scenario RANGE 6)
  paxledger_simulation(Explorer.TransactionsOfScenario${scenario} AREA transactions --explore txn --scenario ${scenario} --depth 16)
endforeach()

# paxledger_seeds(NAME QUICK LAST argument...): ops/test runs the fixed seeds 1..QUICK, and --full those up to LAST.
function(paxledger_seeds name quick last)
  paxledger_simulation(Simulator.SeedsOf${name} --seeds 1..${quick} ${ARGN})
  math(EXPR next "${quick} + 1")
  paxledger_add_test(Simulator.MoreSeedsOf${name} simulator AREA simulator FULL NEEDS ledger-sim COMMAND ledger-sim --seeds ${next}..${last} ${ARGN})
endfunction()

paxledger_seeds(3DataCentres 30 120 --dcs 3)
paxledger_seeds(5DataCentres 15 120 --dcs 5)
# Shards move between the nodes of a data centre while all else happens.
paxledger_seeds(TwoNodesInEach 10 50 --nodes-per-dc 2)
# Disks are copied and put back.
paxledger_seeds(OldCopies 15 60 --profile copies)
paxledger_seeds(AbsentWitnesses 15 60 --profile absent --seconds 20)
paxledger_seeds(DamagedBlocks 20 80 --archive --profile blocks --seconds 8 --transfers 100)
paxledger_seeds(PausedTimers 15 60 --profile timers --seconds 15 --transfers 200)
paxledger_seeds(Batches 15 40 --profile batches --seconds 15 --transfers 150)
paxledger_seeds(ShortDays 30 80 --profile days --seconds 8 --transfers 100)
paxledger_seeds(SkewedClocks 15 40 --profile skew --seconds 8 --transfers 300)
paxledger_add_test(Simulator.SeedsOfAnArchive simulator AREA simulator NEEDS ledger-sim COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/archive_seeds_test.py)
paxledger_seeds(ArchivesOfShortDays 35 80 --archive --profile days --seconds 8 --transfers 100)
paxledger_seeds(ArchivesOfTwoNodesInEach 5 40 --archive --nodes-per-dc 2 --seconds 15 --transfers 150)
paxledger_simulation(Simulator.BothFormsOfABatchAreTheSame AREA transactions --equivalence 100)
foreach(scene overload releases two-clusters clocks overtaken-read overtaken-refund abandoned-closing index-runs)
  paxledger_simulation(Simulator.Scene.${scene} --scene ${scene} --seeds 1..3)
endforeach()
paxledger_simulation(Simulator.Scene.liveness AREA consensus --scene liveness --seeds 1..80)
paxledger_simulation(Simulator.Scene.orders AREA payments --scene orders --seeds 1..100)
paxledger_simulation(Simulator.Scene.rides AREA payments --scene rides --seeds 1..60)
paxledger_simulation(Simulator.Scene.shops AREA payments --scene shops --seeds 1..60)
paxledger_simulation(Simulator.Scene.advices AREA payments --scene advices --seeds 1..60)
# Each seed is 1,000 histories.
paxledger_simulation(Simulator.Scene.plans AREA payments --scene plans --seeds 1..3)
paxledger_add_test(Simulator.MorePlans simulator AREA payments FULL TIMEOUT 1800 NEEDS ledger-sim COMMAND ledger-sim --scene plans --seeds 4..100)
paxledger_simulation(Simulator.Scene.charts AREA accounting --scene charts --seeds 1..100)
paxledger_simulation(Simulator.Scene.annotations AREA payments --scene annotations --seeds 1..60)
paxledger_simulation(Simulator.Scene.settlements AREA payments --scene settlements --seeds 1..100)
paxledger_add_test(Simulator.FreshSeeds simulator AREA simulator FULL NEEDS ledger-sim COMMAND ledger-sim --fresh 100)
paxledger_add_test(Simulator.FreshSeedsOfSharedHosts simulator AREA simulator FULL NEEDS ledger-sim COMMAND ledger-sim --fresh 30 --nodes-per-dc 2)
set(scale_test ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/scale_test.py)
paxledger_add_test(Simulator.Scale simulator AREA simulator NEEDS ledger-sim ledgerctl COMMAND ${scale_test} SmallClusters SharedHosts Shapes)
paxledger_add_test(Simulator.ScaleOf96Nodes simulator AREA simulator FULL TIMEOUT 600 NEEDS ledger-sim ledgerctl COMMAND ${scale_test} LargeCluster)
paxledger_add_test(Simulator.Regressions simulator AREA simulator NEEDS ledger-sim
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/regressions_test.py --build ${PROJECT_BINARY_DIR})
