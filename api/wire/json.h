#pragma once

// The reader of requests' bodies. It stands in base/, since metadata is read by the index of a shard too.
#include "base/json_document.h"
