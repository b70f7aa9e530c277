// Predicts the services in a drill with the forecast of `simulate`.
#include <algorithm>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/base/text/index.hpp"
#include "planner/commands/drills/booted.hpp"
#include "planner/commands/drills/drills.hpp"

namespace planner::drills {
namespace {

/// Maps each zone of the engines to its zone in the forecast.
std::vector<std::size_t> columns_of(const model::Cluster& booted, const failure::Forecast& forecast) {
  std::vector<std::size_t> columns;
  for (const std::string& zone : zones_of(engines_of(booted))) {
    const auto column = std::ranges::find_if(
        forecast.zones, [&](model::PlaceIndex place) { return booted.topology.places[place].id == zone; });
    columns.push_back(at(column - forecast.zones.begin()));
  }
  return columns;
}

std::vector<TaskSpan> spans_of(const failure::Moment& moment, const std::vector<std::size_t>& columns) {
  std::vector<TaskSpan> spans;
  for (const std::size_t column : columns) spans.push_back({moment.zones[column].min, moment.zones[column].max});
  return spans;
}

void widen(std::vector<TaskSpan>& spans, const std::vector<TaskSpan>& other) {
  for (std::size_t i = 0; i < spans.size(); ++i)
    spans[i] = {std::min(spans[i].least, other[i].least), std::max(spans[i].most, other[i].most)};
}

/// The prediction covers a loss that Swarm notices at once, node by node, or in groups.
ServicePrediction prediction_of(const failure::ServiceForecast& service, const std::vector<std::size_t>& columns,
                                bool rescheduled, bool stays) {
  ServicePrediction predicted;
  predicted.before = spans_of(service.before, columns);
  const std::vector<TaskSpan> together = spans_of(service.after, columns);
  predicted.after = spans_of(service.after_staggered, columns);
  widen(predicted.after, together);
  if (!rescheduled) return predicted;  // the order in which engines return decides where the tasks run
  predicted.returned = spans_of(service.returned, columns);
  predicted.mended = spans_of(service.mended, columns);
  if (stays) widen(predicted.returned, together);
  return predicted;
}

/// True if all tasks run after the loss: then Swarm does not move them when the engines return.
bool stays_where_it_is(const model::Cluster& booted, const failure::ServiceForecast& service) {
  const auto declared = std::ranges::find(booted.services, service.name, &model::Service::declared_name);
  return service.pending == 0 && service.empty.max == 0 && !declared->is_global();
}

}  // namespace

void predict_services(const model::Cluster& booted, const stackfile::Stack& stack, const failure::Failure& failure,
                      const failure::Simulation& simulation, Drill& drill) {
  if (!std::ranges::all_of(drill.sides, &DrillSide::meshed)) return;
  const std::optional<failure::Forecast> forecast =
      failure::forecast_services(booted, stack, failure, simulation, std::nullopt);
  if (!forecast) return;
  const std::vector<std::size_t> columns = columns_of(booted, *forecast);
  for (const failure::ServiceForecast& service : forecast->services)
    drill.services.push_back(
        prediction_of(service, columns, forecast->rescheduled, stays_where_it_is(booted, service)));
  for (const failure::ForceUpdate& update : forecast->mend) drill.mend.push_back(failure::command_of(update));
}

}  // namespace planner::drills
