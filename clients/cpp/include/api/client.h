#pragma once

// Programs outside this repository include the client as "api/client.h". The package installs clients/cpp/client.h under that name.
#include "clients/cpp/client.h"
