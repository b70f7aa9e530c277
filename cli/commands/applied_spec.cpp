#include "cli/commands/applied_spec.hpp"

#include <utility>

#include "cli/commands/commands.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"

namespace cli {

AppliedSpec::AppliedSpec(const std::string& file, const VariableArguments& variables,
                         const planner::model::PlaceLabels& places, const std::string& root,
                         const ApplyArguments& apply, Streams& streams, planner::pipeline::EnvFiles env_files) {
  planner::model::InputFiles inputs = input_files(read, variables, places, bounds_of(root));
  if (!file.empty()) {
    const std::string name = shown_name(file), text = read_text(file, streams);
    require_kind(name, text, planner::intake::Wanted::spec, "--apply");
    read[name] = text;
    opened_ = planner::pipeline::open_layout(text, name, inputs);
    errors = planner::pipeline::refuse_steps(opened_, name, false, env_files);
    if (!errors.empty() || !opened_.cluster) return;
    stack_ = planner::stackfile::make_stack(*opened_.cluster);
    side_.emplace(planner::migration::Side{name, *opened_.cluster, stack_});
  }
  terms = planner::apply::terms_of(side_ ? &*side_ : nullptr, std::move(inputs), apply.allowed);
  terms.has_test = !apply.ready_commands.empty();
}

}  // namespace cli
