# Who is let in while more come than can be served (docs/overload.md). All but the gate is pure.
target_sources(api_core PRIVATE
  overload/classes.cc
  overload/control.cc
  overload/level.cc
  overload/queue_meter.cc
  overload/quotas.cc
  overload/shares.cc)
target_sources(api_handlers PRIVATE overload/gate.cc)
target_sources(api_server PRIVATE server/api_loop.cc server/exchange.cc)
