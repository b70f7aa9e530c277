#include "planner/commands/lint/found_neighbours.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "planner/base/docker/image_name.hpp"
#include "planner/rules/allow.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/ports_taken.hpp"
#include "planner/rules/services/traefik_services.hpp"

namespace planner::lint {
namespace {

/// Files with examples repeat their services, and one is deployed instead of the other.
bool may_be_same(const model::Service& a, const model::Service& b) {
  if (!a.image || !b.image) return a.name == b.name;
  const auto one = docker::parse_image_name(*a.image), other = docker::parse_image_name(*b.image);
  return one && other ? one->path == other->path : a.name == b.name;
}

/// For each published port the files that have it, one of each image: a folder may repeat a service a thousand times.
class Publishers {
 public:
  /// Returns the earlier files whose ports may clash with those of this one.
  std::set<std::size_t> add(std::size_t file, const stackfile::StackFile& stack) {
    std::set<std::size_t> earlier;
    for (const model::Service& service : stack.services)
      for (const model::PortMapping& port : service.ports) {
        if (!port.published) continue;
        const std::string& image = service.image.is_given() ? *service.image : service.name;
        for (auto other = known_.lower_bound({*port.published - widest_, 0, false, "", ""});
             other != known_.end() && other->first.first <= port.last_published(); ++other)
          if (other->second != file && other->first.last >= *port.published && !(other->first.host && port.is_host()))
            earlier.insert(other->second);
        known_.try_emplace({*port.published, port.last_published(), port.is_host(), *port.protocol, image}, file);
        widest_ = std::max(widest_, port.last_published() - *port.published);
      }
    return earlier;
  }

 private:
  struct Ports {
    int first, last;
    bool host;
    std::string protocol, image;
    auto operator<=>(const Ports&) const = default;
  };
  std::map<Ports, std::size_t> known_;
  int widest_ = 0;
};

}  // namespace

rules::Checked clashes(const std::vector<Found>& stacks, std::size_t named, const std::string& today) {
  rules::Checked checked;
  Publishers publishers;
  for (std::size_t i = 0; i < stacks.size(); ++i) {
    if (!stacks[i].is_deployed) continue;
    const std::set<std::size_t> earlier = publishers.add(i, stacks[i].stack);
    if (i < named) continue;
    std::vector<text::Finding> of_file;
    for (const std::size_t other : earlier)
      std::ranges::move(rules::ports_taken(stacks[i].stack, stacks[other].stack, may_be_same),
                        std::back_inserter(of_file));
    std::vector<text::SourceRange> reported;  // a port may be taken many times: one finding is enough
    std::erase_if(of_file, [&](const text::Finding& finding) {
      const bool again = std::ranges::find(reported, finding.where) != reported.end();
      reported.push_back(finding.where);
      return again;
    });
    for (text::Finding& finding : of_file) {
      finding.rule = rules::rule_name(rules::RuleId::port_clash);
      finding.file = stacks[i].stack.file;
    }
    std::ranges::move(rules::silence(of_file, stacks[i].stack.file, stacks[i].stack.allowances, today),
                      std::back_inserter(checked.allowed));
    for (text::Finding& finding : of_file)
      finding.file = stacks[i].names[static_cast<std::size_t>(std::max(finding.where.file, 1) - 1)];
    std::ranges::move(of_file, std::back_inserter(checked.findings));
  }
  return checked;
}

bool share_a_port(const std::vector<Found>& stacks) {
  std::map<int, const Found*> publishers;
  for (const Found& one : stacks)
    for (const model::Service& service : one.stack.services)
      for (const model::PortMapping& port : service.ports) {
        const bool cannot_move = port.published && (!port.is_host() || service.is_global());
        if (cannot_move && publishers.emplace(*port.published, &one).first->second != &one) return true;
      }
  return false;
}

bool may_depend_on_others(const Found& one) {
  const auto is_shared = [](const stackfile::StackObject& network) {
    return network.external || network.name.is_given();
  };
  const auto lacks_image = [](const model::Service& service) { return !service.image.is_given(); };
  return std::ranges::any_of(one.stack.networks, is_shared) || std::ranges::any_of(one.stack.services, lacks_image) ||
         !rules::traefiks_in({&one.stack, 1}).empty();
}

}  // namespace planner::lint
