# The deterministic simulator: the pure core alone under random steps and scripts, and whole nodes in a world.
add_library(sim_core
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/core_commands.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/core_world.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/core_driver.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/core_facts.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/core_node.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/duel_rounds.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/explore_core.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/explore_names.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/explore_shard.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/explore_txn.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/path_on_abort.cc)
target_link_libraries(sim_core PUBLIC txn_core)

# Has a main of its own, which takes --rewrite.
paxledger_test(core_trace_test
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/traces/trace_runner.cc ${CMAKE_CURRENT_SOURCE_DIR}/unit/core_random_test.cc
          ${CMAKE_CURRENT_SOURCE_DIR}/unit/duel_test.cc ${CMAKE_CURRENT_SOURCE_DIR}/unit/explore_test.cc
  LIBS sim_core)
target_compile_definitions(core_trace_test PRIVATE
  PAXLEDGER_TRACES="${CMAKE_CURRENT_SOURCE_DIR}/traces")

# The git revision and the names of the marks; one small file, so that a commit does not rebuild more than that.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(build_facts ${PROJECT_BINARY_DIR}/gen/tests/sim/build_facts.cc)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/gen/tests/sim)
add_custom_target(sim_build_facts_now
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/sim/build_facts.py ${PROJECT_SOURCE_DIR} ${build_facts}
  BYPRODUCTS ${build_facts})
add_library(sim_build_facts ${build_facts})
target_link_libraries(sim_build_facts PRIVATE paxledger_options)
add_dependencies(sim_build_facts sim_build_facts_now)

add_library(sim_world
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/absent_witnesses.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/audit_checker.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/backup_checker.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/barrier_probe.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/business_days.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/client_calls.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/days_checker.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/faults.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/feed_checker.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/history.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/history_order.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/http_words.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/http_words_bodies.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/hold_fold.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/journal_fold.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/journal_fold_days.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/journal_fold_end.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/log_checker.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/operators.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/order_graph.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/period_fold.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/plan.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/plan_fold.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/refund_fold.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/restored_cluster.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/resumed_machine.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/runner.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/scheduler.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/search_scan.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/serializability.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/settings_fold.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/sim_api.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/sim_cluster.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/sim_engine.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/sim_network.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/spending_fold.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/summary.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/workload.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/workload_days.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/workload_days_reads.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/workload_follow_ups.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/workload_observers.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sim/world.cc)
target_link_libraries(sim_world PUBLIC audit_core backup_core txn_shell api_handlers replication_codec sim_build_facts)

add_library(sim_equivalence ${CMAKE_CURRENT_SOURCE_DIR}/sim/batch_equivalence.cc)
target_link_libraries(sim_equivalence PUBLIC txn_shell_cluster)

add_library(sim_scenes sim/clock_scene.cc sim/overload_scene.cc sim/release_scene.cc sim/two_clusters_scene.cc)
target_link_libraries(sim_scenes PUBLIC txn_shell_cluster)

add_executable(ledger-sim ${CMAKE_CURRENT_SOURCE_DIR}/sim/main.cc)
target_link_libraries(ledger-sim PRIVATE sim_world sim_core sim_equivalence sim_scenes)
# As ledgerd; a fifth of the simulator's time was glibc's allocator. The sanitizers bring their own.
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_link_libraries(ledger-sim PRIVATE jemalloc)
endif()

# Every interleaving of so many events over three real shard logs, or over two real shards and their gateways; some 30 s of CPU in
# all.
if("integration" IN_LIST PAXLEDGER_LAYERS)
  function(paxledger_exploration name)
    add_test(NAME Explorer.${name} COMMAND ledger-sim --explore ${ARGN})
    set_tests_properties(Explorer.${name} PROPERTIES LABELS integration TIMEOUT 300)
  endfunction()
  paxledger_exploration(ConsensusFromTheEmptyLog consensus --depth 13)
  paxledger_exploration(ConsensusWithAnOwner consensus --start 1 --depth 11)
  paxledger_exploration(ConsensusWithAReader consensus --start 1 --reads 1 --depth 9)
  paxledger_exploration(ConsensusWithAHandOver consensus --start 1 --hand-overs 1 --depth 9)
  paxledger_exploration(ConsensusWithADroppedReplica consensus --start 2 --depth 12)
  foreach(scenario RANGE 6)
    paxledger_exploration(TransactionsOfScenario${scenario} txn --scenario ${scenario} --depth 16)
  endforeach()
endif()

