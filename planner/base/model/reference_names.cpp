#include "planner/base/model/reference_names.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/base/model/topology.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::model {
namespace {

constexpr std::size_t kMostCompared = 20'000;  // a hint is not worth more
constexpr std::size_t kMostNamed = 3;

using Names = std::vector<std::string_view>;

std::string did_you_mean(const Names& names) {
  return "; did you mean " + text::join({names.begin(), names.end()}, " or ") + "?";
}

/// Names that end in `written`, after a dot or a hyphen.
Names ending_in(const Names& names, std::string_view written) {
  Names result;
  for (const std::string_view name : names)
    if (name.size() > written.size() && name.ends_with(written) &&
        std::string_view(".-").find(name[name.size() - written.size() - 1]) != std::string_view::npos)
      result.push_back(name);
  return result;
}

/// The id of which an end after a dot is nearest: eu.fsn1 for "fsn2".
std::string_view nearest_end(const Names& ids, std::string_view written) {
  Names ends;
  for (const std::string_view id : ids)
    if (const std::size_t dot = id.rfind('.'); dot != std::string_view::npos) ends.push_back(id.substr(dot + 1));
  const std::string_view near = text::nearest(written, ends);
  for (const std::string_view id : ids)
    if (!near.empty() && id.data() + id.size() == near.data() + near.size()) return id;
  return "";
}

std::string_view nearest_role(std::string_view written) {
  const Names roles{name_of(Role::manager), name_of(Role::loadbalancer), name_of(Role::worker), name_of(Role::service)};
  return text::nearest(written, roles);
}

}  // namespace

ReferenceNames::ReferenceNames(Names places_and_domains, Names hosts) : ids_(std::move(places_and_domains)) {
  std::ranges::sort(ids_);
  std::ranges::sort(hosts);
  std::ranges::merge(ids_, hosts, std::back_inserter(names_));
  for (const std::string_view id : ids_)
    for (std::string_view end = id;; end.remove_prefix(end.find('.') + 1)) {
      Match& match = by_end_[end];
      match.name = id;
      ++match.count;
      if (end.find('.') == std::string_view::npos) break;
    }
}

std::string ReferenceNames::full_name(std::string_view written) const {
  if (const auto found = by_end_.find(written); found != by_end_.end())
    return found->second.count == 1 ? std::string(found->second.name) : "";
  const std::size_t colon = written.rfind(':');
  if (colon == std::string_view::npos) return "";
  const std::string place = full_name(written.substr(0, colon));
  return place.empty() ? "" : place + std::string(written.substr(colon));
}

std::string ReferenceNames::hint(std::string_view written) const {
  if (names_.size() > kMostCompared || written.empty()) return "";
  const Names longer = ending_in(names_, written);
  if (!longer.empty() && longer.size() <= kMostNamed) return did_you_mean(longer);
  if (longer.size() > kMostNamed)
    return "; " + std::to_string(longer.size()) + " names end in it: write one of them whole";
  if (const std::string_view near = text::nearest(written, names_); !near.empty()) return did_you_mean({near});
  if (const std::size_t colon = written.rfind(':'); colon != std::string_view::npos) {
    const std::string place = full_name(written.substr(0, colon));
    const std::string_view role = nearest_role(written.substr(colon + 1));
    return place.empty() || role.empty() ? "" : "; did you mean " + place + ":" + std::string(role) + "?";
  }
  const std::string_view near = nearest_end(ids_, written);
  return near.empty() ? "" : did_you_mean({near});
}

}  // namespace planner::model
