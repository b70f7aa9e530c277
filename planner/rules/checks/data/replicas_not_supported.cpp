// Reports several tasks of a program that works with one replica only, or that keeps its data in SQLite.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/only_copies.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::replicas_not_supported {
namespace {

bool has_one_node(const ServiceInFile& in) {
  if (in.room != nullptr && in.room->known) return in.room->nodes <= 1 && !in.room->may_grow;
  return std::ranges::any_of(in.service.constraints, names_one_node);
}

bool has_several_tasks(const ServiceInFile& in) {
  if (model::is_run_once(in.service)) return false;
  if (in.service.mode == "global") return !has_one_node(in) && (in.room != nullptr || !is_pinned(in.service));
  return in.service.mode == "replicated" && in.service.replicas.value_or(1) > 1;
}

text::Finding finding_on_program(const model::Service& service) {
  const std::string why = fmt::format(
      "{} works with one replica only, because a change reaches only the task that "
      "received it",
      catalogue::program_name(service));
  return {.severity = text::Severity::warning,
          .message = text::service_that(service.name, fmt::format("has several tasks, but {}", why)),
          .help = "run one replica of " + service.name,
          .bearing = {text::Bearing::Kind::doubt, why}};
}

std::optional<text::Finding> finding_on_sqlite(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const std::optional<stackfile::SqliteFile> file = stackfile::find_sqlite(service);
  // The locks of SQLite work between the processes of one node.
  if (!file || (file->mount != nullptr && has_one_node(in))) return std::nullopt;
  constexpr std::string_view kResult = "tasks on different nodes corrupt a shared file, or each has data of its own";
  const bool is_certain = file->certain && file->mount != nullptr && in.written.value.find("env_file") == nullptr &&
                          (in.room != nullptr || !is_pinned(service));
  text::Bearing bearing{text::Bearing::Kind::condition,
                        "no tasks on different nodes need the same SQLite database of {}"};
  if (is_certain)
    bearing = {text::Bearing::Kind::doubt, fmt::format("it keeps its data in SQLite, so its {}", kResult)};
  text::Finding finding{
      .severity = is_certain ? text::Severity::warning : text::Severity::info,
      .message = text::service_that(
          service.name,
          {fmt::format("has several tasks and {} its data in SQLite", is_certain ? "keeps" : "may keep"), kResult}),
      .help = "use a database server, or run one replica of " + service.name,
      .bearing = std::move(bearing)};
  if (is_certain && is_seen_to_spread(service, in.room, in.layout) &&
      stackfile::stated_reach(service) != stackfile::DataReach::none) {
    finding.severity = text::Severity::error;
    finding.settings = {{"", service.name, "", text::HarmfulSetting::When::split}};
  }
  return finding;
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  if (!has_several_tasks(in)) return {};
  const catalogue::Product* product = catalogue::product_of(service);
  std::optional<text::Finding> finding = product != nullptr && product->twice == catalogue::Twice::no
                                             ? finding_on_program(service)
                                             : finding_on_sqlite(in);
  if (!finding) return {};
  finding->where = service.is_global() ? service.mode.where : service.replicas.where;
  return {unless_set(service.replicas.is_assumed() && finding->severity != text::Severity::info, std::move(*finding))};
}

}  // namespace planner::rules::replicas_not_supported
