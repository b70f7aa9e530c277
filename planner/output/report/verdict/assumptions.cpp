// Words the assumptions on which a verdict rests.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>

#include "planner/analysis/application/idle_managers.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/output/report/verdict/verdict_limits.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::report {
namespace {

bool lacks_values(const model::Cluster& cluster) {
  bool some = false;
  for (const model::Service& service : cluster.services)
    for (const model::Pair& variable : service.env) {
      if (!variable.value->empty()) return false;
      some = true;
    }
  return some;
}

std::string declared_data_words(stackfile::DataReach reach, const std::string& services) {
  if (reach == stackfile::DataReach::none) return fmt::format("the data of {} may be lost", services);
  if (reach == stackfile::DataReach::all) return fmt::format("all nodes reach the data of {}", services);
  const bool in_zone = reach == stackfile::DataReach::zone;
  return fmt::format("the data of {} stays {}", services,
                     reach == stackfile::DataReach::node ? "on its node"
                     : in_zone                           ? "in its zone"
                                                         : "in its region");
}

std::vector<std::string> declared_data_clauses(const model::Cluster& cluster) {
  std::map<stackfile::DataReach, std::vector<std::string>> by_reach;
  for (const model::Service& service : cluster.services)
    if (const auto reach = stackfile::stated_reach(service);
        !service.placeholder && reach && *reach != stackfile::DataReach::unknown)
      by_reach[*reach].push_back(service.name);
  std::vector<std::string> clauses;
  clauses.reserve(by_reach.size());
  for (const auto& [reach, names] : by_reach) clauses.push_back(declared_data_words(reach, text::enumerate(names)));
  return clauses;
}

/// Returns the clauses that say why the verdict accepts the loss of some data.
std::vector<std::string> accepted_losses(const model::Cluster& cluster, const application::Application& application) {
  std::vector<std::string> in_memory, agents, clauses;
  for (const application::Part& part : application.parts) {
    if (!part.required || !part.checked() || part.uncertainties.suspected) continue;
    if (part.keeps_data_in_memory()) in_memory.push_back(part.id);
    if (part.has_state_of_node()) agents.push_back(part.id);
  }
  if (!in_memory.empty())
    clauses.push_back(fmt::format("{} {} no volume, and the application works if {} back empty",
                                  text::enumerate(in_memory), in_memory.size() == 1 ? "has" : "have",
                                  in_memory.size() == 1 ? "it comes" : "they come"));
  if (!agents.empty())
    clauses.push_back(
        fmt::format("{} {} the data on a node only while that node lives (if not, {})", text::enumerate(agents),
                    agents.size() == 1 ? "needs" : "need",
                    cluster.prefers_labels() ? "add swarmplan.data=node to deploy.labels" : "set data = \"node\""));
  return clauses;
}

/// Returns, as clauses, what must be true for a recognised cluster to work with the stated number of members.
std::vector<std::string> cluster_assumptions(const model::DataQuorum& quorum) {
  std::vector<std::string> assumed{quorum.assumption};
  const systems::System* system = systems::find_system(quorum.system);
  if (quorum.has_primary && (system == nullptr || !system->clients_learn) && quorum.needs_all.empty())
    assumed.emplace_back("failover is automatic and clients find the new primary");
  std::erase(assumed, "");
  return assumed;
}

/// Returns a suffix such as ", if failover is automatic …". It does not repeat a condition of the verdict.
std::string reservations_on(const model::DataQuorum& quorum, const application::Part& part) {
  if (!part.basis.assumed) return ", as declared";
  std::vector<std::string> assumed = cluster_assumptions(quorum);
  if (quorum.relies_on_assumption) std::erase(assumed, quorum.assumption);
  return (assumed.empty() ? "" : fmt::format(", if {}", fmt::join(assumed, ", and if "))) +
         (quorum.uncertainty.empty() ? "" : fmt::format(", although {}", quorum.uncertainty));
}

/// Returns clauses such as "etcd and db each work with 2 of their 3 members".
std::vector<std::string> cluster_clauses(const model::Cluster& cluster, const application::Application& application) {
  std::map<std::tuple<std::string, int, int>, std::vector<std::string>> alike;
  for (const application::Part& part : application.parts)
    if (part.required && !assumed_words(cluster, part).empty())
      alike[{reservations_on(cluster.quorums[*part.quorum], part), part.members.needs, part.members.total}].push_back(
          part.id);
  std::vector<std::string> clauses;
  for (const auto& [kind, names] : alike) {
    const auto& [reservations, needs, total] = kind;
    const bool one = names.size() == 1;
    clauses.push_back(fmt::format("{} {} with {} of {} {}{}", text::enumerate(names), one ? "works" : "each work",
                                  needs, one ? "its" : "their", text::counted(total, "member"), reservations));
  }
  return clauses;
}

/// Returns a sentence on what the user has declared about services and paths, or an empty string.
std::string declared_words(const model::Cluster& cluster) {
  std::vector<std::string> optional, users, clauses;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    if (service.placeholder) continue;
    if (cluster.roles[i].optional == model::Optional::declared) optional.push_back(service.name);
    if (service.uses || !service.label(model::kUsesLabel).empty()) users.push_back(service.name);
  }
  if (!optional.empty()) clauses.push_back("the application works without " + text::enumerate(optional));
  std::ranges::move(declared_data_clauses(cluster), std::back_inserter(clauses));
  if (!cluster.shared.empty())
    clauses.push_back("all nodes see the same files under " + text::enumerate(cluster.shared));
  if (!users.empty())
    clauses.push_back(
        fmt::format("{} {} only what `uses` names", text::enumerate(users), users.size() == 1 ? "needs" : "need"));
  return clauses.empty() ? "" : fmt::format("As declared, {}.", fmt::join(clauses, "; "));
}

