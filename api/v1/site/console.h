#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "api/http/wire/message.h"
#include "base/async/task.h"
#include "services/auth/console_sign_in.h"

namespace paxledger {

struct ApiContext;
struct Call;
struct FleetView;

/// A file that the console's page loads. Its name has the hash of its bytes, so it may be kept for ever.
struct ConsoleAsset {
  std::string_view name;
  std::string_view media_type;
  std::string_view bytes;
  std::string_view gzipped;
};

// What api/console_to_cc.py makes of console/ when the program is built; both are empty where it was built without Node.
std::string_view ConsoleIndex();
std::span<const ConsoleAsset> ConsoleAssets();

/// The console's page, which may call the nodes of `fleet`, the providers of `sign_ins` and nobody else; nullopt: this program has none.
std::optional<HttpResponse> ConsolePage(const FleetView& fleet, std::span<const ConsoleSignIn> sign_ins);

}  // namespace paxledger
