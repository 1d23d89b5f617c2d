# What is kept of requests: spans for a collector, lines for the logs of all nodes.
add_library(api_traces traces/request_lines.cc traces/spans.cc traces/trace.cc traces/tracer.cc)
target_link_libraries(api_traces PUBLIC api_core api_outbound PRIVATE base_log)
target_link_libraries(api_handlers PUBLIC api_traces)
