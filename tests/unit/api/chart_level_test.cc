// A node of an earlier release could not decode a chart with the fields of format level 13.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "tests/unit/api/access_world.h"

namespace paxledger {
namespace {

class ServiceAtLevel12 : public RowService {
 public:
  ServiceAtLevel12() { JoinCluster(); }
  std::shared_ptr<const FleetView> fleet() const override {
    auto view = std::make_shared<FleetView>(*RowService::fleet());
    view->directory.level = 12;
    return view;
  }
};

class ChartLevel : public AccessWorld {};

TEST_F(ChartLevel, NewFieldsWaitForTheUpgrade) {
  ServiceAtLevel12 service;
  HandlerDoor server{service, clock_};
  for (const std::string body :
       {R"({"classes":[],"year_starts":"01-01"})", R"({"classes":[],"closing_code":"closing"})",
        R"({"classes":[{"match":"a","type":"asset","pays_refunds":true}]})",
        R"({"classes":[{"match":"a","type":"asset","require":{"limit":"none"}}]})"})
    EXPECT_THAT(server.Ask(HandlerDoor::Request("PUT", "/v1/ledgers/main/chart", body)).body,
                testing::HasSubstr("needs format level 13"))
        << body;
}

}  // namespace
}  // namespace paxledger
