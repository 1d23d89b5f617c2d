# The keys of subjects: their cipher, their files, and what nodes do together about them.
add_library(api_vault vault/cipher.cc vault/custody.cc vault/key_store.cc vault/key_words.cc vault/vault.cc)
target_link_libraries(api_vault PUBLIC api_core base_log cluster_settings Threads::Threads PRIVATE OpenSSL::Crypto)