# Always the same seeds, and not many: fresh ones are for ops/nightly.
if("integration" IN_LIST PAXLEDGER_LAYERS)
  foreach(dcs 3 5)
    add_test(NAME Simulator.SeedsOf${dcs}DataCentres COMMAND ledger-sim --seeds 1..120 --dcs ${dcs} --jobs 2)
    set_tests_properties(Simulator.SeedsOf${dcs}DataCentres PROPERTIES LABELS integration TIMEOUT 900 PROCESSORS 2)
  endforeach()
  # Shards move between the nodes of a data centre while all else happens.
  add_test(NAME Simulator.SeedsOfTwoNodesInEach COMMAND ledger-sim --seeds 1..50 --nodes-per-dc 2 --jobs 2)
  set_tests_properties(Simulator.SeedsOfTwoNodesInEach PROPERTIES LABELS integration TIMEOUT 600 PROCESSORS 2)
  # Disks are copied and put back.
  add_test(NAME Simulator.SeedsOfOldCopies COMMAND ledger-sim --seeds 1..60 --profile copies --jobs 2)
  set_tests_properties(Simulator.SeedsOfOldCopies PROPERTIES LABELS integration TIMEOUT 600 PROCESSORS 2)
  add_test(NAME Simulator.SeedsOfAbsentWitnesses COMMAND ledger-sim --seeds 1..60 --profile absent --seconds 20 --jobs 2)
  set_tests_properties(Simulator.SeedsOfAbsentWitnesses PROPERTIES LABELS integration TIMEOUT 600 PROCESSORS 2)
  add_test(NAME Simulator.SeedsOfBatches COMMAND ledger-sim --seeds 1..40 --profile batches --seconds 15 --transfers 150 --jobs 2)
  set_tests_properties(Simulator.SeedsOfBatches PROPERTIES LABELS integration TIMEOUT 600 PROCESSORS 2)
  add_test(NAME Simulator.SeedsOfShortDays COMMAND ledger-sim --seeds 1..80 --profile days --seconds 8 --transfers 100 --jobs 2)
  set_tests_properties(Simulator.SeedsOfShortDays PROPERTIES LABELS integration TIMEOUT 600 PROCESSORS 2)
  add_test(NAME Simulator.SeedsOfSkewedClocks COMMAND ledger-sim --seeds 1..40 --profile skew --seconds 8 --transfers 300 --jobs 2)
  set_tests_properties(Simulator.SeedsOfSkewedClocks PROPERTIES LABELS integration TIMEOUT 600 PROCESSORS 2)
  add_test(NAME Simulator.BothFormsOfABatchAreTheSame COMMAND ledger-sim --equivalence 100)
  set_tests_properties(Simulator.BothFormsOfABatchAreTheSame PROPERTIES LABELS integration TIMEOUT 300)
  foreach(scene overload releases two-clusters clocks)
    add_test(NAME Simulator.Scene.${scene} COMMAND ledger-sim --scene ${scene} --seeds 1..3)
    set_tests_properties(Simulator.Scene.${scene} PROPERTIES LABELS integration TIMEOUT 300)
  endforeach()
  # A transfer that was answered is read where the vote of its other shard is slow to come.
  add_test(NAME Simulator.AnAnsweredTransferIsNotReadAsInDoubt COMMAND ledger-sim --level 5 --seed 51 --seconds 20 --transfers 300 --dcs 3 --profile absent)
  set_tests_properties(Simulator.AnAnsweredTransferIsNotReadAsInDoubt PROPERTIES LABELS integration TIMEOUT 120)
  # A shard gets a member while another one is asked about: after the next start nobody is missed there.
  add_test(NAME Simulator.OnlyWhoWasNotAskedIsAsked COMMAND ledger-sim --level 5 --seed 6001698 --seconds 15 --transfers 150)
  set_tests_properties(Simulator.OnlyWhoWasNotAskedIsAsked PROPERTIES LABELS integration TIMEOUT 120)
  # A node leaves a shard and is admitted again before it heard of it, while another member is lost for good: it votes.
  add_test(NAME Simulator.AdmittedAgainBesideALostMember COMMAND ledger-sim --level 5 --seed 3266)
  set_tests_properties(Simulator.AdmittedAgainBesideALostMember PROPERTIES LABELS integration TIMEOUT 120)
  # A try of a plan that has ended is refused while the last searches run: they need not find it.
  add_test(NAME Simulator.APlanIsTriedAfterItsEnd COMMAND ledger-sim --level 5 --seed 8111 --seconds 6 --transfers 80 --profile days)
  set_tests_properties(Simulator.APlanIsTriedAfterItsEnd PROPERTIES LABELS integration TIMEOUT 120)
  # A node dies while it closes a period, and nobody asks again: the others end the closing.
  add_test(NAME Simulator.AClosingOutlivesItsNode COMMAND ledger-sim --level 6 --seed 8479 --seconds 6 --transfers 80 --profile days)
  set_tests_properties(Simulator.AClosingOutlivesItsNode PROPERTIES LABELS integration TIMEOUT 120)
endif()

paxledger_test(sim_test LAYER integration
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/integration/sim_test.cc
  LIBS sim_world)

paxledger_test(sim_ports_test
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/unit/sim_ports_test.cc ${CMAKE_CURRENT_SOURCE_DIR}/unit/sim_checkers_test.cc
  LIBS sim_world)
