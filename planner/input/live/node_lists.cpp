// Merges the descriptions of nodes that the input has more than once. The input is a series of lists, each from one
// moment. Of two descriptions, the newer is the one with the higher version, else the later one in the same file, else
// that of the later snapshot. The order of files says nothing. A list removes the nodes that it lacks only if its
// command shows that it is complete. If age or completeness is unclear and matters, the input is refused.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/input/live/pasted.hpp"

namespace planner::live {
namespace {

bool leads(const Node& node) { return node.manager && node.manager->leader; }
bool is_inspected(const Node& node) { return node.source == NodeSource::inspect; }

struct NodeList {
  std::vector<Node> nodes{};
  TypedCommand command{};
  int line = 0;
  bool has_heading = false, inspected = false, has_leader = false;
  std::set<std::size_t> members{};  // The indices refer to NodeMerger::known_.

  /// Returns whether the list may be complete. `grep` removes the heading, and most filters remove the leader.
  bool may_be_whole() const {
    return has_leader &&
           (command.nodes == ListCoverage::whole || (command.nodes == ListCoverage::unknown && has_heading));
  }
};

/// A list ends at a prompt, a heading or the end of its file, and where a node comes again.
std::vector<NodeList> split_lists(std::vector<ListedNode> rows, const Pasted& pasted, const Swarm& dump) {
  std::ranges::stable_sort(rows, {}, [](const ListedNode& row) { return row.node.where.line; });
  std::vector<NodeList> lists;
  std::set<std::string> ids;
  int last_line = -1, last_heading = 0;
  for (ListedNode& row : rows) {
    const Node& node = row.node;
    const TypedCommand command = pasted.command_between(last_line, node.where.line, dump);
    const auto comes_again = [&](const Node& first) {
      if (is_inspected(node) || tables::is_docker_id(node.id))
        return !node.id.empty() && ids.contains(node.id + node.hostname);
      return first.id == node.id && first.hostname == node.hostname;
    };
    // Piping through `sort` puts the heading between the rows.
    if (lists.empty() || command.line > 0 || (row.heading != last_heading && last_heading > 0) ||
        file_at(dump.files, last_line) != file_at(dump.files, node.where.line) ||
        lists.back().inspected != is_inspected(node) || comes_again(lists.back().nodes.front())) {
      lists.push_back({{},
                       is_inspected(node) ? TypedCommand() : command,
                       row.heading > last_line && row.heading > 0 ? row.heading : node.where.line,
                       row.heading > last_line || row.heading < 0,
                       is_inspected(node)});
      ids.clear();
    }
    ids.insert(node.id + node.hostname);
    last_line = node.where.line;
    last_heading = row.heading;
    lists.back().has_leader = lists.back().has_leader || leads(node);
    lists.back().nodes.push_back(std::move(row.node));
  }
  // A list without a heading and without any manager may have lost the column that tells them.
  for (NodeList& list : lists)
    if (!list.inspected && !list.has_heading &&
        std::ranges::count(list.nodes, "worker", &Node::role) == std::ssize(list.nodes))
      for (Node& node : list.nodes) node.role = node.engine.empty() ? "" : node.role;
  return lists;
}

/// People blank out ids before they post a table. Rows with the same id are still different nodes.
void make_ids_differ(std::vector<Node>& list) {
  std::map<std::string, int> uses, seen;
  for (const Node& node : list) ++uses[node.id];
  for (Node& node : list)
    if (uses[node.id] > 1) node.id = fmt::format("{}-{}", name_of(node), ++seen[name_of(node)]);
}

bool has_own_id(const Node& node) {
  return is_inspected(node) || (node.id != node.hostname && node.id.find_first_of("-.") == std::string::npos);
}

/// Describes the state of the node: "down and unreachable".
std::string state_words(const Node& node) {
  std::vector<std::string> words{node.state, node.availability};
  words.push_back(leads(node) ? "the leader" : !node.manager ? "a worker" : node.manager->reachability);
  std::erase(words, "");
  return words.empty() ? "a manager" : text::enumerate(words);
}

bool differ_in_state(const Node& a, const Node& b) {
  const auto differ = [](const std::string& x, const std::string& y) { return !x.empty() && !y.empty() && x != y; };
  const auto vote = [](const Node& node) { return leads(node) ? "leader" : node.manager->reachability; };
  if (differ(a.state, b.state) || differ(a.availability, b.availability)) return true;
  if (a.manager && b.manager) return differ(vote(a), vote(b));
  return a.manager.has_value() != b.manager.has_value() && !a.role.empty() && !b.role.empty();
}

bool differ_in_labels(const Node& a, const Node& b) {
  const auto labels = [](const Node& node) {
    std::map<std::string_view, std::string_view> all;
    for (const Label& label : node.labels) all[label.key] = label.value;
    return all;
  };
  return is_inspected(a) && is_inspected(b) && labels(a) != labels(b);
}

/// Takes the state from the newer description, and everything else from the more complete one.
Node combined(const Node& newer, const Node& older) {
  Node node = is_inspected(older) && !is_inspected(newer) ? older : newer;
  const Node& voter = newer.role.empty() ? older : newer;
  if (voter.manager || node.manager || node.role.empty()) node.role = voter.role;
  node.manager = voter.manager;
  if (node.manager && older.manager && node.manager->endpoint.empty()) node.manager->endpoint = older.manager->endpoint;
  node.state = newer.state.empty() ? older.state : newer.state;
  node.availability = newer.availability.empty() ? older.availability : newer.availability;
  node.engine = newer.engine.empty() ? older.engine : newer.engine;
  if (!is_inspected(node) && has_own_id(older) && (!has_own_id(node) || older.id.starts_with(node.id)))
    node.id = older.id;
  node.where = newer.where;
  return node;
}

class NodeMerger {
 public:
  NodeMerger(std::vector<NodeList>& lists, Swarm& dump) : lists_(lists), dump_(dump) {}

