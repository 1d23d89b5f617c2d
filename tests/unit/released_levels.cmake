# The core suites run at the newest format level. These tests run the same programs at each released level, which upgraded clusters still use
# (txn/test_level.h). They have the label `simulator`, so the sanitizer builds leave them out.
set(released_levels 1 6 12 13)

# paxledger_level_test(LEVEL NAME PROGRAM [FULL] ARGUMENTS argument...)
function(paxledger_level_test level name program)
  cmake_parse_arguments(ARG "" "" "ARGUMENTS" ${ARGN})
  paxledger_add_test(Level${level}.${name} simulator AREA levels ${ARG_UNPARSED_ARGUMENTS} NEEDS ${program} COMMAND ${program} ${ARG_ARGUMENTS})
  set_property(TEST Level${level}.${name} APPEND PROPERTY ENVIRONMENT PAXLEDGER_TEST_LEVEL=${level})
endfunction()

# paxledger_released_levels(PROGRAM [EXCEPT pattern...] [SLOW pattern...]), with the patterns of --gtest_filter.
# EXCEPT: long cases that do not depend on TestLevel(). SLOW: above level 1, only ops/test --full runs these cases.
function(paxledger_released_levels program)
  cmake_parse_arguments(ARG "" "" "EXCEPT;SLOW" ${ARGN})
  string(JOIN : left_out ${ARG_EXCEPT} ${ARG_SLOW})
  string(JOIN : slow ${ARG_SLOW})
  foreach(level ${released_levels})
    paxledger_level_test(${level} ${program} ${program} ARGUMENTS --gtest_brief=1 --gtest_filter=-${left_out})
    if(slow AND level EQUAL 1)
      paxledger_level_test(${level} ${program}.slow ${program} ARGUMENTS --gtest_brief=1 --gtest_filter=${slow})
    elseif(slow)
      paxledger_level_test(${level} ${program}.slow ${program} FULL ARGUMENTS --gtest_brief=1 --gtest_filter=${slow})
    endif()
  endforeach()
endfunction()

paxledger_released_levels(txn_core_test
  EXCEPT AccountCacheBound.* FifoQueue.* */HistoryConversion.* IdFilterTest.* IdIndexTest.* IdStoreTest.* Scaling.* Shares.*
  SLOW LedgerModel.* RandomExecute.* RandomTransactions.* Statement.IsTheList*)
paxledger_released_levels(txn_shell_test
  EXCEPT DayIndex.* */EventSpans.* LedgerSums.* SearchMerge.* SettlementShell.* */ShardAhead.* */WordIndex.*
  SLOW */BusyReads.* Contention.* DigestWatchTest.AJournalWithAGap* DigestWatchTest.WhoIsBehind* */TxnShell.ManyTransfers*)
paxledger_released_levels(audit_test EXCEPT Merkle.* PageSeal.* ReportStoreTest.*)

foreach(level ${released_levels})
  paxledger_level_test(${level} load_cost_test load_cost_test ARGUMENTS --gtest_brief=1)
  paxledger_level_test(${level} sim_test sim_test FULL ARGUMENTS --gtest_brief=1 --gtest_filter=LocalRead.*:StrongRead.*)
  paxledger_level_test(${level} BothFormsOfABatchAreTheSame ledger-sim ARGUMENTS --equivalence 100)
  foreach(scenario RANGE 6)
    paxledger_level_test(${level} Explorer.TransactionsOfScenario${scenario} ledger-sim FULL
      ARGUMENTS --explore txn --scenario ${scenario} --depth 16)
  endforeach()
  if(level GREATER_EQUAL 6) # the first level with webhooks
    paxledger_level_test(${level} api_test api_test ARGUMENTS --gtest_brief=1 --gtest_filter=WebhookSenders.*)
  endif()
endforeach()
