#include "planner/base/text/natural_order.hpp"

#include <algorithm>
#include <tuple>

namespace planner::text {
namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// Removes the first run of digits, or of other characters, and returns it.
std::string_view take_run(std::string_view& text, bool digits) {
  const auto end = std::ranges::find_if(text, [&](char c) { return is_digit(c) != digits; });
  const std::string_view run = text.substr(0, static_cast<std::size_t>(end - text.begin()));
  text.remove_prefix(run.size());
  return run;
}

std::tuple<std::size_t, std::string_view> number(std::string_view digits) {
  digits.remove_prefix(std::min(digits.find_first_not_of('0'), digits.size()));
  return {digits.size(), digits};
}

}  // namespace

bool natural_less(std::string_view a, std::string_view b) {
  const std::string_view whole_a = a, whole_b = b;
  for (bool digits = false; !a.empty() && !b.empty(); digits = !digits) {
    const std::string_view run_a = take_run(a, digits), run_b = take_run(b, digits);
    if (digits && number(run_a) != number(run_b)) return number(run_a) < number(run_b);
    if (!digits && run_a != run_b) return run_a < run_b;
  }
  return a.empty() == b.empty() ? whole_a < whole_b : a.empty();
}

}  // namespace planner::text
