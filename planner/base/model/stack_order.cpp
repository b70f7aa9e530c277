#include "planner/base/model/stack_order.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

namespace planner::model {
namespace {

struct OrderSearch {
  std::map<std::string_view, const StackSource*> by_name;
  std::set<const StackSource*> seen;
  std::vector<std::string_view> waiting;
  DeployOrder order;

  void add(const StackSource& stack) {
    if (!seen.insert(&stack).second) return note_cycle(stack);
    waiting.emplace_back(stack.name);
    for (const std::string& name : stack.networks_from)
      if (std::set<std::string_view> asked; by_name.contains(name) && !follows_waiting(name, asked))
        add(*by_name.at(name));
    for (const std::string& name : stack.after)
      if (by_name.contains(name)) add(*by_name.at(name));
    waiting.pop_back();
    order.stacks.push_back(&stack);
  }

  /// Returns true if `after` puts this stack behind one that is waiting, directly or through other stacks.
  bool follows_waiting(std::string_view name, std::set<std::string_view>& asked) const {
    if (!by_name.contains(name) || !asked.insert(name).second) return false;
    return std::ranges::any_of(by_name.at(name)->after, [&](const std::string& earlier) {
      return std::ranges::count(waiting, earlier) > 0 || follows_waiting(earlier, asked);
    });
  }

  void note_cycle(const StackSource& stack) {
    const auto first = std::ranges::find(waiting, stack.name);
    if (first == waiting.end() || order.cycle) return;
    order.cycle = {.rule = "conflicting-keys",
                   .message = fmt::format("none of these stacks can be deployed first: {} comes after {}",
                                          fmt::join(first, waiting.end(), " comes after "), stack.name),
                   .where = stack.where,
                   .help = "remove one of the names from `after`"};
  }
};

}  // namespace

DeployOrder deploy_order(std::span<const StackSource> stacks) {
  OrderSearch search;
  for (const StackSource& stack : stacks) search.by_name.emplace(stack.name, &stack);
  for (const StackSource& stack : stacks) search.add(stack);
  return std::move(search.order);
}

}  // namespace planner::model
