# Documents of the cluster and of one node. Their Protobuf types stay inside the sources.
paxledger_protobuf(cluster_proto cluster/cluster.proto cluster/genesis.proto cluster/node_config.proto cluster/settings.proto)
target_link_libraries(cluster_proto PUBLIC service_proto)

# Membership and placement: pure, or over the engine port.
paxledger_library(cluster_directory
  PLANTED
  cluster_machine.cc cluster_message.cc directory.cc directory_command.cc load_meter.cc mover.cc placement.cc balance/placement_planner.cc
  setting_codec.cc setting_log.cc)
target_link_libraries(cluster_directory PUBLIC replication_core)

# What settings mean, and how they are released.
paxledger_library(cluster_settings rollout/release_judge.cc rollout/release_plan.cc settings.cc)
target_link_libraries(cluster_settings PUBLIC cluster_directory PRIVATE cluster_proto absl::str_format)

# The tasks of a node that run the cluster.
paxledger_library(cluster_shell
  PLANTED
  balance/load_survey.cc balance/move_scheduler.cc mover_task.cc registrar.cc rollout/release_task.cc)
target_link_libraries(cluster_shell PUBLIC cluster_settings replication_driver base_log PRIVATE base_service cluster_proto)

paxledger_library(cluster_core COLD genesis.cc json_document.cc node_config.cc node_identity.cc)
target_link_libraries(cluster_core PUBLIC cluster_directory PRIVATE base_log cluster_proto)
