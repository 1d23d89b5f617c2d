#include "services/privacy/vault.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>
#include <string>

#include "services/privacy/cipher.h"
#include "services/privacy/key_store.h"
#include "services/privacy/key_words.h"

namespace paxledger {
namespace {

namespace fs = std::filesystem;
using Kind = TextPlace::Kind;

const SecretKey kKey{1};
const SecretKey kOtherKey{2};
const TextPlace kPlace{"main", Kind::kAccount, "a"};
// The first two share a bucket.
const SubjectId kAnna{0, 0, 1};
const SubjectId kBert{0, 0, 2};
const SubjectId kCleo{9};

std::string Sealed(std::string_view json) { return SealText(kKey, kPlace, json).value_or(""); }

TEST(SealText, GivesTheSameBytesForEverySpelling) {
  EXPECT_EQ(Sealed(R"({"b":1.0,"a":"\u0041"})"), Sealed(R"({ "a": "A", "b": 1 })"));
  EXPECT_NE(Sealed(R"({"a":"A"})"), Sealed(R"({"a":"B"})"));
}

TEST(SealText, HidesTheLengthWithin64Bytes) {
  EXPECT_EQ(Sealed("{}").size(), 8u + 16 + 64);
  EXPECT_EQ(Sealed(R"({"name":"Wilhelmina Featherstonehaugh"})").size(), 8u + 16 + 64);
}

TEST(OpenText, WritesNumbersOut) {
  const std::string text = R"({"a":[100,1.5,-0.025,0,7,1e99],"b":"1e2 \" 1e2\\","c":10})";
  EXPECT_EQ(OpenText(kKey, kPlace, Sealed(text)), text);
}

TEST(OpenText, OpensOnlyInItsPlaceWithItsKey) {
  std::string sealed = Sealed("{}");
  EXPECT_EQ(OpenText(kKey, kPlace, sealed), "{}");
  EXPECT_EQ(OpenText(kOtherKey, kPlace, sealed), std::nullopt);
  EXPECT_EQ(OpenText(kKey, {"other", Kind::kAccount, "a"}, sealed), std::nullopt);
  EXPECT_EQ(OpenText(kKey, {"main", Kind::kTransfer, "a"}, sealed), std::nullopt);
  EXPECT_EQ(OpenText(kKey, {"main", Kind::kAccount, "b"}, sealed), std::nullopt);
  sealed.back() ^= 1;
  EXPECT_EQ(OpenText(kKey, kPlace, sealed), std::nullopt);
  EXPECT_EQ(OpenText(kKey, kPlace, ""), std::nullopt);
}

TEST(KeyWords, AreReadAsWrittenAndOnlyWhole) {
  const KeyQuestion question{KeyQuestion::Kind::kList, {{kAnna, kKey}, {kBert}}, {3, 1023}, 7};
  const std::string bytes = EncodeKeyQuestion(question);
  EXPECT_EQ(DecodeKeyQuestion(bytes), question);
  for (size_t size = 0; size < bytes.size(); ++size)
    EXPECT_EQ(DecodeKeyQuestion(bytes.substr(0, size)), std::nullopt);
  EXPECT_EQ(DecodeKeyQuestion(EncodeKeyQuestion({KeyQuestion::Kind::kList, {}, {kBuckets}})), std::nullopt);
  const KeyAnswer answer{question.entries, BucketDigests(kBuckets, 5)};
  EXPECT_EQ(DecodeKeyAnswer(EncodeKeyAnswer(answer)), answer);
  EXPECT_EQ(DecodeKeyAnswer(""), std::nullopt);
}

class KeyStoreTest : public testing::Test {
 protected:
  KeyStoreTest() { EXPECT_NE(::mkdtemp(root_.data()), nullptr); }
  ~KeyStoreTest() override { fs::remove_all(root_); }

  std::string At(const std::string& name) const { return root_ + "/" + name; }
  KeyStorePaths Paths(const std::string& folder = "keys", const std::string& key = "master") const {
    return {At(folder), At(key)};
  }
  void Copy(const std::string& from, const std::string& to) const {
    fs::copy(At(from), At(to), fs::copy_options::recursive | fs::copy_options::overwrite_existing);
  }
  /// Each as a process of its own would.
  void Keep(KeyEntries entries) const {
    ASSERT_EQ(KeyStore(Paths()).Keep(std::move(entries)), absl::OkStatus());
  }
  static KeyEntries All(KeyStorePaths paths) {
    return KeyStore(std::move(paths)).Find({kAnna, kBert, kCleo}).value();
  }
  static absl::Status Start(KeyStorePaths paths) { return KeyStore(std::move(paths)).Digests().status(); }

  const KeyEntries before_ = {{kAnna, kKey}, {kBert, kOtherKey}, {kCleo, kKey}};
  const KeyEntries after_ = {{kAnna}, {kBert, kOtherKey}, {kCleo, kKey}};

