// This file lints several stacks that run in one Swarm. Rules see all other files of the same deployment. From another
// stack they see only the services, under their names in the Swarm, because one stack defines no image or object for
// another.
#include <set>
#include <tuple>
#include <utility>

#include "planner/commands/lint/lint_stacks.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/rules/traefik_providers.hpp"

namespace planner::lint {
namespace {

stackfile::StackFile seen_from_outside(const stackfile::StackFile& file, const std::string& stack,
                                       const std::string& name) {
  stackfile::StackFile seen{.file = name, .services = file.services, .root = file.root};
  if (stack.empty()) return seen;
  for (model::Service& service : seen.services) {
    service.name = stackfile::deployed_name(stack, service.name);
    service.labels.push_back({std::string(model::kStackLabel), stack});
  }
  return seen;
}

}  // namespace

std::vector<rules::Checked> check_side_by_side(const StackJudge& judge, std::vector<stackfile::StackFile>& unnamed,
                                               std::vector<SeparateStack>& stacks) {
  const std::size_t count = unnamed.size();
  std::vector<stackfile::StackFile> all = std::move(unnamed);
  for (const SeparateStack& stack : stacks)
    all.push_back(seen_from_outside(stack.merged, stack.given.stack, stack.given.files.front()));
  std::vector<rules::Checked> checked = judge.check(std::span(all).first(count), all);
  unnamed.clear();
  for (std::size_t i = 0; i < count; ++i) {
    unnamed.push_back(std::move(all[i]));
    if (!stacks.empty()) all[i] = seen_from_outside(unnamed.back(), "", unnamed.back().file);
  }
  std::set<std::tuple<std::string, int, int, std::string>> said;  // One file may be deployed as several stacks.
  const std::vector<const model::Service*> traefiks = rules::traefiks_in(all);
  for (std::size_t i = 0; i < stacks.size(); ++i) {
    std::vector<const model::Service*> seen = traefiks;
    for (const model::Service& own : all[count + i].services) std::erase(seen, &own);
    std::swap(all[count + i], stacks[i].merged);
    for (const model::Service* own : rules::traefiks_in({&all[count + i], 1})) seen.push_back(own);
    checked.push_back(judge.check(all[count + i], all, seen));
    std::swap(all[count + i], stacks[i].merged);
    pipeline::name_origins(checked.back().findings, stacks[i].given.files);
    std::erase_if(checked.back().findings, [&](const text::Finding& finding) {
      return !said.emplace(finding.file, finding.where.line, finding.where.column, finding.message).second;
    });
  }
  return checked;
}

}  // namespace planner::lint
