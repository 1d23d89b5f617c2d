// What nodes say of keys, and what is sealed: each has one encoding, and a text opens to what it meant.
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/check.h"
#include "services/privacy/cipher.h"
#include "services/privacy/key_words.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  if (const auto question = DecodeKeyQuestion(bytes))
    Check(EncodeKeyQuestion(*question) == bytes, "a question has one encoding");
  if (const auto answer = DecodeKeyAnswer(bytes))
    Check(EncodeKeyAnswer(*answer) == bytes, "an answer has one encoding");
  if (const auto entries = DecodeKeyEntries(bytes))
    Check(EncodeKeyEntries(*entries) == bytes, "entries have one encoding");

  const SecretKey key{1};
  const TextPlace place{"main", TextPlace::Kind::kAccount, "a"};
  Check(!OpenText(key, place, IdOfKey(key).append(bytes)).has_value(), "what was not sealed does not open");
  if (const auto sealed = SealText(key, place, bytes)) {
    const std::optional<std::string> text = OpenText(key, place, *sealed);
    Check(text.has_value() && SealText(key, place, *text) == sealed,
          "what is read and sent again is sealed as before");
  }
  return 0;
}
