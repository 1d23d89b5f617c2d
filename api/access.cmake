# Who may call: rights, the cluster's keys, and short tokens.
target_sources(api_core PRIVATE admission/access_list.cc admission/access_wishes.cc admission/cors.cc admission/keyring.cc
  admission/principal.cc admission/scopes.cc)
target_link_libraries(api_core PRIVATE absl::flat_hash_map)
target_sources(api_handlers PRIVATE handlers/access.cc handlers/access_changes.cc)
target_link_libraries(api_handlers PRIVATE base_log)
