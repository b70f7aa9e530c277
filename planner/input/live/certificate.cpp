#include "planner/input/live/certificate.hpp"

#include <algorithm>
#include <cstdio>
#include <string>

#include "planner/base/text/x509.hpp"
#include "planner/input/live/moment.hpp"

namespace planner::live {
namespace {

constexpr std::string_view kPemBegin = "-----BEGIN CERTIFICATE-----", pem_end = "-----END CERTIFICATE-----";

/// "270301102030Z" or, from 2050 on, "20500301102030Z".
std::int64_t moment_in(std::string text) {
  if (text.size() == 13) text.insert(0, text < "50" ? "20" : "19");
  int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0;
  if (std::sscanf(text.c_str(), "%4d%2d%2d%2d%2d%2d", &year, &month, &day, &hour, &minute, &second) != 6) return 0;
  return seconds_since_1970(year, month, day, hour, minute, second);
}

}  // namespace

std::int64_t certificate_end(std::string_view pem) {
  std::int64_t latest = 0;
  for (std::size_t from = pem.find(kPemBegin); from != std::string_view::npos; from = pem.find(kPemBegin, from)) {
    from += kPemBegin.size();
    latest = std::max(latest, moment_in(text::not_after(pem.substr(from, pem.find(pem_end, from) - from))));
  }
  return latest;
}

}  // namespace planner::live
