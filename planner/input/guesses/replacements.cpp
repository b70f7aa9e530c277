#include "planner/input/guesses/replacements.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_forms.hpp"

namespace planner::guesses {
namespace {

/// The pool has a name, so that its machines keep their host names when the other pool grows.
std::string pool_with_gpus(const toml::table& zone, std::string_view key, int count) {
  const toml::node* workers = zone.get("workers");
  if (workers != nullptr && !workers->is_integer()) return "";
  const std::string pool =
      fmt::format(R"({{ count = {}, name = "gpu", generic = {{ gpu = 1 }}, labels = {{ gpu = "true" }} }})", count);
  if (workers == nullptr)
    return fmt::format("for {} with a GPU, replace `{}` with:\nworkers = {}", text::counted(count, "worker"), key,
                       pool);
  return fmt::format("to add {} with a GPU, replace `workers` and `{}` with:\nworkers = [{}, {}]",
                     text::counted(count, "worker"), key, workers->value_or(std::int64_t{0}), pool);
}

std::string for_service(const toml::table& service, const layout::Item& unknown, int number) {
  if (unknown.key == "port" && number > 0 && !service.contains("ports"))
    return fmt::format(
        "other services reach the port without this key. To publish the port, replace it with:\nports = [\"{0}:{0}\"]",
        number);
  const auto has = [&](std::string_view keys) {
    return std::ranges::any_of(layout::items_of(service),
                               [&](const layout::Item& each) { return text::is_listed(each.key, keys); });
  };
  if (unknown.key == "gpu" && unknown.value->value_or(false) && !has(" reserve reservations resources deploy "))
    return fmt::format("to reserve {} for each task, replace it with:\nreserve = {{ generic = {{ gpu = {} }} }}",
                       text::counted(std::max(number, 1), "GPU"), std::max(number, 1));
  const std::string host = unknown.value->value_or(std::string());
  if (text::is_listed(unknown.key, " node host ") && layout::is_host_name(host) &&
      !has(" where constraints placement deploy "))
    return fmt::format("to run it only on the node {0}, replace it with:\nwhere = \"node.hostname == {0}\"", host);
  return "";
}

}  // namespace

std::string replacement_for(const layout::Record& record, const toml::table& table, const layout::Item& unknown) {
  const int number = unknown.value->is_integer() ? unknown.value->value_or(std::uint16_t{0}) : 0;
  if (&record == &layout::kServiceRecord) return for_service(table, unknown, number);
  const bool is_zone = &record == &layout::kPlaceRecord && (table.contains("workers") || table.contains("managers"));
  if (is_zone && number > 0 && text::is_listed(unknown.key, " gpu gpus gpu_workers gpu_nodes "))
    return pool_with_gpus(table, unknown.key, number);
  return "";
}

std::string list_of_nodes(std::string_view path, const toml::table& nodes) {
  if (path == fmt::format("{}.a.nodes", layout::kMainRegion)) path = "nodes";
  const layout::Item first = layout::items_of(nodes).front();
  const bool has_name = first.value->as_table()->contains("hostname") || first.value->as_table()->contains("name");
  return fmt::format("replace the header of {} with the following, and do the same for each other node:\n[[{}]]{}",
                     first.key, path, has_name ? "" : fmt::format("\nhostname = \"{}\"", first.key));
}

}  // namespace planner::guesses
