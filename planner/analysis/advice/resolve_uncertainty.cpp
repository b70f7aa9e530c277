#include "planner/analysis/advice/resolve_uncertainty.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/analysis/advice/network_storage.hpp"
#include "planner/analysis/application/asked_node.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/application/store_parts.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/data_folder.hpp"

namespace planner::advice {
namespace {

using application::Cause;
using application::Part;
using application::PartKind;

std::string toml_key(const std::string& name) {
  return name.find('.') == std::string::npos ? name : fmt::format("\"{}\"", name);
}

std::string label_command(const std::string& service, const std::vector<std::string>& labels) {
  std::vector<std::string> words{"docker", "service", "update", "--detach"};
  for (const std::string& label : labels) words.insert(words.end(), {"--label-add", label});
  words.push_back(service);
  return text::shell_command(words);
}

std::vector<std::string> quorum_lines(const model::Cluster& cluster, const Part& part) {
  const model::DataQuorum& suspected =
      cluster.quorums[part.uncertainties.suspected ? *part.uncertainties.suspected : *part.quorum];
  const int needs = std::max(quorum::majority_of(part.members.total), part.members.needs);
  if (cluster.prefers_labels() && !cluster.only_runs())
    return {fmt::format("- {}={}", model::kQuorumLabel, suspected.id),
            fmt::format("- {}={}", model::kNeedsLabel, needs)};
  if (!cluster.live)
    return {fmt::format("[quorums.{}]", toml_key(suspected.id)),
            fmt::format("services = [\"{}\"]", fmt::join(suspected.services, "\", \"")),
            fmt::format("needs = {}", needs)};
  std::vector<std::string> lines;
  lines.reserve(suspected.services.size());
  for (const std::string& service : suspected.services)
    lines.push_back(label_command(service, {fmt::format("{}={}", model::kQuorumLabel, suspected.id),
                                            fmt::format("{}={}", model::kNeedsLabel, needs)}));
  return lines;
}

bool has_open_constraint(const model::Cluster& cluster, const Part& part) {
  if (cluster.only_runs()) return false;  // A running service has no variables.
  const std::vector<std::string> names =
      part.kind == PartKind::quorum ? cluster.quorums[*part.quorum].services : std::vector{part.id};
  return std::ranges::any_of(cluster.services, [&](const model::Service& service) {
    return std::ranges::count(names, service.name) > 0 &&
           std::ranges::count(service.constraints, model::Given::at_deploy, &model::Text::how) > 0;
  });
}

/// Returns true for a database with a primary, of which the spec does not say how it fails over.
bool lacks_failover(const Part& part, Cause cause) {
  return part.kind == PartKind::database && cause == Cause::place && part.uncertainties.unsure &&
         !part.uncertainties.is_unplaced && part.members.needs == 1;
}

std::string storage_words(const model::Cluster& cluster, const Part& part) {
  std::string words =
      fmt::format(R"(say which nodes reach the data of {}: "all", "region", "zone" or "node")", part.id);
  const auto service = std::ranges::find(cluster.services, part.id, &model::Service::declared_name);
  if (service == cluster.services.end()) return words;
  const stackfile::DataFolder folder = stackfile::data_folder_of(*service);
  if (folder.why.empty() || folder.why != part.service.data.uncertainty) return words;
  return fmt::format("mount its volume at {}. If it keeps its data in one of its mounts already, {}",
                     folder.mount_words(), words);
}

/// Returns a line for [database] or [storage], with the first region of the layout as its example.
std::string regions_line(const model::Topology& topology) {
  const auto region = std::ranges::find(topology.places, model::Level::region, &model::Place::level);
  return fmt::format("regions = [\"{}\"]", region == topology.places.end() ? "REGION" : region->id);
}

std::string words_to_place(const model::Cluster& cluster, const Part& part) {
  const bool is_database = part.kind == PartKind::database;
  if (is_database ? !cluster.database : !cluster.storage)
    return fmt::format("add `{}` and `regions` to [{}]", is_database ? "engine" : "driver", part.id);
  return fmt::format(
      "say under [{}] in which {} of the spec it is, as in `{}`. If it is somewhere else, add that location to the "
      "spec, with a zone that has `workers = 0`",
      part.id, is_database ? "zones or regions" : "regions", regions_line(cluster.topology));
}

std::string words_to_resolve(const model::Cluster& cluster, const Part& part, Cause cause) {
  if (cause == Cause::limit) return "ask for fewer domains at once";
  if (cause == Cause::endpoint) return std::string(application::kAskEveryManager);
  if (cause == Cause::settings && part.basis.hazard && !part.basis.hazard->fix.empty()) return part.basis.hazard->fix;
  if (part.kind == PartKind::entry)
    return cause == Cause::place ? "label every node with its zone"
                                 : "give an autoscaled pool of load balancers a minimum of at least 1";
  if (lacks_failover(part, cause))
    return "add `failover = \"automatic\"` to [database] if a standby in another zone or region takes over by itself. "
           "Otherwise the value is \"manual\"";
  if (part.uncertainties.is_unplaced) return words_to_place(cluster, part);
  if (part.kind == PartKind::storage && !part.checked() && !application::local_uses_of(*cluster.storage).empty())
    return "keep the files in a bucket, or mount a volume for them";
  if ((part.kind == PartKind::database || part.kind == PartKind::storage) && !part.checked())
    return fmt::format("in `regions` of [{}], write the names that the spec gives its zones or regions", part.id);
  if (part.kind == PartKind::database && cause == Cause::place)
    return "name at least three zones or regions of its servers in `regions` of [database]";
  if (part.kind == PartKind::swarm) return "add the whole output of docker node ls";
  if (part.stands_for_all) return part.is_hosts() ? "add a service host" : "fix the errors in the compose files";
  switch (cause) {
    case Cause::storage: return storage_words(cluster, part);
    case Cause::settings:
      if (has_uncertain_quorum_size(part))
        return fmt::format(
            "find out how many members of {} must stay up with these settings. Once you declare that, swarmplan "
            "counts with your number",
            part.id);
      return fmt::format("correct the settings of {}; swarmplan lint names those that it can see", part.id);
    case Cause::empty_primary:
      return fmt::format(
          "give {} a named volume, and pin it to the node that has that volume, so that it never starts empty",
          text::enumerate(cluster.quorums[*part.quorum].first_primaries));
    case Cause::addresses: return "give the network a larger subnet, or divide its services among several networks";
    case Cause::free_capacity: return fmt::format("add nodes that may run {}, or lower the reservations", part.id);
    case Cause::partition: return "add a link, so that the members and the managers stay on the same side";
    case Cause::place:
      return part.members.unseen > 0
                 ? fmt::format("declare all members of {} with their locations in [quorums.NAME]", part.id)
                 : "label every node with its zone";
    default:
      if (has_open_constraint(cluster, part))
        return fmt::format("give the variables in the constraints of {} their values, with --env-file or --interpolate",
                           part.id);
      return cluster.live ? "use the output of swarmplan snapshot, which shows constraints and volumes"
                          : fmt::format(
                                "constrain {} by a label or a host name that the spec gives to its nodes, and "
                                "give autoscaled pools a minimum of at least 1",
                                part.id);
  }
}

}  // namespace

bool has_uncertain_quorum_size(const Part& part) {
  return part.kind == PartKind::quorum && part.uncertainties.if_lost &&
         part.uncertainties.if_lost->cause == Cause::settings && !part.uncertainties.always && !part.basis.hazard;
}

Advice advice_to_resolve(const model::Cluster& cluster, const Part& part, Cause cause) {
  if (cause != Cause::cluster) return {words_to_resolve(cluster, part, cause)};
  const std::string disposable =
      cluster.prefers_labels() ? "the label swarmplan.data=disposable" : "data = \"disposable\"";
  const std::vector<std::string> services = part.quorum ? cluster.quorums[*part.quorum].services : std::vector{part.id};
  return {.action = fmt::format("if {} is a cluster, declare its members and how many of them must stay up", part.id),
          .alternative = "if its tasks are independent and may lose their data, say that with " + disposable,
          .caution = external_volume_words(cluster, services),
          .details = "one member is enough only if failover is automatic",
          .for_several =
              "if {} are clusters, declare for each how many of its members must stay up. If their tasks are "
              "independent and may lose their data, say that with " +
              disposable};
}

std::vector<std::string> lines_to_resolve(const model::Cluster& cluster, const Part& part, Cause cause) {
  if (cause == Cause::cluster || (cause == Cause::settings && has_uncertain_quorum_size(part)))
    return quorum_lines(cluster, part);
  if (lacks_failover(part, cause)) return {"failover = \"automatic\"    # under [database]"};
  if (part.uncertainties.is_unplaced)
    return {fmt::format("{}    # under [{}]", regions_line(cluster.topology), part.id)};
  if (cause != Cause::storage || part.kind != PartKind::service) return {};
  if (cluster.prefers_labels() && !cluster.only_runs()) return {fmt::format("- {}=all", model::kDataLabel)};
  if (cluster.live) return {label_command(part.id, {fmt::format("{}=all", model::kDataLabel)})};
  return {fmt::format("[services.{}]", toml_key(part.id)), "data = \"all\""};
}

}  // namespace planner::advice
