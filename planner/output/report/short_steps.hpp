#pragma once
// Words the advised fixes for the default one-screen report. Each gets one or two sentences that say what to do,
// without the lines to paste. A part is one component of the application, such as a service or a replicated cluster.
#include <string>
#include <string_view>
#include <vector>

#include "planner/output/report/advice_steps.hpp"

namespace planner::report {

/// Returns the short wording of the `fix` for `part`. `finding` is the advice on a lint finding that keeps the part
/// from working (Fix::finding). The caller passes an empty string if another step gives that advice.
ShortWords short_words_of(const rules::Facts& facts, const application::Part& part, const fixes::Fix& fix,
                          const std::string& finding);

/// Returns the short advice to move the data of the services in `parts` to storage that all nodes share.
ShortWords short_words_on_storage(const rules::Facts& facts, const std::vector<const application::Part*>& parts);

/// Returns a clause such as "pin db to its node, so that it never starts empty".
std::string pin_clause(const std::vector<std::string>& services);

/// Returns the first `count` sentences. That suits advice, which says what to do before its reasons and exceptions.
std::string first_sentences(std::string_view sentences, int count);

}  // namespace planner::report
