#include "ops/ledgerctl/backup/backup_writer.h"

#include <random>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "absl/time/clock.h"
#include "base/bytes.h"
#include "ops/ledgerctl/cli/read_file.h"

namespace paxledger {

std::string NameWriter() {
  std::random_device random;
  return absl::StrCat(absl::FormatTime("%Y%m%dT%H%M%SZ", absl::Now(), absl::UTCTimeZone()), "-",
                      absl::StrFormat("%08x", random()));
}

absl::StatusOr<std::vector<backup::Recipient>> ReadRecipients(const std::string& text) {
  if (text.empty())
    return absl::InvalidArgumentError(
        "--recipient is required: give the public key that encrypts the backup. Create one with `ledgerctl "
        "backup key`");
  std::string keys = text;
  if (text.find('/') != std::string::npos || !absl::StartsWithIgnoreCase(text, "age")) {
    absl::StatusOr<std::string> file = ReadFile(text);
    if (!file.ok())
      return absl::InvalidArgumentError(
          absl::StrCat("--recipient is neither a key nor a file: ", file.status().message()));
    keys = *std::move(file);
  }
  std::vector<backup::Recipient> recipients;
  for (const absl::string_view line : absl::StrSplit(keys, '\n')) {
    for (absl::string_view key :
         absl::StrSplit(line.substr(0, line.find('#')), ',', absl::SkipWhitespace())) {
      key = absl::StripAsciiWhitespace(key);
      // The message must not repeat a secret: it goes to the service's log.
      if (absl::StrContains(absl::AsciiStrToUpper(key), "AGE-SECRET-KEY-"))
        return absl::InvalidArgumentError(
            "--recipient is a private key. Give its public key, which starts with age1");
      absl::StatusOr<backup::Recipient> recipient = backup::Recipient::FromText(ToStd(key));
      if (!recipient.ok())
        return absl::InvalidArgumentError(
            absl::StrCat("--recipient ", key, ": ", recipient.status().message()));
      recipients.push_back(*std::move(recipient));
    }
  }
  if (recipients.empty())
    return absl::InvalidArgumentError(absl::StrCat("--recipient: there is no key in ", text));
  return recipients;
}

}  // namespace paxledger
