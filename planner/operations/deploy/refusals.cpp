#include "planner/operations/deploy/refusals.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::deploy {
namespace {

bool changes_running_service(const Changes& changes) {
  return std::ranges::any_of(changes.stacks, [](const StackChanges& stack) {
    return std::ranges::any_of(stack.services,
                               [](const ServiceChange& each) { return each.running != nullptr && each.is_sent(); });
  });
}

void check_readable(const Check& check) {
  for (const RequestedStack& stack : check.request.stacks)
    if (check.request.has_part_of(stack))
      for (const Problem& problem : stack.problems) check.refuse(problem);
}

std::string swarm_id_line(const Swarm& swarm) { return fmt::format("swarm_id = \"{}\"", swarm.swarm_id); }

void check_swarm_id(const Check& check) {
  const std::optional<Problem> problem = unnamed_swarm(check.request, check.swarm);
  if (!problem) return;
  if (changes_running_service(check.changes))
    check.refuse(*problem);
  else
    check.note(fmt::format("before you change a running service, add this line to the table [cluster] of {}: {}",
                           check.request.spec->file, swarm_id_line(check.swarm)));
}

/// The engine passes on the error code of a registry only in words.
bool is_denied(const std::string& failure) {
  return std::ranges::any_of(std::array{"unauthorized", "denied", "no basic auth credentials"}, [&](const char* words) {
    return text::lower_case(failure).find(words) != std::string::npos;
  });
}

std::string hint_for_login(const Request& request, const ServiceChange& service) {
  const char* option = request.with_registry_auth ? "" : ", and add --with-registry-auth";
  return request.login_for(*service.requested).empty()
             ? fmt::format("If it is a private image, run docker login{}.", option)
             : fmt::format("The registry also refuses your login. If that has expired, run docker login again{}.",
                           option);
}

std::string hint_for_lookup(const Request& request, const ServiceChange& service) {
  const std::string& failure = service.image.failure;
  if (failure.find("toomanyrequests") != std::string::npos)
    return request.login_for(*service.requested).empty()
               ? "The registry limits your requests. Wait, or run docker login."
               : "The registry limits your requests. Wait, and try again.";
  return is_denied(failure) ? "Check the name. " + hint_for_login(request, service)
                            : "Check the name and the registry.";
}

void check_image(const Check& check, const ServiceChange& service) {
  const Request& request = check.request;
  const ImageChoice& choice = service.image;
  const std::string &name = service.name(), &image = *service.requested->image;
  if (!docker::parse_image_name(image))
    return check.refuse({name, fmt::format("{} has the image \"{}\", which is not a valid name.", name, image),
                         "A name has no capitals. A tag has only letters, digits, dots, - and _."});
  const std::string login_hint = hint_for_lookup(request, service);
  const bool is_created = service.action == Action::create || service.action == Action::run;
  if (is_created && choice.is_known && is_denied(choice.failure))
    check.refuse({name,
                  fmt::format("The nodes would have no valid login to pull {} for {}: {}", image, name, choice.failure),
                  hint_for_login(request, service)});
  else if (!choice.failure.empty() && !choice.is_known)
    check.refuse({name,
                  fmt::format("The registry does not confirm {}, so {} may not start: {}", image, name, choice.failure),
                  fmt::format("{}\nIf you have built or loaded the image on the nodes, "
                              "add --resolve-image never",
                              login_hint)});
  else if (!choice.failure.empty())
    check.changes.unconfirmed.push_back(
        {name,
         fmt::format(
             "{} has the build of {} that this Swarm knows. A newer one may exist, because the registry does not "
             "confirm it: {}",
             name, image, choice.failure),
         request.resolve == Resolve::changed
             ? login_hint
             : fmt::format("{}\nTo keep unchanged tags without a lookup, add --resolve-image changed", login_hint)});
  const bool has_stored_login = !is_created && docker::has_same_registry(*service.running->image, image);
  if (choice.needs_login && !request.with_registry_auth && service.is_sent() && !has_stored_login)
    check.refuse({name, fmt::format("The nodes cannot pull {} for {} without your registry login.", image, name),
                  "Add --with-registry-auth"});
  else if (choice.needs_login && !request.with_registry_auth && service.changes("image"))
    check.note(fmt::format("{} needs a login. Unless an earlier deploy of {} has stored one, add --with-registry-auth",
                           image, name));
  if (choice.rejects_login)
    check.note(fmt::format("the registry refuses your login, so {} does not get it. {} needs none.", name, image));
  if (request.with_registry_auth && request.may_change_services() && choice.accepts_login && service.login.empty() &&
      !service.runs_once())
    check.note(
        fmt::format("the registry login of {} is not renewed, because that could restart its tasks. That matters "
                    "only if the stored login expires.",
                    name));
}

/// Returns "data:db" for "data:shop_db", or nothing if the name has no stack in front.
std::string without_stack(const std::string& allow, const std::set<std::string>& stacks) {
  const std::size_t name = allow.find(':') + 1;
  std::size_t longest = 0;
  for (const std::string& stack : stacks)
    if (std::string_view(allow).substr(name).starts_with(stack + "_")) longest = std::max(longest, stack.size() + 1);
  return longest == 0 ? "" : allow.substr(0, name) + allow.substr(name + longest);
}

void drop_allowed(const Check& check) {
  std::set<std::string> stacks;
  for (const StackChanges& stack : check.changes.stacks) stacks.insert(stack.stack->name);
  const std::set<std::string> meant =
      meant_allowances(check.request.allowed, check.changes.refusals, stacks, check.changes.notes);
  std::set<std::string> seen, left_down, may_lose_data;
  std::erase_if(check.changes.refusals, [&](const Problem& problem) {
    const auto allow = std::ranges::find_if(problem.allow, [&](const auto& each) { return meant.contains(each); });
    if (allow != problem.allow.end() && allow->starts_with("down:")) left_down.insert(problem.service);
    if (allow != problem.allow.end() && (allow->starts_with("data:") || allow->starts_with("unpinned:")))
      may_lose_data.insert(problem.service);
    return allow != problem.allow.end() || !seen.insert(problem.message).second;
  });
  for (StackChanges& stack : check.changes.stacks)
    for (ServiceChange& service : stack.services) {
      service.is_left_down = left_down.contains(service.name());
      service.may_lose_data = may_lose_data.contains(service.name());
    }
  for (const std::string& name : left_down)
    check.note(fmt::format(
        "if {0} does not start when a node for it is back, run: docker service update --force --detach {0}", name));
}

/// A service that is not sent cannot be made worse, so it holds back no other. That leaves out a job, which others may
/// await. The deploy does not wait for such a service, and does not succeed.
void pass_unsent_services(const Check& check) {
  std::vector<Problem>& refusals = check.changes.refusals;
  for (StackChanges& stack : check.changes.stacks)
    for (ServiceChange& service : stack.services) {
      if (service.is_sent() || service.runs_once()) continue;
      const auto is_other = [&](const Problem& problem) {
        return problem.allow != std::vector{"down:" + service.name()};
      };
      const auto own = std::stable_partition(refusals.begin(), refusals.end(), is_other);
      service.is_left_down = service.is_left_down || own != refusals.end();
      check.changes.unconfirmed.insert(check.changes.unconfirmed.end(), own, refusals.end());
      refusals.erase(own, refusals.end());
    }
}

}  // namespace

