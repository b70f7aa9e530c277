#include "planner/output/scripts/deploy_script.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "embedded/deploy.sh.hpp"
#include "embedded/deploy_checks.sh.hpp"
#include "embedded/deploy_data.sh.hpp"
#include "embedded/deploy_variables.sh.hpp"
#include "embedded/deploy_wait.sh.hpp"
#include "embedded/local_data.sh.hpp"
#include "embedded/remote.sh.hpp"
#include "embedded/swarm_nodes.sh.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/substitute.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/sha1.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/scripts/label_groups.hpp"

namespace planner::scripts {
namespace {

/// Puts each variable in braces, which is how the script reads defaults.
std::string template_of(const model::Text& value) {
  const std::string written = docker::written_text(value);
  const std::optional<docker::Substituted> braced = docker::substitute(written, {}, docker::EmptyVariable::open);
  return braced ? braced->text : written;
}

/// `read_stack_files` of the script computes the same. A release may change an image without a new plan.
std::string checksum_of(const std::vector<std::string>& texts) {
  constexpr std::string_view kSpace = " \t\r";
  constexpr std::size_t kDigits = 8;
  std::string kept;
  for (const std::string& whole : texts)
    for (std::string_view rest = text::without_byte_order_mark(whole); !rest.empty();) {
      std::string_view line = rest.substr(0, rest.find('\n'));
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
      line = line.substr(0, line.find_last_not_of(kSpace) + 1);
      if (line.empty()) continue;
      line.remove_prefix(line.find_first_not_of(kSpace));
      if (!line.starts_with('#') && !line.starts_with("image:")) kept.append(line).push_back('\n');
    }
  return text::sha1_of(kept).substr(0, kDigits);
}

void add_open_variables(const yaml::YamlValue& value, std::set<std::string>& names) {
  for (std::string& name : docker::variables_without_default(value.text)) names.insert(std::move(name));
  for (const yaml::YamlValue& item : value.items) add_open_variables(item, names);
  for (const yaml::YamlField& entry : value.entries)
    if (!entry.key.starts_with("x-")) add_open_variables(entry.value, names);
}

/// A device such as //user:password@host stays out of the script.
bool is_plain_device(const model::Pair& option) {
  return option.name == "device" && option.value->find('@', option.value->find(':')) == std::string::npos;
}

/// Writes the lines that describe the stacks.
class StackLines {
 public:
  explicit StackLines(const rules::Facts& facts) : facts_(facts) {
    for (const LabelGroup& group : group_by_labels(facts.cluster.topology))
      for (const auto& [key, value] : group.labels) planned_labels_[key].insert(value);
    for (const model::Service& service : facts.stack.services)
      judged_[stackfile::deployed_name(facts.stack.name, service.name)] = &service;
    for (const application::Part& part : facts.application.parts)
      if (part.kind == application::PartKind::service && part.service.pinned) pinned_.insert(part.id);
    for (std::size_t i = 0; i < facts.cluster.roles.size(); ++i)
      if (const model::ServiceRole& role = facts.cluster.roles[i];
          role.store || role.server || role.proxy || role.published || role.routed)
        servers_.insert(facts.cluster.services[i].declared_name());
  }

  void add(const DeployedStack& stack) {
    lines += Shell("    ({})\n", stack.name);
    lines += Shell("      {} {} {}\n", stack.as_written ? "own_files" : "planned_file", checksum_of(stack.texts),
                   Shell::join(stack.files, " "));
    for (const std::string& file : stack.env_files) lines += Shell("      env_file {}\n", file);
    needs_spec_folder = needs_spec_folder || stack.as_written || !stack.env_files.empty();
    std::set<std::string> variables;
    add_open_variables(stack.content.root, variables);
    if (!variables.empty()) lines += Shell("      needs_variables {}\n", Shell::join(variables, " "));
    if (!stack.fixed_variables.empty())
      lines += Shell("      fixed_variables {}\n", Shell::join(stack.fixed_variables, " "));
    add_objects(stack);
    add_files_and_labels(stack.content);
    add_volumes(stack);

    const yaml::YamlValue* volumes = stack.content.root.get("volumes");
    const stackfile::DataPlaces places(volumes == nullptr ? std::span<const yaml::YamlField>() : volumes->entries,
                                       facts_.cluster.shared);
    for (const model::Service& service : stack.content.services) {
      add_service(service, stackfile::deployed_name(stack.name, service.name));
      for (const model::Mount& mount : service.volumes) add_mount(service, mount, places);
    }
    lines += "      ;;\n";
  }

