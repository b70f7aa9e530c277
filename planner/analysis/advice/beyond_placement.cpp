// Says why a part stays weak after all changes that help, and what it would take. None of this can be tried.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/advice/network_storage.hpp"
#include "planner/analysis/advice/proposals.hpp"
#include "planner/analysis/application/client_paths.hpp"
#include "planner/analysis/application/dependencies.hpp"
#include "planner/analysis/application/idle_managers.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/distribution/advice_words.hpp"
#include "planner/analysis/distribution/quorum_advice.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/appwrite_database.hpp"

namespace planner::advice {
namespace {

using application::Cause;
using application::PartKind;

/// A newer release cannot open the files of an older one, wherever they are mounted.
std::string release_words(const application::Part& part) {
  return fmt::format(
      "name the release of its data in the tag of {}, because {}. For a new database, mount the volume at {}", part.id,
      part.service.data.refusal, part.service.data.missing_mount);
}

/// Returns what a store needs at once because it loses data even if it is pinned, or an empty string.
std::string first_aid(const application::Part& part) {
  if (part.members.total > 1) return "until then, run one replica of it, because each task has different data";
  if (part.basis.hazard && !part.in_doubt()) return "";  // The finding has the fix.
  if (!part.service.data.refusal.empty()) return "first " + release_words(part);
  if (!part.service.data.missing_mount.empty())
    return "until then, save its data, and mount its volume at " + part.service.data.missing_mount;
  if (!part.service.data.unmounted) return "";
  const std::string& folder = part.service.data.folder;
  return fmt::format("until then, give it a named volume{}{}", folder.empty() ? "" : " at " + folder,
                     part.service.pinned ? "" : ", and pin it to its node");
}

Advice on_cache(const ProposalContext& context, const Replacement& replacement) {
  const std::string disposable = data_words(context.cluster(), "disposable");
  return {.action = fmt::format("if {} is only a cache, set {}", context.part.id, disposable),
          .alternative = fmt::format("otherwise replace it with {}, or with a managed service",
                                     cluster_words(context.cluster(), replacement)),
          .details = "a disposable cache may start empty, so do not pin it to a node",
          .for_several = "if {} are only caches, set " + disposable +
                         ". Otherwise replace them with clusters, or with managed services"};
}

Advice on_only_store(const ProposalContext& context, const Replacement& replacement) {
  const application::Part& part = context.part;
  std::vector<std::string> standbys;
  for (const std::size_t replica : part.dependencies.replicas)
    standbys.push_back(context.now.application.parts[replica].id);
  std::string old = part.id, options = cluster_words(context.cluster(), replacement);
  std::string why = fmt::format("the application stays up only if {} has standbys", part.id);
  if (!standbys.empty()) {
    old += " and its standbys";
    options += " that fails over by itself";
    why = fmt::format(
        "nothing promotes {}, so after the loss of {} a person must do that, and give the clients the new address",
        text::join(standbys, " or "), part.id);
  }
  if (replacement.changes_product)
    options += fmt::format(", with a {} cluster if your application supports that", replacement.recipe->product);
  return {.action = fmt::format("replace {} with {}, or with a managed {}", old, options,
                                part.importance == application::Importance::database ? "database" : "service"),
          .details = why,
          .for_several = "replace {} with clusters that fail over by themselves, or with managed services"};
}

/// `volume` is the advice to give the store a volume, or empty if it needs none.
Advice on_store(const ProposalContext& context, const std::string& volume, Fix& fix) {
  const application::Part& part = context.part;
  const Replacement& replacement =
      fix.replacement.emplace(replacement_of_store(context.cluster(), context.index, *context.service));
  const bool is_cache = part.importance == application::Importance::cache && part.dependencies.replicas.empty();
  Advice advice = is_cache ? on_cache(context, replacement) : on_only_store(context, replacement);
  if (!is_cache || part.members.total > 1 || !part.service.data.missing_mount.empty()) advice.caution = first_aid(part);
  if (part.members.total > 1)
    advice.details = then(then("keep the replica on the node that has the data", volume), advice.details);
  else if (advice.caution.empty())
    advice.details = then(advice.details, volume);
  advice.details = then(advice.details, how_to_replicate(context.cluster(), replacement));
  return advice;
}

Advice on_bundled_database(const application::Part& part) {
  return {.action = fmt::format("remove {} from the stack, because Appwrite uses your managed database", part.id),
          .caution =
              "save its data first. If you use VectorsDB or DocumentsDB, also set _APP_DB_HOST_VECTORSDB or "
              "_APP_DB_HOST_DOCUMENTSDB to a managed server, because they name a bundled one by default",
          .for_several = "remove {} from the stack, because Appwrite uses your managed database"};
}

/// Advises on a service that stops because its data stays behind. There is no advice if its tasks may be a cluster.
Advice on_data(const ProposalContext& context, Fix& fix) {
  const application::Part& part = context.part;
  if (stackfile::is_needless_bundled_database(context.cluster(), context.cluster().services[*context.service]))
    return on_bundled_database(part);
  if (part.basis.hazard && !part.in_doubt() && part.service.data.staying.empty())
    return {};  // The finding has the fix.
  if (part.members.total > 1 && part.members.needs == 1) return {};
  if (!part.dependencies.supplies.empty())
    return {.action = "keep the images in a registry outside the Swarm",
            .caution = fmt::format("meanwhile, pull them on every node after each deploy, and declare {} optional if "
                                   "the application needs nothing else from it",
                                   part.id)};
  if (!part.service.data.missing_mount.empty() && part.service.data.staying.empty()) return {volume_words(part)};
  const bool lacks_volume = part.service.data.unmounted && (part.service.pinned || part.members.total > 1);
  Advice advice{lacks_volume ? volume_words(part) : ""};
  if (part.service.store) return on_store(context, advice.action, fix);
  if (const std::string why = why_not_on_network(context.cluster().services[*context.service]); !why.empty()) {
    add_advice(advice,
               {.action = fmt::format("move the data of {} to a server that replicates it, as the manual of its "
                                      "image describes, because {}",
                                      part.id, why),
                .caution = "make backups until it has moved"});
    return advice;
  }
  fix.only_copy = fix.tested.action.empty() && !lacks_volume;
  add_advice(advice, advice_to_share(context.cluster(), {part.id}));
  return advice;
}

Advice on_exclusive_volume(const ProposalContext& context, const stackfile::ExclusiveVolume& volume) {
  const model::Cluster& cluster = context.cluster();
  Advice advice{
      .action = fmt::format("after the loss of its node, {} needs you: make sure that the node is off, and run "
                            "`docker node rm --force NODE`, which releases the cluster volume {}",
                            context.part.id, volume.name),
      .details = "Swarm does not detach the volume from the lost machine, so your storage may need that too"};
  if (!volume.access_known)
    advice.alternative =
        fmt::format("if the volume was created with `--scope multi --sharing all`, {}",
                    cluster.only_runs()
                        ? "take a new snapshot, which shows that"
                        : "say so in its definition: `x-cluster-spec: {access_mode: {scope: multi, sharing: all}}`");
  return advice;
}

Advice on_members(const ProposalContext& context) {
  const application::Part& part = context.part;
  const model::DataQuorum& quorum = context.cluster().quorums[*part.quorum];
  if (quorum.separate)
    return {
        .action = fmt::format(
            "give the servers of {} the settings that form a cluster, as the manual of their image describes", part.id),
        .alternative = "or run one server, and declare no quorum"};
  if (!part.members.needs_all.empty() && part.members.total == 1 && (quorum.has_primary || quorum.tolerates))
    return {
        fmt::format("run a second member of {} on another node, with the same role and a copy of the data, because {}",
                    part.id, part.members.needs_all)};
  if (!part.members.needs_all.empty())
    return {.action = fmt::format(
                "run {} with at least three voting members and three copies of the data, of which a write needs two",
                part.id),
            .details = "now it needs all its members, because " + part.members.needs_all};
  if (part.members.total <= part.members.needs)
    return {.action = fmt::format("run {} with {} members, each on a node of its own", part.id,
                                  text::number_word(std::max(3, part.members.needs + 1))),
            .details = "now it needs all its members"};
  const distribution::QuorumCandidates candidates =
      distribution::candidates_of_quorum(context.cluster(), context.nodes, context.now.application, part);
  if (candidates.pools.empty()) return {};
  const std::optional<distribution::QuorumAdvice> found =
      distribution::advise_on_quorum(context.cluster(), context.now.application, context.now.verdict, part, candidates);
  if (!found || !found->advice.obstacle || found->advice.obstacle->kind == distribution::Obstacle::Kind::few_nodes)
    return {};
  const distribution::AdviceContext advised{context.topology(), found->advice, part.id};
  if (found->advice.obstacle->kind == distribution::Obstacle::Kind::everything &&
      std::ranges::includes(context.now.verdict.whole, found->advice.best.fatal))
    return {};
  if (quorum.has_primary && quorum.may_be_spared)
    return {.action = fmt::format("run fewer members of {} in one location, or raise synchronous_node_count", part.id),
            .details = "one loss may take its primary and all synchronous standbys"};
  const bool even = part.members.total % 2 == 0 && part.members.needs == part.members.total / 2 + 1;
  return {then(distribution::obstacle_words(advised),
               even ? fmt::format("its {} members tolerate no more failures than {} would, so run an odd number",
                                  part.members.total, part.members.total - 1)
                    : "")};
}

Advice on_named_member(const ProposalContext& context) {
  std::vector<std::string> clients;
  for (const application::Part* user : application::Users(context.now.application).of(context.part).direct)
    if (user->kind == PartKind::service) clients.push_back(user->id);
  const std::string who = clients.empty() ? "its clients connect"
                                          : text::enumerate(clients) + (clients.size() == 1 ? " connects" : " connect");
  return {.action =
              fmt::format("put a proxy before all members of the cluster, because {} only to {}", who, context.part.id),
          .alternative = fmt::format("or give the clients the addresses of all members. If they find the others by "
                                     "themselves, name the cluster in {} of each client",
                                     context.cluster().prefers_labels() ? "the label swarmplan.uses" : "`uses`")};
}

/// Advises on an ingress that stops although load balancers are left.
Advice on_dns(const ProposalContext& context) {
  if (context.cause == Cause::no_home)
    return {.action = context.part.client_paths->fix_for_edges,
            .alternative = "or give each edge a second `home` that the same loss spares",
            .details = "a check with a path fails at an edge without a home, so DNS sends its clients elsewhere"};
  if (context.cause == Cause::no_answer)
    return {.action = "give another location a load balancer that is in the DNS records, with a public IPv4 address",
            .details =
                "DNS gives only regions that have a `location`, and keeps the users of [residency] in its locations"};
  if (context.cause == Cause::no_failover)
    return {"set the `port` of `check` under [dns] to one that a service publishes"};
  if (context.cause == Cause::name_servers) return {"add a DNS server in another location to `servers` under [dns]"};
  return {};
}

/// Advises on a part that no placement helps. There is no advice if that is not certain.
Advice beyond_nodes(const ProposalContext& context) {
  const application::Part& part = context.part;
  const std::string name = application::part_name(part);
  if (context.cause == Cause::server)
    return {
        fmt::format("move the data of {} to storage that does not depend on one node, because it stops with the "
                    "server of its storage",
                    name)};
  if (context.cause == Cause::volume)
    return {
        fmt::format("after the loss of a node, run `docker node rm --force NODE`. Until then, the members of {} keep "
                    "their cluster volumes there",
                    name)};
  if (part.client_paths) return on_dns(context);
  if (part.kind == PartKind::database && part.members.needs == 1)
    return {
        "give the database a standby in another location that takes over by itself. Then name it in `regions` "
        "of [database], and set `failover = \"automatic\"`"};
  if (part.kind == PartKind::database || part.kind == PartKind::storage)
    return {fmt::format("replicate {} to more locations, and name them in `regions` of [{}]", name, part.id)};
  if (part.is_member()) return on_named_member(context);
  if (part.kind == PartKind::quorum) return on_members(context);
  if (part.kind == PartKind::service && !part.is_hosts() &&
      part.service.restart_blocker == application::RestartBlocker::sealed)
    return {fmt::format("give {} a seal block, so that a new task unseals itself, or run standbys", name)};
  return {};
}

/// Advises on a service that Swarm does not restart, and that may be a job.
Advice on_possible_job(const ProposalContext& context) {
  return {.action = fmt::format("if {} is meant to keep running, remove its restart policy", context.part.id),
          .alternative = fmt::format("if it runs once, give it the label {}=true", model::kOnceLabel),
          .details = fmt::format("it is unknown whether {} runs once. If it does, a restart would repeat it",
                                 context.part.id)};
}

bool waits_for_drained_managers(const ProposalContext& context) {
  const auto asks_for_manager = [](const model::Text& written) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*written);
    return constraint && constraint->key == "node.role" && constraint->equal && constraint->value == "manager";
  };
  const auto is_undrained_manager = [](const model::Pool& pool) {
    return pool.role == model::Role::manager && pool.availability != model::Availability::drain;
  };
  return std::ranges::any_of(context.cluster().services[*context.service].constraints, asks_for_manager) &&
         std::ranges::none_of(context.topology().pools, is_undrained_manager);
}