 private:
  std::string root_ = (fs::temp_directory_path() / "vault-XXXXXX").string();
};

TEST_F(KeyStoreTest, ATombstoneBeatsKeysThatCameBeforeOrAfter) {
  Keep(before_);
  EXPECT_EQ(All(Paths()), before_);
  Keep({{kAnna}});
  Keep({{kAnna, kOtherKey}});
  EXPECT_EQ(All(Paths()), after_);
}

TEST_F(KeyStoreTest, ACopyFromBeforeADestructionDoesNotOpen) {
  Keep(before_);
  Copy("keys", "copy");
  EXPECT_EQ(All(Paths("copy")), before_);
  Keep({{kAnna}});
  EXPECT_EQ(All(Paths("copy")), (KeyEntries{{kCleo, kKey}}));
}

TEST_F(KeyStoreTest, NorDoesAFolderThatWasGivenUpBeforeIt) {
  Keep(before_);
  fs::rename(At("keys"), At("lost"));
  Keep({{kAnna}});
  EXPECT_EQ(All(Paths("lost")), (KeyEntries{{kCleo, kKey}}));
}

TEST_F(KeyStoreTest, ACrashInADestructionLosesNoOtherKey) {
  Keep(before_);
  Copy("keys", "early");
  Copy("master", "early-master");
  Keep({{kAnna}});
  Copy("keys/000", "early/000.next");
  Copy("early", "late");
  EXPECT_EQ(All(Paths("early", "early-master")), before_);
  EXPECT_EQ(All(Paths("late")), after_);
  EXPECT_FALSE(fs::exists(At("early/000.next")) || fs::exists(At("late/000.next")));
}

TEST_F(KeyStoreTest, TheWrongKeyFileCostsNoKey) {
  Keep(before_);
  EXPECT_TRUE(absl::IsInvalidArgument(Start(Paths("keys", "missing"))));
  EXPECT_EQ(Start(Paths("other", "other-master")), absl::OkStatus());
  EXPECT_TRUE(absl::IsInvalidArgument(Start(Paths("keys", "other-master"))));
  Copy("master", "damaged");
  std::fstream(At("damaged")).seekp(100) << "damaged here";
  EXPECT_TRUE(absl::IsInvalidArgument(Start(Paths("keys", "damaged"))));
  EXPECT_EQ(All(Paths()), before_);
}

TEST_F(KeyStoreTest, AKeyFileServesOneStore) {
  KeyStore store(Paths());
  ASSERT_TRUE(store.Digests().ok());
  EXPECT_TRUE(absl::IsInvalidArgument(Start(Paths("other"))));
}

TEST_F(KeyStoreTest, ADamagedBucketIsFilledAgain) {
  KeyStore store(Paths());
  ASSERT_TRUE(store.Keep(before_).ok());
  const BucketDigests whole = store.Digests().value();
  fs::resize_file(At("keys/000"), 70);
  EXPECT_FALSE(store.Find({kAnna}).ok());
  EXPECT_EQ(BucketsThatDiffer(whole, store.Digests().value()), std::vector<Bucket>{0});
  ASSERT_TRUE(store.Keep(before_).ok());
  EXPECT_EQ(store.Digests().value(), whole);
}

TEST_F(KeyStoreTest, APageEndsBetweenSubjects) {
  KeyStore store(Paths());
  ASSERT_TRUE(store.Keep({{kAnna, kKey}, {kAnna, kOtherKey}, {kBert}, {kCleo, kKey}}).ok());
  const std::vector<Bucket> buckets = {BucketOf(kAnna), BucketOf(kCleo)};
  EXPECT_EQ(store.List(buckets, std::nullopt, 1).value(), (KeyEntries{{kAnna, kKey}, {kAnna, kOtherKey}}));
  EXPECT_EQ(store.List(buckets, kAnna, 5).value(), (KeyEntries{{kBert}, {kCleo, kKey}}));
}

bool Confirms(Vault& vault, KeyEntries entries) {
  std::promise<std::string> said;
  std::future<std::string> heard = said.get_future();
  vault.Answer(EncodeKeyQuestion({KeyQuestion::Kind::kKeep, std::move(entries)}),
               [said = std::move(said)](std::string bytes) mutable { said.set_value(std::move(bytes)); });
  return DecodeKeyAnswer(heard.get()).has_value();
}

TEST_F(KeyStoreTest, ADestructionIsConfirmedOnlyWithTheMirror) {
  {
    Vault vault(Paths(), Paths("away/mirror", "away/master"));
    ASSERT_EQ(vault.Open(), absl::OkStatus());
    EXPECT_TRUE(Confirms(vault, before_));
    EXPECT_FALSE(Confirms(vault, {{kAnna}}));
    fs::create_directory(At("away"));
    EXPECT_TRUE(Confirms(vault, {{kAnna}}));
  }
  EXPECT_EQ(All(Paths("away/mirror", "away/master")).front(), KeyEntry{kAnna});
}

}  // namespace
}  // namespace paxledger