/// Returns true for a data store that outlives the loss of a node, but whose clients may then lose their connections.
bool drops_connections(const application::Part& part) {
  if (!part.required || !part.checked() || part.hindered() || !part.fatal.nodes.empty()) return false;
  if (part.kind == application::PartKind::database)
    return part.members.total > 1 && !part.uncertainties.unsure && part.members.failover != model::Failover::manual;
  return part.kind == application::PartKind::quorum || part.service.store;
}

/// The verdict counts running tasks, and a task that keeps a dead connection still runs.
std::string reconnect_words(const model::Cluster& cluster, const application::Application& application) {
  std::vector<std::string> stores;
  bool inside = false, outside = false;
  for (const application::Part& part : application.parts) {
    if (!drops_connections(part)) continue;
    const bool is_database = part.kind == application::PartKind::database;
    stores.push_back(is_database ? "the database" : part.id);
    const bool has_tasks = cluster.control == model::Control::centralized && !is_database &&
                           (!part.quorum || !cluster.quorums[*part.quorum].services.empty());
    (has_tasks ? inside : outside) = true;
  }
  if (stores.empty()) return "";
  return fmt::format(
      "The clients of {} connect again after a failover or restart. A program that keeps its dead connection still "
      "counts as running.{}{}",
      any_of_names(stores, " and "),
      inside ? " To test yours, run `swarmplan rehearse` with --images and --probe." : "",
      !outside ? ""
      : inside ? " For a data store outside the Swarm, cause a failover yourself."
               : " To test yours, cause a failover yourself: `swarmplan rehearse` covers only those in a Swarm.");
}

/// nginx resolves a name once, unless it is told otherwise. With dnsrr, that name has the addresses of the tasks.
std::string nginx_clause(const model::Cluster& cluster) {
  const auto is_nginx = [](const model::Service& each) {
    const catalogue::Product* product = catalogue::product_served(each);
    return product != nullptr && (product->id == "nginx" || product->id == "openresty");
  };
  std::vector<std::string> names;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (const model::Service& each = cluster.services[i];
        each.endpoint_mode == "dnsrr" && !cluster.roles[i].store && !is_nginx(each))
      names.push_back(each.name);
  if (names.empty() || std::ranges::none_of(cluster.services, is_nginx)) return "";
  return fmt::format("nginx uses `resolver` to find new tasks of {}, whose addresses change with dnsrr",
                     any_of_names(names, " and "));
}

}  // namespace

std::string assumed_words(const model::Cluster& cluster, const application::Part& part) {
  if (part.kind != application::PartKind::quorum || !part.checked() || part.uncertainties.suspected) return "";
  const model::DataQuorum& quorum = cluster.quorums[*part.quorum];
  if (quorum.separate) return "";
  if (!part.basis.assumed)
    return fmt::format("As declared, {} is a cluster that works with {} of its {}.", part.id, part.members.needs,
                       text::counted(part.members.total, "member"));
  const std::vector<std::string> assumed = cluster_assumptions(quorum);
  return fmt::format("{} is a cluster that needs {} of its {}, judging from {}.{}{}", part.id, part.members.needs,
                     text::counted(part.members.total, "member"), quorum.evidence,
                     assumed.empty() ? "" : fmt::format(" This assumes that {}.", fmt::join(assumed, ", and that ")),
                     quorum.uncertainty.empty() ? "" : fmt::format(" That may be wrong: {}.", quorum.uncertainty));
}

std::vector<std::string> assumed_storage(const application::Application& application) {
  constexpr std::size_t kNamed = 4;
  std::set<std::string> clauses;
  for (const application::Part& part : application.parts)
    clauses.insert(part.service.data.assumed.begin(), part.service.data.assumed.end());
  std::vector<std::string> sentences;
  for (const std::string& clause : clauses)
    if (sentences.size() < kNamed) sentences.push_back(text::upper(clause.substr(0, 1)) + clause.substr(1) + ".");
  if (clauses.size() > kNamed)
    sentences.push_back(fmt::format("The same holds for {} more mounts.", clauses.size() - kNamed));
  return sentences;
}

