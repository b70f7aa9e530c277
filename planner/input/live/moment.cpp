#include "planner/input/live/moment.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <string>

#include "planner/base/text/x509.hpp"

namespace planner::live {
namespace {

constexpr std::int64_t kDaySeconds = 86400;

/// Seconds of "+02:00" at the end of a moment; 0 for Z.
std::int64_t offset_of(const std::string& text) {
  constexpr std::size_t date = 10;  // whose hyphens are no signs
  const std::size_t sign = text.find_first_of("+-", date);
  int hours = 0, minutes = 0;
  if (sign == std::string::npos || std::sscanf(text.c_str() + sign + 1, "%2d:%2d", &hours, &minutes) != 2) return 0;
  return (text[sign] == '-' ? -1 : 1) * (hours * 3600 + minutes * 60);
}

constexpr std::string_view kPemBegin = "-----BEGIN CERTIFICATE-----", pem_end = "-----END CERTIFICATE-----";

/// "270301102030Z" or, from 2050 on, "20500301102030Z".
std::int64_t moment_in(std::string text) {
  if (text.size() == 13) text.insert(0, text < "50" ? "20" : "19");
  int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0;
  if (std::sscanf(text.c_str(), "%4d%2d%2d%2d%2d%2d", &year, &month, &day, &hour, &minute, &second) != 6) return 0;
  return seconds_since_1970(year, month, day, hour, minute, second);
}

}  // namespace

std::int64_t seconds_since_1970(int year, int month, int day, int hour, int minute, int second) {
  const std::chrono::year_month_day date{std::chrono::year(year), std::chrono::month(static_cast<unsigned>(month)),
                                         std::chrono::day(static_cast<unsigned>(day))};
  if (!date.ok() || year < 1970) return 0;
  return std::int64_t{std::chrono::sys_days(date).time_since_epoch().count()} * kDaySeconds + hour * 3600 +
         minute * 60 + second;
}

std::int64_t moment_of(const std::string& text) {
  int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0;
  if (std::sscanf(text.c_str(), "%4d-%2d-%2dT%2d:%2d:%2d", &year, &month, &day, &hour, &minute, &second) != 6) return 0;
  const std::int64_t seconds = seconds_since_1970(year, month, day, hour, minute, second);
  return seconds == 0 ? 0 : seconds - offset_of(text);
}

std::string date_of(std::int64_t seconds) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(seconds / kDaySeconds))};
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()));
}

std::int64_t certificate_end(std::string_view pem) {
  std::int64_t latest = 0;
  for (std::size_t from = pem.find(kPemBegin); from != std::string_view::npos; from = pem.find(kPemBegin, from)) {
    from += kPemBegin.size();
    latest = std::max(latest, moment_in(text::not_after(pem.substr(from, pem.find(pem_end, from) - from))));
  }
  return latest;
}

}  // namespace planner::live
