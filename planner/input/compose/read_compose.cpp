#include "planner/input/compose/read_compose.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <span>

#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/model/service_origin.hpp"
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

/// Lets each task resolve the name by which its health check calls it.
void name_hosts_for_checks(const Conversion& conversion, model::StackContent& content) {
  for (model::Service& service : content.services) {
    const std::string name =
        stackfile::unresolved_own_name(service, service.other_keys, stackfile::hosts_in_check(service));
    if (name.empty() || service.other_keys.get("hostname") != nullptr) continue;
    const text::SourceRange where = service.healthcheck->test.back().where;
    const yaml::YamlValue hostname = yaml::new_text(stackfile::hostname_for(service, name), {.where = where});
    if (!service.other_keys.is_mapping()) service.other_keys = yaml::new_mapping(hostname);
    yaml::set(service.other_keys, "hostname", hostname);
    content.changes.push_back(
        {model::ComposeChange::Kind::rewritten, conversion.file_of(where), where, "services." + service.name,
         fmt::format("gets the hostname {}, because its health check calls {}, which Swarm resolves only once that "
                     "check has passed",
                     hostname.text, name)});
  }
}

/// The result of converting one stack.
struct ConvertedStack {
  Conversion conversion;
  std::vector<model::EnvSource> env_files = {};
  model::StackContent content = {};
};

/// Returns what the stack's files and variables are.
model::StackInput input_of(ConvertedStack& converted, std::size_t files) {
  Conversion& conversion = converted.conversion;
  conversion.texts.resize(files);
  std::erase_if(conversion.unresolved, [&](const auto& each) { return !conversion.variables.contains(each.first); });
  return {.texts = std::move(conversion.texts),
          .scope = conversion.scope,
          .has_values = conversion.has_values,
          .others_stay_open = conversion.others_stay_open,
          .env_files = std::move(converted.env_files),
          .unresolved = std::move(conversion.unresolved),
          .outside = std::move(conversion.outside)};
}

/// Returns the given stack as a spec of `init` would name it. Compose reads the .env beside the first file.
model::StackSource as_compose_project(model::StackSource stack, const Conversion& as_written) {
  stack.as_written = false;
  stack.states_env_file = true;
  if (as_written.inputs.env_files.empty() && as_written.read(as_written.dot_env()).text)
    stack.env_files.push_back({as_written.dot_env(), {.file = static_cast<int>(stack.files.front() + 1)}});
  return stack;
}

/// Reads the stacks one by one. They share the limits on size, and the names in the Swarm.
class StackReader {
 public:
  StackReader(model::Cluster& cluster, std::string_view spec, const model::InputFiles& inputs)
      : cluster_(cluster), inputs_(inputs), spec_folder_(folder_of(spec)) {
    std::erase_if(cluster.compose,  // An earlier reading may have added these.
                  [](const model::ComposeFile& file) { return file.named_by != model::ComposeFile::NamedBy::user; });
    model::ComposeSource& source = cluster.compose_source = {{std::string(spec)}, {}};
    source.allowances.resize(cluster.compose.size() + 1);
    for (const model::ComposeFile& file : cluster.compose)
      source.files.push_back(text::path_from(spec_folder_, file.name));
  }

  /// Returns no services if the stack has errors.
  model::StackContent read(model::StackSource& stack) {
    if (!inputs_.env_files.empty()) stack.states_env_file = true;
    if (!stack.of_cluster) cluster_.services = std::exchange(stack.declared, {});
    ConvertedStack own = convert(stack);
    model::StackInput input = input_of(own, stack.files.size());
    std::optional<ConvertedStack> by_compose = convert_refused_files(stack, own.conversion);
    Conversion& conversion = by_compose ? by_compose->conversion : own.conversion;
    model::StackContent& content = by_compose ? by_compose->content : own.content;
    stack.needs_conversion = by_compose && conversion.errors.empty();

    check_names_in_swarm(conversion, stack, content);
    if (!conversion.as_written && !conversion.on_hosts && conversion.errors.empty())
      name_hosts_for_checks(conversion, content);
    input.errors = conversion.errors;
    add_files_and_needs(conversion, stack, input);
    stack.input = std::make_shared<const model::StackInput>(std::move(input));
    if (!conversion.errors.empty())  // It is not known what the stack mounts.
      for (const model::ComposeFile& entry : stack.as_configs) mounted_entries_.insert(entry.where);
    mounted_entries_.merge(conversion.mounted_entries);
    bytes_ = conversion.bytes;
    ports_ = conversion.ports;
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
    if (stack.needs_conversion || (!stack.prefix.empty() && !stack.as_written))
      stack.content = std::make_shared<const model::StackContent>(content);
    return std::move(content);
  }

