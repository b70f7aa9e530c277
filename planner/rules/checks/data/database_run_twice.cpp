// Two writers on the files of a product that allows only one, and several copies of a database behind one name.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/text/path.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/only_copies.hpp"
#include "planner/rules/services/sole_writer.hpp"

namespace planner::rules::database_run_twice {
namespace {

using When = text::HarmfulSetting::When;

/// One service of the file, with the files that only one task may write to.
struct Writer {
  const FileAndLayout& in;
  const model::Service& service;
  const capacity::StackRoom* room;
  std::vector<SoleFiles> files;

  std::string_view product() const { return catalogue::product_served(service)->name; }
  bool is_disposable() const { return stackfile::stated_reach(service) == stackfile::DataReach::none; }
  bool spreads() const { return is_seen_to_spread(service, room, in.layout); }
};

text::Finding stop_if(bool is_certain, text::HarmfulSetting setting, text::Finding finding) {
  finding.severity = is_certain ? text::Severity::error : text::Severity::warning;
  finding.has_lines = finding.help.find('\n') != std::string::npos;
  if (is_certain) finding.settings = {std::move(setting)};
  return finding;
}

std::string_view what_several_do(const Writer& writer) {
  if (!systems::is_database_without_replication(writer.service))
    return "tasks with one volume damage each other's files";
  return writer.service.count() > 1 ? "tasks with one volume damage each other's files, and those with their own are "
                                      "different databases behind one name"
                                    : "each task is a separate database, and clients reach any of them";
}

text::Finding on_each_node(const Writer& writer) {
  const model::Service& service = writer.service;
  return stop_if(
      !writer.is_disposable() && writer.spreads(), {"", service.name, "", When::split},
      {.message = {fmt::format("services.{} runs {} on each node that it may use", service.name, writer.product()),
                   what_several_do(writer)},
       .where = service.mode.where,
       .help = "remove its global mode, so that it has one replica, and pin it to the node that has the data"});
}

text::Finding in_each_zone(const Writer& writer, const std::string& whole) {
  return stop_if(
      !writer.is_disposable(), {"", writer.service.name, "volumes"},
      {.message = {fmt::format("services.{} runs {} in each zone", whole, writer.product()), what_several_do(writer)},
       .where = writer.service.where,
       .help = "replace per_zone with replicas = 1, and pin it to the node that has the data"});
}

/// `may_meet` says that two of its tasks may write to the same files.
text::Finding with_replicas(const Writer& writer, bool may_meet) {
  const model::Service& service = writer.service;
  const std::string several =
      may_be_member(service, writer.in.layout)
          ? "for a cluster, give each task a node of its own with max_replicas_per_node: 1, and "
            "a volume that is not shared"
          : "for several servers, write one service for each and set up their own replication";
  return stop_if(
      !writer.is_disposable() && (may_meet || writer.spreads()) && !service.replicas.is_assumed(),
      {"", service.name, "deploy.replicas", may_meet ? When::changed : When::split},
      {.message = {fmt::format("services.{} runs {} {} times", service.name, writer.product(), service.count()),
                   what_several_do(writer)},
       .where = service.replicas.where,
       .help = several + ". Otherwise " +
               line_to_write(writer.in.stack, service, {"deploy", "replicas: 1", "replicas = 1"})});
}

std::optional<text::Finding> with_several_tasks(const Writer& writer) {
  const model::Service& service = writer.service;
  const bool are_separate = systems::is_database_without_replication(service);
  const auto is_of_all_nodes = [](const SoleFiles& each) { return !each.has_template && each.is_shared; };
  const bool has_shared = !writer.is_disposable() && std::ranges::any_of(writer.files, is_of_all_nodes);
  if (const std::string whole = are_separate || has_shared ? split_service_of(writer.in.stack, service) : "";
      !whole.empty())
    return in_each_zone(writer, whole);
  if (service.mode == "global" && (are_separate || has_shared) &&
      (writer.room == nullptr ? service.constraints.empty() : writer.spreads()))
    return on_each_node(writer);
  if (service.mode != "replicated" || service.count() < 2) return std::nullopt;
  const bool is_one_on_each = service.max_per_node == 1 || std::ranges::any_of(service.ports, [](const auto& port) {
                                return port.is_host() && port.published;
                              });
  const bool may_meet = has_shared || (!is_one_on_each && !writer.is_disposable() &&
                                       !std::ranges::all_of(writer.files, &SoleFiles::has_template));
  return may_meet || are_separate ? std::optional(with_replicas(writer, may_meet)) : std::nullopt;
}

/// `key` is update_config or rollback_config. The line belongs in the file that sets the order now.
text::Finding started_first(const Writer& writer, const model::Text& order, std::string_view key) {
  const model::Service& service = writer.service;
  const bool is_in_spec = writer.in.stack.planned && order.where.file <= 0;
  return stop_if(!writer.is_disposable() && !order.is_assumed(), {"", service.name, "", When::restarted},
                 {.message = {fmt::format("services.{} starts {} anew before the old task has ended", service.name,
                                          writer.product()),
                              "for a while both write to the same files"},
                  .where = order.where,
                  .help = fmt::format("set {}.order to stop-first, which is the default:\n{}", key,
                                      is_in_spec ? "order = \"stop-first\"" : "order: stop-first")});
}

std::optional<text::Finding> with_overlapping_update(const Writer& writer) {
  const model::Service& service = writer.service;
  if (writer.files.empty()) return std::nullopt;
  if (service.update_order() == "start-first")  // A plan gives the rollback the same order.
    return started_first(writer, service.update_order(), "update_config");
  if (service.rollback && service.rollback->order == "start-first")
    return started_first(writer, service.rollback->order, "rollback_config");
  return std::nullopt;
}

/// Remembers the services that come earlier, in this stack or in another one, by the files that they write to.
class EarlierWriters {
 public:
  explicit EarlierWriters(const FileAndLayout& in) : in_(in) {}

