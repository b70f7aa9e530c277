// Reports stores whose health check leaves too little time to recover from a crash.
#include <fmt/format.h>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/input/stackfile/recovery_time.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::health_check_kills_recovery {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  const std::optional<double> seconds = stackfile::short_time_to_recover(in.service);
  if (!seconds) return {};
  const yaml::YamlField* written = in.written.value.find("healthcheck");
  return {{.severity = text::Severity::info,
           .message = text::service_that(
               in.service.name, {fmt::format("has a health check that gives {} about {:g} seconds to start",
                                             catalogue::product_of(in.service)->name, *seconds),
                                 "if its recovery after a crash takes longer, Swarm kills it again and again"}),
           .where = written == nullptr ? in.service.where : written->where,
           .place = in.service.name,
           .help = fmt::format("set healthcheck.start_period to {}. The first check that passes ends that period",
                               stackfile::kStartPeriodOfStore)}};
}

}  // namespace

extern const RulePage page;  // health_check_kills_recovery.md

extern const Rule rule{
    .name = "health-check-kills-recovery",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::health_check_kills_recovery
