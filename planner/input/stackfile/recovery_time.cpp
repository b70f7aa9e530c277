// Source: github.com/moby/moby daemon/health.go. tests/engines/operation/first_deploy.py shows the effect.
#include "planner/input/stackfile/recovery_time.hpp"

#include <algorithm>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/timing.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::stackfile {
namespace {

/// Docker takes zero for its default. Returns nullopt for a value that only the deploy knows.
std::optional<double> check_seconds(const model::Text& duration, double otherwise) {
  if (!duration.is_given()) return otherwise;
  const std::optional<double> seconds = docker::parse_docker_duration(*duration);
  return seconds == 0 ? otherwise : seconds;
}

}  // namespace

std::optional<double> short_time_to_recover(const model::Service& service) {
  constexpr double kEnoughSeconds = 60;
  constexpr int kDefaultRetries = 3;
  const auto may_hold_data = [](const model::Mount& mount) { return mount.type != "tmpfs" && !*mount.read_only; };
  if (!has_health_check(service) || model::is_run_once(service) || std::ranges::none_of(service.volumes, may_hold_data))
    return std::nullopt;
  const catalogue::Product* product = catalogue::product_of(service);
  const model::Healthcheck& check = *service.healthcheck;
  const std::optional<double> interval = check_seconds(check.interval, docker::kCheckInterval),
                              start_period = check_seconds(check.start_period, 0);
  if (product == nullptr || !product->is_store() || !interval || !start_period ||
      check.retries.how() == model::Given::at_deploy)
    return std::nullopt;
  const double seconds = *start_period + *interval * (check.retries.value_or(0) > 0 ? *check.retries : kDefaultRetries);
  return seconds < kEnoughSeconds ? std::optional(seconds) : std::nullopt;
}

}  // namespace planner::stackfile
