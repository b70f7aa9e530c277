// Reports declared failure domains whose names differ only in case.
#include <fmt/format.h>

#include <map>
#include <string>

#include "planner/base/text/ascii.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::domain_named_twice {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.dump) return findings;
  std::map<std::string, const model::FailureDomain*> known;
  for (const model::FailureDomain& domain : facts.cluster.topology.domains) {
    if (domain.place) continue;  // Places that differ only in case make the spec invalid.
    const auto [first, fresh] = known.emplace(text::lower_case(domain.id), &domain);
    if (fresh) continue;
    findings.push_back(
        {.severity = text::Severity::error,
         .message = {fmt::format("the domains {} and {} (line {}) differ only in case", domain.id, first->second->id,
                                 first->second->where.line),
                     "the report assumes that they fail together"},
         .where = domain.where,
         .place = domain.id,
         .help = "if they are one domain, list all of its members under one name. Otherwise, rename one"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // domain_named_twice.md

extern const Rule rule{
    .name = "domain-named-twice",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::domain_named_twice
