#pragma once

// Every request that a node serves. Include only the part that you need, so that an edit rebuilds less.
#include "txn/context/audit_requests.h"
#include "txn/context/done.h"
#include "txn/context/event_requests.h"
#include "txn/context/node_report.h"
#include "txn/context/read_requests.h"
#include "txn/context/write_requests.h"
