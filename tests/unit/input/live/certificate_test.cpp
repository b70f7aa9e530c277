// Certificates made by OpenSSL, which also says when they end.
#include "planner/input/live/moment.hpp"

#include <doctest/doctest.h>

#include <string>

#include "planner/input/live/moment.hpp"

namespace planner::test::certificate_test {
namespace {

constexpr const char* until_2046 = R"(-----BEGIN CERTIFICATE-----
MIIBDjCBtAIBAjAKBggqhkjOPQQDAjATMREwDwYDVQQDDAhzd2FybS1jYTAeFw0y
NjAxMDEwMDAwMDBaFw00NjAzMjcxMDMwMDBaMBMxETAPBgNVBAMMCHN3YXJtLWNh
MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEd1zHZ4AHgt/Wu14406vKMRDhIP+H
It2725DPktqsc3LW1wyH1vQx8nW+6TQb6AIRIv1R/ru+78YwwLJ3Gjk7XTAKBggq
hkjOPQQDAgNJADBGAiEAjel/YIsCQz5TS1qI+xWB21Uwf/Re0pEbECwbcs282SQC
IQCVlDAJjrMjYeUqYvgzznt+G8rqMZ3ENhEy0vUW1KC2Zg==
-----END CERTIFICATE-----
)";
constexpr const char* until_2055 = R"(-----BEGIN CERTIFICATE-----
MIIBDzCBtgIBAzAKBggqhkjOPQQDAjATMREwDwYDVQQDDAhzd2FybS1jYTAgFw0y
NjAxMDEwMDAwMDBaGA8yMDU1MDEwMjAzMDQwNVowEzERMA8GA1UEAwwIc3dhcm0t
Y2EwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAASwiZtPvF1eR3MDQhutP4gKnSnD
w70p9klk3zbzIjEvV/qrad8s9JETVUXWvrRLqINlRE8OVufB34aqxHL19VEhMAoG
CCqGSM49BAMCA0gAMEUCIQDUNKmA0+mGYI9QZLUNHzws8QyaQV81acIysoKJloDz
vQIgW2rphD3+eHKrH0MrNJI9uHNvf1QhW+a403aAEiSU3M4=
-----END CERTIFICATE-----
)";

TEST_CASE("the end of a certificate is that which openssl x509 -enddate prints") {
  CHECK(live::certificate_end(until_2046) == live::moment_of("2046-03-27T10:30:00Z"));
  CHECK(live::certificate_end(until_2055) == live::moment_of("2055-01-02T03:04:05Z"));
  CHECK(live::certificate_end(std::string(until_2055) + until_2046) == live::moment_of("2055-01-02T03:04:05Z"));
}

TEST_CASE("a text that is cut anywhere has no end, or the right one") {
  const std::string whole = until_2046;
  for (std::size_t size = 0; size <= whole.size(); ++size) {
    const std::int64_t end = live::certificate_end(whole.substr(0, size));
    CHECK((end == 0 || end == live::certificate_end(whole)));
  }
}

TEST_CASE("moments are in UTC") {
  CHECK(live::moment_of("1970-01-02T00:00:01Z") == 86401);
  CHECK(live::moment_of("2026-03-01T12:00:00.123456789+02:00") == live::moment_of("2026-03-01T10:00:00Z"));
  CHECK(live::moment_of("2026-03-01T07:30:00-02:30") == live::moment_of("2026-03-01T10:00:00Z"));
  CHECK(live::moment_of("2026-02-30T10:00:00Z") == 0);
  CHECK(live::date_of(live::moment_of("2026-03-01T10:00:00Z")) == "2026-03-01");
}

}  // namespace
}  // namespace planner::test::certificate_test
