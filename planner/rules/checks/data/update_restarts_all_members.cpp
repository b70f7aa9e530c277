// Reports data quorums of which one deploy restarts more members at once than they can spare.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/input/stackfile/update_policy.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/services/updated_stack.hpp"

namespace planner::rules::update_restarts_all_members {
namespace {

using Services = std::vector<const UpdatedService*>;

struct Members {
  const model::DataQuorum& quorum;
  Services services;
  /// The count includes members outside the stack. It is nullopt if the tasks of a service are not known.
  std::optional<int> count;

  int needs() const { return quorum.needed_of(*count); }
};

/// Returns nullopt if one of the quorum's services is in another file.
std::optional<Members> members_of(const model::DataQuorum& quorum,
                                  const std::map<std::string_view, Services>& by_name) {
  Members members{quorum, {}, {}};
  for (const std::string& name : quorum.services) {
    const auto parts = by_name.find(name);
    if (parts == by_name.end()) return std::nullopt;
    members.services.insert(members.services.end(), parts->second.begin(), parts->second.end());
  }
  std::int64_t count = quorum.unseen + std::ssize(quorum.members);
  for (const UpdatedService* each : members.services) {
    if (!each->tasks) return members;
    count += *each->tasks;
  }
  members.count = model::bounded(count);
  return members;
}

/// A new task that is healthy may not have joined yet, so start-first helps only if tasks are replaced one at a time.
bool stops_none(const UpdatedService& each) {
  return (each.parallelism() == 1 || each.tasks == 1) && each.may_start_first() &&
         stackfile::has_health_check(each.service);
}

bool stops_all(const UpdatedService* each) {
  return !stops_none(*each) && (each->replaces_all_at_once() || !each->waits());
}

/// The tasks of these services must be known.
int down_at_once(const Services& services) {
  std::int64_t down = 0;
  for (const UpdatedService* each : services)
    if (!stops_none(*each)) down += stops_all(each) ? *each->tasks : each->parallelism();
  return model::bounded(down);
}

/// If the number of members is unknown, the loss of the quorum is certain only if no member is left.
bool loses_quorum(const Members& members, const Services& updated) {
  if (members.count) return *members.count - down_at_once(updated) < members.needs();
  return members.quorum.members.empty() && updated.size() == members.services.size() &&
         std::ranges::all_of(updated, stops_all);
}

std::string consequence(const Members& members, const Services& updated) {
  const std::string_view result = without_quorum_words(members.quorum);
  if (!members.count)
    return fmt::format("all members can be down at once, so the cluster {} until they are back", result);
  return fmt::format("{} of {} members can be down at once, and {} must be up, so the cluster {} until they are back",
                     down_at_once(updated), *members.count, members.needs(), result);
}

/// The advice is a delay: a health check must not need the peers, so it cannot tell that a member has joined them.
text::Finding hint_on_tasks(const UpdatedStack& stack, const Members& members, const UpdatedService& each) {
  const bool one_by_one = each.parallelism() == 1;
  std::vector<std::string> causes, settings;
  if (!one_by_one) {
    causes.push_back(fmt::format("with a parallelism of {}", each.parallelism()));
    settings.push_back(each.setting("parallelism", "1"));
  }
  if (!each.waits()) causes.emplace_back("without a health check or a delay");
  settings.push_back(each.setting("delay", "more than a member needs to start and catch up, such as 60s"));
  const std::string service = members.quorum.services.size() == 1 ? "its tasks" : each.service.declared_name();
  return stack.hint(
      each, each.policy_position(),
      {fmt::format("{} updates {} {}", cluster_words(members.quorum), service, fmt::join(causes, " and ")),
       consequence(members, {&each})},
      fmt::format("set {}", fmt::join(settings, ", and ")));
}

/// The hint points to the image, so that anyone who changes the image reads the allow comment above it.
text::Finding hint_on_services(const UpdatedStack& stack, const Members& members) {
  const UpdatedService& first = *members.services.front();
  const yaml::YamlField* image = first.written.value.find("image");
  return stack.hint(
      first, image == nullptr ? first.written.where : image->where,
      {fmt::format("{} is {} services, and a deploy that changes them updates them at the same time, whatever their "
                   "update_config says",
                   cluster_words(members.quorum), members.services.size()),
       consequence(members, members.services)},
      "change one service in each deploy, or with `docker service update`, and wait until it has joined the others. "
      "Then write this comment above the image: # swarmplan: allow update-restarts-all-members because we update one "
      "at a time");
}

std::optional<text::Finding> hint_on(const UpdatedStack& stack, const Members& members) {
  // No setting helps a quorum without a spare member, which other rules report.
  if (members.quorum.separate || (members.count && *members.count <= members.needs())) return std::nullopt;
  if (std::ranges::none_of(members.services, &UpdatedService::matters)) return std::nullopt;
  for (const UpdatedService* each : members.services)
    if (each->matters() && loses_quorum(members, {each})) return hint_on_tasks(stack, members, *each);
  // A running Swarm does not show how its services are deployed, and has no comment that could say it.
  if (stack.running || !loses_quorum(members, members.services)) return std::nullopt;
  return hint_on_services(stack, members);
}

std::vector<text::Finding> hints_on(const UpdatedStack& stack) {
  std::map<std::string_view, Services> by_name;
  for (const UpdatedService& each : stack.services) by_name[each.service.declared_name()].push_back(&each);
  std::set<std::string_view> reported;  // One cluster may be several quorums, such as Kafka's controllers and brokers.
  const auto is_reported = [&](const std::string& name) { return reported.contains(name); };
  std::vector<text::Finding> findings;
  for (const model::DataQuorum& quorum : stack.quorums) {
    const std::optional<Members> members = members_of(quorum, by_name);
    if (!members || std::ranges::all_of(quorum.services, is_reported)) continue;
    if (std::optional<text::Finding> finding = hint_on(stack, *members)) {
      findings.push_back(std::move(*finding));
      reported.insert(quorum.services.begin(), quorum.services.end());
    }
  }
  return findings;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<model::DataQuorum> quorums = quorums_of(in.stack, in.layout.quorums);
  if (quorums.empty()) return {};
  return hints_on(updated_stack(in, std::move(quorums), systems::Uses::unneeded));
}

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.quorums.empty()) return {};
  return hints_on(updated_stack(facts));
}

}  // namespace planner::rules::update_restarts_all_members
