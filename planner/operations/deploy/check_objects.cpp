// Refuses a deploy that asks for other settings or content in a network, secret or config that exists.
#include <fmt/format.h>

#include <algorithm>
#include <map>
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

/// Returns clauses such as "is not internal", which follow the name of the network that exists.
std::vector<std::string> differences_of_network(const Object& requested, const Object& existing) {
  const std::set<std::string> wanted = settings_of_network(*requested.json);
  const std::set<std::string> present = settings_of_network(*existing.json);
  std::vector<std::string> clauses;
  for (const std::string& setting : wanted)
    if (const std::size_t equals = setting.find('='); !present.contains(setting))
      clauses.push_back(equals == std::string::npos ? "is not " + setting
                                                    : "lacks the requested " + setting.substr(0, equals));
  for (const std::string flag : {"encrypted", "internal", "attachable"})
    if (present.contains(flag) && !wanted.contains(flag)) clauses.push_back("is still " + flag);
  return clauses;
}

void check_network(const Check& check, const ObjectChange& network) {
  const std::vector<std::string> clauses = differences_of_network(*network.requested, *network.running);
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
  if (std::ranges::count(check.swarm.networks, name, &Object::name) == 0) return;
  check.refuse(
      {"",
       fmt::format("{} has a local network named {}, so Docker cannot create the stack's.", check.swarm.manager, name),
       "If Compose runs the project there, stop it when you are ready to switch. This keeps the volumes:\n"
       "docker compose -p " +
           stack.name + " down",
       {}});
}

/// Swarm does not show the content of a secret, and a snapshot lacks that of a config.
bool has_other_definition(const Object& requested, const Object& existing) {
  if (requested.kind == "network") return !differences_of_network(requested, existing).empty();
  const auto differs = [&](const char* keys) {
    return text_at(*requested.json, keys) != text_at(*existing.json, keys);
  };
  return (!text_at(*existing.json, "Data").empty() && differs("Data")) || differs("Templating/Name") ||
         differs("Driver/Name");
}

/// The first stack creates the object, and the later one would silently get that.
void check_new_objects(const Check& check) {
  std::map<ObjectKey, std::pair<const RequestedStack*, const Object*>> created;
  for (const StackChanges& stack : check.changes.stacks)
    for (const ObjectChange& change : stack.objects) {
      if (change.action != Action::create) continue;
      const Object& object = *change.requested;
      const auto [first_stack, first] =
          created.try_emplace({object.kind, object.name}, stack.stack, &object).first->second;
      if (has_other_definition(object, *first) || has_other_definition(*first, object))
        check.refuse(
            {"",
             fmt::format("The stacks {} and {} define the {} differently, and a Swarm has only one of that name.",
                         first_stack->name, stack.stack->name, object.shown()),
             "Give one of them another `name:`, or declare it `external` in the later stack."});
    }
}

void check_object(const Check& check, const RequestedStack& stack, const ObjectChange& object) {
  if (object.requested == nullptr) return;
  if (object.running == nullptr && object.object().kind == "network")
    check_local_network(check, stack, object.object().name);
  if (object.running == nullptr) return;
  if (object.object().kind == "network") return check_network(check, object);
  if (differs_from_existing(object)) check.refuse(other_content(stack, object.object()));
}

}  // namespace

bool differs_from_existing(const ObjectChange& object) {
  if (object.requested == nullptr || object.running == nullptr) return false;
  return has_other_definition(*object.requested, *object.running);
}

void check_existing_objects(const Check& check) {
  check_new_objects(check);
  for (const StackChanges& stack : check.changes.stacks)
    for (const ObjectChange& object : stack.objects) check_object(check, *stack.stack, object);
}

}  // namespace planner::deploy