Section assumed_section(const model::Cluster& cluster, const application::Application& application,
                        const stackfile::Stack* planned) {
  std::vector<std::string> sentences, proxies;
  for (const application::Part& part : application.parts) sentences.push_back(assumed_words(cluster, part));
  std::erase(sentences, "");
  const auto is_recognised = [&](const application::Part& part) {
    return part.basis.assumed && !assumed_words(cluster, part).empty();
  };
  if (std::ranges::any_of(application.parts, is_recognised))
    sentences.push_back(!cluster.is_planned()
                            ? "If that is wrong for a cluster, give its services the labels swarmplan.quorum=NAME and "
                              "swarmplan.needs=N."
                            : "If that is wrong for a cluster, declare it in [quorums.NAME] of the spec; `needs = 1` "
                              "says that one member is "
                              "enough.");
  if (std::string declared = declared_words(cluster); !declared.empty()) sentences.push_back(std::move(declared));
  for (const application::Part& part : application.parts) {
    if (part.checked() && !part.basis.note.empty() && !part.uncertainties.unsure && part.members.unseen == 0)
      sentences.push_back(text::upper(part.basis.note.substr(0, 1)) + part.basis.note.substr(1) + ".");
    if (part.required && part.service.data.certificates && !part.service.pinned && !part.service.data.may_stay_behind())
      proxies.push_back(part.id);
  }
  if (std::string words = reconnect_words(cluster, application); !words.empty()) sentences.push_back(std::move(words));
  if (!proxies.empty())
    sentences.push_back(
        fmt::format("On another node, {} {} certificates again, and may hit the rate limit of Let's Encrypt.",
                    text::enumerate(proxies), proxies.size() == 1 ? "requests its" : "request their"));
  for (const std::string& clause : accepted_losses(cluster, application)) sentences.push_back(clause + ".");
  const auto gets_spread = [](const model::Service& service) {
    return !service.spread_written && !service.preferences.empty() && service.count() > 1;
  };
  if (!cluster.compose.empty() && planned != nullptr && std::ranges::any_of(planned->services, gets_spread))
    sentences.emplace_back(
        "You deploy the output of `swarmplan stack`, which adds a placement preference to services that have none.");
  if (application::has_idle_managers(cluster)) sentences.push_back(application::idle_managers_sentence());
  if (const std::string clause = nginx_clause(cluster); !clause.empty()) sentences.push_back(clause + ".");
  std::ranges::move(assumed_storage(application), std::back_inserter(sentences));
  if (cluster.live && lacks_values(cluster) && !unneeded_words(cluster, application).empty())
    sentences.emplace_back(
        "No variable names a monitoring or admin service. The snapshot has no values of variables; "
        "`swarmplan snapshot --env` keeps them.");
  if (!cluster.has_layout())
    sentences.emplace_back(
        "The Swarm has enough nodes, CPUs and memory, and at least three managers that are not drained.");
  std::ranges::copy(cluster.assumed, std::back_inserter(sentences));
  Section section{"Assumed", {}};
  for (std::string& sentence : sentences) section.blocks.emplace_back(Paragraph{std::move(sentence), "", "-", 0});
  return section;
}

std::vector<Block> assumed_in_short(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const application::Application& application = facts.application;
  std::vector<std::string> clauses = cluster_clauses(cluster, application);
  // The way of the clients decides only if the application survives some loss.
  const auto is_survived = [](const auto& level) { return level.second <= application::State::recovers; };
  if (const application::Part* entry = application::find_part(application, application::PartKind::entry);
      entry != nullptr && entry->checked() && std::ranges::any_of(facts.verdict.states, is_survived))
    clauses.push_back(entry->basis.note);
  if (const std::vector<std::string> unneeded = unneeded_names(cluster, application); !unneeded.empty())
    clauses.push_back("the application does not need " + any_of_names(unneeded, " and "));
  std::ranges::move(declared_data_clauses(cluster), std::back_inserter(clauses));
  std::ranges::move(accepted_losses(cluster, application), std::back_inserter(clauses));
  const auto needs_managers = [](const model::Service& each) {
    return rules::held_to_role(each, "manager") != nullptr;
  };
  if (!cluster.has_layout() && std::ranges::any_of(cluster.services, needs_managers))
    clauses.emplace_back("at least three managers run tasks");
  clauses.push_back(nginx_clause(cluster));
  std::erase(clauses, "");
  std::vector<std::string> sentences;
  if (!clauses.empty()) sentences.push_back(fmt::format("{}.", fmt::join(clauses, "; ")));
  std::ranges::copy(cluster.assumed, std::back_inserter(sentences));
  if (sentences.empty()) return {};
  return {Paragraph{fmt::to_string(fmt::join(sentences, " ")), "Assumed:", "", 0}};
}

}  // namespace planner::report