  std::optional<text::Finding> merge() {
    for (std::size_t list = 0; list < lists_.size() && !conflict_; ++list) add_list(list);
    if (conflict_) return conflict_;
    for (Known& known : known_) {
      if (leads(known.node)) earlier_leaders_.erase(name_of(known.node));
      if (!known.removed) dump_.nodes.push_back(std::move(known.node));
    }
    dump_.earlier_leaders.assign(earlier_leaders_.begin(), earlier_leaders_.end());
    if (!changed_.empty())
      dump_.remarks.push_back(fmt::format("The input describes {} at several moments, and the newest counts: {}.",
                                          text::enumerate({changed_.begin(), changed_.end()}), at(newest_line_)));
    if (!removed_.empty())
      dump_.remarks.push_back(fmt::format("A newer list of all nodes lacks {}, so that counts as removed.",
                                          text::enumerate({removed_.begin(), removed_.end()})));
    if (!only_older_.empty())
      dump_.remarks.push_back(
          fmt::format("Only one of the snapshots has {}; if that was removed, name the newest snapshot alone.",
                      text::enumerate({only_older_.begin(), only_older_.end()})));
    return std::nullopt;
  }

 private:
  struct Known {
    Node node;
    /// `last` is the last list that has the node, and `last_full` the last such list that is not filtered.
    std::size_t last = 0, last_full = 0;
    bool removed = false;
  };

  std::string at(int line) const { return line_words(dump_.files, line); }
  bool in_one_file(int a, int b) const { return file_at(dump_.files, a) == file_at(dump_.files, b); }
  std::int64_t moment_at(int line) const { return dump_.files[file_at(dump_.files, line)].moment; }
  /// Returns a positive number if line `a` was printed later than `b`, a negative one if earlier, and 0 if unknown.
  std::int64_t order_of(int a, int b) const {
    if (in_one_file(a, b)) return a >= b ? 1 : -1;
    return moment_at(a) > 0 && moment_at(b) > 0 ? moment_at(a) - moment_at(b) : 0;
  }
  std::optional<std::size_t> find(const Node& node, std::size_t list) const;
  std::int64_t update(Node& known, const Node& seen);
  void add_list(std::size_t number);
  void compare_members(const NodeList& list, const NodeList& other, std::int64_t order);
  void refuse(text::SourceRange where, std::string message, std::string help) {
    if (!conflict_)
      conflict_ = {.rule = "several-swarms", .message = std::move(message), .where = where, .help = std::move(help)};
  }

