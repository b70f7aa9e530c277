#include "planner/rules/wording/keep_in_place.hpp"

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/rules/wording/start_fix.hpp"

namespace planner::rules {
namespace {

bool may_advise_move(const Rule& rule) { return rule.advises_move || group_of(rule).name == "placement"; }

const outage::ServiceNow* stranded_in_edit(const Facts& facts, const advice::Edit& edit) {
  for (const auto& [index, change] : edit.services)
    if (const outage::ServiceNow* service = facts.swarm_now.stranded(facts.cluster.services[index].name))
      return service;
  return nullptr;
}

}  // namespace

const outage::ServiceNow* stranded_in(const Facts& facts, const application::Part& part) {
  if (part.kind == application::PartKind::service) return facts.swarm_now.stranded(part.id);
  if (part.kind != application::PartKind::quorum) return nullptr;
  for (const std::string& member : facts.cluster.quorums[*part.quorum].services)
    if (const outage::ServiceNow* service = facts.swarm_now.stranded(member)) return service;
  return nullptr;
}

void keep_in_place(const outage::SwarmNow& now, std::vector<text::Finding>& findings) {
  for (text::Finding& finding : findings) {
    const outage::ServiceNow* service = now.stranded(finding.place);
    const Rule* rule = service == nullptr ? nullptr : find_rule(finding.rule);
    if (rule != nullptr && may_advise_move(*rule)) finding.help = wait_words(*service);
  }
}

void keep_in_place(const outage::SwarmNow& now, std::vector<failure::ForceUpdate>& updates) {
  std::erase_if(updates, [&](const failure::ForceUpdate& update) { return now.stranded(update.service) != nullptr; });
}

void keep_fixes_in_place(Facts& facts) {
  for (const application::Part& part : facts.application.parts) {
    const auto fix = facts.fixes.find(advice::id_of(part));
    if (fix == facts.fixes.end()) continue;
    const outage::ServiceNow* service = stranded_in(facts, part);
    if (service == nullptr) service = stranded_in_edit(facts, fix->second.tested.edit);
    if (service != nullptr) fix->second = {.rest = {wait_words(*service)}};
  }
}

}  // namespace planner::rules