/// Advises on a matter that swarmplan cannot decide or cannot see, if there is one.
Advice open_question(const ProposalContext& context) {
  const application::Part& part = context.part;
  const model::Cluster& cluster = context.cluster();
  const bool lacks_nodes = part.members.up == 0 && !cluster.live && nodes_of(context).empty();
  if (context.service && lacks_nodes && waits_for_drained_managers(context))
    return {fmt::format("first give {} a node that may run it: it asks for a manager, and all managers are drained",
                        part.id)};
  if (context.service && lacks_nodes)
    return {fmt::format("first give {} a node that may run it, because now none of its tasks starts", part.id)};
  if (part.kind == PartKind::quorum && part.members.total > 0 && lacks_nodes)
    return {
        fmt::format("first give each member of {} a node that may run it, because now none of them starts", part.id)};
  const bool is_pinned = context.service && context.cause == Cause::pinned;
  if (const model::Mount* read =
          is_pinned ? context.index.local_data_read_by(cluster.services[*context.service]) : nullptr)
    return {fmt::format("leave {0} on its node until {1} is on storage that all nodes share, because {0} reads it",
                        part.id, *read->source)};
  const bool labels_guessed = !cluster.has_layout() || cluster.topology.labels_unknown;
  if (context.service && labels_guessed && context.cause == Cause::pinned && !part.service.data.storage.empty())
    return {.action = fmt::format("make sure that at least two nodes meet the constraints of {} and reach its storage",
                                  part.id),
            .details = "this input does not show that, but `swarmplan snapshot` does"};
  if (part.kind == PartKind::quorum && part.members.up < part.members.total && cluster.live)
    return {.action = fmt::format("first start the members of {} that are down", part.id),
            .alternative = fmt::format("if that is not possible, remove them from {} before you add others", part.id)};
  if (part.kind == PartKind::quorum && cluster.topology.labels_unknown && part.members.total > part.members.needs &&
      part.members.needs_all.empty())
    return {.action = fmt::format("the members of {} need {} nodes, spread over the zones. Ask again with "
                                  "`swarmplan snapshot`, which shows where they are",
                                  part.id, text::number_word(part.members.total)),
            .details = "the list of nodes shows neither labels nor tasks, so it is unknown where the members are"};
  const bool lacks_attempts =
      context.cause == Cause::attempts || part.service.restart_blocker == application::RestartBlocker::used_up;
  if (context.service && !keeps_running(context) &&
      (part.service.restart_blocker == application::RestartBlocker::no_restart ||
       (lacks_attempts && cluster.services[*context.service].restart_condition() == "on-failure")))
    return on_possible_job(context);
  return {};
}

