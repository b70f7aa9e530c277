#include "planner/analysis/stops/stop_harms.hpp"

#include <algorithm>
#include <utility>

namespace planner::stops {

using application::PartKind;
using application::State;

void Outlook::add(Harm harm) {
  // A data quorum may have the name of its service.
  const auto same = std::ranges::find_if(harms, [&](const Harm& other) {
    return other.kind == harm.kind && other.name == harm.name &&
           (harm.kind != HarmKind::outage || other.part->kind == harm.part->kind);
  });
  if (same == harms.end())
    harms.push_back(std::move(harm));
  else if (harm.weight > same->weight)
    *same = std::move(harm);
}

const Harm* Outlook::find(HarmKind kind, const std::string& name) const {
  const auto found =
      std::ranges::find_if(harms, [&](const Harm& harm) { return harm.kind == kind && harm.name == name; });
  return found == harms.end() ? nullptr : &*found;
}

bool Outlook::has(HarmKind kind) const { return std::ranges::count(harms, kind, &Harm::kind) > 0; }

bool Outlook::is_refused() const { return std::ranges::count(harms, Weight::refusal, &Harm::weight) > 0; }

std::vector<std::string> Outlook::names_of(HarmKind kind) const {
  std::vector<std::string> names;
  for (const Harm& harm : harms)
    if (harm.kind == kind) names.push_back(harm.name);
  return names;
}

std::vector<application::PartOutcome> Outlook::outages() const {
  std::vector<application::PartOutcome> hits;
  for (const Harm& harm : harms)
    if (harm.kind == HarmKind::outage && harm.part->kind != PartKind::swarm) hits.push_back(harm.hit());
  return hits;
}

std::vector<std::string> Outlook::lost_quorums() const {
  std::vector<std::string> ids;
  for (const auto& [part, outcome] : outages())
    if (part->kind == PartKind::quorum && outcome.state != State::unknown) ids.push_back(part->id);
  return ids;
}

std::vector<std::string> Outlook::interrupted() const {
  std::vector<std::string> ids;
  for (const auto& [part, outcome] : outages())
    if (part->kind == PartKind::service && part->members.total > 1 && outcome.state != State::unknown)
      ids.push_back(part->id);
  return ids;
}

const Harm* Outlook::ingress() const {
  const auto found = std::ranges::find_if(harms, [](const Harm& harm) {
    return harm.is_outage_of(PartKind::entry) && harm.outcome.state != State::unknown;
  });
  return found == harms.end() ? nullptr : &*found;
}

}  // namespace planner::stops
