// Checks the data of new services, which may take the place of a running one, or depend on the files of another.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/image_name.hpp"
#include "planner/operations/deploy/service_data.hpp"
#include "planner/rules/services/passed_files.hpp"

namespace planner::deploy {
namespace {

const RequestedService* service_with_key(const RequestedStack& stack, const std::string& key) {
  const auto found = std::ranges::find(stack.services, key, &RequestedService::key);
  return found == stack.services.end() ? nullptr : &*found;
}

/// A running service that the files do not have.
struct Stranger {
  const RunningService* running;
  left_data::StoredData data;
  bool is_leaving;  // The files have its stack.
};

class NewServiceCheck {
 public:
  explicit NewServiceCheck(const Check& check) : check_(check) {
    for (const RunningService& running : check.swarm.services) {
      if (running.stack.empty()) continue;
      by_stack_[running.stack].push_back(&running);
      const auto stack = std::ranges::find(check.request.stacks, running.stack, &RequestedStack::name);
      const bool is_known = stack != check.request.stacks.end();
      if (is_known &&
          (!stack->written || std::ranges::count(stack->written->services, running.key(), &model::Service::name) > 0))
        continue;
      if (const ServiceData data(running, running, check.request); !data.stored.mounts.empty())
        strangers_.push_back({&running, data.stored, is_known});
    }
  }

  void check(const StackChanges& changes) {
    const RequestedStack& stack = *changes.stack;
    const bool is_new = !by_stack_.contains(stack.name);
    for (const ServiceChange& change : changes.services)
      if (change.action == Action::remove) removed_.insert(change.name());
    if (is_new) check_passed_files(changes);
    if (is_new) check_renamed(stack);
    for (const ServiceChange& change : changes.services) {
      if (change.running != nullptr) continue;
      const ServiceData data(change.target, change.target, check_.request);
      bool has_predecessor = false;
      if (!is_new || !check_.request.allowed.contains("new:" + stack.name))
        for (const Stranger& stranger : strangers_)
          has_predecessor = check_successor(stack, change, data, stranger) || has_predecessor;
      if (!has_predecessor) check_pin(stack, change, data);
    }
  }

 private:
  /// The volumes of an earlier stack of this name may still be on some node, and a lost node moves the task too.
  void check_pin(const RequestedStack& stack, const ServiceChange& change, const ServiceData& data) const {
    const Nodes usable = usable_nodes(fitting_nodes(check_.swarm, change.target));
    if (stack.with_local_data.contains(change.requested->key()) && data.is_local() && data.places_of(usable).size() > 1)
      refuse_unpinned_start(check_, stack, change, usable);
  }

  /// Returns true if most services of this running stack are new in `stack`.
  bool is_merged_into(const std::string& other, const RequestedStack& stack) const {
    const auto is_new_there = [&](const RunningService* running) {
      const RequestedService* own = service_with_key(stack, running->key());
      return own != nullptr && check_.swarm.find_service(own->name) == nullptr;
    };
    const std::vector<const RunningService*>& all = by_stack_.at(other);
    return by_stack_.contains(stack.name) && 2 * std::ranges::count_if(all, is_new_there) > std::ssize(all);
  }

  /// A service may go on under a new name, also in another stack. That has its volume, or else its image and the target
  /// of its local data. Another project may run the same database, so a stranger from outside needs more. Returns true
  /// if the service takes over from the stranger.
  bool check_successor(const RequestedStack& stack, const ServiceChange& change, const ServiceData& data,
                       const Stranger& stranger) const {
    const RunningService& running = *stranger.running;
    const bool is_related =
        stranger.is_leaving || (running.key() == change.requested->key() && is_merged_into(running.stack, stack));
    const left_data::StackNames names;
    const left_data::MountIdentity identity(names);
    const left_data::StoredMount* common = nullptr;
    for (const left_data::StoredMount& old : stranger.data.mounts)
      for (const left_data::StoredMount& own : data.stored.mounts) {
        if (own.target != old.target || own.reach == "none" || old.reach == "none") continue;
        const bool is_same = identity.has_same_data(old.source, own.source);
        const bool is_alike = old.is_local() && docker::has_same_repository(*running.image, *change.target.image);
        const bool is_own_database = is_same && old.is_local() && data.kept.must_last && old.source.location.empty();
        if (is_own_database || (is_related && (is_same || is_alike))) common = &old;
      }
    if (common == nullptr) return false;
    check_kept_mounts(check_, running, change);
    check_kept_nodes(check_, stack, running, change);
    if (removed_.contains(running.name)) return true;
    check_.refuse({change.name(),
                   fmt::format("If the new {} takes over from {}, they would both write to {}.", change.name(),
                               running.name, identity.words_of(common->source, "")),
                   running.stack == stack.name && check_.request.has_whole(stack)
                       ? "Add --prune, which removes the old service first."
                       : "Fix its other problems first. Then remove the old service. This does not delete its data:\n"
                         "docker service rm " +
                             running.name,
                   {"data:" + change.name()}});
    return true;
  }

