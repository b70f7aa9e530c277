// Makes the nodes of a dump from all forms that a text has, and tells from `docker info` and errors whether the Swarm
// has a leader.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/input/live/pasted.hpp"

namespace planner::live {
namespace {

const Node* leader_in(const std::vector<Node>& nodes) {
  const auto found = std::ranges::find_if(nodes, [](const Node& node) { return node.manager && node.manager->leader; });
  return found == nodes.end() ? nullptr : &*found;
}

/// `docker info` names no other node: managers get their address as a name, and workers a number.
void add_nodes_of(const EngineInfo& info, Swarm& dump) {
  std::map<std::string, int> uses;
  bool has_self = false;
  const auto add = [&](const std::string& name, const std::string& endpoint, bool manager, bool self) {
    Node& node = dump.nodes.emplace_back();
    const int use = ++uses[name];
    node.hostname = self && !info.name.empty() ? info.name : name;
    node.id = use > 1 ? fmt::format("{}-{}", name, use) : name;
    node.address = self ? info.address : host_of_endpoint(endpoint);
    node.role = manager ? "manager" : "worker";
    if (manager) node.manager = {false, "", endpoint};
    if (self) node.engine = info.engine;
    node.where = info.where;
    node.source = NodeSource::info;
    has_self = has_self || self;
  };
  const auto has = [&] { return static_cast<int>(dump.nodes.size()); };
  for (const std::string& endpoint : info.endpoints)
    if (const std::string host = host_of_endpoint(endpoint); info.managers == 0 || has() < info.managers)
      add(host, endpoint, true, info.is_manager && host == info.address);
  while (has() < info.managers) add(fmt::format("manager-{}", has() + 1), "", true, info.is_manager && !has_self);
  if (!info.is_manager) add("worker", "", false, true);
  for (int number = 1; has() < info.nodes; ++number) add(fmt::format("worker-{}", number), "", false, false);
  dump.not_shown.emplace_back(
      "docker info does not show which nodes are down, so all count as up, and it names no other node: docker node ls "
      "shows both.");
  if (!info.is_manager)
    dump.not_shown.emplace_back("On a worker it shows the managers that this worker remembers, and no other worker.");
}

/// Returns the managers that an engine remembers, with the names that the dump has for their addresses.
std::vector<KnownManager> remembered_managers(const EngineInfo& info, const Swarm& dump) {
  std::map<std::string, std::string> names{{info.address, info.name}};
  for (const Node& node : dump.nodes) names.emplace(node.address, node.hostname);
  std::vector<KnownManager> managers;
  for (const std::string& endpoint : info.endpoints) managers.push_back({names[host_of_endpoint(endpoint)], endpoint});
  std::ranges::sort(managers, {}, &KnownManager::endpoint);
  return managers;
}

/// Any command may time out. A timeout means a lost quorum only in `docker info`, or if the input has no nodes.
std::optional<NoLeader> find_no_leader(Pasted& pasted, const Swarm& dump) {
  if (pasted.no_leader && pasted.no_leader->only_deadline && !dump.nodes.empty()) pasted.no_leader.reset();
  const EngineInfo* witness = nullptr;
  int leads_at = 0;  // This line is the last that shows a leader.
  for (const EngineInfo& info : pasted.infos) {
    const DaemonError error = daemon_error("Error: " + info.error);
    const bool lost = error == DaemonError::no_leader || (error == DaemonError::deadline && info.is_manager);
    if (lost && (!pasted.no_leader || pasted.no_leader->where.line < info.where.line)) pasted.add(error, info.where);
    if (lost || (!info.endpoints.empty() && (witness == nullptr || witness->error.empty()))) witness = &info;
    if (info.error.empty() && info.managers > 0) leads_at = std::max(leads_at, info.where.line);
  }
  if (!pasted.no_leader) return std::nullopt;
  NoLeader lost = *pasted.no_leader;
  if (const Node* leader = leader_in(dump.nodes)) leads_at = std::max(leads_at, leader->where.line);
  lost.over = leads_at > lost.where.line;
  if (witness != nullptr && witness->is_manager) lost.address = witness->address;
  if (witness != nullptr && !witness->endpoints.empty()) {
    lost.seen_on = witness->name.empty() ? witness->address : witness->name;
    lost.managers = remembered_managers(*witness, dump);
    return lost;
  }
  for (const Node& node : dump.nodes)
    if (node.manager) lost.managers.push_back({name_of(node), node.manager->endpoint});
  return lost;
}

text::Finding why_no_swarm(const EngineInfo& info) {
  text::Finding finding{.rule = "unknown-file", .where = info.where};
  if (info.state == "locked") {
    finding.message = "this manager is locked: it has no vote, and knows nothing of its Swarm";
    finding.help = "run docker swarm unlock on it; if the Swarm has no leader then: swarmplan explain quorum-lost";
  } else if (info.error.find("prospective new cluster member") != std::string::npos) {
    finding.message = "this node cannot become a manager, because the managers cannot connect to its port 2377";
    finding.help = "open port 2377/tcp on it for the managers; see swarmplan explain promotion-stuck";
  } else if (info.state == "active" && info.error.empty()) {
    finding.message = fmt::format("this output of docker info names no managers{}",
                                  info.is_manager ? "" : ", and it is from a worker");
    finding.help = "run docker node ls on a manager, and give its output to swarmplan";
  } else if (info.state == "inactive") {
    finding.message = "this engine is not in a Swarm";
    finding.help = "run docker node ls on a manager, and give its output to swarmplan";
  } else {
    finding.message = fmt::format("this engine cannot tell how its Swarm is: docker info shows the state {}{}",
                                  text::shortened(info.state),
                                  info.error.empty() ? "" : fmt::format(" ({})", text::shortened(info.error)));
    finding.help = "run docker node ls on another manager; if none answers: swarmplan explain quorum-lost";
  }
  return finding;
}

void note_missing_nodes(const EngineInfo* info, bool is_pretty, Swarm& dump) {
  const auto listed = std::ranges::count(dump.nodes, NodeSource::node_ls, &Node::source);
  if (listed > 0)
    dump.not_shown.emplace_back(
        "docker node ls shows no labels, addresses, CPUs or memory, and no promotion that is stuck: docker node "
        "inspect "
        "$(docker node ls -q) does.");
  if (is_pretty && dump.nodes.size() == 1 && info == nullptr)
    dump.remarks.emplace_back(
        "The input describes only one node. If the Swarm has more, add the output of docker node ls.");
  else if ((listed > 0 || is_pretty) && leader_in(dump.nodes) == nullptr)
    dump.remarks.push_back(fmt::format(
        "No row from {} on is the Leader's, so rows may be missing, and the count of managers may be wrong.",
        line_words(dump.files, dump.nodes.front().where.line)));
  if (info != nullptr && info->nodes > static_cast<int>(dump.nodes.size()))
    dump.not_shown.push_back(fmt::format("docker info counts {} with {}, but the text has only {}.",
                                         text::counted(info->nodes, "node"), text::counted(info->managers, "manager"),
                                         text::counted(static_cast<int>(dump.nodes.size()), "node")));
}

/// An engine prints the managers that it remembers beside any error: moby daemon/cluster/swarm.go, Info.
bool is_in_trouble(const EngineInfo& info) { return info.state != "active" || !info.error.empty(); }

/// Refuses the input if an engine in trouble is its only source, or is shown as up by a list that is not newer.
std::optional<text::Finding> check_infos(const std::vector<EngineInfo>& infos, Swarm& dump) {
  const auto follows = [&](int line, const EngineInfo& info) {
    return line > info.where.line && file_at(dump.files, line) == file_at(dump.files, info.where.line);
  };
  std::map<std::string_view, const Node*> nodes;  // Both ids and names are keys.
  for (const Node& node : dump.nodes) nodes.insert({{node.id, &node}, {node.hostname, &node}});
  nodes.erase("");
  std::map<std::string_view, const EngineInfo*> last;  // Only the last output of each engine counts.
  for (const EngineInfo& info : infos) last[info.name.empty() ? info.id : info.name] = &info;
  for (const auto& [name, info] : last) {
    if (!is_in_trouble(*info)) continue;
    const auto found = nodes.find(nodes.contains(info->id) ? info->id : info->name);
    // An inactive engine may be on any machine, such as the user's own.
    if (found == nodes.end() && info->state == "inactive") continue;
    if (found != nodes.end() && (is_down(*found->second) || follows(found->second->where.line, *info))) continue;
    if (found == nodes.end() && !dump.nodes.empty() && follows(dump.nodes.back().where.line, *info)) continue;
    text::Finding finding = why_no_swarm(*info);
    if (found != nodes.end()) {
      finding.message += fmt::format("; but {} shows {} as up", line_words(dump.files, found->second->where.line),
                                     name_of(*found->second));
      finding.help = "run docker node ls again on another manager, and give swarmplan that list alone";
    }
    if (found != nodes.end() || dump.nodes.empty()) return finding;
    dump.remarks.push_back(fmt::format("In {}, {}.", line_words(dump.files, info->where.line), finding.message));
  }
  return std::nullopt;
}

/// The steps for a Swarm without a leader rest on the view of one manager, so another one's output would go unread.
std::optional<text::Finding> refuse_second_witness(const std::vector<EngineInfo>& infos, const Swarm& dump) {
  const EngineInfo* first = nullptr;
  for (const EngineInfo& info : infos) {
    if (!info.is_manager || info.error.empty()) continue;
    if (first != nullptr && first->id != info.id)
      return text::Finding{
          .rule = "unknown-file",
          .message = fmt::format("this is the output of docker info from a second manager, after that in {}",
                                 line_words(dump.files, first->where.line)),
          .where = info.where,
          .help = "give swarmplan the output of one manager at a time"};
    first = &info;
  }
  return std::nullopt;
}

/// Returns the most informative output: the last from a manager with a leader, else the last that lists managers.
const EngineInfo* best_info(const std::vector<EngineInfo>& infos) {
  const EngineInfo* best = nullptr;
  for (const EngineInfo& info : infos)
    if (info.managers > 0 || (!info.endpoints.empty() && (best == nullptr || best->managers == 0))) best = &info;
  return best;
}

/// From a minute on, the text has whole minutes, and then whole hours.
void take_heartbeat(const EngineInfo& info, Swarm& dump) {
  constexpr std::int64_t kMinute = 60, kHour = 3600;
  if (dump.heartbeat || !info.heartbeat) return;
  const std::int64_t unit = *info.heartbeat >= kHour ? kHour : *info.heartbeat >= kMinute ? kMinute : 1;
  dump.heartbeat = static_cast<double>(*info.heartbeat + unit - 1);
  dump.heartbeat_rounded = unit > 1;
  if (dump.heartbeat_rounded)
    dump.remarks.push_back(fmt::format(
        "docker info rounds a long heartbeat, so the times count {:g} s, the most that it can mean.", *dump.heartbeat));
}

bool names_too_many_nodes(const EngineInfo& info) {
  return std::max(info.endpoints.size(), static_cast<std::size_t>(std::max(info.nodes, info.managers))) >
         text::kMostDumpedNodes;
}

}  // namespace

bool Pasted::is_too_long() const {
  return rows + described.size() + infos.size() > text::kMostDumpedObjects ||
         described.size() + nodes.size() > text::kMostDumpedNodes;
}

text::Finding too_much_pasted() {
  return {.rule = "too-large",
          .message = fmt::format("the text has more than {} nodes or {} rows: that many are not read",
                                 text::kMostDumpedNodes, text::kMostDumpedObjects)};
}

std::optional<text::Finding> merge_pasted(Pasted pasted, Swarm& dump) {
  if (pasted.is_too_long() || std::ranges::any_of(pasted.infos, names_too_many_nodes)) return too_much_pasted();
  if (pasted.unread) return pasted.unread;
  const bool is_pretty = !pasted.described.empty();
  if (std::optional<text::Finding> conflict = merge_node_lists(pasted, dump)) return conflict;
  std::ranges::stable_sort(pasted.infos, {}, [](const EngineInfo& info) { return info.where.line; });
  dump.no_leader = find_no_leader(pasted, dump);
  const EngineInfo* info = best_info(pasted.infos);
  dump.autolock = dump.autolock || (info != nullptr && info->autolock);
  if (info != nullptr) take_heartbeat(*info, dump);
  if (lacks_leader(dump)) return refuse_second_witness(pasted.infos, dump);
  if (std::optional<text::Finding> trouble = check_infos(pasted.infos, dump)) return trouble;
  if (dump.nodes.empty() && info != nullptr) add_nodes_of(*info, dump);
  note_missing_nodes(info, is_pretty, dump);
  merge_listed_services(pasted, dump);
  if (!dump.nodes.empty()) return std::nullopt;
  if (!pasted.infos.empty()) return why_no_swarm(pasted.infos.back());
  if (!pasted.refused_by_worker) return std::nullopt;
  return text::Finding{.rule = "unknown-file",
                       .message = "docker has refused the command, because this node is not a manager",
                       .help = "run it on a manager; docker info on this node shows their addresses"};
}

}  // namespace planner::live
