// The tasks in each zone, predicted and observed, for each drill.
#include <fmt/format.h>

#include "planner/commands/drills/drill_services.hpp"
#include "planner/commands/drills/rehearsal_report.hpp"

namespace planner::drills {
namespace {

struct Moment {
  const char* word;
  std::vector<TaskSpan> ServicePrediction::*predicted;
  std::vector<int> ServiceSeen::*seen;
};

constexpr Moment kMoments[] = {{"before", &ServicePrediction::before, &ServiceSeen::before},
                               {"after", &ServicePrediction::after, &ServiceSeen::after},
                               {"returned", &ServicePrediction::returned, &ServiceSeen::returned},
                               {"mended", &ServicePrediction::mended, &ServiceSeen::mended}};

}  // namespace

report::Section rehearsed_services_section(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  report::Table table{{"drill", "service", "when", "predicted", "seen"}, {}, {}};
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i)
    for (std::size_t service = 0; service < seen.drills[i].services.size(); ++service)
      for (const Moment& moment : kMoments) {
        if ((seen.drills[i].services[service].*moment.seen).empty()) continue;
        const bool first = service == 0 && moment.word == kMoments[0].word;
        const bool predicted =
            !plan.drills[i].services.empty() && !(plan.drills[i].services[service].*moment.predicted).empty();
        table.rows.push_back({first ? plan.drills[i].title : "", plan.services[service].name, moment.word,
                              predicted ? spans_text(plan.drills[i].services[service].*moment.predicted) : "-",
                              counts_text(seen.drills[i].services[service].*moment.seen)});
      }
  if (table.rows.empty()) return {};
  report::Section section{"Tasks in each zone", {}};
  section.blocks.emplace_back(std::move(table));
  section.blocks.emplace_back(report::Names{"zones", plan.zones, 0});
  return section;
}

}  // namespace planner::drills
