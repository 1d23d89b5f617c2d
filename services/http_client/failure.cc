#include "services/http_client/outbound.h"

namespace paxledger {

std::string_view FailureName(OutboundFailure failure) {
  switch (failure) {
    case OutboundFailure::kNone:
      return "none";
    case OutboundFailure::kNotAllowed:
      return "not_allowed";
    case OutboundFailure::kNoAddress:
      return "no_address";
    case OutboundFailure::kConnection:
      return "connection";
    case OutboundFailure::kTls:
      return "tls";
    case OutboundFailure::kTimeout:
      return "timeout";
    case OutboundFailure::kBusy:
      return "busy";
    case OutboundFailure::kStopped:
      return "stopped";
  }
  return "unknown";
}

}  // namespace paxledger
