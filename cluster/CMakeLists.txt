# Documents of the cluster and of one node. Their Protobuf types stay inside the sources.
set(cluster_pb ${PROJECT_BINARY_DIR}/gen/cluster)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/gen)
foreach(document genesis node_config)
  list(APPEND cluster_generated ${cluster_pb}/${document}.pb.cc ${cluster_pb}/${document}.pb.h)
endforeach()
add_custom_command(
  OUTPUT ${cluster_generated}
  COMMAND protobuf::protoc --cpp_out ${PROJECT_BINARY_DIR}/gen -I ${PROJECT_SOURCE_DIR} cluster/genesis.proto
          cluster/node_config.proto
  DEPENDS genesis.proto node_config.proto
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  VERBATIM)
add_library(cluster_proto ${cluster_generated})
target_link_libraries(cluster_proto PUBLIC protobuf::libprotobuf)
target_include_directories(cluster_proto PUBLIC ${PROJECT_BINARY_DIR}/gen)

# Who is in the cluster and what is wanted of it: pure, or over the engine port.
add_library(cluster_directory
  cluster_machine.cc
  cluster_message.cc
  directory.cc
  directory_command.cc
  mover.cc
  placement.cc)
target_link_libraries(cluster_directory PUBLIC replication_core)

# The tasks of a node that run the cluster.
add_library(cluster_shell
  mover_task.cc
  registrar.cc)
target_link_libraries(cluster_shell PUBLIC cluster_directory replication_driver base_log)

add_library(cluster_core
  genesis.cc
  json_document.cc
  node_config.cc
  node_identity.cc)
target_link_libraries(cluster_core PUBLIC cluster_directory PRIVATE cluster_proto)
