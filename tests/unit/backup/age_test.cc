#include "backup/format/age.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/ascii.h"

namespace paxledger::backup {
namespace {

using ::testing::HasSubstr;

// Made by the program `age`: "the books\n" for the key of kIdentity.
constexpr char kIdentity[] = "AGE-SECRET-KEY-1K8TLRNV8U52J0WV8FLMC96NNESR3X807N7XJ32FCMT858JN7J2US98PW6D";
constexpr char kRecipient[] = "age1fdq4vu0a7nruyjtj9mcmau7xgz8a6lzfefd6pg78wxph5kug0sfsdwtfkf";
constexpr unsigned char kSealed[] = {
    0x61, 0x67, 0x65, 0x2d, 0x65, 0x6e, 0x63, 0x72, 0x79, 0x70, 0x74, 0x69, 0x6f, 0x6e, 0x2e, 0x6f, 0x72,
    0x67, 0x2f, 0x76, 0x31, 0x0a, 0x2d, 0x3e, 0x20, 0x58, 0x32, 0x35, 0x35, 0x31, 0x39, 0x20, 0x52, 0x72,
    0x42, 0x2f, 0x53, 0x72, 0x6b, 0x4b, 0x52, 0x7a, 0x55, 0x4a, 0x78, 0x4d, 0x58, 0x34, 0x34, 0x48, 0x53,
    0x32, 0x7a, 0x66, 0x6b, 0x55, 0x7a, 0x48, 0x68, 0x62, 0x30, 0x75, 0x74, 0x71, 0x2f, 0x6f, 0x59, 0x76,
    0x57, 0x4f, 0x35, 0x62, 0x50, 0x69, 0x4d, 0x0a, 0x63, 0x49, 0x70, 0x6a, 0x59, 0x36, 0x52, 0x50, 0x52,
    0x45, 0x64, 0x63, 0x79, 0x48, 0x4d, 0x66, 0x68, 0x78, 0x4c, 0x74, 0x79, 0x66, 0x69, 0x4c, 0x47, 0x7a,
    0x5a, 0x43, 0x4e, 0x64, 0x47, 0x38, 0x50, 0x4f, 0x69, 0x44, 0x34, 0x45, 0x42, 0x66, 0x37, 0x79, 0x49,
    0x0a, 0x2d, 0x2d, 0x2d, 0x20, 0x4b, 0x37, 0x45, 0x79, 0x57, 0x6c, 0x5a, 0x51, 0x72, 0x65, 0x66, 0x4b,
    0x75, 0x67, 0x2b, 0x78, 0x6a, 0x79, 0x58, 0x45, 0x4b, 0x56, 0x30, 0x64, 0x79, 0x68, 0x4e, 0x4f, 0x77,
    0x6c, 0x37, 0x61, 0x62, 0x57, 0x65, 0x6b, 0x38, 0x67, 0x45, 0x73, 0x58, 0x5a, 0x30, 0x0a, 0x9c, 0x22,
    0x2e, 0x80, 0xc3, 0x3f, 0xf3, 0x24, 0xd5, 0x43, 0x0e, 0xbf, 0x63, 0xfc, 0x7d, 0x9a, 0x68, 0x9c, 0xca,
    0x31, 0x92, 0xaa, 0x96, 0x58, 0xd5, 0x5f, 0xf6, 0x3b, 0x82, 0x7b, 0x73, 0x47, 0xc8, 0x28, 0x21, 0x31,
    0xe1, 0x9e, 0x7a, 0x08, 0x7d, 0xdb};

std::vector<Identity> One(const Identity& identity) { return {identity}; }

TEST(Age, ReadsWhatTheProgramWrote) {
  const absl::StatusOr<std::vector<Identity>> identities = ReadIdentities(kIdentity);
  ASSERT_TRUE(identities.ok()) << identities.status();
  EXPECT_EQ(identities->front().text(), kIdentity);
  EXPECT_EQ(identities->front().recipient().text(), kRecipient);
  const absl::StatusOr<std::string> plain =
      Decrypt({reinterpret_cast<const char*>(kSealed), sizeof kSealed}, *identities);
  ASSERT_TRUE(plain.ok()) << plain.status();
  EXPECT_EQ(*plain, "the books\n");
}

TEST(Age, EachRecipientReadsItAndNobodyElse) {
  const Identity first = Identity::Make();
  const Identity second = Identity::Make();
  constexpr size_t kChunk = 64 << 10;
  for (size_t size : {size_t{0}, size_t{1}, kChunk - 1, kChunk, kChunk + 1, 3 * kChunk}) {
    std::string plain(size, 'x');
    if (size > 0) plain.back() = 'y';
    const std::string sealed = Encrypt(plain, std::vector<Recipient>{first.recipient(), second.recipient()});
    for (const Identity& identity : {first, second}) {
      const absl::StatusOr<std::string> read = Decrypt(sealed, One(identity));
      ASSERT_TRUE(read.ok()) << size << ": " << read.status();
      EXPECT_EQ(*read, plain);
    }
    EXPECT_TRUE(absl::IsPermissionDenied(Decrypt(sealed, One(Identity::Make())).status()));
  }
}

TEST(Age, WhatWasChangedOrCutOffIsRefused) {
  const Identity identity = Identity::Make();
  const std::string sealed = Encrypt(std::string(100'000, 'x'), std::vector<Recipient>{identity.recipient()});
  for (size_t at = 0; at < sealed.size(); at = at < 400 ? at + 1 : at + 4999) {
    std::string changed = sealed;
    changed[at] = static_cast<char>(changed[at] ^ 1);
    EXPECT_FALSE(Decrypt(changed, One(identity)).ok()) << "byte " << at;
    EXPECT_FALSE(Decrypt(std::string_view(sealed).substr(0, at), One(identity)).ok()) << "cut at " << at;
  }
  // Behind the first chunk, as if the file ended there.
  const size_t first_chunk_end = sealed.size() - (100'000 - 65'536) - 16;
  EXPECT_FALSE(Decrypt(std::string_view(sealed).substr(0, first_chunk_end), One(identity)).ok());
}

TEST(Age, KeysAsPeopleCopyThem) {
  const std::string text = Identity::Make().recipient().text();
  EXPECT_EQ(Recipient::FromText(" " + text + "\r\n")->text(), text);
  EXPECT_EQ(Recipient::FromText(absl::AsciiStrToUpper(text))->text(), text);
  std::string typing_error = text;
  typing_error[10] = typing_error[10] == 'q' ? 'p' : 'q';
  EXPECT_THAT(Recipient::FromText(typing_error).status().ToString(), HasSubstr("checksum"));
  EXPECT_THAT(Recipient::FromText(text.substr(0, 40)).status().ToString(), HasSubstr("wrong or missing"));
  EXPECT_THAT(Recipient::FromText(Identity::Make().text()).status().ToString(), HasSubstr("private key"));
  EXPECT_THAT(Recipient::FromText("ssh-ed25519 AAAA").status().ToString(), HasSubstr("SSH"));
}

TEST(Age, FilesOfKeysAsTheyAreSaved) {
  const std::string key = Identity::Make().text();
  EXPECT_EQ(ReadIdentities("# created: today\r\n\r\n" + key + "\r\n")->size(), 1U);
  EXPECT_THAT(ReadIdentities("# only this\n").status().ToString(), HasSubstr("no private key"));
  EXPECT_THAT(ReadIdentities(Identity::Make().recipient().text()).status().ToString(),
              HasSubstr("line 1 is a public key"));
  EXPECT_THAT(ReadIdentities("age-encryption.org/v1\n-> scrypt").status().ToString(),
              HasSubstr("passphrase"));
}

}  // namespace
}  // namespace paxledger::backup