Advice what_it_needs(const ProposalContext& context) {
  const model::Topology& topology = context.topology();
  const std::vector<model::NodeIndex> nodes = nodes_of(context);
  const auto is_manager = [&](model::NodeIndex node) { return model::role_of(topology, node) == model::Role::manager; };
  const std::string name = application::part_name(context.part);
  if (context.cause == Cause::free_capacity && context.service) {
    const model::Service& service = context.cluster().services[*context.service];
    if (service.is_global() && std::ranges::any_of(service.ports, &model::PortMapping::is_host))
      return {
          fmt::format("give {} a host port that no other service on its nodes has, or lower the reservations", name)};
  }
  if (context.cause == Cause::free_capacity)
    return {fmt::format(
        "add nodes for {} that are large enough, or lower the reservations, because the nodes that are left "
        "may be full",
        name)};
  if (context.service && context.part.service.data.may_stay_behind())
    return {.action =
                fmt::format("pin the tasks of {} to nodes in different locations, because each has its own data", name),
            .alternative = "if they are a cluster, declare it with the label swarmplan.quorum"};
  if (context.part.members.silent > 0)
    return {fmt::format("run the proxy on every load balancer, because its port in host mode is not open on {} of them",
                        context.part.members.silent)};
  if (context.cause == Cause::partition)
    return {fmt::format("add links between the managers and the locations of {}", name)};
  if (context.service && !nodes.empty() && std::ranges::all_of(nodes, is_manager))
    return {
        fmt::format("add managers in more locations and do not drain them, because {} runs only on managers", name)};
  return {fmt::format("add machines for {} in other failure domains", name)};
}

}  // namespace