  /// Returns the labels that labels.sh sets and that some service asks for.
  std::vector<std::string> labels_in_use() const {
    std::vector<std::string> labels;
    for (const auto& [key, values] : planned_labels_)
      for (const std::string& value : values)
        if (asked_labels_.contains(key)) labels.push_back(fmt::format("{}={}", key, value));
    return labels;
  }

  Shell lines;
  bool needs_spec_folder = false;

 private:
  static std::string name_in_swarm(const DeployedStack& stack, const stackfile::StackObject& object) {
    if (object.name.is_given()) return template_of(object.name);
    return object.external ? object.key : stackfile::deployed_name(stack.name, object.key);
  }

  /// Docker neither asks for an external object that no service uses, nor creates such a network.
  void add_objects(const DeployedStack& stack) {
    std::set<std::string> networks, secrets, configs;
    for (const model::Service& service : stack.content.services) {
      if (service.networks.empty()) networks.insert("default");
      for (const model::Attachment& each : service.networks) networks.insert(*each.name);
      for (const model::FileGrant& each : service.secrets) secrets.insert(*each.source);
      for (const model::FileGrant& each : service.configs) configs.insert(*each.source);
    }
    for (const stackfile::StackObject& each : stack.content.networks)
      add_object(stack, "network", each, networks.erase(each.key) > 0);
    if (networks.contains("default")) add_object(stack, "network", {.key = "default"}, true);
    for (const stackfile::StackObject& each : stack.content.secrets)
      add_object(stack, "secret", each, secrets.contains(each.key));
    for (const stackfile::StackObject& each : stack.content.configs)
      add_object(stack, "config", each, configs.contains(each.key));
  }

  void add_object(const DeployedStack& stack, std::string_view kind, const stackfile::StackObject& object, bool used) {
    const std::string name = name_in_swarm(stack, object);
    if (object.from_file && !object.external) {
      lines += Shell("      creates {} {} {}\n", kind, name, template_of(object.file));
      needs_spec_folder = true;
    } else if (used && !(kind == "network" && text::is_listed(name, " host bridge none "))) {
      lines += Shell("      {} {} {}\n", object.external ? "needs" : "creates", kind, name);
    }
  }

  void add_files_and_labels(const stackfile::StackFile& content) {
    std::set<std::string> files, labels;
    for (const yaml::YamlField& service : stackfile::written_services(content))
      if (const yaml::YamlValue* named = service.value.get("env_file"))
        for (const yaml::YamlValue& file : named->is_scalar() ? std::span(named, 1) : std::span(named->items))
          files.insert(file.get("path") == nullptr ? file.text : file.get("path")->text);
    for (const model::Service& service : content.services)
      for (const std::string& key : service.spread())
        if (planned_labels_.contains(key)) labels.insert(key);
    for (const std::string& file : files) lines += Shell("      needs file {}\n", file);
    for (const std::string& key : labels) lines += Shell("      needs label {}\n", key);
    asked_labels_.merge(labels);
    needs_spec_folder = needs_spec_folder || !files.empty();
  }

  void add_volumes(const DeployedStack& stack) {
    for (const stackfile::StackObject& volume : stack.content.volumes) {
      const auto device = std::ranges::find_if(volume.driver_opts, is_plain_device);
      lines += Shell("      has_volume {} {}\n", volume.key,
                     device == volume.driver_opts.end() ? name_in_swarm(stack, volume) : template_of(device->value));
    }
  }

