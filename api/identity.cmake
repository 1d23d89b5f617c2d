# Addresses, URLs, and the guard on where a request may go. Pure.
add_library(api_guard outbound/address.cc outbound/failure.cc outbound/guard.cc outbound/url.cc)
target_link_libraries(api_guard PUBLIC base_core)

# Requests to others. libcurl is in outbound/transport.cc alone.
find_package(CURL REQUIRED)
add_library(api_outbound outbound/outbound.cc outbound/resolver.cc outbound/transport.cc)
target_link_libraries(api_outbound PUBLIC api_guard PRIVATE CURL::libcurl Threads::Threads)

# Proofs of who calls: tokens of issuers, their key sets, client certificates, and the secret that the doors share.
add_library(api_identity identity/access_token.cc identity/client_certificate.cc identity/door_key.cc identity/issuer_keys.cc
  identity/jose.cc identity/key_set.cc identity/token_verifier.cc)
target_link_libraries(api_identity PUBLIC base_core PRIVATE api_guard base_log OpenSSL::SSL Threads::Threads)
target_link_libraries(api_core PUBLIC api_identity)
target_link_libraries(api_handlers PUBLIC api_outbound)