Advice advice_to_share(const model::Cluster& cluster, const std::vector<std::string>& services,
                       const std::string& root) {
  const bool is_spec = cluster.is_planned();
  const std::string where = root.empty() ? fmt::format("storage that all nodes share, and name its folder {}",
                                                       is_spec ? "in `shared` under [stack]" : "with --shared")
                                         : root;
  const std::string some = application::any_of_names(services, " and "), all = text::enumerate(services);
  return {
      .action = fmt::format("move the data of {} to {}", some, where),
      .alternative = external_volume_words(cluster, services),
      .details = then(some == all ? "" : "these services are " + all,
                      fmt::format("to keep the application up, use a replicated bucket or a file server outside these "
                                  "nodes. If you can afford to lose that data, set {} instead. With shared storage or "
                                  "disposable data, do not pin the service to a node",
                                  data_words(cluster, "disposable")))};
}

std::string volume_words(const application::Part& part) {
  const std::string& path = part.service.data.missing_mount;
  if (const std::string& folder = part.service.data.folder; path.empty())
    return fmt::format("give {} a named volume {}", part.id, folder.empty() ? "for its data" : "at " + folder);
  if (!part.service.data.refusal.empty()) return release_words(part);
  return fmt::format("save the data of {} if it runs, and mount its volume at {}", part.id, path);
}

void add_remaining_advice(const ProposalContext& context, Fix& fix) {
  const application::Part& part = context.part;
  const bool own_data =
      context.service && !part.is_member() && context.cause != Cause::server && part.service.data.may_stay_behind();
  if (part.hindered()) {
    fix.rest = {fmt::format("fix for {}: {}", part.id, part.basis.hazard->fix)};
    return;
  }
  fix.rest = context.cause == Cause::volume && part.service.data.exclusive_volume
                 ? on_exclusive_volume(context, *part.service.data.exclusive_volume)
                 : open_question(context);
  if (fix.rest.action.empty() && own_data) fix.rest = on_data(context, fix);
  if (own_data && part.basis.hazard) fix.finding = fmt::format("fix for {}: {}", part.id, part.basis.hazard->fix);
  if (!fix.rest.action.empty() || !fix.finding.empty()) return;
  fix.rest = beyond_nodes(context);
  if (fix.rest.action.empty()) fix.rest = what_it_needs(context);
  if (context.cause == Cause::pinned && part.service.on_workers)
    fix.rest.details = then(fix.rest.details, fmt::format("or let the managers run tasks: write `{}` under [stack]",
                                                          application::kLineForActiveManagers));
}

}  // namespace planner::advice
