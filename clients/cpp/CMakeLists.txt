# The example, against the installed library.
cmake_minimum_required(VERSION 4.4)
project(pay CXX)
find_package(paxledger 0.11 REQUIRED)
add_executable(pay pay.cc)
target_link_libraries(pay PRIVATE paxledger::client)
