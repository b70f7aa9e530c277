#include "planner/commands/replan/plan_contents.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/read_stack.hpp"

namespace planner::replan {
namespace {

Settings settings_of_machine(const nlohmann::json& machine) {
  constexpr int kMebibytesOfGibibyte = 1024;
  Settings settings;
  for (const auto& [key, value] : machine.items()) {
    if (key == "memory_mib" && value.is_number())
      settings["memory"] = fmt::format("{:g} GiB", value.get<double>() / kMebibytesOfGibibyte);
    else if (text::is_listed(key, " role zone instance_type cpus arch address public count min max ") &&
             value.is_primitive() && !value.is_null())
      settings[key] = value.is_string() ? value.get<std::string>() : value.dump();
    else if (key == "generic")
      for (const auto& [kind, amount] : value.items()) settings[kind] = amount.is_number() ? amount.dump() : "";
  }
  return settings;
}

void add_hardware(const std::string& variables, SettingsByName& machines) {
  const nlohmann::json all = nlohmann::json::parse(variables, nullptr, false);
  for (const auto& [section, prefix] : {std::pair("machines", ""), {"pools", "pool "}})
    if (all.contains(section))
      for (const auto& [name, machine] : all.at(section).items())
        for (const auto& [key, value] : settings_of_machine(machine)) machines[prefix + name][key] = value;
}

/// The keys are the names of the stacks.
using SavedStacks = std::map<std::string, SavedStack>;

SavedStacks stacks_of(const std::optional<SavedRecord>& record) {
  if (!record) return {};
  SavedStacks stacks;
  for (const SavedStack& stack : record->stacks) stacks.emplace(stack.name, stack);
  return stacks;
}

/// With an empty `stack`, the services are called by their keys. A file that both plans have alike is not read.
void add_stack_file(const PlanFiles& plan, const PlanFiles& other, const std::string& path, const std::string& stack,
                    SettingsByName& services) {
  if (!plan.contains(path) || (other.contains(path) && other.at(path) == plan.at(path))) return;
  const std::optional<stackfile::StackFile> file = stackfile::read_stack_file(plan.at(path), path).stack;
  if (!file) return;
  services[stack.empty() ? path : "stack " + stack] = deployment::settings_in(file->root);
  for (const yaml::YamlField& service : stackfile::written_services(*file))
    services["service " + stackfile::deployed_name(stack, service.key)] = deployment::settings_in(service.value);
}

SettingsByName services_in(const SavedStacks& stacks, const PlanFiles& plan, const PlanFiles& other) {
  SettingsByName services;
  add_stack_file(plan, other, "compose.yml", "", services);
  add_stack_file(plan, other, "edge.yml", "edge", services);
  for (const auto& [name, stack] : stacks) {
    if (!plan.contains(stack.file)) services["stack " + name]["its files"] = stack.checksum;
    for (const auto& [key, settings] : stack.services) services[fmt::format("service {}_{}", name, key)] = settings;
    add_stack_file(plan, other, stack.file, stack.file == "stack.yml" && other.contains(stack.file) ? "" : name,
                   services);
  }
  return services;
}

void add_services(SavedStacks earlier, SavedStacks now, const PlanFiles& before, const PlanFiles& after,
                  ComparedContents& contents) {
  const auto is_unreadable = [](const SavedStack& stack, const PlanFiles& plan) {
    return !stack.file.empty() && !plan.contains(stack.file);
  };
  const bool knows_no_stack = earlier.empty() && !before.contains("compose.yml");
  std::erase_if(now, [&](const auto& each) {
    const auto old = earlier.find(each.first);
    if (old == earlier.end() ? !knows_no_stack
                             : !is_unreadable(old->second, before) && !is_unreadable(each.second, after))
      return false;
    contents.not_compared.push_back("the stack " + each.first);
    earlier.erase(each.first);
    return true;
  });
  contents.before.services = services_in(earlier, before, after);
  contents.after.services = services_in(now, after, before);
}

}  // namespace

ComparedContents contents_of(const PlanFiles& before, const PlanFiles& after) {
  const std::string hardware = "machines.auto.tfvars.json";
  const bool has_hardware = before.contains(hardware) && after.contains(hardware);
  std::optional<SavedRecord> earlier = record_in(before), now = record_in(after);
  ComparedContents contents;
  if (earlier && now) {
    contents.before.machines = std::move(earlier->nodes);
    contents.after.machines = std::move(now->nodes);
  } else if (after.contains("labels.sh")) {
    contents.not_compared.emplace_back(has_hardware ? "the node labels" : "the machines");
  }
  if (has_hardware) {
    add_hardware(before.at(hardware), contents.before.machines);
    add_hardware(after.at(hardware), contents.after.machines);
  }
  add_services(stacks_of(earlier), stacks_of(now), before, after, contents);
  if (earlier && now) {
    for (const std::string& path : earlier->env_files) contents.before.services["env file " + path];
    for (const std::string& path : now->env_files) contents.after.services["env file " + path];
  }
  return contents;
}

}  // namespace planner::replan