  std::vector<NodeList>& lists_;
  Swarm& dump_;
  std::vector<Known> known_;
  std::map<std::string, std::size_t> by_id_, by_name_;
  std::set<std::string> earlier_leaders_, changed_, removed_, only_older_;
  int newest_line_ = 0;
  std::optional<text::Finding> conflict_;
};

/// An id in a table may be shortened, blanked out or missing. Then the name must be the same.
std::optional<std::size_t> NodeMerger::find(const Node& node, std::size_t list) const {
  std::vector<std::size_t> near;
  const auto next = by_id_.lower_bound(node.id);
  if (next != by_id_.end()) near.push_back(next->second);
  if (next != by_id_.begin()) near.push_back(std::prev(next)->second);
  if (const auto named = by_name_.find(node.hostname); named != by_name_.end()) near.push_back(named->second);
  for (const std::size_t index : near) {
    const Node& known = known_[index].node;
    if (node.id.empty() || known.id.empty()) continue;
    if (known.id == node.id && (tables::is_docker_id(node.id) || (is_inspected(node) && is_inspected(known))))
      return index;
    if (known_[index].last == list || known.hostname != node.hostname) continue;
    if (!has_own_id(node) || !has_own_id(known) || known.id == node.id) return index;
    if (!(is_inspected(node) && is_inspected(known)) &&
        (known.id.starts_with(node.id) || node.id.starts_with(known.id)))
      return index;
  }
  return std::nullopt;
}

/// Returns by how much the version of `seen` is newer.
std::int64_t NodeMerger::update(Node& known, const Node& seen) {
  const bool differ = differ_in_state(known, seen) || differ_in_labels(known, seen);
  const std::int64_t by_version = newer_by(seen, known);
  const std::int64_t order = by_version != 0 ? by_version : order_of(seen.where.line, known.where.line);
  if (order == 0 && differ)
    refuse(seen.where,
           fmt::format("{} {} in {}, and nothing tells which of the two files is newer", name_of(seen),
                       differ_in_state(known, seen)
                           ? fmt::format("is {} here, but {}", state_words(seen), state_words(known))
                           : "has other labels here than",
                       at(known.where.line)),
           "name only the newer file, or join the two with the older one first: cat OLDER NEWER >FILE");
  if (leads(known) && !leads(seen) && !is_inspected(seen) && !seen.role.empty())
    earlier_leaders_.insert(name_of(known));
  known = order < 0 ? combined(known, seen) : combined(seen, known);
  if (differ) changed_.insert(name_of(known));
  if (differ) newest_line_ = known.where.line;
  return by_version;
}

void NodeMerger::add_list(std::size_t number) {
  NodeList& list = lists_[number];
  if (!list.inspected) make_ids_differ(list.nodes);
  std::set<std::size_t> others;  // These earlier lists describe the same Swarm.
  std::int64_t by_version = 0;
  for (Node& node : std::exchange(list.nodes, {})) {
    const std::size_t index = find(node, number).value_or(known_.size());
    by_id_[node.id] = by_name_[node.hostname] = index;
    if (index == known_.size()) {
      known_.push_back({std::move(node), number, number});
    } else {
      others.insert({known_[index].last, known_[index].last_full});
      if (const std::int64_t order = update(known_[index].node, node); order != 0) by_version = order;
    }
    known_[index].last = number;
    if (std::exchange(known_[index].removed, false)) removed_.erase(name_of(known_[index].node));
    if (list.may_be_whole()) known_[index].last_full = number;
    list.members.insert(index);
  }
  others.erase(number);
  for (const std::size_t other : others) {
    const std::int64_t order = by_version != 0 ? by_version : order_of(list.line, lists_[other].line);
    if (list.has_leader && order >= 0) compare_members(list, lists_[other], order);
    if (lists_[other].has_leader && order <= 0) compare_members(lists_[other], list, -order);
  }
}

/// Decides whether the nodes that `other` has and `list` lacks were removed. `list` has a leader and is not older.
void NodeMerger::compare_members(const NodeList& list, const NodeList& other, std::int64_t order) {
  const bool follows = in_one_file(list.line, other.line) && other.line < list.line;
  const bool newer_dump = list.inspected && other.inspected && list.members.size() > 1;
  const bool is_snapshot = order > 0 && list.inspected && !follows && moment_at(list.line) > 0;
  for (const std::size_t index : other.members) {
    Known& known = known_[index];
    if (known.removed || list.members.contains(index)) continue;
    if (follows && leads(known.node)) {
      earlier_leaders_.insert(name_of(known.node));
      known.node.manager->leader = false;
    }
    if (is_snapshot || (follows && list.command.nodes == ListCoverage::whole)) {
      known.removed = true;
      removed_.insert(name_of(known.node));
    } else if (list.may_be_whole() || (newer_dump && known.node.manager)) {
      refuse(known.node.where,
             fmt::format("the list at {} lacks {}, and nothing tells whether that node was removed or only left out",
                         at(list.line), name_of(known.node)),
             "keep only the newest whole list of the nodes");
    } else if (newer_dump) {
      only_older_.insert(name_of(known.node));
    }
  }
}

/// A filter may have left out a manager that is down.
std::optional<text::Finding> check_filters(const std::vector<NodeList>& lists, Swarm& dump) {
  const NodeList *filtered = nullptr, *managers = nullptr;
  for (const NodeList& list : lists) {
    if (list.command.nodes == ListCoverage::managers)
      managers = &list;
    else if (list.command.nodes != ListCoverage::whole && list.command.nodes != ListCoverage::unknown)
      filtered = &list;
    else if (list.has_leader)
      return std::nullopt;
  }
  if (managers != nullptr)
    dump.remarks.push_back(fmt::format("The command in {} lists only the managers, so workers are missing.",
                                       line_words(dump.files, managers->command.line)));
  if (filtered == nullptr || managers != nullptr) return std::nullopt;
  return text::Finding{
      .rule = "unknown-file",
      .message = "this command filters the list of nodes, so managers may be missing and cannot be counted",
      .where = {.line = filtered->command.line},
      .help = "add the whole list: docker node ls"};
}

}  // namespace

std::optional<text::Finding> merge_node_lists(Pasted& pasted, Swarm& dump) {
  std::set<std::string_view> ids;
  if (pasted.nodes.empty() && pasted.described.empty() &&
      std::ranges::all_of(dump.nodes, [&](const Node& node) { return node.id.empty() || ids.insert(node.id).second; }))
    return std::nullopt;
  std::vector<ListedNode> rows = std::move(pasted.nodes);
  for (std::vector<Node>* inspected : {&dump.nodes, &pasted.described})
    for (Node& node : std::exchange(*inspected, {})) rows.push_back({std::move(node)});
  std::vector<NodeList> lists = split_lists(std::move(rows), pasted, dump);
  if (std::optional<text::Finding> refused = check_filters(lists, dump)) return refused;
  if (std::optional<text::Finding> conflict = NodeMerger(lists, dump).merge()) return conflict;
  bool assumed = false;
  for (Node& node : dump.nodes) {
    if (is_inspected(node)) continue;
    if (node.role.empty()) node.role = "worker";
    assumed = assumed || node.availability.empty();
    if (node.availability.empty()) node.availability = "active";
  }
  if (assumed) dump.not_shown.emplace_back("The table has no column AVAILABILITY, so its nodes count as active.");
  return std::nullopt;
}

}  // namespace planner::live
