# What goes out when, the records and the messages are pure; the handlers send.
add_library(api_webhooks webhooks/messages.cc webhooks/pace.cc webhooks/records.cc webhooks/schedule.cc webhooks/wishes.cc)
target_link_libraries(api_webhooks PUBLIC api_core api_outbound)
target_sources(api_handlers PRIVATE handlers/webhook_duty.cc handlers/webhook_sender.cc handlers/webhooks.cc)
target_link_libraries(api_handlers PUBLIC api_webhooks base_log)
