#include "base/host_port.h"

#include "base/node_name.h"
#include "gtest/gtest.h"

namespace paxledger {
namespace {

TEST(HostPort, ReadsNamesAndAddressesOfBothKinds) {
  struct Case {
    const char* text;
    HostPort parsed;
    const char* written;
  };
  for (const Case& c :
       {Case{"ledger-1.example:7201", {"ledger-1.example", 7201}, "ledger-1.example:7201"},
        Case{"localhost:0", {"localhost", 0}, "localhost:0"},
        Case{"10.0.0.1:65535", {"10.0.0.1", 65535}, "10.0.0.1:65535"},
        Case{"[::1]:7201", {"::1", 7201}, "[::1]:7201"}, Case{"[::]:7201", {"::", 7201}, "[::]:7201"},
        Case{"[2001:db8::7]:1", {"2001:db8::7", 1}, "[2001:db8::7]:1"},
        Case{"[::ffff:10.0.0.1]:1", {"::ffff:10.0.0.1", 1}, "[::ffff:10.0.0.1]:1"},
        Case{"[fe80::1%eth0]:1", {"fe80::1%eth0", 1}, "[fe80::1%eth0]:1"},
        Case{"::1:7201", {"::1", 7201}, "[::1]:7201"}}) {
    absl::StatusOr<HostPort> parsed = HostPort::Parse(c.text);
    ASSERT_TRUE(parsed.ok()) << parsed.status();
    EXPECT_EQ(*parsed, c.parsed) << c.text;
    EXPECT_EQ(parsed->Format(), c.written);
  }
}

TEST(HostPort, RefusesEverythingElse) {
  for (const char* text : {"",
                           ":",
                           "host",
                           "host:",
                           ":7201",
                           "host:65536",
                           "host:72011",
                           "host:-1",
                           "host:+1",
                           "host: 1",
                           "ho st:1",
                           "host/x:1",
                           "user@host:1",
                           "[host]:1",
                           "[10.0.0.1]:1",
                           "[::1:7201",
                           "::1]:7201",
                           "[]:1",
                           "[[::1]]:1",
                           "a:b:1",
                           "host:1\n",
                           "https://host:1"}) {
    EXPECT_EQ(HostPort::Parse(text).status().code(), absl::StatusCode::kInvalidArgument) << text;
  }
  EXPECT_FALSE(HostPort::Parse(std::string(254, 'a') + ":1").ok());
}

TEST(NodeName, HasNothingThatOthersReadMoreInto) {
  for (const char* name : {"dc1", "dc1-a", "DC_1"}) EXPECT_TRUE(IsNodeName(name)) << name;
  for (const char* name : {"", ".", "*", "dc1.", ".dc1", "a b", "dc1\n", "ü"})
    EXPECT_FALSE(IsNodeName(name)) << name;
  EXPECT_FALSE(IsNodeName(std::string(33, 'a')));
  EXPECT_FALSE(IsNodeName(std::string("dc1\0", 4)));
  EXPECT_TRUE(IsClusterId("0123456789abcdef0123456789abcdef"));
  EXPECT_FALSE(IsClusterId("0123456789ABCDEF0123456789abcdef"));
  EXPECT_FALSE(IsClusterId(""));
}

}  // namespace
}  // namespace paxledger
