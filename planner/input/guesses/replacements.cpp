#include "planner/input/guesses/replacements.hpp"

#include <fmt/format.h>

#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/records.hpp"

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

}  // namespace

std::string replacement_for(const layout::Record& record, const toml::table& table, const layout::Item& unknown) {
  constexpr std::int64_t kLargestPort = 65535;
  const std::int64_t number = unknown.value->is_integer() ? unknown.value->as_integer()->get() : 0;
  if (number <= 0 || number > kLargestPort) return "";

  const bool is_zone = &record == &layout::kPlaceRecord && (table.contains("workers") || table.contains("managers"));
  if (is_zone && text::is_listed(unknown.key, " gpu gpus gpu_workers gpu_nodes "))
    return pool_with_gpus(table, unknown.key, static_cast<int>(number));
  if (&record == &layout::kServiceRecord && unknown.key == "port" && !table.contains("ports"))
    return fmt::format(
        "remove it if only other services use the port. To publish the port, replace it with:\nports = [\"{0}:{0}\"]",
        number);
  return "";
}

}  // namespace planner::guesses
