#include "planner/input/compose/read_compose.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <span>

#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/own_names.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::compose {
namespace {

std::string key_of_files(const model::StackSource& stack) {
  if (stack.of_cluster || stack.given) return "stack.compose";
  return fmt::format("stacks.{}.{}", stack.name, stack.as_written ? "files" : "compose");
}

/// A later file replaces a port that has the same number, which only the values show.
bool has_same_ports(const model::StackContent& one, const model::StackContent& other) {
  const auto count = [](const model::Service& service) { return service.ports.size(); };
  return std::ranges::equal(one.services, other.services, {}, count, count);
}

/// Lets each task resolve the name by which its health check calls it. The values decide, so `open` follows `judged`.
void name_hosts_for_checks(const Conversion& conversion, model::StackContent& judged,
                           std::optional<model::StackContent>& open) {
  for (std::size_t i = 0; i < judged.services.size(); ++i) {
    model::Service& service = judged.services[i];
    const std::string name =
        stackfile::unresolved_own_name(service, service.other_keys, stackfile::hosts_in_check(service));
    if (name.empty() || service.other_keys.get("hostname") != nullptr) continue;
    const text::SourceRange where = service.healthcheck->test.back().where;
    const yaml::YamlValue hostname = yaml::new_text(stackfile::hostname_for(service, name), {.where = where});
    for (model::Service* each : {&service, open ? &open->services.at(i) : &service}) {
      if (!each->other_keys.is_mapping()) each->other_keys = yaml::new_mapping(hostname);
      yaml::set(each->other_keys, "hostname", hostname);
    }
    judged.changes.push_back(
        {model::ComposeChange::Kind::rewritten, conversion.file_of(where), where, "services." + service.name,
         fmt::format("gets the hostname {}, because its health check calls {}, which Swarm resolves only once that "
                     "check has passed",
                     hostname.text, name)});
  }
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
    inputs.for_deploy = inputs_.for_deploy;
    if (!inputs_.env_files.empty()) stack.states_env_file = true;
    Conversion conversion = conversion_for(stack, inputs);
    model::StackInput input = resolve_variables(conversion, stack, inputs_);
    inputs.variables = std::move(input.variables);
    conversion.others_stay_open = input.others_stay_open;
    conversion.hosts_fill_defaults = conversion.on_hosts && inputs_.env_files.empty();
    conversion.unresolved = input.unresolved;
    if (!stack.of_cluster) cluster_.services = std::exchange(stack.declared, {});
    const std::size_t absent_before = conversion.source.absent_env_files.size();
    model::StackContent content = stack.as_written ? convert_stack(conversion, cluster_, stack)
                                                   : convert_with_open_variables(conversion, stack, input);
    check_names_in_swarm(conversion, stack, content);
    if (!stack.as_written && !conversion.on_hosts && conversion.errors.empty())
      name_hosts_for_checks(conversion, content, input.open);
    input.unresolved = std::move(conversion.unresolved);
    std::erase_if(input.unresolved, [&](const auto& each) { return !conversion.variables.contains(each.first); });
    conversion.texts.resize(stack.files.size());
    input.texts = std::move(conversion.texts);
    input.variables = std::move(inputs.variables);
    input.outside = std::move(conversion.outside);
    input.errors = conversion.errors;
    std::ranges::copy(std::span(conversion.source.absent_env_files).subspan(absent_before),
                      std::back_inserter(input.errors));
    stack.input = std::make_shared<const model::StackInput>(std::move(input));
    if (!conversion.errors.empty())  // It is not known what the stack mounts.
      for (const model::ComposeFile& entry : stack.as_configs) mounted_entries_.insert(entry.where);
    mounted_entries_.merge(conversion.mounted_entries);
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
            .bases = stack.bases,
            .source = std::move(cluster_.compose_source),
            .ports = ports_,
            .bytes = bytes_,
            .entries_of_others = entries_of_others(stack)};
  }

  /// Several stacks share the entries of as_configs under [stack]. The last one reports an entry that none has mounted.
  std::set<text::SourceRange> entries_of_others(const model::StackSource& stack) const {
    std::set<text::SourceRange> entries = mounted_entries_;
    for (auto later = cluster_.stacks.rbegin(); later != cluster_.stacks.rend() && &*later != &stack; ++later)
      for (const model::ComposeFile& entry : later->as_configs) entries.insert(entry.where);
    return entries;
  }

  model::StackContent convert_in_mode(VariableMode mode, Conversion& conversion, const model::StackSource& stack) {
    conversion.mode = mode;
    for (const model::Service& service : cluster_.services)
      if (service.strict_zone) conversion.divided_services.insert(service.name);
    return convert_stack(conversion, cluster_, stack);
  }

  /// Returns the content to judge, and sets the content to write if the command needs it.
  model::StackContent convert_with_open_variables(Conversion& conversion, const model::StackSource& stack,
                                                  model::StackInput& input) {
    if (!inputs_.for_deploy) return convert_in_mode(VariableMode::judged, conversion, stack);
    const Conversion start = conversion;
    model::StackContent judged = convert_in_mode(VariableMode::judged, conversion, stack);
    if (!conversion.errors.empty()) return judged;
    for (const VariableMode mode : {VariableMode::open, VariableMode::open_with_fixed_ports}) {
      Conversion again = start;
      input.open = convert_in_mode(mode, again, stack);
      conversion.outside = std::move(again.outside);
      conversion.errors = std::move(again.errors);
      if (conversion.errors.empty() && has_same_ports(*input.open, judged)) break;
    }
    return judged;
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
  std::set<text::SourceRange> mounted_entries_;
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

bool is_error_of_spec(const text::Finding& error, std::string_view spec) {
  return error.rule == "invalid-compose" && (error.where.file < 0 || error.file == spec);
}

}  // namespace planner::compose
