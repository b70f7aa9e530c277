#include "planner/rules/wording/return_words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/live_cluster.hpp"

namespace planner::rules {

std::string start_words(int need, const std::vector<std::string>& down) {
  if (need >= static_cast<int>(down.size())) return "start " + text::enumerate(down);
  if (need == 1 && down.size() <= 3) return "start " + text::join(down, " or ");
  return fmt::format("start any {} of {}", text::number_word(need), text::enumerate(down));
}

std::string never_return_words(int need, const std::vector<std::string>& down) {
  if (down.size() == 1) return "if it can never return";
  if (need == 1) return "if none of them can ever return";
  return fmt::format("if fewer than {} of them can ever return", text::number_word(need));
}

std::vector<std::string> replaced_managers(const Facts& facts) {
  std::vector<std::string> replaced;
  if (!facts.dump || std::ranges::none_of(facts.dump->nodes, live::is_replaced)) return replaced;
  const std::vector<std::string> names = live::node_names(*facts.dump);
  for (std::size_t i = 0; i < names.size(); ++i)
    if (live::is_replaced(facts.dump->nodes[i])) replaced.push_back(names[i]);
  std::ranges::sort(replaced);
  return replaced;
}

std::vector<std::string> managers_to_start(const Facts& facts) {
  const std::vector<std::string> replaced = replaced_managers(facts);
  std::vector<std::string> names;
  for (const model::NodeIndex manager : model::managers_down(facts.cluster.topology))
    if (const std::string& name = facts.cluster.topology.nodes[manager].id; !std::ranges::binary_search(replaced, name))
      names.push_back(name);
  return names;
}

std::string still_running_words(const Facts& facts) {
  if (!facts.dump) return {};
  std::vector<std::string> names;
  for (const live::Node& node : facts.dump->nodes)
    if (node.manager && live::is_down(node) && !live::is_replaced(node) && node.state == "ready")
      names.push_back(live::name_of(node));
  if (names.empty()) return {};
  return fmt::format(
      "Docker lists {} as Ready and Unreachable. If that lasts for more than a minute, the engine runs, and the other "
      "managers cannot connect to its port 2377: check the firewall, and whether its address has changed",
      text::enumerate(names));
}

std::string restart_voter_words(const live::Swarm& dump, const live::Node& node) {
  int managers = 0, up = 0;
  for (const live::Node& each : dump.nodes) {
    managers += each.manager ? 1 : 0;
    up += each.manager && !live::is_down(each) ? 1 : 0;
  }
  const std::string restart =
      up < managers  ? "restart docker on it only when all other managers are up again: the quorum may need its vote"
      : managers < 3 ? "restart docker on it; the Swarm has no quorum until it is back"
                     : "restart docker on it, while all other managers are up";
  if (node.source == live::NodeSource::inspect) return restart;
  return "first give swarmplan the output of docker node inspect $(docker node ls -q): if another manager has its "
         "address, it has no vote, and no manager may be restarted. Otherwise " +
         restart;
}

std::string id_word(const live::Node& node) {
  const bool made_up = node.source != live::NodeSource::inspect && node.id.find_first_of("-.:") != std::string::npos;
  return made_up ? "ID" : text::shell_word(node.id);
}

std::string certificate_words(const live::Swarm& dump) {
  constexpr std::int64_t day = 86400;
  const live::Node* longest = nullptr;
  for (const live::Node& node : dump.nodes)
    if (live::is_down(node) && !live::is_replaced(node) && node.changed > 0 &&
        (longest == nullptr || node.changed < longest->changed))
      longest = &node;
  if (longest == nullptr || dump.certificates == 0) return {};
  const std::int64_t down = dump.latest - longest->changed;
  if (down * 5 < dump.certificates) return {};
  return fmt::format(
      "; {} is down for {} days at least: its certificate is valid for {} days and {} expired, then it must leave and "
      "join "
      "again",
      live::name_of(*longest), down / day, dump.certificates / day, down >= dump.certificates ? "has" : "may have");
}

}  // namespace planner::rules