std::set<std::string> meant_allowances(const std::set<std::string>& allowed, const std::vector<Problem>& problems,
                                       const std::set<std::string>& stacks, std::vector<std::string>& notes) {
  std::map<std::string, std::set<std::string>> meanings;
  for (const Problem& problem : problems)
    for (const std::string& allow : problem.allow)
      if (const std::string brief = without_stack(allow, stacks); allowed.contains(brief))
        meanings[brief].insert(allow);
  std::set<std::string> meant = allowed;
  for (auto& [brief, whole] : meanings)
    if (whole.size() == 1 || brief.starts_with("down:"))
      meant.merge(whole);
    else
      notes.push_back(fmt::format("--allow {} fits {}. Write the name with its stack.", brief,
                                  text::enumerate({whole.begin(), whole.end()})));
  return meant;
}

std::string uncompared_words(const ObjectChange& secret) {
  return fmt::format("the content of the {} was not compared, because Swarm does not show it.",
                     secret.object().shown());
}

std::optional<Problem> other_swarm(const Request& request, const Swarm& swarm) {
  if (!request.spec || request.spec->swarm_id.empty() || request.spec->swarm_id == swarm.swarm_id) return std::nullopt;
  if (request.allowed.contains("swarm")) return std::nullopt;
  return Problem{"",
                 fmt::format("{} is a manager of the Swarm {}, but {} has swarm_id = \"{}\".", swarm.manager,
                             swarm.swarm_id, request.spec->file, request.spec->swarm_id),
                 "Connect to the right Swarm, or correct swarm_id.",
                 {"swarm"}};
}