  bool is_full() const { return bytes_ > text::kMostComposeBytes; }

  std::vector<text::Finding> errors;
  std::set<std::string> empty_variables;

 private:
  ConvertedStack convert(const model::StackSource& stack) {
    const model::ComposeSource& source = cluster_.compose_source;
    ConvertedStack result{
        {.inputs = inputs_,
         .stack = stack.name,
         .spec_folder = spec_folder_,
         .project_folder = stack.files.empty() ? "" : folder_of(cluster_.compose[stack.files.front()].name),
         .on_hosts = cluster_.control == model::Control::decentralized,
         .as_written = stack.as_written,
         .is_given = stack.given,
         .key_of_files = key_of_files(stack),
         .bases = stack.bases,
         .source = {source.files, std::vector<std::vector<text::Allowance>>(source.files.size())},
         .ports = ports_,
         .bytes = bytes_,
         .entries_of_others = entries_of_others(stack)}};
    Conversion& conversion = result.conversion;
    conversion.hosts_fill_defaults = conversion.on_hosts && inputs_.env_files.empty();
    for (const model::Service& service : cluster_.services)
      if (service.strict_zone) conversion.divided_services.insert(service.name);
    result.env_files = resolve_variables(conversion, stack);
    result.content = convert_stack(conversion, cluster_, stack);
    return result;
  }

  /// Given files that Docker refuses are judged as they would be converted. Returns nullopt if Docker accepts them, or
  /// if they have a mistake that the reading for Docker explains as well.
  std::optional<ConvertedStack> convert_refused_files(const model::StackSource& stack, const Conversion& as_written) {
    const auto is_unreadable = [](const text::Finding& error) { return error.rule != "invalid-compose"; };
    if (!stack.given || inputs_.part_of_stack || (!as_written.docker_refuses && as_written.errors.empty()) ||
        std::ranges::any_of(as_written.errors, is_unreadable))
      return std::nullopt;
    ConvertedStack converted = convert(as_compose_project(stack, as_written));
    Conversion& conversion = converted.conversion;
    if (!conversion.errors.empty() && !conversion.has_references) return std::nullopt;
    for (text::Finding& error : conversion.errors) error.names_cause = true;  // No rule follows a reference.
    conversion.conditions.push_back({model::kConversionCondition,
                                     "you deploy {} with a spec from `swarmplan init`",
                                     model::files_of(cluster_, stack),
                                     {stack.prefix}});
    return converted;
  }

  /// Adds the files that the conversion has read, and what it needs beyond them, to the cluster.
  void add_files_and_needs(Conversion& conversion, model::StackSource& stack, model::StackInput& input) {
    model::ComposeSource &all = cluster_.compose_source, &own = conversion.source;
    stack.followed_files.clear();
    for (auto& [index, file] : conversion.followed) {
      const model::ComposeFile first = cluster_.compose[stack.files.front()];
      stack.followed_files.push_back(cluster_.compose.size());
      cluster_.compose.push_back({file.path, first.where, first.stack, file.named_by});
      all.files.push_back(own.files[at(index)]);
      input.followed_texts.push_back(std::move(file.text));
    }
    all.allowances.resize(all.files.size());
    for (const std::size_t file : stack.all_files()) all.allowances[file + 1] = std::move(own.allowances[file + 1]);
    std::ranges::move(own.copied, std::back_inserter(all.copied));
    for (const auto needs : {&model::ComposeSource::absent_env_files, &model::ComposeSource::unnamed_builds}) {
      if (!stack.given) std::ranges::copy(own.*needs, std::back_inserter(input.errors));
      std::ranges::move(own.*needs, std::back_inserter(all.*needs));
    }
  }

  /// Several stacks share the entries of as_configs under [stack]. The last one reports an entry that none has mounted.
  std::set<text::SourceRange> entries_of_others(const model::StackSource& stack) const {
    std::set<text::SourceRange> entries = mounted_entries_;
    for (auto later = cluster_.stacks.rbegin(); later != cluster_.stacks.rend() && &*later != &stack; ++later)
      for (const model::ComposeFile& entry : later->as_configs) entries.insert(entry.where);
    return entries;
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
