// The guard as a function of text and bytes. Nothing here resolves a name or opens a socket.

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "services/http_client/guard.h"

namespace paxledger {
namespace {

using Texts = std::vector<std::string>;

std::vector<IpAddress> AddressesOf(const Texts& texts) {
  std::vector<IpAddress> addresses;
  for (const std::string& text : texts) addresses.push_back(IpAddress::Parse(text).value());
  return addresses;
}

bool Allows(const OutboundOptions& options, const std::string& url, const Texts& addresses,
            const Texts& nodes = {}) {
  return AddressGuard::Of(options).value().Allows(HttpUrl::Parse(url).value(), AddressesOf(addresses),
                                                  AddressesOf(nodes));
}

TEST(AddressGuard, JudgesAnAddressByItsBytesInEveryForm) {
  const std::pair<AddressKind, Texts> table[] = {
      {AddressKind::kPublic,
       {"9.255.255.255", "11.0.0.0", "100.63.255.255", "100.128.0.0", "172.15.255.255", "172.32.0.0",
        "169.255.0.0", "223.255.255.255", "::ffff:11.0.0.1", "64:ff9b::11.0.0.1", "2001:200::1", "2a00::1"}},
      {AddressKind::kInside,
       {"10.0.0.0", "10.255.255.255", "100.64.0.1", "172.16.0.0", "172.31.255.255", "192.168.1.1",
        "198.19.0.1", "192.0.2.1", "::ffff:10.0.0.1", "::ffff:a00:1", "64:ff9b::a00:1", "fc00::1", "fdff::1",
        "fec0::1", "2001:db8::1"}},
      {AddressKind::kLoopback,
       {"127.0.0.1", "127.255.255.254", "::1", "0:0:0:0:0:0:0:1", "::ffff:127.0.0.1"}},
      {AddressKind::kClosed,
       {"0.0.0.0",
        "0.1.2.3",
        "169.254.0.1",
        "169.254.169.254",
        "100.100.100.200",
        "168.63.129.16",
        "192.0.0.192",
        "224.0.0.1",
        "240.0.0.1",
        "255.255.255.255",
        "::",
        "::127.0.0.1",
        "::11.0.0.1",
        "::ffff:169.254.169.254",
        "::ffff:0:10.0.0.1",
        "64:ff9b::127.0.0.1",
        "64:ff9b::169.254.169.254",
        "64:ff9b:1::a00:1",
        "2002:7f00:1::",
        "2001:0:b00:1::80ff:fffe",
        "fe80::1",
        "febf::1",
        "ff02::1",
        "fd00:ec2::254",
        "100::1"}}};
  for (const auto& [kind, texts] : table) {
    for (const std::string& text : texts) EXPECT_EQ(KindOf(IpAddress::Parse(text).value()), kind) << text;
  }
}

TEST(AddressGuard, AUrlHasOneReading) {
  const std::pair<const char*, const char*> taken[] = {
      {"HTTPS://Hooks.Example.COM", "https://hooks.example.com/"},
      {"https://a.example:443?x=/@b", "https://a.example/?x=/@b"},
      {"http://a_b:8080/x/../y%20z", "http://a_b:8080/x/../y%20z"},
      {"https://[2001:DB8:0::1]:8443/", "https://[2001:db8::1]:8443/"},
      {"https://[::ffff:a00:1]/", "https://10.0.0.1/"}};
  for (const auto& [text, written] : taken) EXPECT_EQ(HttpUrl::Parse(text).value().Format(), written);
  for (const char* text : {"",
                           "a.example",
                           "file:///x",
                           "https:/a.example",
                           "https://",
                           "https:///x",
                           "https://u@a.example/",
                           "https://a.example\\@b.example/",
                           "https://a.example#@b.example",
                           "https://a.example/ x",
                           "https://a.example/\r\n",
                           "https://a.example./",
                           "https://a..example/",
                           "https://%61.example/",
                           "https://\xc3\xa4.example/",
                           "https://a.example:/",
                           "https://a.example:0/",
                           "https://a.example:65536/",
                           "https://a.example:+443/",
                           "https://2130706433/",
                           "https://0x7f000001/",
                           "https://127.1/",
                           "https://0177.0.0.1/",
                           "https://::1:443/",
                           "https://[10.0.0.1]/",
                           "https://[::1/",
                           "https://[fe80::1%25eth0]/",
                           "https://[]/",
                           "https://[/"})
    EXPECT_FALSE(HttpUrl::Parse(text).ok()) << text;
  EXPECT_FALSE(HttpUrl::Parse("https://a.example/" + std::string(HttpUrl::kBytesMax, 'x')).ok());
}

TEST(AddressGuard, WantsHttpsANameAndAnAllowedPort) {
  const AddressGuard guard = AddressGuard::Of({.allowed_ports = {8443}}).value();
  for (const char* text : {"https://a.example/", "https://a.example:8443/"})
    EXPECT_TRUE(guard.CheckUrl(HttpUrl::Parse(text).value()).ok()) << text;
  for (const char* text : {"http://a.example:443/", "https://a.example:22/", "https://11.0.0.1/",
                           "https://[2a00::1]/", "https://localhost/", "https://127.0.0.1/"})
    EXPECT_FALSE(guard.CheckUrl(HttpUrl::Parse(text).value()).ok()) << text;
}

TEST(AddressGuard, EveryAddressOfANameMustBeOpen) {
  EXPECT_TRUE(Allows({}, "https://a.example/", {"11.0.0.1", "2a00::1"}));
  EXPECT_FALSE(Allows({}, "https://a.example/", {"11.0.0.1", "10.0.0.1"}));
  EXPECT_FALSE(Allows({}, "https://a.example/", {"::1", "11.0.0.1"}));
  EXPECT_FALSE(Allows({}, "https://a.example/", {}));
  EXPECT_FALSE(Allows({}, "http://a.example/", {"11.0.0.1"}));
}

TEST(AddressGuard, TheOperatorOpensTheInsideByNetworkOrByName) {
  const OutboundOptions options{.allowed_networks = {"10.1.0.0/17", "fd12::/16"},
                                .allowed_hosts = {"Hooks.example", "*.corp.example"}};
  EXPECT_TRUE(Allows(options, "https://a.example/", {"10.1.127.255", "fd12::1", "64:ff9b::10.1.0.1"}));
  EXPECT_FALSE(Allows(options, "https://a.example/", {"10.1.128.0"}));
  for (const char* url : {"https://hooks.example/", "https://a.b.corp.example/"})
    EXPECT_TRUE(Allows(options, url, {"192.168.0.1"})) << url;
  for (const char* url : {"https://a.hooks.example/", "https://corp.example/", "https://acorp.example/"})
    EXPECT_FALSE(Allows(options, url, {"192.168.0.1"})) << url;
  EXPECT_FALSE(Allows({.allowed_networks = {"::/0"}}, "https://a.example/", {"10.0.0.1"}));
}

TEST(AddressGuard, NothingOpensNodesLoopbackOrLinkLocalAddresses) {
  const OutboundOptions all{.allowed_networks = {"0.0.0.0/0", "::/0"}, .allowed_hosts = {"a.example"}};
  const Texts nodes{"10.0.0.1", "11.0.0.1", "fd12::1"};
  EXPECT_TRUE(Allows(all, "https://a.example/", {"10.0.0.2", "fd12::2"}, nodes));
  for (const char* address : {"10.0.0.1", "::ffff:10.0.0.1", "64:ff9b::11.0.0.1", "11.0.0.1", "fd12::1",
                              "127.0.0.1", "::1", "0.0.0.0", "169.254.169.254", "fe80::1"})
    EXPECT_FALSE(Allows(all, "https://a.example/", {address}, nodes)) << address;
}

TEST(AddressGuard, ForTestsLoopbackOpensAndNothingElse) {
  const OutboundOptions options{.loopback_for_tests = true};
  EXPECT_TRUE(Allows(options, "http://127.0.0.1:9/", {"127.0.0.1"}, {"127.0.0.1"}));
  EXPECT_FALSE(Allows(options, "http://localhost:9/", {"11.0.0.1"}));
  EXPECT_FALSE(Allows(options, "http://a.example/", {"11.0.0.1"}));
  EXPECT_FALSE(Allows(options, "https://a.example/", {"10.0.0.1"}));
}

TEST(AddressGuard, AWrongSettingIsNoSilentOne) {
  for (const char* text :
       {"", "10.0.0.1/8", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/-1", "::/129", "a.example"})
    EXPECT_FALSE(AddressGuard::Of({.allowed_networks = {text}}).ok()) << text;
  for (const char* text : {"", "*", "*.", ".example", "a.*.example", "10.0.0.1", "https://a.example"})
    EXPECT_FALSE(AddressGuard::Of({.allowed_hosts = {text}}).ok()) << text;
}

}  // namespace
}  // namespace paxledger
