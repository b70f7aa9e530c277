#include "planner/input/layout/edit_heartbeat.hpp"

#include <optional>

#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/layout/short_forms.hpp"

namespace planner::layout {

std::string with_heartbeat(std::string_view spec, double seconds) {
  const toml_text::KeyChange change{.path = {"network", "dispatcher_heartbeat"},
                                    .values = {toml_text::TomlLanguage::quote(docker::heartbeat_text(seconds))}};
  return with_spec_changes(spec, {change}).value_or(std::string(spec));
}

}  // namespace planner::layout
