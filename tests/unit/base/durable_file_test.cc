#include "base/durable_file.h"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "absl/strings/str_cat.h"
#include "gtest/gtest.h"

namespace paxledger {
namespace {

namespace fs = std::filesystem;

class DurableFileTest : public testing::Test {
 protected:
  DurableFileTest() : root_(fs::temp_directory_path() / absl::StrCat("durable_file_test.", ::getpid())) {
    fs::remove_all(root_);
    fs::create_directories(root_);
  }
  ~DurableFileTest() override { fs::remove_all(root_); }
  static std::string Read(const fs::path& path) {
    std::ifstream in(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
  }
  fs::path root_;
};

TEST_F(DurableFileTest, AFileIsReplacedWholeAndLeavesNothingBeside) {
  const std::string path = root_ / "file";
  ASSERT_TRUE(ReplaceFile(path, "first, which is longer", 0640).ok());
  ASSERT_TRUE(ReplaceFile(path, "second", 0640).ok());
  EXPECT_EQ(Read(path), "second");
  EXPECT_EQ(fs::status(path).permissions(),
            (fs::perms::owner_read | fs::perms::owner_write | fs::perms::group_read) &
                ~fs::perms{::umask(::umask(0))});
  EXPECT_EQ(std::distance(fs::directory_iterator(root_), fs::directory_iterator()), 1);
}

TEST_F(DurableFileTest, WhatTheFileSystemRefusesIsSaid) {
  const std::string nowhere = root_ / "missing" / "file";
  for (const absl::Status& refused : {ReplaceFile(nowhere, "x", 0640), MakeFolder(nowhere, 0750),
                                      MoveFile(root_ / "none", root_ / "other"), SyncFolder(nowhere)}) {
    EXPECT_EQ(refused.code(), absl::StatusCode::kInternal);
    EXPECT_NE(refused.message().find("No such file"), absl::string_view::npos) << refused;
  }
  EXPECT_EQ(ReplaceFile("/dev/full/none", "x", 0640).code(), absl::StatusCode::kInternal);
  EXPECT_EQ(WriteSynced("/dev/full", "x", 0640).code(), absl::StatusCode::kResourceExhausted);
}

TEST_F(DurableFileTest, AFolderIsMadeOnceAndFoundAgain) {
  const std::string folder = root_ / "folder";
  ASSERT_TRUE(MakeFolder(folder, 0750).ok());
  ASSERT_TRUE(MakeFolder(folder, 0750).ok());
  ASSERT_TRUE(MoveFile(folder, root_ / "moved").ok());
  EXPECT_TRUE(fs::is_directory(root_ / "moved"));
}

TEST(FolderOf, IsWhereTheNameStands) {
  EXPECT_EQ(FolderOf("/a/b"), "/a");
  EXPECT_EQ(FolderOf("/a/b/"), "/a");
  EXPECT_EQ(FolderOf("/a"), "/");
  EXPECT_EQ(FolderOf("a/b"), "a");
  EXPECT_EQ(FolderOf("a"), ".");
}

}  // namespace
}  // namespace paxledger
