#include "base/log.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <climits>
#include <mutex>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "absl/time/time.h"
#include "base/json/json_string.h"

namespace paxledger {
namespace {

std::atomic<LogLevel> least_level{LogLevel::kInfo};
std::atomic<bool> as_json{false};

std::string_view PaddedName(LogLevel level) {
  switch (level) {
    case LogLevel::kDebug:
      return "DEBUG ";
    case LogLevel::kInfo:
      return "INFO  ";
    case LogLevel::kWarn:
      return "WARN  ";
    case LogLevel::kError:
      return "ERROR ";
  }
  return "?     ";
}

bool IsPlain(std::string_view value) {
  if (value.empty()) return false;
  for (char c : value) {
    if (static_cast<unsigned char>(c) <= ' ' || c == '"' || c == '=' || c == '\\' || c == 0x7f) return false;
  }
  return true;
}

// A message or value from outside may hold line breaks; a line of the log must stay one line. `quotes` are escaped too.
void AppendEscaped(std::string_view value, std::string_view quotes, std::string* out) {
  static constexpr char kHex[] = "0123456789abcdef";
  for (char c : value) {
    auto byte = static_cast<unsigned char>(c);
    if (quotes.find(c) != std::string_view::npos) {
      out->push_back('\\');
      out->push_back(c);
    } else if (c == '\n') {
      out->append("\\n");
    } else if (byte < ' ' || byte == 0x7f) {
      out->append("\\u00");
      out->push_back(kHex[byte >> 4]);
      out->push_back(kHex[byte & 15]);
    } else {
      out->push_back(c);
    }
  }
}

/// Standard error, where it takes what is written at once. Whoever should read it may have stopped to, as a terminal after Ctrl-S or a
/// pipe to a frozen collector does, and a write would wait for him for ever.
/// Threads: any; lines never mix.
class Output {
 public:
  void Write(LogLevel level, std::string_view line) {
    std::lock_guard lock(mutex_);
    if (lost_ > 0) {
      const std::string gap =
          as_json ? absl::StrCat(R"({"level":"warn","message":"the log output was blocked","lines_missing":)",
                                 lost_, "}\n")
                  : absl::StrCat("... ", lost_, " lines are missing: the log output was blocked\n");
      if (!WriteWhole(gap, 0)) return void(++lost_);
      lost_ = 0;
    }
    // What explains an end is worth a moment.
    if (!WriteWhole(line, level == LogLevel::kError ? kPatienceMs : 0)) ++lost_;
  }

 private:
  static constexpr int kPatienceMs = 50;

  static bool WriteWhole(std::string_view text, int patience_ms) {
    while (!text.empty()) {
      pollfd room{.fd = STDERR_FILENO, .events = POLLOUT, .revents = 0};
      if (::poll(&room, 1, patience_ms) != 1) return false;
      // A pipe that has room at all takes so much without waiting.
      const ssize_t written = ::write(STDERR_FILENO, text.data(), std::min<size_t>(text.size(), PIPE_BUF));
      if (written <= 0) return true;  // it cannot be written, and will not be later
      text.remove_prefix(static_cast<size_t>(written));
    }
    return true;
  }

  std::mutex mutex_;
  uint64_t lost_ = 0;
};

Output& StandardError() {
  static Output& output = *new Output;  // threads may still log while the process ends
  return output;
}

}  // namespace

std::optional<LogLevel> LogLevelFromName(std::string_view name) {
  if (name == "debug") return LogLevel::kDebug;
  if (name == "info") return LogLevel::kInfo;
  if (name == "warn") return LogLevel::kWarn;
  if (name == "error") return LogLevel::kError;
  return std::nullopt;
}

void SetLogLevel(LogLevel level) { least_level.store(level, std::memory_order_relaxed); }

void SetLogFormat(LogFormat format) { as_json = format == LogFormat::kJson; }

Log::Log(LogLevel level, std::string_view component, std::string_view message)
    : wanted_(level >= least_level.load(std::memory_order_relaxed)), json_(as_json), level_(level) {
  if (!wanted_) return;
  if (json_) {
    static constexpr std::string_view kNames[] = {"debug", "info", "warn", "error"};
    line_ = absl::FormatTime(R"({"time":"%Y-%m-%dT%H:%M:%E6SZ")", absl::Now(), absl::UTCTimeZone());
    With("level", kNames[static_cast<size_t>(level)]).With("component", component).With("message", message);
    return;
  }
  line_ = absl::FormatTime("%Y-%m-%dT%H:%M:%E6SZ ", absl::Now(), absl::UTCTimeZone());
  line_.append(PaddedName(level)).append(component).append(": ");
  AppendEscaped(message, "", &line_);
}

Log& Log::WithDigits(std::string_view key, std::string_view digits) {
  if (wanted_) line_.append(json_ ? ",\"" : " ").append(key).append(json_ ? "\":" : "=").append(digits);
  return *this;
}

Log& Log::With(std::string_view key, std::string_view value) {
  if (!wanted_) return *this;
  WithDigits(key, "");
  if (json_) {
    AppendJsonString(&line_, value);
  } else if (IsPlain(value)) {
    line_.append(value);
  } else {
    line_.push_back('"');
    AppendEscaped(value, "\"\\", &line_);
    line_.push_back('"');
  }
  return *this;
}

Log::~Log() {
  if (!wanted_) return;
  line_.append(json_ ? "}\n" : "\n");
  StandardError().Write(level_, line_);
}

}  // namespace paxledger
