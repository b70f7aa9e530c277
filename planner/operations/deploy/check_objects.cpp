// Refuses a deploy that asks for other settings or content in a network, secret or config that exists.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/text/wording.hpp"
#include "planner/operations/deploy/refusals.hpp"
#include "planner/operations/deploy/sending.hpp"

namespace planner::deploy {
namespace {

/// Returns the settings of a network in words. The engine adds options and a subnet of its own to a running one.
std::set<std::string> settings_of_network(const Spec& network) {
  const std::string driver = text_at(network, "Driver");
  std::set<std::string> settings{"driver=" + (driver.empty() ? "overlay" : driver)};
  if (at(network, "Internal") == true) settings.emplace("internal");
  if (at(network, "Attachable") == true) settings.emplace("attachable");
  for (const Spec& range : list_at(network, "IPAM/Config"))
    if (const std::string subnet = text_at(range, "Subnet"); !subnet.empty()) settings.insert("subnet=" + subnet);
  if (const Spec& options = at(network, "Options"); options.is_object())
    for (const auto& option : options.items())  // Docker encrypts whatever the value is.
      settings.insert(option.key() == "encrypted" ? option.key() : option.key() + "=" + text_at(option.value(), ""));
  return settings;
}

void check_network(const Check& check, const ObjectChange& network) {
  const std::set<std::string> wanted = settings_of_network(*network.requested->json);
  const std::set<std::string> present = settings_of_network(*network.running->json);
  std::vector<std::string> clauses;
  for (const std::string& setting : wanted)
    if (const std::size_t equals = setting.find('='); !present.contains(setting))
      clauses.push_back(equals == std::string::npos ? "is not " + setting
                                                    : "lacks the requested " + setting.substr(0, equals));
  for (const std::string flag : {"encrypted", "internal", "attachable"})
    if (present.contains(flag) && !wanted.contains(flag)) clauses.push_back("is still " + flag);
  if (clauses.empty()) return;
  const std::string& name = network.object().name;
  check.refuse({"",
                fmt::format("The network {} {}, and Docker cannot change a network.", name, text::enumerate(clauses)),
                fmt::format("To move the services to a new network, add this under the network in the stack's file:\n"
                            "  name: {}-2\nIt needs another subnet too, if the file sets one.",
                            name),
                {"network:" + name}});
}

/// Compose leaves such a network on its host, and the volumes of its containers have the names of the stack's.
void check_local_network(const Check& check, const RequestedStack& stack, const std::string& name) {
  if (std::ranges::none_of(check.swarm.networks, [&](const auto& each) { return each.second == name; })) return;
  check.refuse(
      {"",
       fmt::format("{} has a local network named {}, so Docker cannot create the stack's.", check.swarm.manager, name),
       "If Compose runs the project there, stop it when you are ready to switch. This keeps the volumes:\n"
       "docker compose -p " +
           stack.name + " down",
       {}});
}

void check_object(const Check& check, const RequestedStack& stack, const ObjectChange& object) {
  if (object.requested == nullptr) return;
  if (object.running == nullptr && object.object().kind == "network")
    check_local_network(check, stack, object.object().name);
  if (object.running == nullptr) return;
  if (object.object().kind == "network") return check_network(check, object);
  const auto differs = [&](const char* keys) {
    return text_at(*object.requested->json, keys) != text_at(*object.running->json, keys);
  };
  if ((object.object().kind == "config" && differs("Data")) || differs("Templating/Name") || differs("Driver/Name"))
    check.refuse(other_content(stack, object.object()));
}

}  // namespace

void check_existing_objects(const Check& check) {
  for (const StackChanges& stack : check.changes.stacks)
    for (const ObjectChange& object : stack.objects) check_object(check, *stack.stack, object);
}

}  // namespace planner::deploy
