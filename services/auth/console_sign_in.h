#pragma once

#include <string>
#include <vector>

namespace paxledger {

/// An OpenID Connect provider that the console offers for single sign-on. Nothing here is secret: the page shows it to anyone.
struct ConsoleSignIn {
  std::string name;
  std::string issuer;
  std::string client_id;
  std::string scope;
  std::string parameters;            // of the authorization request, as a query string
  std::vector<std::string> origins;  // that the page calls to sign in
};

}  // namespace paxledger
