#include "planner/input/compose/read_compose.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/model/derived_cluster.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::compose {
namespace {

std::string key_of_files(const model::StackSource& stack) {
  if (stack.of_cluster || stack.given) return "stack.compose";
  return fmt::format("stacks.{}.{}", stack.name, stack.as_written ? "files" : "compose");
}

/// Returns the values of the stack's env files and of the command line, which win. The shell that deploys may set
/// further variables, unless the command line gives values and every file is there.
std::optional<model::Variables> read_variables(Conversion& conversion, const model::StackSource& stack,
                                               const std::optional<model::Variables>& given) {
  if (stack.env_files.empty()) return given;
  model::Variables variables, winning = given.value_or(model::Variables());
  conversion.others_stay_open = !given;
  for (const model::ComposeFile& file : stack.env_files) {
    const std::string shown = text::path_from(conversion.spec_folder, file.name);
    const model::FileReading reading = conversion.read(shown);
    if (reading.absent) {
      conversion.expect_env_file(shown);
      conversion.others_stay_open = true;
    } else if (const std::string why = reading.text ? add_variables(*reading.text, variables, winning) : reading.why;
               !why.empty()) {
      conversion.errors.push_back(
          {.rule = reading.text ? "invalid-value" : "missing-file",
           .message = fmt::format("env_file: {} cannot be read: {}", shown, why),
           .file = conversion.source.files.front(),
           .where = file.where,
           .help = reading.fix.empty() ? "name a file with one NAME=value on each line" : reading.fix});
    }
  }
  winning.merge(variables);
  return winning;
}

/// Reads the stacks one by one. They share the limits on size, and the names in the Swarm.
class StackReader {
 public:
  StackReader(model::Cluster& cluster, std::string_view spec, const model::InputFiles& inputs)
      : cluster_(cluster), inputs_(inputs), spec_folder_(folder_of(spec)) {
    model::ComposeSource& source = cluster.compose_source = {{std::string(spec)}, {}};
    source.allowances.resize(cluster.compose.size() + 1);
    for (const model::ComposeFile& file : cluster.compose)
      source.files.push_back(text::path_from(spec_folder_, file.name));
  }

  /// Returns no services if the stack has errors.
  model::StackContent read(model::StackSource& stack) {
    model::InputFiles inputs{inputs_.read, {}, inputs_.spec_from_plan, inputs_.size};
    inputs.hides_secrets = inputs_.hides_secrets;
    inputs.part_of_stack = inputs_.part_of_stack;
    Conversion conversion = conversion_for(stack, inputs);
    inputs.variables = read_variables(conversion, stack, inputs_.variables);
    const bool lacks_env_file = !conversion.conditions.empty();
    if (!stack.of_cluster) cluster_.services = std::exchange(stack.declared, {});
    model::StackContent content = convert_stack(conversion, cluster_, stack);
    check_names_in_swarm(conversion, stack, content);

    conversion.texts.resize(stack.files.size());
    stack.input = std::make_shared<const model::StackInput>(model::StackInput{
        std::move(conversion.texts), std::move(inputs.variables), conversion.others_stay_open, lacks_env_file});
    bytes_ = conversion.bytes;
    ports_ = conversion.ports;
    cluster_.compose_source = std::move(conversion.source);
    empty_variables.merge(conversion.empty_variables);
    if (!conversion.errors.empty()) {
      stack.error = conversion.errors.front();
      std::ranges::move(conversion.errors, std::back_inserter(errors));
      return {};
    }

    for (model::Condition& condition : conversion.conditions) {
      condition.stack = stack.prefix;
      cluster_.conditions.push_back(std::move(condition));
    }
    if (!stack.prefix.empty() && !stack.as_written)
      stack.content = std::make_shared<const model::StackContent>(content);
    return content;
  }

  bool is_full() const { return bytes_ > text::kMostComposeBytes; }

  std::vector<text::Finding> errors;
  std::set<std::string> empty_variables;

 private:
  Conversion conversion_for(const model::StackSource& stack, const model::InputFiles& inputs) {
    return {.inputs = inputs,
            .stack = stack.name,
            .spec_folder = spec_folder_,
            .project_folder = stack.files.empty() ? "" : folder_of(cluster_.compose[stack.files.front()].name),
            .on_hosts = cluster_.control == model::Control::decentralized,
            .as_written = stack.as_written,
            .key_of_files = key_of_files(stack),
            .source = std::move(cluster_.compose_source),
            .ports = ports_,
            .bytes = bytes_};
  }

  /// The service b_c of the stack a has the same name as the service c of the stack a_b.
  void check_names_in_swarm(Conversion& conversion, const model::StackSource& stack,
                            const model::StackContent& content) {
    for (const model::Service& service : content.services) {
      const std::string name = stackfile::deployed_name(stack.prefix, service.name);
      if (names_.insert(name).second) continue;
      const yaml::YamlField* written = content.tree.service(service.name);
      yaml::YamlValue position;
      position.where = written == nullptr ? service.where : written->where;
      conversion.error(position, "services." + name, "a service of another stack has this name too",
                       "give one of the stacks or services another name");
    }
  }

  model::Cluster& cluster_;
  const model::InputFiles& inputs_;
  std::string spec_folder_;
  std::size_t bytes_ = 0;
  std::int64_t ports_ = 0;
  std::set<std::string> names_;
};

}  // namespace

std::vector<text::Finding> read_compose(model::Cluster& cluster, std::string_view spec,
                                        const model::InputFiles& inputs) {
  StackReader reader(cluster, spec, inputs);
  std::vector<model::StackContent> contents(cluster.stacks.size());
  for (std::size_t i = 0; i < contents.size() && !reader.is_full(); ++i) contents[i] = reader.read(cluster.stacks[i]);
  model::set_content(join_stacks(cluster.stacks, std::move(contents)), cluster);
  cluster.compose_source.empty_variables.assign(reader.empty_variables.begin(), reader.empty_variables.end());
  cluster.services_unread = !reader.errors.empty() && cluster.services.empty();
  return std::move(reader.errors);
}

}  // namespace planner::compose
