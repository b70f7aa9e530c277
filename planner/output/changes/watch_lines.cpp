// Puts warnings, machines, services and data quorums into a script.
#include "planner/output/changes/watch_lines.hpp"

#include <array>
#include <utility>

#include "embedded/approve_step.sh.hpp"
#include "embedded/compare_swarm.sh.hpp"
#include "embedded/move_tasks.sh.hpp"
#include "embedded/watch_swarm.sh.hpp"
#include "planner/output/scripts/connection.hpp"
#include "planner/output/scripts/machine_lines.hpp"

namespace planner::changes {
namespace {

Shell line_of(const Shell& start, const std::vector<std::string>& words) {
  return "  " + start + (words.empty() ? "" : " " + Shell::join(words, " ")) + "\n";
}

/// Returns keywords for the occasions on which the script may force an update. compare_swarm.sh explains them.
std::vector<std::string> occasions_of(const failure::ApprovedService& service, bool spread) {
  std::vector<std::string> words;
  if (service.starts_first) words.emplace_back("start-first");
  if (service.updatable && service.replicas > 1 && service.requirement != failure::ServiceRequirement::optional)
    words.emplace_back("gathered");
  if (service.updatable && service.few_restarts) words.emplace_back("drain");
  if (service.updatable && spread) words.emplace_back("spread");
  const bool restartable = service.replicas == 1 || (service.replicas > 2 && service.interchangeable);
  if (service.few_restarts && restartable) words.emplace_back("lost");
  if (service.no_restarts && words.empty()) words.emplace_back("never");
  return words;
}

Shell member_word(const migration::Side& layout, const failure::ApprovedMember& member) {
  const std::string node = member.node ? layout.cluster.topology.nodes[*member.node].id : member.anywhere ? "*" : "?";
  return member.service.empty() ? Shell::of("@" + node) : name_in_swarm(layout, member.service + "@" + node);
}

}  // namespace

void end_plan(Shell& script, const model::Network& network, const std::string& swarm_id) {
  script += scripts::ssh_settings(network) + Shell("swarm_id={}\n", swarm_id) + scripts::kEndOfPlan;
}

void append_watch_functions(Shell& script, std::string_view name) {
  script += scripts::remote_functions(name) + scripts::swarm_id_functions();
  script += embedded::watch_swarm_sh::functions;
  script += embedded::compare_swarm_sh::functions;
  script += embedded::approve_step_sh::functions;
  script += embedded::move_tasks_sh::functions;
}

Shell warnings_function(report::Story story) {
  std::erase_if(story.sections, [](const report::Section& section) { return section.blocks.empty(); });
  const std::string text = terminal_lines(report::story_text(story)).text();
  Shell lines = "\nwarnings() {\n";
  for (std::size_t start = 0, end = 0; start < text.size(); start = end + 1) {
    end = std::min(text.find('\n', start), text.size());
    lines += Shell("  say {}\n", text.substr(start, end - start));
  }
  return lines + "  say\n}\n";
}

Shell nodes_function(const Shell& lines) {
  return embedded::compare_swarm_sh::key + ("approved_nodes() {\n" + lines + "}\n");
}

Shell machine_line(const std::string& name, std::string_view state, const std::string& address,
                   const std::string& ssh_address) {
  return Shell("  machine {} {} {} {}\n", name, state, address, ssh_address);
}

Shell name_in_swarm(const migration::Side& layout, const std::string& service) {
  return layout.cluster.has_given_stacks() && layout.stack.name == model::kUnknownStack
             ? "\"$stack\"" + Shell::of("_" + service)
             : Shell::of(stackfile::deployed_name(layout.stack.name, service));
}

Shell service_lines(const migration::Side& layout, const failure::ApprovedState& state,
                    const std::set<std::string>& spread) {
  constexpr std::array<std::string_view, 4> kNeeds{"needed", "member", "job", "optional"};
  Shell lines;
  for (const failure::ApprovedService& service : state.services) {
    const Shell name = name_in_swarm(layout, service.name);
    lines +=
        Shell("  service {} {} {}\n", name, kNeeds[static_cast<std::size_t>(service.requirement)], service.replicas);
    if (service.mounts) lines += line_of("moves " + name, *service.mounts);
    if (service.pinning)
      lines += line_of(Shell("stays {} {}", name, service.pinning->nodes), service.pinning->settings);
    if (service.checked) lines += Shell("  checked {}\n", name);
    if (service.delay_s > 0) lines += Shell("  delayed {} {}\n", name, service.delay_s);
    const bool again = spread.contains(stackfile::deployed_name(layout.stack.name, service.name));
    if (const std::vector<std::string> when = occasions_of(service, again); !when.empty())
      lines += line_of("updates " + name, when);
  }
  for (const failure::ApprovedQuorum& quorum : state.quorums) {
    lines += Shell("  quorum {} {}", quorum.id, quorum.must_stay_up);
    for (const failure::ApprovedMember& member : quorum.members) lines += " " + member_word(layout, member);
    lines += "\n";
  }
  return lines;
}

}  // namespace planner::changes