  /// Returns the finding if an earlier service writes to the same files, and adds the service.
  std::optional<text::Finding> add(const Writer& writer) {
    std::optional<text::Finding> finding;
    for (const SoleFiles& files : writer.files) {
      if (files.has_template || writer.is_disposable()) continue;
      if (!std::exchange(has_other_stacks_, true)) add_other_stacks();
      std::vector<const model::Service*>& others = by_files_[files.key];
      for (const model::Service* other : others)
        if (!finding && may_meet(writer.service, *other, files)) finding = finding_of(writer, *other, files);
      others.push_back(&writer.service);
    }
    return finding;
  }

 private:
  /// A variable without a value may get another one in each stack.
  void add_other_stacks() {
    if (!in_.one_swarm) return;
    for (const stackfile::StackFile& file : in_.files) {
      if (&file == &in_.stack) break;
      const stackfile::DataPlaces places = data_places({file, nullptr, in_.layout, {}});
      for (const model::Service& service : file.services)
        for (const SoleFiles& files : sole_files_of(service, places, service.stack, file.folder_of_paths))
          if (!service.stack.empty() && files.key.find('$') == std::string::npos)
            by_files_[files.key].push_back(&service);
    }
  }

  /// Servers on different nodes may each have a volume of that name. Without a layout, other constraints suggest that.
  bool may_meet(const model::Service& one, const model::Service& other, const SoleFiles& files) {
    if (one.where == other.where && one.stack == other.stack) return false;  // They are the zones of one service.
    if (files.is_shared ||
        std::ranges::is_permutation(model::values_of(one.constraints), model::values_of(other.constraints)))
      return true;
    if (in_.judged == nullptr) return false;
    if (!nodes_) nodes_.emplace(in_.layout.topology);
    const stackfile::Eligible &own = nodes_->of(one), &theirs = nodes_->of(other);
    return own.undecided.empty() && theirs.undecided.empty() && capacity::common_nodes(own.runs, theirs.runs) > 0;
  }

  text::Finding finding_of(const Writer& writer, const model::Service& other, const SoleFiles& files) const {
    const std::string stack(other.stack.empty() ? "" : in_.stack_name);
    const std::string name = stackfile::deployed_name(stack, writer.service.name);
    return {
        .message = {fmt::format("{}{} and {} both run {} on {}", stack.empty() ? "services." : "", name, other.name,
                                writer.product(), files.name),
                    files.is_shared ? "they damage each other's files" : "on one node, they damage each other's files"},
        .where = files.mount->where,
        .help = "give each server a volume or folder of its own",
        .settings = {{stack, writer.service.name, "volumes"}, {other.stack, other.key(), "volumes"}}};
  }

  const FileAndLayout& in_;
  std::map<std::string, std::vector<const model::Service*>> by_files_;
  std::optional<stackfile::EligibleNodes> nodes_;
  bool has_other_stacks_ = false;
};

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const stackfile::DataPlaces places = data_places(in);
  const std::string stack(in.stack_name), folder = text::folder_of(in.stack.file);
  EarlierWriters earlier(in);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    if (catalogue::product_served(service) == nullptr || model::is_run_once(service) ||
        service.replicas.value_or(1) == 0)
      continue;
    const Writer writer{in, service, in.judged == nullptr ? nullptr : &in.judged->rooms[i],
                        sole_files_of(service, places, stack, folder)};
    std::optional<text::Finding> finding = earlier.add(writer);
    if (!finding) finding = with_several_tasks(writer);
    if (!finding || finding->severity != text::Severity::error)
      if (std::optional<text::Finding> on_update = with_overlapping_update(writer)) finding = std::move(on_update);
    if (!finding) continue;
    finding->place = service.name;
    findings.push_back(std::move(*finding));
  }
  return findings;
}

}  // namespace planner::rules::database_run_twice
