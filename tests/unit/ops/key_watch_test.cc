#include "ops/ledgerd/key_watch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/bytes.h"
#include "base/random.h"
#include "cluster/genesis.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

class KeyWatchTest : public testing::Test {
 protected:
  KeyWatchTest() : folder_(testing::TempDir() + "/key_watch_test." + std::to_string(::getpid())) {
    std::filesystem::create_directories(folder_);
    Random random(1);
    const absl::StatusOr<Genesis> genesis =
        CreateGenesis(1, {{ReplicaId{1}, "dc1", "dc1", "127.0.0.1:7201"}}, random);
    EXPECT_TRUE(genesis.ok()) << genesis.status();
    Write("genesis.json", FormatGenesis(*genesis));
    WriteKeys({"shop", "desk"});
    Look();
  }
  ~KeyWatchTest() override { std::filesystem::remove_all(folder_); }

  void Write(const std::string& name, const std::string& text) {
    std::ofstream(folder_ + "/" + name, std::ios::trunc) << text;
  }
  std::string ConfigWith(const std::vector<std::string>& names) {
    std::vector<std::string> keys;
    for (const std::string& name : names) {
      const Digest digest = Sha256(name);
      keys.push_back(absl::StrCat(R"({"name":")", name, R"(","scopes":["accounts:read"],"sha256":")",
                                  absl::BytesToHexString(ToAbsl(digest.view())), "\"}"));
    }
    return absl::StrCat(R"({"genesis":"genesis.json","data_centre":"dc1","data_dir":"data",)",
                        R"("https":{"listen":"127.0.0.1:1","certificate":"c","private_key":"k"},)",
                        R"("peers":{"certificate":"c","private_key":"k","ca":"a"},"api_keys":[)",
                        absl::StrJoin(keys, ","), "]}");
  }
  void WriteKeys(const std::vector<std::string>& names) { Write("node.json", ConfigWith(names)); }
  /// Returns what it logged.
  std::string Look() {
    testing::internal::CaptureStderr();
    watch_.Look();
    return testing::internal::GetCapturedStderr();
  }
  Access Admit(const std::string& key) { return keys_.Admit("Bearer " + key, Scope::kAccountsRead); }

  std::string folder_;
  Metrics metrics_;
  Authenticator keys_;
  KeyWatch watch_{folder_ + "/node.json",
                  [this](const std::vector<ApiKey>& keys) { return keys_.Replace(keys); }, metrics_};
};

TEST_F(KeyWatchTest, AKeyThatIsTakenOutIsKnownNoMore) {
  EXPECT_EQ(Admit("shop"), Access::kGranted);
  WriteKeys({"desk", "new"});
  EXPECT_THAT(Look(), HasSubstr("shop"));
  EXPECT_EQ(Admit("shop"), Access::kUnauthenticated);
  EXPECT_EQ(Admit("desk"), Access::kGranted);
  EXPECT_EQ(Admit("new"), Access::kGranted);
  EXPECT_EQ(metrics_.gauge("paxledger_api_keys").value(), 2);
  EXPECT_EQ(Look(), "");
}

TEST_F(KeyWatchTest, AFileThatIsNotWholeChangesNothing) {
  const std::string whole = ConfigWith({"desk"});
  for (size_t size = 0; size < whole.size(); size += 7) {
    Write("node.json", whole.substr(0, size));
    Look();
    ASSERT_EQ(Admit("shop"), Access::kGranted) << size;
    ASSERT_EQ(metrics_.gauge("paxledger_api_keys_unread").value(), 1) << size;
  }
  EXPECT_EQ(Look(), "") << "it is said once";
  std::filesystem::remove(folder_ + "/node.json");
  EXPECT_THAT(Look(), HasSubstr("the earlier keys stay valid"));
  EXPECT_EQ(Admit("shop"), Access::kGranted);
  Write("node.json", whole);
  Look();
  EXPECT_EQ(Admit("shop"), Access::kUnauthenticated);
  EXPECT_EQ(Admit("desk"), Access::kGranted);
  EXPECT_EQ(metrics_.gauge("paxledger_api_keys_unread").value(), 0);
}

TEST(Authenticator, EndsWhatWasGrantedToAKeyThatIsGone) {
  const std::vector<ApiKey> both = {{"a", Sha256("a"), {"events:read", "accounts:read"}},
                                    {"b", Sha256("b"), {"events:read"}}};
  absl::StatusOr<Authenticator> keys = Authenticator::Create(both);
  ASSERT_TRUE(keys.ok());
  Permit a, b;
  EXPECT_EQ(keys->Admit("Bearer a", Scope::kEventsRead, &a), Access::kGranted);
  EXPECT_EQ(keys->Admit("Bearer b", Scope::kEventsRead, &b), Access::kGranted);
  ASSERT_TRUE(keys->Replace({{"renamed", Sha256("a"), {"*"}}, both[1]}).ok());
  EXPECT_TRUE(a.stands() && b.stands());
  ASSERT_TRUE(keys->Replace({{"a", Sha256("a"), {"accounts:read"}}, both[1]}).ok());
  EXPECT_FALSE(a.stands()) << "it has the scope no more";
  EXPECT_TRUE(b.stands());
  EXPECT_FALSE(keys->Replace({{"a", Sha256("a"), {"fly"}}}).ok());
  EXPECT_TRUE(b.stands()) << "a list that is wrong changes nothing";
  ASSERT_TRUE(keys->Replace({}).ok());
  EXPECT_FALSE(b.stands());
}

}  // namespace
}  // namespace paxledger