  /// Returns true if one service has the same volume or folder in both stacks, and if most services are in both.
  /// Unrelated applications share names such as db, so most of the smaller stack count only with the same images.
  bool is_like(const std::string& other, const RequestedStack& stack) const {
    std::size_t common = 0, with_same_image = 0;
    bool has_same_data = false;
    for (const RunningService* running : by_stack_.at(other)) {
      const RequestedService* own = service_with_key(stack, running->key());
      if (own == nullptr) continue;
      ++common;
      with_same_image += docker::has_same_repository(*running->image, *own->image) ? 1U : 0U;
      for (const left_data::StoredMount& old : ServiceData(*running, *running, check_.request).stored.mounts) {
        const std::string& volume = old.source.volume;
        const std::string renamed = volume.starts_with(other + "_") ? stack.name + volume.substr(other.size()) : volume;
        const auto mounts_it = [&](const model::Mount& mount) {
          return volume.empty() ? *mount.source == old.source.location
                                : *mount.source == volume || *mount.source == renamed;
        };
        has_same_data = has_same_data || (old.reach != "none" && std::ranges::any_of(own->volumes, mounts_it));
      }
    }
    const std::size_t running = by_stack_.at(other).size(), requested = stack.services.size();
    return has_same_data &&
           (2 * common > std::max(running, requested) || 2 * with_same_image > std::min(running, requested));
  }

  void check_renamed(const RequestedStack& stack) const {
    for (const auto& [other, services] : by_stack_)
      if (std::ranges::count(check_.request.stacks, other, &RequestedStack::name) == 0 && is_like(other, stack))
        check_.refuse(
            {"",
             fmt::format("The stack {} is new, but {} runs with the same services and volumes.", stack.name, other),
             fmt::format("If you mean that stack, use the name {}. Under another name, its volumes start empty.",
                         other),
             {"new:" + stack.name}});
  }

  /// Each task of `user` needs one of the suppliers on its node. Writers that are held apart may each have own files.
  void check_suppliers(const RequestedStack& stack, const RequestedService& user,
                       const rules::PassedFiles& files) const {
    const Nodes own = usable_nodes(fitting_nodes(check_.swarm, user));
    Problem problem{user.name, "", "Pin both services to the same node with a placement constraint.", {}};
    std::vector<std::string> names{user.name};
    bool may_meet = false;
    for (const std::size_t index : files.suppliers) {
      const RequestedService* supplier = service_with_key(stack, stack.written->services[index].name);
      if (supplier == nullptr) return;
      const Nodes theirs = usable_nodes(fitting_nodes(check_.swarm, *supplier));
      Nodes both;
      std::ranges::set_intersection(own, theirs, std::back_inserter(both));
      if (own.empty() || theirs.empty() || (both == own && (supplier->is_global() || theirs.size() == 1))) return;
      names.push_back(supplier->name);
      if (both.empty() || std::exchange(may_meet, true)) continue;
      problem.fix = pin_lines(stack, user, *both.front()) + "\n" + pin_lines(stack, *supplier, *both.front());
      std::swap(names[1], names.back());
    }
    if (!may_meet && !files.depends) return;
    problem.message = fmt::format("{} and {} share files through the local volume {}, but may run on different nodes.",
                                  std::min(names[0], names[1]), std::max(names[0], names[1]), *files.mount->source);
    for (const std::string& name : names)
      problem.allow.insert(problem.allow.end(), {"unpinned:" + name, "data:" + name});
    check_.refuse(std::move(problem));
  }

  void check_passed_files(const StackChanges& changes) const {
    const RequestedStack& stack = *changes.stack;
    const yaml::YamlValue* volumes = stack.written ? stack.written->root.get("volumes") : nullptr;
    if (volumes == nullptr) return;
    for (const rules::PassedFiles& files :
         rules::find_passed_files(*stack.written, {volumes->entries, check_.request.shared}))
      if (const RequestedService* user = service_with_key(stack, stack.written->services[files.user].name);
          user != nullptr && !files.may_be_shared && check_.request.has(*user))
        check_suppliers(stack, *user, files);
  }

  const Check& check_;
  std::map<std::string, std::vector<const RunningService*>> by_stack_;
  std::vector<Stranger> strangers_;
  std::set<std::string> removed_;  // These services are gone before the present stack is sent.
};

}  // namespace

void check_new_services(const Check& check) {
  const auto has_new_service = [](const StackChanges& stack) {
    return std::ranges::count(stack.services, nullptr, &ServiceChange::running) > 0;
  };
  if (std::ranges::none_of(check.changes.stacks, has_new_service)) return;
  NewServiceCheck checker(check);
  for (const StackChanges& stack : check.changes.stacks) checker.check(stack);
}

}  // namespace planner::deploy
