// A running Swarm whose authority no longer vouches for its nodes.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/input/live/moment.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::authority_expires {
namespace {

constexpr std::int64_t kDay = 86400;
constexpr std::int64_t kNear = 180 * kDay;  // nodes renew their own certificates every three months

std::vector<text::Finding> check(const live::Swarm& dump) {
  const std::int64_t left = dump.authority_until - dump.latest;
  if (dump.authority_until == 0 || dump.latest == 0 || left >= kNear) return {};
  const std::string date = live::date_of(dump.authority_until);
  return {{.severity = left < dump.certificates || left <= 0 ? text::Severity::error : text::Severity::warning,
           .message = left <= 0
                          ? fmt::format("the certificate of this Swarm's authority expired on {}: nodes no longer "
                                        "trust each other, and none can join",
                                        date)
                          : fmt::format("the certificate of this Swarm's authority expires on {}, in {}: then nodes "
                                        "no longer trust each other, and none can join",
                                        date, text::counted(static_cast<int>(left / kDay), "day")),
           .help = "replace it while all nodes are up: docker swarm ca --rotate"}};
}

}  // namespace

extern const RulePage page;  // authority_expires.md

extern const Rule rule{
    .name = "authority-expires",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::authority_expires
