// Gives the variables of a stack file their values, as `docker stack deploy` does. It reads values, and not keys.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/substitute.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// An empty variable would leave no valid image, as in postgres:${TAG}. It stays, so that the rest of the name counts.
bool keep_empty_in_image(Conversion& conversion, yaml::YamlValue& image) {
  const model::Variables& variables = conversion.scope->known;
  if ((!conversion.has_values || conversion.others_stay_open) && !docker::default_of(image.text)) return false;
  const std::optional<docker::Substituted> deployed = docker::substitute(image.text, variables);
  if (!deployed || !deployed->missing.empty() || deployed->text.size() > docker::kLongestValue ||
      docker::parse_image_name(deployed->text))
    return false;
  conversion.empty_variables.insert(deployed->unset.begin(), deployed->unset.end());
  image.text = docker::substitute(image.text, variables, docker::EmptyVariable::stays)->text;
  image.is_text = true;
  conversion.has_room(image.where, image.text.size());
  return true;
}

void resolve_as_deploy(Conversion& conversion, yaml::YamlValue& value, const std::string& path) {
  const std::optional<docker::Substituted> deployed = docker::substitute(value.text, conversion.scope->known);
  if (!deployed) return conversion.error(value, path, "docker stack deploy cannot read this variable", kFormsOfDeploy);
  conversion.empty_variables.insert(deployed->unset.begin(), deployed->unset.end());
  set_evaluated(conversion, value,
                {docker::literal_of(deployed->text), deployed->missing, deployed->message, deployed->unset}, path);
}

/// Returns false, and changes nothing, if every variable of the text has a value.
bool resolve_some_as_deploy(Conversion& conversion, yaml::YamlValue& value, const std::string& path) {
  const std::optional<docker::Substituted> some =
      docker::substitute(value.text, conversion.scope->known, docker::EmptyVariable::open);
  const std::optional<docker::Template> rest = some ? docker::parse_template(some->text) : std::nullopt;
  if (!rest || !docker::holds_variable(*rest)) return false;
  value.text = some->text;
  set_for_deploy(conversion, value, *rest, path);
  return true;
}

/// Docker drops a dollar sign that starts no variable, if a variable follows. A rule reports that.
void drop_overlooked_dollars(std::string& text) {
  constexpr int kMostDropped = 100;
  for (int dropped = 0; dropped < kMostDropped; ++dropped) {
    const std::optional<std::size_t> dollar = docker::variables_of(text).malformed;
    if (!dollar || !docker::is_overlooked(text, *dollar)) return;
    text.erase(*dollar, 1);
  }
}

void interpolate_written_text(Conversion& conversion, yaml::YamlValue& value, const std::string& path) {
  if (value.text.find('$') == std::string::npos) return;
  drop_overlooked_dollars(value.text);
  const std::optional<docker::Template> parts = docker::parse_template(value.text);
  if (!parts) return conversion.error(value, path, "a $ that starts no variable", "write $$ for a dollar");
  if (!docker::holds_variable(*parts)) return;
  conversion.variables.merge(docker::names_in(*parts));
  if (conversion.inputs.hides_secrets && conversion.has_values && docker::may_hold_secret(path)) return;
  const bool is_image = path.starts_with("services.") && path.ends_with(".image") && std::ranges::count(path, '.') == 2;
  if (is_image && keep_empty_in_image(conversion, value)) return;
  if (!conversion.has_values) return set_for_deploy(conversion, value, *parts, path);
  if (conversion.others_stay_open && resolve_some_as_deploy(conversion, value, path)) return;
  resolve_as_deploy(conversion, value, path);
}

void walk(Conversion& conversion, yaml::YamlValue& value, const std::string& path) {
  for (yaml::YamlField& entry : value.entries)
    walk(conversion, entry.value, path.empty() ? entry.key : path + "." + entry.key);
  for (yaml::YamlValue& item : value.items) walk(conversion, item, path);
  if (value.is_scalar()) interpolate_written_text(conversion, value, path);
}

}  // namespace

void set_evaluated(Conversion& conversion, yaml::YamlValue& value, const docker::Evaluated& evaluated,
                   const std::string& path) {
  if (!evaluated.missing.empty())
    return conversion.error(
        value, path,
        fmt::format("{} must be set{}", evaluated.missing, evaluated.message.empty() ? "" : ": " + evaluated.message),
        "set it in --env-file FILE, or in the environment with --interpolate");
  if (!evaluated.unset.empty())
    conversion.left_out(value, path,
                        fmt::format("{} {} no value and becomes an empty text", fmt::join(evaluated.unset, ", "),
                                    evaluated.unset.size() == 1 ? "has" : "have"));
  if (evaluated.text.size() > docker::kLongestValue)
    return conversion.error(
        value, path, fmt::format("it would be longer than {} bytes, the limit for a process", docker::kLongestValue));
  if (!conversion.has_room(value.where, evaluated.text.size())) return;
  value.text = docker::escape_dollars(evaluated.text);
  value.is_text = true;
}

void set_for_deploy(Conversion& conversion, yaml::YamlValue& value, const docker::Template& parts,
                    const std::string& path) {
  docker::DeployTemplate deploy = docker::for_deploy(parts);
  // If Docker accepts it, a rule warns of what Docker makes of it, and gives the verdict a condition.
  if (!deploy.why.empty() && conversion.as_written && docker::substitute(value.text, {})) return;
  if (!deploy.why.empty()) return conversion.error(value, path, deploy.why, kFormsOfDeploy);
  if (value.text.find(":?") != std::string::npos && value.text.find('-') != std::string::npos &&
      deploy.text.size() == value.text.size() && deploy.text != value.text)
    conversion.rewritten(value, path, "written without -, after which docker stack deploy would read a default");
  if (conversion.has_room(value.where, deploy.text.size())) value.text = std::move(deploy.text);
}

void interpolate_as_deploy(Conversion& conversion, yaml::YamlValue& root) { walk(conversion, root, ""); }

}  // namespace planner::compose
