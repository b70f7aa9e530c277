// Services of a stack file that no node of the layout can run, now or after a loss.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/services/swarm_labels.hpp"
#include "planner/rules/services/without_node.hpp"

namespace planner::rules::stack_unplaceable {
namespace {

text::SourceRange first_constraint(const model::Service& service) {
  return service.constraints.empty() ? service.where : service.constraints.front().where;
}

/// label-missing or constraint-never-met reports it.
bool is_reported(const model::Service& service, const capacity::StackRoom& room) {
  if (!unsatisfiable_constraints(service).empty()) return true;
  if (!room.unmet) return false;
  const model::Text& text = service.constraints[*room.unmet];
  const std::optional<docker::Constraint> constraint = text ? docker::parse_constraint(*text) : std::nullopt;
  return constraint && constraint->equal && !node_label_key(constraint->key).empty();
}

text::Finding nowhere(const model::Service& service, const capacity::StackRoom& room, bool is_agent) {
  text::Finding finding{.where = first_constraint(service)};
  std::string cause;
  if (room.drained > 0) {
    cause = capacity::only_idle_nodes(room);
    finding.help =
        "let active nodes run it too, or make these active. A spec with workers drains its managers, unless "
        "[defaults] has managers = { availability = \"active\" }";
  } else if (room.unmet) {
    const model::Text& entry = service.constraints[*room.unmet];
    finding.where = entry.where;
    cause = "no node of the layout meets " + text::shortened(*entry);
    finding.help = "ask for what a node of the layout has: its host name, address or architecture, or a label";
  } else {
    cause = "no node of the layout meets all of its constraints, though each is met by some";
    finding.help = "compare the constraints with swarmplan labels SPEC";
  }
  return without_node(service, is_agent && room.drained == 0, fmt::format("services.{}: {}", service.name, cause),
                      std::move(finding));
}

text::Finding on_dead_nodes(const model::Service& service, const capacity::StackRoom& room) {
  const bool one = room.nodes == 1;
  return {.message = {fmt::format("services.{}: {} down", service.name,
                                  one ? fmt::format("only {} may run it, and it is", room.sole)
                                      : fmt::format("all {} nodes that may run it are", room.nodes)),
                      fmt::format("its tasks stay pending until {} up", one ? "it is" : "one is")},
          .where = first_constraint(service),
          .help = "start a node that may run it, or let it run on others too"};
}

std::optional<text::Finding> in_one_place(const model::Service& service, const capacity::StackRoom& room,
                                          const model::Cluster& layout) {
  // Without constraints it runs wherever the layout has workers: elsewhere are only witnesses.
  if (service.constraints.empty() || room.sole.empty() || room.answered_elsewhere || service.mode != "replicated" ||
      model::is_run_once(service))
    return std::nullopt;
  if (may_be_member(service, layout)) return std::nullopt;  // members belong in one place each
  const bool node = room.sole_level == "node";
  // Its data is on that node, as volume-left-behind asks for.
  if (node && std::ranges::any_of(service.volumes, [](const model::Mount& mount) { return mount.type == "volume"; }))
    return std::nullopt;
  if (node && std::ranges::any_of(service.constraints, names_one_node)) return std::nullopt;  // hostname-pinned
  const int nodes = static_cast<int>(std::min<std::int64_t>(room.nodes, 1'000'000'000));
  return text::Finding{.severity = text::Severity::warning,
                       .message = {fmt::format("services.{} may run on {}", service.name,
                                               node ? room.sole + " alone"
                                                    : fmt::format("{} of the layout, all in {}",
                                                                  text::counted(nodes, "node"), room.sole)),
                                   fmt::format("losing {} leaves it no node", node ? "that node" : room.sole)},
                       .where = first_constraint(service),
                       .help = "let it run in another location too: label nodes there, or widen the constraint"};
}

std::optional<text::Finding> limited_above_nodes(const ServiceInFile& in) {
  if (!in.service.limit) return std::nullopt;
  const model::Value<double>& limit = in.service.limit->cpus;
  if (!limit || in.room->nodes == 0 || *limit <= in.room->most_cpus) return std::nullopt;
  return text::Finding{
      .message = {fmt::format("services.{} has a limit of {} CPUs, and the nodes that may run it have {} at most",
                              in.service.name, *limit, in.room->most_cpus),
                  "each rejects its tasks"},
      .where = limit.where,
      .help = "a limit of at most the CPUs of a node"};
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  if (in.room == nullptr || !in.room->known) return {};
  std::optional<text::Finding> finding = limited_above_nodes(in);
  if (finding) return {unless_set(any_assumed(in.service.constraints), std::move(*finding))};
  if (in.room->nodes > 0 && in.room->up == 0 && !in.room->may_grow)
    finding = on_dead_nodes(in.service, *in.room);
  else if (in.room->nodes > 0 || in.room->may_grow)
    finding = in_one_place(in.service, *in.room, in.layout);
  else if (!is_reported(in.service, *in.room))
    finding = nowhere(in.service, *in.room, Agents(in.stack).has(in.service));
  return finding ? std::vector{unless_set(any_assumed(in.service.constraints), std::move(*finding))}
                 : std::vector<text::Finding>();
}

}  // namespace planner::rules::stack_unplaceable
