#include "planner/base/docker/engine_facts.hpp"

#include <algorithm>
#include <cassert>

namespace planner::docker {
namespace {

Releases stated(std::string_view version) { return parse_releases(version).value_or(kUnstated); }

const model::EngineGroup* find_worst(const EngineFact& fact, std::span<const model::EngineGroup> engines,
                                     bool managers_only) {
  const model::EngineGroup* result = nullptr;
  for (const model::EngineGroup& group : engines) {
    if (managers_only && group.managers == 0) continue;
    if (result == nullptr || holds(fact, result->version) < holds(fact, group.version)) result = &group;
  }
  return result;
}

Holds holds_there(const EngineFact& fact, const model::EngineGroup* group) {
  return holds(fact, group == nullptr ? "" : group->version);
}

}  // namespace

Holds holds(const EngineFact& fact, std::string_view version) {
  const Releases meant = stated(version);
  Holds result = Holds::no;
  for (const Releases& range : fact.in) {
    if (is_empty(range) || meant.until <= range.from || range.until <= meant.from) continue;
    const bool all = range.from <= meant.from && meant.until <= range.until;
    result = std::max(result, all ? Holds::yes : Holds::perhaps);
  }
  return result;
}

const model::EngineGroup* worst(const EngineFact& fact, std::span<const model::EngineGroup> engines) {
  return find_worst(fact, engines, false);
}

const model::EngineGroup* worst_manager(const EngineFact& fact, std::span<const model::EngineGroup> engines) {
  return find_worst(fact, engines, true);
}

Holds holds_on_any(const EngineFact& fact, std::span<const model::EngineGroup> engines) {
  return holds_there(fact, worst(fact, engines));
}

Holds holds_on_manager(const EngineFact& fact, std::span<const model::EngineGroup> engines) {
  return holds_there(fact, worst_manager(fact, engines));
}

std::string over_since(const EngineFact& fact) {
  assert(is_over(fact));
  return write_release(std::ranges::max(fact.in, {}, &Releases::until).until);
}

bool is_over(const EngineFact& fact) {
  return std::ranges::all_of(fact.in, [](const Releases& range) { return range.until <= kNewestRead; });
}

std::optional<Release> mended_in(const EngineFact& fact, std::string_view version) {
  const Releases meant = stated(version);
  for (const Releases& range : fact.in)
    if (!is_empty(range) && range.from <= meant.from && meant.from < range.until && range.until <= kNewestRead)
      return range.until;
  return std::nullopt;
}

}  // namespace planner::docker