  void add_service(const model::Service& service, const std::string& name) {
    constexpr std::string_view kLabel = "node.labels.";
    const model::Service& judged = judged_.contains(name) ? *judged_.at(name) : service;
    lines += Shell("      has_service {} {}", service.name, template_of(service.image));
    if (judged.runs_once) lines += " once";
    if (!judged.runs_once && servers_.contains(judged.declared_name())) lines += " server";
    if (pinned_.contains(judged.declared_name())) lines += " pinned";
    if (!judged.is_global() && judged.count() == 0) lines += " off";
    lines += "\n";
    if (judged.as_written)  // The next plan compares this line.
      lines += Shell("        : planned {} {}\n", judged.count(), *judged.image);
    for (const model::Text& constraint : service.constraints) {
      lines += Shell("        has_constraint {}\n", template_of(constraint));
      if (constraint->starts_with(kLabel))
        asked_labels_.insert(constraint->substr(kLabel.size(), constraint->find_first_of(" =!") - kLabel.size()));
    }
  }

  void add_mount(const model::Service& service, model::Mount mount, const stackfile::DataPlaces& places) {
    using stackfile::DataReach;
    if (mount.source->empty() && !mount.source.has_variable()) return;
    mount.read_only = false;  // Its files may have been written before.
    DataReach reach = places.of(service, mount).reach;
    if (reach != DataReach::none) reach = stackfile::stated_reach(service).value_or(reach);
    std::string source = template_of(mount.source);
    if (mount.type == "bind" && source.find_first_of("/.~$") != 0) source.insert(0, "./");
    const std::string subpath = places.identity_of(mount).subpath;
    const char* kind = reach == DataReach::none ? "no-data" : reach == DataReach::all ? "shared" : "local";
    lines += Shell("        has_mount {} {} {}", kind, template_of(mount.target), source);
    lines += subpath.empty() ? Shell("\n") : Shell(" {}\n", subpath);
    needs_spec_folder = needs_spec_folder || source.starts_with('.') || source.starts_with('$');
  }

  const rules::Facts& facts_;
  std::map<std::string, std::set<std::string>> planned_labels_;
  std::map<std::string, const model::Service*> judged_;  // The keys are the names in the Swarm.
  std::set<std::string> pinned_, servers_, asked_labels_;
};

Shell plan_of_deploy(const rules::Facts& facts, std::span<const DeployedStack> stacks) {
  StackLines described(facts);
  std::vector<std::string> names;
  for (const DeployedStack& stack : stacks) {
    described.add(stack);
    names.push_back(stack.name);
  }
  Shell plan("\nplan() {{\n  stacks=({}) # in the order of their deploys\n", Shell::join(names, " "));
  plan += Shell("  spec_from_here={}\n", described.needs_spec_folder ? facts.spec_from_plan : ".");
  plan += Shell("  planned_labels=({})\n", Shell::join(described.labels_in_use(), " "));
  plan += shared_paths_line(facts.cluster);
  plan += Shell("  network_options={}\n",
                facts.stack.mtu ? fmt::format("--opt com.docker.network.driver.mtu={} ", *facts.stack.mtu) : "");
  plan += Shell("  with_login={}\n", deployment::login_option(facts.stack).empty() ? "" : "yes");
  return plan + "}\n\ndescribe_stack() {\n  case $1 in\n" + described.lines + "  esac\n}\n\n";
}

}  // namespace

Shell emit_deploy_script(const report::Report& report, std::span<const DeployedStack> stacks) {
  Shell script =
      "#!/usr/bin/env bash\n# Deploys the stacks of the Swarm " + shell_comment(report.facts.cluster.name) + ".\n";
  script += embedded::deploy_sh::head;
  script += plan_of_deploy(report.facts, stacks);
  script += embedded::remote_sh::messages;
  script += embedded::deploy_sh::words;
  script += embedded::deploy_variables_sh::functions;
  script += embedded::swarm_nodes_sh::functions;
  script += embedded::local_data_sh::functions;
  script += embedded::deploy_checks_sh::functions;
  script += embedded::deploy_data_sh::functions;
  script += embedded::deploy_wait_sh::functions;
  script += embedded::deploy_sh::main;
  return script;
}

}  // namespace planner::scripts
