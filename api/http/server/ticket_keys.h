#pragma once

#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/rand.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <deque>
#include <mutex>
#include <string>

#include "base/check.h"

namespace paxledger {

/// The keys that protect TLS session tickets. A key seals tickets for one period and opens them for two.
/// Then the next handshake erases it, so that stolen memory does not decrypt older traffic.
/// Threads: any.
/// Units:   microseconds of the monotonic clock.
class TicketKeys {
 public:
  /// The arguments of OpenSSL's ticket callback.
  struct Ticket {
    unsigned char* key_name;
    unsigned char* iv;
    EVP_CIPHER_CTX* cipher;
    EVP_MAC_CTX* mac;
  };

  explicit TicketKeys(int64_t period_us) : period_us_(period_us) {}

  /// Fills in the key's name and the IV, and sets up the cipher and the MAC.
  bool PrepareToSeal(const Ticket& ticket, int64_t now_us) {
    const std::lock_guard lock(mutex_);
    EraseExpired(now_us);
    if (keys_.empty() || now_us - keys_.back().created_us >= period_us_) keys_.emplace_back(now_us);
    Key& key = keys_.back();
    std::ranges::copy(key.name, ticket.key_name);
    return RAND_bytes(ticket.iv, EVP_CIPHER_get_iv_length(EVP_aes_256_cbc())) == 1 &&
           EVP_EncryptInit_ex(ticket.cipher, EVP_aes_256_cbc(), nullptr, key.cipher.data(), ticket.iv) == 1 &&
           SetMacKey(ticket.mac, key);
  }

  /// Sets up the cipher and the MAC. Returns false if the ticket's key is unknown or has expired.
  bool PrepareToOpen(const Ticket& ticket, int64_t now_us) {
    const std::lock_guard lock(mutex_);
    EraseExpired(now_us);
    const auto key = std::ranges::find_if(
        keys_, [&](const Key& one) { return std::equal(one.name.begin(), one.name.end(), ticket.key_name); });
    return key != keys_.end() &&
           EVP_DecryptInit_ex(ticket.cipher, EVP_aes_256_cbc(), nullptr, key->cipher.data(), ticket.iv) ==
               1 &&
           SetMacKey(ticket.mac, *key);
  }

 private:
  struct Key {
    explicit Key(int64_t now_us) : created_us(now_us) {
      Check(RAND_bytes(name.data(), sizeof(name)) == 1 &&
                RAND_priv_bytes(cipher.data(), sizeof(cipher)) == 1 &&
                RAND_priv_bytes(mac.data(), sizeof(mac)) == 1,
            "the machine has random bytes");
    }
    ~Key() {
      OPENSSL_cleanse(cipher.data(), sizeof(cipher));
      OPENSSL_cleanse(mac.data(), sizeof(mac));
    }
    Key(const Key&) = delete;
    Key& operator=(const Key&) = delete;

    int64_t created_us;
    std::array<unsigned char, 16> name{};  // OpenSSL fixes this size
    std::array<unsigned char, 32> cipher{};
    std::array<unsigned char, 32> mac{};
  };

  static bool SetMacKey(EVP_MAC_CTX* mac, Key& key) {
    std::string digest = "SHA256";
    const std::array parameters = {
        OSSL_PARAM_construct_octet_string(OSSL_MAC_PARAM_KEY, key.mac.data(), key.mac.size()),
        OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, digest.data(), 0),
        OSSL_PARAM_construct_end()};
    return EVP_MAC_CTX_set_params(mac, parameters.data()) == 1;
  }

  void EraseExpired(int64_t now_us) {
    while (!keys_.empty() && now_us - keys_.front().created_us >= 2 * period_us_) keys_.pop_front();
  }

  const int64_t period_us_;
  std::mutex mutex_;
  std::deque<Key> keys_;  // the oldest first; guarded by mutex_
};

}  // namespace paxledger
