#pragma once
// Turns invalid or ignored keys of a stack file into findings, and says what to write instead.
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/value.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::rules {

/// One finding for each trouble of these kinds, unless another rule reports it; `word` returns severity, message and
/// help.
std::vector<text::Finding> report_troubles(const stackfile::StackFile& stack,
                                           std::initializer_list<stackfile::StackTrouble::Kind> kinds,
                                           text::Finding (*word)(const stackfile::StackFile&,
                                                                 const stackfile::StackTrouble&));

/// The alternative to a key in a stack file, as a sentence.
std::string instead_of(const stackfile::StackTrouble& trouble);

/// This is the fix for whatever Compose accepts and Docker refuses.
inline constexpr std::string_view kConvertTheFile =
    "run `swarmplan init`, which writes a spec that converts the file for Swarm, and deploy with `swarmplan deploy`";

/// Returns true if Docker refuses a key or a form that the Compose Specification has.
bool is_form_of_compose(const stackfile::StackTrouble& trouble);

/// Returns true if the conversion keeps the meaning of the key, or if it makes no difference in a Swarm.
bool is_settled_by_conversion(const stackfile::StackTrouble& trouble);

/// "write the range in the short form: \"9000-9010:9000-9010\""; empty where the trouble is no range of ports.
std::string port_range_cure(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble);

/// Returns a warning if `image` is a bare name (shop, shop:latest). `path` is that of the key: services.api.build.
std::optional<text::Finding> built_without_registry(std::string_view path, const model::Text& image);

}  // namespace planner::rules
