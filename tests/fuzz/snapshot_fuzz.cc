// The manifests and chunks of snapshots, and the progress file of `backup verify`, are decoded without harm.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "backup/snapshots/chunks.h"
#include "backup/snapshots/manifest.h"
#include "backup/snapshots/verify_state.h"
#include "base/check.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  using namespace paxledger::backup;
  static const std::vector<Identity> keys = {Identity::Make()};
  static const std::vector<Recipient> recipients = {keys.front().recipient()};
  const std::string_view input(reinterpret_cast<const char*>(data), size);

  if (const absl::StatusOr<SnapshotManifest> manifest = DecodeManifest(input); manifest.ok()) {
    Check(DecodeManifest(EncodeManifest(*manifest)).value() == *manifest, "a manifest survives encoding");
    for (const SnapshotFile& file : manifest->files)
      Check(file.name.find("/.") == std::string::npos, "a file stays in the data directory");
  }
  std::string progress(input);
  ByteWriter(&progress).U64(Checksum64(input));
  DecodeProgress(progress).IgnoreError();

  // Anyone with the public key can encrypt arbitrary content.
  const std::string encrypted = Encrypt(input, recipients);
  Check(!DecryptManifest("paxledger snapshot 1\n" + encrypted, keys).ok(),
        "a manifest needs the private key");
  DecodeChunk(encrypted, {4096, 1, {}}, keys).IgnoreError();
  return 0;
}
