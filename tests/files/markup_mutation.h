#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

extern "C" size_t LLVMFuzzerMutate(uint8_t* data, size_t size, size_t size_max);

namespace paxledger::files {

/// Random bytes break XML before they reach what reads it. So most mutations change one text, or drop or repeat one element.
inline size_t MutateMarkup(uint8_t* data, size_t size, size_t size_max, unsigned seed) {
  std::string xml(reinterpret_cast<const char*>(data), size);
  const size_t open = xml.find('<', seed / 8 % (size + 1)), begin = xml.find('>', open);
  if (seed % 8 < 2 || begin == std::string::npos) return LLVMFuzzerMutate(data, size, size_max);
  const std::string closing = "</" + xml.substr(open + 1, xml.find_first_of(" >", open) - open - 1) + ">";
  const size_t end = xml.find(closing, begin);
  if (end == std::string::npos) return LLVMFuzzerMutate(data, size, size_max);
  if (seed % 8 == 2) {
    xml.erase(open, end + closing.size() - open);
  } else if (seed % 8 == 3) {
    xml.insert(open, xml.substr(open, end + closing.size() - open));
  } else {
    const size_t length = xml.find('<', begin) - begin - 1;
    std::string text = xml.substr(begin + 1, length) + std::string(32, ' ');
    text.resize(LLVMFuzzerMutate(reinterpret_cast<uint8_t*>(text.data()), length, text.size()));
    xml.replace(begin + 1, length, text);
  }
  return xml.copy(reinterpret_cast<char*>(data), size_max);
}

}  // namespace paxledger::files
