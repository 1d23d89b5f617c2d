// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
#pragma once

namespace paxledger {

inline constexpr char kClientVersion[] = "0.11.0";

}  // namespace paxledger
