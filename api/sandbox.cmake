target_sources(api_handlers PRIVATE handlers/sandbox.cc handlers/sandbox_outcomes.cc)
target_sources(api_core PRIVATE requests/sandbox_outcome.cc)
