#pragma once
// English for counts, lists and times in findings and reports.
#include <string>
#include <string_view>
#include <vector>

namespace planner::text {

/// "1 manager", "12 managers".
std::string counted(int count, std::string_view noun);

/// "zones".
std::string plural(std::string_view noun);

/// "one" to "ten", then digits.
std::string number_word(int number);

/// ASCII letters only.
std::string upper(std::string_view text);

/// "a", "a or b", "a, b or c" for " or ".
std::string join(const std::vector<std::string>& parts, std::string_view last);

/// The first `keep` items joined by ", ", then "and 34 more".
std::string folded(const std::vector<std::string>& parts, std::size_t keep);

/// "7", "10 or 11", "6 to 9".
std::string range(int least, int most);

/// "a", "a and b", "a, b and c". Of more than eight items, the first seven and the number of the others.
std::string enumerate(const std::vector<std::string>& names);

/// Returns the id of a failure domain for a sentence. One or two letters get quotation marks, because us, it or a
/// would read as a word.
std::string domain_name(std::string_view id);
std::vector<std::string> domain_names(std::vector<std::string> ids);

/// "140 ms", "7.5 ms", "1.2 s": three significant digits.
std::string milliseconds(double ms);

/// "3 s", "63 min", "7.2 h", "3 days": minutes in the most readable unit.
std::string minutes(double minutes);

/// "242 min", "3.4 min", "20 s", "5.2 days": a time of downtime. Up to two days it stays in minutes, which are easy to
/// compare.
std::string downtime(double minutes);

/// "99.954 %": rounded down, so that it never promises more, with two digits after the nines.
std::string percentage(double percent);

/// A name for messages: at most 100 bytes of complete characters, then "…".
std::string shortened(std::string_view name);

}  // namespace planner::text
