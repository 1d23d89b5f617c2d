# Frames between nodes, and the transport over mutual TLS that carries them.
paxledger_protobuf(replication_net_proto replication/net/peer.proto)
target_link_libraries(replication_net_proto PUBLIC service_proto)

add_library(replication_codec
  ${CMAKE_CURRENT_SOURCE_DIR}/net/message_rules.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/net/peer_codec.cc)
target_link_libraries(replication_codec PUBLIC replication_core PRIVATE replication_net_proto)

add_library(replication_net
  ${CMAKE_CURRENT_SOURCE_DIR}/net/find_addresses.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/net/guest.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/net/tls_greeting.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/net/tls_setup.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/net/tls_transport.cc)
target_link_libraries(replication_net PUBLIC base_core base_log replication_codec
  PRIVATE Boost::headers OpenSSL::SSL OpenSSL::Crypto)
