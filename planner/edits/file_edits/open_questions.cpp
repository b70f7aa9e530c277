#include "planner/edits/file_edits/open_questions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/mount_index.hpp"
#include "planner/input/stackfile/mere_pin.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::file_edits {
namespace {

/// A custom build of such a server may contain an application.
bool may_run_twice(const model::Service& service) {
  const catalogue::Product* product = catalogue::product_of(service);
  const std::string owner = catalogue::image_owner(service);
  return product != nullptr && product->twice == catalogue::Twice::yes && catalogue::is_public_image(service) &&
         (owner.empty() || catalogue::has_name(product->makers, owner));
}

void ask_about_replica(const model::Service& service, AutoFix& auto_fix) {
  if (may_run_twice(service)) return;
  auto_fix.question = {
      {"Can two tasks of ", service.name,
       " run at once? They cannot if it keeps sessions in memory or runs a scheduler. If they can, add"},
      "replicas:" + service.name};
}

void ask_about_restart(const WrittenInput& input, std::size_t index, AutoFix& auto_fix) {
  const model::Service& service = input.cluster.services[index];
  const model::ServiceRole& role = input.cluster.roles[index];
  if (const application::Part* part = input.part_of(service); part != nullptr && part->service.leaves_data)
    auto_fix.obstacle = "a new restart policy replaces the tasks, and no pin keeps them with their data";
  const stackfile::KeptData data = input.index.data_places().of(service);
  if (data.unmounted) auto_fix.obstacle = "a new restart policy replaces the tasks, and no volume keeps their data";
  // With the condition none, a port may belong to a command that runs once, such as certbot.
  const bool gets_requests = (role.published || role.routed) && service.restart_condition() != "none";
  const bool has_state = role.store || catalogue::program_name(service).ends_with("zookeeper");
  auto_fix.question = {
      {"Should Swarm always restart ", service.name, ", also after the exit code 0? If so, add"},
      "restart:" + service.name,
      (role.store || role.server || role.proxy || gets_requests) && !(has_state && service.volumes.empty())};
  if (data.may_lose_folder)
    auto_fix.question = {{"A new restart policy replaces the tasks of ", service.name,
                          ", and deletes the files in their containers. To accept that, add"},
                         "restart:" + service.name};
}

/// Returns the folders and files of its node that the service mounts, apart from those that every node has or will
/// have.
std::vector<std::string> paths_on_node(const WrittenInput& input, std::size_t index, const advice::Sharing& sharing) {
  std::vector<std::string> paths;
  const model::Service& service = input.cluster.services[index];
  for (const ServiceMount& each : input.mounts().of_service(index))
    if (each.is_bind && !catalogue::is_on_every_host(each.path) && !each.path.ends_with(".sock") &&
        !sharing.paths.contains(input.mounts().outermost(each.path)) &&
        input.index.data_places().source_of(service, *each.mount).reach != stackfile::DataReach::all)
      paths.push_back(each.written);
  return paths;
}

void check_freed_service(const WrittenInput& input, std::size_t index, AutoFix& auto_fix) {
  const model::Service& service = input.cluster.services[index];
  std::string doubts;
  if (const std::vector<std::string> paths = paths_on_node(input, index, auto_fix.change.sharing); !paths.empty())
    doubts += fmt::format(" They need {} too.", text::enumerate(paths));
  if (input.index.data_places().of(service).certificates)
    doubts += " It then requests its certificates again, which counts against the limits of Let's Encrypt.";
  if (input.cluster.roles[index].proxy && std::ranges::any_of(service.ports, &model::PortMapping::is_host))
    doubts += " It then listens there, and its clients must follow it.";
  auto_fix.checks.push_back({"Check that ", service.name, " can run on the other nodes." + doubts});
  if (!doubts.empty() && !auto_fix.question)
    auto_fix.question = {{"Can ", service.name, " run on other nodes?" + doubts + " If so, add"},
                         "move:" + service.name};
}

/// Returns why the fix must not drop a constraint or give its label to another node, or an empty string.
std::string why_constraint_stays(const WrittenInput& input, const AutoFix& auto_fix) {
  const auto why = [&](const model::Service& service, const model::Text& constraint) {
    return fmt::format("the constraint {} may stand for more than the location of data",
                       input.as_written(service, constraint));
  };
  for (const auto& [index, edit] : auto_fix.change.services)
    for (const model::Text& each : edit.dropped)
      if (!input.is_pin(input.cluster.services[index], each)) return why(input.cluster.services[index], each);
  if (auto_fix.kind != AutoFix::Kind::settings) return "";
  for (const advice::NodeLabel& label : auto_fix.change.labels)
    for (const model::Service* service : input.index.services_constrained_by(label.key))
      for (const model::Text& each : service->constraints)
        if (each->find("node.labels." + label.key) != std::string::npos && stackfile::restricts_nodes(*each))
          return why(*service, each);
  return "";
}

/// Returns true if the folder has a sign of storage that all nodes mount: it lies in /mnt, the user chooses it with a
/// variable, or several services that are not stores write to it without being held together.
bool may_be_shared(const WrittenInput& input, const ServiceMount& mount) {
  if (mount.path.starts_with("/mnt/")) return true;
  const bool is_in_project = mount.path.starts_with('.') && !mount.mount->source.has_variable();
  if (mount.written.starts_with('$') && !is_in_project)
    return !mount.written.starts_with("$PWD") && !mount.written.starts_with("${PWD}");
  std::set<std::size_t> writers;
  for (const ServiceMount* each : input.mounts().at_path(mount.path))
    if (!*each->mount->read_only && !input.cluster.roles[each->service].store) writers.insert(each->service);
  return mount.path.starts_with('/') && writers.size() > 1;
}

/// Returns why the data of the service may not be on its node, or an empty string. `index` is among the pinned
/// services.
std::string doubt_on_pin(const WrittenInput& input, std::size_t index) {
  const model::Service& service = input.cluster.services[index];
  if (service.count() > 1) return fmt::format("All replicas of {} would run on one node.", service.name);
  for (const ServiceMount& each : input.mounts().of_service(index))
    if (!each.path.empty() && may_be_shared(input, each) &&
        input.index.data_places().of(service, *each.mount).reach > stackfile::DataReach::all)
      return fmt::format("If all nodes share {}, name it with --shared instead.",
                         each.written.empty() || !each.mount->source.has_variable() ? each.path : each.written);
  for (const yaml::YamlField& volume : input.facts.stack.definitions.volumes)
    for (const model::Mount& mount : service.volumes)
      if (mount.source == volume.key && !input.cluster.roles[index].store && stackfile::read_object(volume).external)
        return fmt::format("The external volume {} may be on network storage.", volume.key);
  const auto names_bucket = [](const model::Pair& each) {
    if (!each.has_value()) return false;
    return each.name->starts_with("S3_") || each.name->find("_S3_") != std::string::npos ||
           text::same_word(*each.value, "s3");
  };
  const bool may_use_bucket = !input.cluster.roles[index].store && std::ranges::any_of(service.env, names_bucket);
  return may_use_bucket ? fmt::format("The files of {} may be in S3.", service.name) : "";
}

void ask_about_pin(const WrittenInput& input, AutoFix& auto_fix) {
  for (const auto& [index, edit] : auto_fix.change.services)
    if (const std::string doubt = doubt_on_pin(input, index); !doubt.empty() && !auto_fix.question)
      auto_fix.question = {{"Do you want to pin ", auto_fix.part, " to one node? " + doubt + " To pin, add"},
                           "pin:" + auto_fix.part};
}

/// The report asks the same question in its first sentence.
void ask_about_sharing(const WrittenInput& input, AutoFix& auto_fix) {
  const std::vector<std::string>& folders = input.facts.unless_shared.paths;
  const std::optional<std::size_t> index = input.index.service(auto_fix.part);
  const auto is_named = [&](const ServiceMount& mount) {
    return std::ranges::any_of(folders, [&](const auto& each) { return catalogue::lies_under(mount.path, each); });
  };
  if (!index || std::ranges::none_of(input.mounts().of_service(*index), is_named)) return;
  std::string options;
  for (const std::string& each : folders) options += " --shared " + text::shell_word(each);
  if (auto_fix.kind == AutoFix::Kind::recipe)
    auto_fix.question = {{}, "recipe:" + auto_fix.part};
  else
    auto_fix.question = {
        {fmt::format("Do all nodes share {}? If so, add{}. If not, add", text::enumerate(folders), options), ""},
        "pin:" + auto_fix.part};
}

}  // namespace

void add_open_questions(const WrittenInput& input, AutoFix& auto_fix) {
  for (const auto& [index, edit] : auto_fix.change.services) {
    const model::Service& service = input.cluster.services[index];
    if (edit.second_replica) ask_about_replica(service, auto_fix);
    if (edit.restarts) ask_about_restart(input, index, auto_fix);
    if (!edit.dropped.empty() && !edit.runs_on) check_freed_service(input, index, auto_fix);
  }
  if (auto_fix.kind == AutoFix::Kind::pin || auto_fix.kind == AutoFix::Kind::recipe) ask_about_sharing(input, auto_fix);
  if (auto_fix.kind == AutoFix::Kind::pin) ask_about_pin(input, auto_fix);
  if (auto_fix.obstacle.empty()) auto_fix.obstacle = why_constraint_stays(input, auto_fix);
  if (auto_fix.change.active_managers)
    auto_fix.checks.push_back(
        {"If the Swarm already runs, make its managers active with `docker node update --availability active`.", ""});
}

}  // namespace planner::file_edits
