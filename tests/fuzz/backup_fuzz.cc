// What a store hands back, and the files that an operator gives beside it, are read without harm; and no changed slice passes for the one that was sealed.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backup/copy/copy_position.h"
#include "backup/format/journal_feed.h"
#include "backup/format/slice.h"
#include "backup/resend/id_list.h"
#include "base/check.h"
#include "cluster/json_document.h"
#include "object_store/aws_config.h"
#include "object_store/aws_credentials.h"
#include "object_store/aws_responses.h"

namespace paxledger::backup {
namespace {

void ReadSealed(std::string_view input) {
  static const std::vector<Identity> keys = {Identity::Make()};
  static const std::vector<Recipient> recipients = {keys.front().recipient()};
  static const Slice slice{{"cluster", "writer", 1, {}, 1, {}}, {"page"}};
  static const std::string sealed = SealSlice(slice, recipients);
  // Random bytes seldom get behind the head: so they are also put into a real one.
  std::string changed = sealed;
  ByteReader in(input);
  const size_t at = in.U16() % changed.size();
  const size_t count = in.U8();
  changed.replace(at, count, in.Raw(in.remaining()));
  const absl::StatusOr<Slice> opened = OpenSlice(changed, keys);
  Check(!opened.ok() || (opened->head == slice.head && opened->pages == slice.pages),
        "what opens is what was sealed");
  Decrypt(input, keys).IgnoreError();
}

/// Parsers only: nothing here opens a connection.
void ReadAwsFormats(const std::string& input) {
  using namespace object_store;
  ParseIni(input);
  ParseErrorCode(input);
  ParseListing(input);
  ParseListing("<ListVersionsResult><Version>" + input + "</Version></ListVersionsResult>");
  CheckContainerUrl(input).IgnoreError();
  for (const std::optional<AwsCredentials>& credentials :
       {ParseProcessCredentials(input), ParseStsCredentials(input, "AssumeRole"),
        ParseContainerCredentials(R"({"SecretAccessKey": "s", "AccessKeyId": ")" + input + R"("})")})
    Check(!credentials.has_value() || AreUsable(*credentials), "parsed credentials fit in a header");
}

}  // namespace
}  // namespace paxledger::backup

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  backup::ReadSealed(input);
  backup::ReadAwsFormats(std::string(input));
  backup::ReadSliceHead(input).IgnoreError();
  backup::SplitObject("paxledger slices 1 " + std::string(input)).IgnoreError();
  backup::ReadStanding(input, "fuzz").IgnoreError();
  backup::ReadIdentities(input).IgnoreError();
  backup::Recipient::FromText(input).IgnoreError();
  std::vector<backup::Mark> marks(2);
  backup::ReadEntries({{}, {std::string(input)}}, &marks, [](const backup::CopiedEntry&) {
    return absl::OkStatus();
  }).IgnoreError();
  backup::DecodeCopyPosition(input).IgnoreError();
  for (const char* ledger : {"", "main"}) backup::ReadIdList(input, ledger).IgnoreError();
  LineOfKey(input, "a[1].b");
  return 0;
}
