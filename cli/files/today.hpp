#pragma once
// The date, for allow comments that end.
#include <string>

namespace cli {

/// "2026-12-31" in UTC; the day of SOURCE_DATE_EPOCH if that is set, so that a build can be repeated.
std::string today();

}  // namespace cli