std::optional<Problem> unnamed_swarm(const Request& request, const Swarm& swarm) {
  if (!request.spec || request.may_change_services()) return std::nullopt;
  return Problem{
      "",
      fmt::format("{} has no swarm_id, so this command might change another environment.", request.spec->file),
      fmt::format("If {} is a manager of the right Swarm, add this line to the table [cluster]:\n  {}", swarm.manager,
                  swarm_id_line(swarm)),
      {"swarm"}};
}

Specs running_specs(const Swarm& swarm) {
  Specs specs;
  for (const RunningService& running : swarm.services) specs[running.name] = &running;
  return specs;
}

Specs specs_after(const Check& check) {
  Specs specs = running_specs(check.swarm);
  for (const StackChanges& stack : check.changes.stacks)
    for (const ServiceChange& change : stack.services)
      if (change.action == Action::remove)
        specs.erase(change.name());
      else
        specs[change.name()] = &change.target;
  return specs;
}

Changes plan_wait(const Request& request, const Swarm& swarm) {
  if (std::optional<Problem> problem = other_swarm(request, swarm)) return {{}, {std::move(*problem)}};
  Changes changes = compare_stacks(request, swarm, {});
  const Check check{request, swarm, changes};
  check_readable(check);
  check_existing_objects(check);
  drop_allowed(check);
  for (StackChanges& stack : changes.stacks) {
    for (const ObjectChange& object : std::exchange(stack.objects, {}))
      if (object.is_uncompared) check.note(uncompared_words(object));
    std::erase_if(stack.services, [](const ServiceChange& service) { return service.action == Action::remove; });
    for (ServiceChange& service : stack.services) {
      if (service.running != nullptr && service.settings.empty()) service.target = *service.running;
      service.action = Action::none;
      service.restarts = false;
      service.is_left_down = request.allowed.contains("down:" + service.name()) ||
                             request.allowed.contains("down:" + service.requested->key());
    }
  }
  return changes;
}

Changes plan_trial(const Request& request, const Swarm& swarm) {
  Changes changes = compare_stacks(request, swarm, {});
  const Check check{request, swarm, changes};
  check_needs(check);
  check_conflicts(check);
  std::erase_if(changes.refusals, [](const Problem& problem) { return !problem.allow.empty(); });
  return changes;
}

Changes plan_deploy(const Request& request, const Swarm& swarm, const Lookups& lookups) {
  if (std::optional<Problem> problem = other_swarm(request, swarm)) return {{}, {std::move(*problem)}};
  Changes changes = compare_stacks(request, swarm, lookups);
  const Check check{request, swarm, changes};
  check_readable(check);
  check_swarm_id(check);
  for (const StackChanges& stack : changes.stacks)
    for (const ServiceChange& service : stack.services)
      if (service.requested != nullptr) check_image(check, service);
  check_awaited(check);
  check_needs(check);
  check_room(check);
  check_conflicts(check);
  check_existing_objects(check);
  check_data(check);
  check_new_services(check);
  check_writers(check);
  check_doubts(check);
  check_overlays(check);
  drop_allowed(check);
  pass_unsent_services(check);
  return changes;
}

}  // namespace planner::deploy
