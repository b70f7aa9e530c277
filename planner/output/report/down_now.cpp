#include "planner/output/report/down_now.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "planner/base/text/wording.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kGivenUpTold = 3;  // further services get only their command

std::string given_up_lead(const rules::GivenUp& given_up) {
  const std::string& name = given_up.service->name;
  if (given_up.filled == 0) return name + " DOES NOT RUN:";
  return fmt::format("{} LACKS {} OF ITS {} REPLICAS:", name, given_up.empty, given_up.empty + given_up.filled);
}

}  // namespace

std::vector<Block> down_together_lines(const rules::DownTogether& down) {
  return {Paragraph{down.cause + ".", down.with_managers ? "ALL NODES ARE DOWN:" : "ALL WORKERS ARE DOWN:", "", 0},
          Paragraph{down.fix + ".", "Fix:", "", 0}};
}

std::vector<Block> given_up_lines(const rules::Facts& facts, std::vector<rules::GivenUp> services) {
  std::ranges::stable_sort(services, {}, [](const rules::GivenUp& each) { return each.filled > 0; });
  std::vector<Block> blocks;
  for (std::size_t i = 0; i < services.size(); ++i) {
    const rules::WayBack way = rules::way_back(facts, services[i]);
    if (i == kGivenUpTold)
      blocks.emplace_back(plain(
          fmt::format("Swarm has also given up on tasks of {}. Read what `swarmplan lint` says about {}, then run:",
                      text::counted(static_cast<int>(services.size() - i), "more service"),
                      services.size() - i == 1 ? "it" : "them")));
    if (i < kGivenUpTold)
      blocks.emplace_back(Paragraph{fmt::format("{}. Nothing is starting. To start it again, run on a manager:",
                                                rules::why_given_up(services[i])),
                                    given_up_lead(services[i]), "", 0});
    blocks.emplace_back(Command{way.command, 0});
    if (i < kGivenUpTold) blocks.emplace_back(plain(way.advice + "."));
  }
  return blocks;
}

}  // namespace planner::report
