paxledger_test(fleet_test
  SOURCES unit/door_list_test.cc unit/monitor_test.cc unit/service_policy_test.cc unit/settings_test.cc
  LIBS api_client txn_shell_cluster cluster_proto replication_net_proto)
paxledger_process_test(integration/fleet_test.py)
paxledger_process_test(integration/fault_drill_test.py ALONE)

if("unit" IN_LIST PAXLEDGER_LAYERS)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME DrillFigures COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/unit/drill_figures_test.py)
  set_tests_properties(DrillFigures PROPERTIES LABELS unit TIMEOUT 60)
endif()
