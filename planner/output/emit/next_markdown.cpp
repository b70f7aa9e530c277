// NEXT.md: what to do with the files of a plan, in order.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <span>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/model/placeholder_hosts.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/input/stackfile/own_registries.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/deployment/stack_settings.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/emit/client_address.hpp"
#include "planner/output/emit/data_steps.hpp"
#include "planner/output/emit/emitter.hpp"
#include "planner/output/emit/pins_step.hpp"
#include "planner/output/emit/preparation_step.hpp"
#include "planner/output/emit/stacks_step.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/output/machines/machine_files.hpp"
#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/runbook/runbook_steps.hpp"
#include "planner/output/scripts/firewall_flows.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::emit {
namespace {

bool has_placeholder(const std::vector<model::Service>& services) {
  return std::any_of(services.begin(), services.end(),
                     [](const model::Service& service) { return service.placeholder && service.image.has_variable(); });
}

/// A command of swarmplan on the spec, as code.
Markdown command_on_spec(const rules::Facts& facts, std::string_view command, std::string_view option = {}) {
  return markdown_code(
      fmt::format("swarmplan {} {}{}", command, text::shell_word(deployment::spec_name(facts)), option));
}

/// A plan with errors is written all the same, so whoever follows it must see them first.
Markdown errors_note(const report::Report& report) {
  constexpr std::size_t kMostListed = 8;
  std::vector<text::Finding> errors = report.findings;
  std::erase_if(errors, [](const text::Finding& each) { return each.severity != text::Severity::error; });
  if (errors.empty()) return "";
  Markdown text("**This plan has {}. Fix {} and plan again before you follow the steps.** {} shows the lines.\n\n",
                text::counted(static_cast<int>(errors.size()), "error"), errors.size() == 1 ? "it" : "them",
                command_on_spec(report.facts, "lint"));
  for (const text::Finding& error : std::span(errors).first(std::min(errors.size(), kMostListed)))
    text += Markdown("- {} ({})\n", markdown_sentence(error.message), markdown_code(error.rule));
  if (errors.size() > kMostListed) text += Markdown("- and {} more\n", errors.size() - kMostListed);
  return text + "\n";
}

Markdown other_release_note(const model::Topology& topology) {
  if (machines::pools_with_other_release(topology).empty()) return "";
  return "   - Some pools that scale need another release of Docker Engine. The head of the user data has the line to "
         "add for each.\n";
}

Markdown resources_note(const model::Topology& topology) {
  Markdown lines;
  const auto add = [&](const std::string& machines, const std::string& resources) {
    lines += Markdown("     - {}: {}\n", machines, markdown_code("\"node-generic-resources\": " + resources));
  };
  for (const auto& [resources, names] : machines::machines_by_resources(topology))
    add(text::join({names.begin(), names.end()}, " and "), resources);
  for (const machines::ScalingPool& each : machines::scaling_pools(topology))
    if (const std::string resources = machines::offered_resources(*each.pool); !resources.empty())
      add("the pool " + each.id + ", whose user data needs the line that its head shows", resources);
  if (lines.empty()) return "";
  return "   - The user data makes the engines offer their generic resources. Swarm only counts them: access to a "
         "device needs the runtime of its maker. Docker 20.10 does not start such a task on an overlay network. On a "
         "machine that you prepare in another way, add the key to `/etc/docker/daemon.json` and restart Docker:\n" +
         lines;
}

bool has_existing_machines(const model::Topology& topology) {
  return !topology.nodes.empty() &&
         std::ranges::none_of(topology.nodes, [](const model::Node& node) { return node.address.empty(); });
}

Markdown placeholders_note(const model::Topology& topology) {
  std::vector<std::string> names;
  for (const model::Node& node : topology.nodes)
    if (model::is_placeholder_host(node.id)) names.push_back(node.id);
  if (names.empty()) return "";
  return Markdown("   - **First replace {} in the spec with your own host names, and plan again.**\n",
                  text::enumerate(names));
}

Markdown machines_step(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  const model::Network& network = facts.cluster.network;
  const bool exist = has_existing_machines(facts.cluster.topology);
  const Markdown login = network.ssh_keys.empty()
                             ? Markdown("Add your SSH key at your provider, or as `ssh_keys` under `[network]`.")
                             : Markdown("It adds the user {} with your keys.", markdown_code(network.ssh_user));
  const Markdown ports = facts.cluster.control == model::Control::centralized
                             ? " Between the nodes, and only there, open 2377/tcp, 7946/tcp, 7946/udp and 4789/udp."
                             : Markdown();
  return Markdown(
      "1. {}\n\n{}"
      "   - To list them, run {} in the folder of the spec. For OpenTofu or Terraform, use {}.\n"
      "   - Each needs its planned host name, and Docker Engine.{}\n"
      "   - On a new Debian or Ubuntu machine, use {} as the user data to install Docker Engine. {}\n{}"
      "   - Add `--trust-new-hosts` to the first script that you run. If the machines have no public addresses, add "
      "`--jump HOST` to every script.\n\n",
      exist ? Markdown("Check the machines, and create those that do not exist yet:")
            : Markdown("Create the machines:"),
      placeholders_note(facts.cluster.topology), command_on_spec(facts, "machines"),
      markdown_code("machines.auto.tfvars.json"), ports, markdown_code("cloud-init.yaml"), login,
      other_release_note(facts.cluster.topology) + resources_note(facts.cluster.topology));
}

Markdown review_words() {
  return "Read `report.txt` first, or open `report.html` and click a zone to simulate its failure. Then run these "
         "steps "
         "in this folder to create a new Swarm. To change a Swarm, see \"If the Swarm already runs\".\n\n";
}

/// Which networks the overlays are cut from, where that is not Swarm's own default and nobody wrote it.
Markdown address_pool_note(const model::Network& network) {
  if (network.address_pool_written || network.address_pool_is_swarms_default) return "";
  if (network.address_pools.empty())
    return "   Set `address_pool` under `[network]` first. Your nodes have addresses in every private range, so "
           "`bootstrap.sh` cannot choose one for the overlay networks.\n\n";
  return Markdown(
      "   The overlay networks use {}, because a node has an address in Swarm's default range, 10.0.0.0/8. This "
      "cannot be changed later. To choose another range, set `address_pool` under `[network]`.\n\n",
      network.address_pools.front());
}

/// Published ports have a network of their own, which every Swarm begins with.
Markdown ingress_note(const model::Cluster& cluster) {
  const std::optional<int> mtu = stackfile::underlay_mtu(cluster);
  if (!mtu || *mtu >= docker::kDefaultMtu) return "";
  return Markdown(
      "   The script also recreates the ingress network with an MTU of {}, because large responses hang with the "
      "default of {}. If services already publish ports, remove them first.\n\n",
      *mtu, docker::kDefaultMtu);
}

/// The nodes reach each other through the tunnels, so these come before the Swarm.
Markdown tunnel_note(const model::Cluster& cluster) {
  if (!scripts::no_tunnels(cluster).empty()) return "";
  return "   First connect the nodes with WireGuard. Install `wireguard-tools` on every node, and run this now and "
         "after every change of the plan:\n\n   ```sh\n   ./wireguard.sh\n   ```\n\n";
}

Markdown bootstrap_step(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  Markdown text = "2. Create the Swarm and label its nodes, from a machine that reaches every host over SSH:\n\n" +
                  tunnel_note(cluster) + address_pool_note(cluster.network) + ingress_note(cluster);
  const Shell flag = runbook::hosts_option(topology);
  if (!flag.empty()) {
    text += Markdown(
        "   First write `hosts.txt`, with a line `NAME ADDRESS` for each machine. You can also save the output of "
        "`tofu output -json`, if it has `address` and `public` for each name.{}\n\n",
        cluster.network.address_pool_written
            ? Markdown(" The private network must not overlap the Swarm's address pool, {}.",
                       fmt::to_string(fmt::join(cluster.network.address_pools, ", ")))
            : Markdown());
  }
  return text + markdown_commands(Shell("./bootstrap.sh --dry-run{0}\n./bootstrap.sh{0}\n", flag), 1) +
         "\n   If it fails, fix the cause and run it again.\n\n";
}

Markdown labels_step() {
  return "3. Point `docker` at a manager:\n\n   ```sh\n   export DOCKER_HOST=ssh://USER@MANAGER\n   ```\n\n";
}

Markdown grants_step(const rules::Facts& facts) {
  Shell commands;
  for (const std::string_view kind : {"secret", "config"})
    for (const std::string& name : deployment::objects_to_create(facts, kind))
      commands += Shell("docker {} create {} FILE\n", kind, text::visible_text(name));
  if (commands.empty()) return "";
  return "4. Create the external secrets and configs. Replace FILE with a file that has the content:\n\n" +
         markdown_commands(commands, 1) + "\n";
}

Markdown as_code(const std::vector<std::string>& names) {
  std::vector<Markdown> codes;
  for (const std::string& name : names) codes.push_back(markdown_code(name));
  return Markdown::join(codes, ", ", " and ");
}

/// What Compose takes from its .env, and what else has no default.
Markdown variables_note(const rules::Facts& facts, std::vector<std::string> unset) {
  const model::DotEnv& env = facts.cluster.dot_env;
  std::erase_if(unset, [&](const std::string& name) { return std::ranges::find(env.names, name) != env.names.end(); });
  Markdown text;
  if (!env.names.empty())
    text +=
        Markdown("\n   First export {}. Compose takes {} from {}, which the spec does not name as its `env_file`.\n",
                 as_code(env.names), env.names.size() == 1 ? "it" : "them", markdown_code(env.file));
  if (!unset.empty())
    text += Markdown("\n   First export {}, because `stack.yml` has no default for {}.\n", as_code(unset),
                     unset.size() == 1 ? "it" : "them");
  return text;
}

/// Nodes pull images by themselves, and have no login.
Markdown login_note(const stackfile::Stack& stack) {
  std::set<std::string> certain, possible;
  bool expires = false;
  for (const model::Service& service : stack.services) {
    const std::optional<docker::ImageName> image = stackfile::image_name_of(service);
    if (!image || !docker::may_ask_for_login(image->registry)) continue;
    const std::string written = docker::written_text(service.image);
    (docker::asks_for_login(image->registry) ? certain : possible)
        .insert(service.image ? image->registry : written.substr(0, written.find('/')));
    expires = expires || docker::has_short_login(image->registry);
  }
  Markdown text;
  if (!certain.empty())
    text +=
        Markdown("\n   First run `docker login` for {}. `--with-registry-auth` passes the login on to the nodes.{}\n",
                 as_code({certain.begin(), certain.end()}),
                 expires ? Markdown(" A login for ECR ends after 12 hours: `swarmplan explain "
                                    "registry-login-missing` says how to renew it.")
                         : Markdown());
  if (!possible.empty())
    text +=
        Markdown("\n   If {} needs a login, first run `docker login`{}.\n", as_code({possible.begin(), possible.end()}),
                 certain.empty() ? Markdown(", and add `--with-registry-auth` to the command") : Markdown());
  return text;
}

/// How stack.yml differs from the compose files.
Markdown changes_note(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.compose.empty()) return "";
  return Markdown(
      "\n   `stack.yml` is generated from {}. To list the settings that were changed for Swarm ({}), run {} "
      "in the folder of the spec.\n",
      cluster.compose.front().name + (cluster.compose.size() > 1 ? " and others" : ""),
      deployment::changes_in_short(cluster, facts.stack), command_on_spec(facts, "stack", " --explain"));
}

Markdown deploy_step(const report::Report& report, int number) {
  const rules::Facts& facts = report.facts;
  if (facts.cluster.lists_stacks()) return stacks_step(report, number, "") + login_note(facts.stack);
  const bool placeholder = has_placeholder(facts.cluster.services);
  const model::StackInput& input = deployment::input_of(facts.cluster);
  std::vector<std::string> unset = docker::variables_without_default(yaml::print_yaml(facts.stack.tree));
  for (const model::InlineObject& object : input.outside.inline_objects)
    for (const std::string& name : docker::evaluate(object.content->parts, object.content->scope->known).unset)
      if (std::ranges::count(unset, name) == 0) unset.push_back(name);
  std::erase_if(unset, [&](const std::string& each) {
    return input.scope->known.contains(each) || input.unresolved.contains(each);
  });
  if (placeholder) std::erase(unset, "APP_IMAGE");  // the command already sets it
  Markdown text = stacks_step(report, number, placeholder ? "APP_IMAGE=YOUR-IMAGE:TAG " : Shell());
  for (const stackfile::UnpublishedPorts& each : facts.stack.unpublished)
    text += Markdown(
        "\n   {} of {} {} not published, because the plan has one service for each zone, and only one service can have "
        "an ingress port. Set `mode = \"host\"` on the port, or put a proxy in front of the service.\n",
        fmt::to_string(fmt::join(each.ports, ", ")), Markdown::of(each.service), each.ports.size() == 1 ? "is" : "are");
  text += variables_note(facts, unset);
  text += login_note(facts.stack);
  text += changes_note(facts);
  if (placeholder)
    text +=
        "\n   The spec has no services, so `stack.yml` has placeholders that run the image in `APP_IMAGE`. Describe "
        "your services under `[services.NAME]`, and plan again.\n";
  return text;
}

/// The files do not show on which address an image listens.
Markdown listening_note(const model::Cluster& cluster) {
  const auto is_unknown_server = [](const model::Service& service) {
    return !service.ports.empty() && !service.as_written && catalogue::product_of(service) == nullptr;
  };
  if (cluster.compose.empty() || std::ranges::none_of(cluster.services, is_unknown_server)) return "";
  return "   Then open each published port. If a service runs and its port refuses connections, it may listen only on "
         "the "
         "address of its host name, which is enough for Compose but not for Swarm. Let it listen on 0.0.0.0. For a "
         "Next.js server, set the variable `HOSTNAME` to `0.0.0.0`.\n\n";
}

Markdown verify_step(const rules::Facts& facts, int number) {
  return Markdown(
      "\n{}. Verify that every node is Ready, that {} Leader or Reachable, and that every service has all its "
      "replicas:\n\n{}\n",
      number, facts.quorum->managers == 1 ? "the manager is" : fmt::format("{} managers are", facts.quorum->managers),
      markdown_commands("docker node ls\n" + runbook::list_services(facts.stack) + "\n", 1));
}

/// After all steps, because each is easier to check without it.
Markdown firewall_section(const model::Cluster& cluster) {
  if (!scripts::unknown_addresses(cluster).empty()) return "";
  return "## Turn on the firewall\n\nWhen everything works, let each machine accept only the traffic that it needs:\n\n"
         "```sh\n./firewall.sh --dry-run\n./firewall.sh\n```\n\n"
         "If the new rules lock you out of a machine, it restores its old rules within a minute.\n\n";
}

/// Empty unless a Swarm has edges with load balancers. `why`: the plan has no haproxy.sh.
Markdown edges_by_hand_step(const model::Cluster& cluster, int number, const std::string& why) {
  const bool any = std::ranges::any_of(cluster.topology.pools, [&](const model::Pool& pool) {
    return pool.role == model::Role::loadbalancer && cluster.topology.places[pool.place].edge;
  });
  if (!any || cluster.control != model::Control::centralized) return "";
  return Markdown(
      "{}. Configure the load balancers of the edges to forward requests to those of their home regions. `plan` "
      "generates `haproxy.sh` for this if each of these machines has an `address` and a service publishes a TCP port. "
      "This plan lacks the script, because {}.\n\n",
      number, why);
}

/// Empty if no load balancer of the plan needs a configuration, or a decentralized plan has no haproxy.sh.
Markdown load_balancer_step(const model::Cluster& cluster, int number) {
  if (const std::string why = scripts::missing_haproxy_script(cluster); !why.empty())
    return edges_by_hand_step(cluster, number, why);
  return Markdown(
      "{}. Configure the load balancers{}, from a machine that reaches them over SSH. HAProxy must be installed "
      "there:\n\n   ```sh\n   ./haproxy.sh --dry-run\n   ./haproxy.sh\n   ```\n\n{}",
      number, cluster.control == model::Control::centralized ? " of the edges" : "", client_address_note(cluster));
}

/// Empty if nothing runs at the edges.
Markdown edge_services_step(const model::Cluster& cluster, int number) {
  if (!deployment::missing_edge_yaml(cluster).empty()) return "";
  return Markdown(
      "{}. Start the services at the edges, which are outside the Swarm, from a machine that reaches them over SSH:\n\n"
      "   ```sh\n   ./services.sh --dry-run\n   ./services.sh\n   ```\n\n",
      number);
}

/// For a plan that has no files for DNS.
Markdown unplanned_dns_step(int number) {
  return Markdown(
      "{}. Publish the load balancers with GeoDNS, which gives each client the nearest one that passes its health "
      "check. "
      "Clients may keep the address of a lost one for as long as the TTL. With `[dns]` in the spec, `plan` writes the "
      "configuration for it.\n\n",
      number);
}

/// The owner of stack files, or of a Swarm with an ID, most likely has one that runs.
bool seems_to_run(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  const bool has_own_files =
      !cluster.stacks.empty() && std::ranges::all_of(cluster.stacks, &model::StackSource::as_written);
  return has_own_files || !cluster.swarm_id.empty();
}

Markdown steps_for_running_swarm(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  Markdown text(
      "Run the commands in this folder.\n\n"
      "1. Point `docker` at a manager, and check the plan against your Swarm. This changes nothing:\n\n{}\n",
      markdown_commands("export DOCKER_HOST=ssh://USER@MANAGER\n./deploy.sh --check\n", 1));
  const Markdown pins = pins_step(facts, 2);
  const int number = pins.empty() ? 2 : 3;
  return text + pins +
         Markdown(
             "{}. Deploy, and wait until every service runs:\n\n{}\n"
             "{}. In the folder of the spec, {} lists what still differs from the plan.\n\n"
             "## If the Swarm does not exist yet\n\n",
             number, markdown_commands("./deploy.sh\n", 1), number + 1, command_on_spec(facts, "drift", " --live"));
}

Markdown centralized(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  const bool runs = seems_to_run(report);
  Markdown text = runs ? steps_for_running_swarm(report) : review_words();
  text += machines_step(report) + bootstrap_step(facts.cluster) + labels_step();
  const Markdown grants = grants_step(facts);
  text += grants;
  int number = grants.empty() ? 4 : 5;
  Markdown data = data_step(facts.cluster, number);
  // Services of the spec may be a database and storage themselves.
  if (data.empty() && has_placeholder(facts.cluster.services)) data = unplanned_data_step(number);
  text += data;
  if (!data.empty()) ++number;
  const Markdown pins = runs ? Markdown() : pins_step(facts, number);
  text += pins;
  if (!pins.empty()) ++number;
  const Markdown ports = ports_step(report.findings, number);
  text += ports;
  if (!ports.empty()) ++number;
  const Markdown preparation = preparation_step(facts, number);
  text += preparation;
  if (!preparation.empty()) ++number;
  const Markdown handover = runs ? Markdown() : compose_down_step(facts, number);
  text += handover;
  if (!handover.empty()) ++number;
  text += deploy_step(report, number) + verify_step(facts, number + 1) + listening_note(facts.cluster);
  number += 2;
  const Markdown at_edges = edge_services_step(facts.cluster, number);
  if (!at_edges.empty()) ++number;
  const Markdown balance = load_balancer_step(facts.cluster, number);
  if (!balance.empty()) ++number;
  text += at_edges + balance;
  if (!facts.cluster.dns && model::count_roles(facts.cluster.topology).loadbalancer > 1)
    text += unplanned_dns_step(number);
  text += dns::dns_section(facts) + firewall_section(facts.cluster);
  return text + running_swarm_section(report) +
         "## Before the first outage\n\nBack up the state of the Swarm as `RUNBOOK.md` describes, and keep that file "
         "where you can read it when the Swarm is down.\n";
}

Markdown decentralized(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  const model::RoleCounts counts = model::count_roles(facts.cluster.topology);
  Markdown text =
      "`report.txt` says what each loss leaves, and `diagram.svg` shows the layout.\n\n" + machines_step(report);
  const Markdown data = data_step(facts.cluster, 2);
  text += data.empty() ? unplanned_data_step(2) : data;
  const bool placeholder = has_placeholder(facts.cluster.services);
  if (scripts::missing_services_script(facts.cluster).empty())
    text += Markdown(
        "3. Run `compose.yml` on every service host, from a machine that reaches them over SSH:\n\n   ```sh\n{}   "
        "./services.sh "
        "--dry-run\n   ./services.sh\n   ```\n\n   The hosts do not form a Swarm, and each runs "
        "by itself.\n",
        placeholder ? "   echo APP_IMAGE=YOUR-IMAGE:TAG >.env    # copied to every host, next to compose.yml\n"
                    : Markdown());
  else
    text += Markdown(
        "3. On each service host, in a folder with `compose.yml`:\n\n   ```sh\n   {}docker compose up -d\n   ```\n\n",
        placeholder ? "APP_IMAGE=YOUR-IMAGE:TAG " : Markdown());
  text += host_variables_note(facts);
  const Markdown balance = load_balancer_step(facts.cluster, 4);
  if (!balance.empty())
    text += balance;
  else if (counts.loadbalancer == 0)
    text += "4. The spec has no load balancer, so point your own at the service hosts.\n\n";
  else
    text += Markdown(
        "4. Point each zone's load balancer ({} in all) at the service hosts of its own zone. `plan` has not written "
        "`haproxy.sh`, which does it, because {}.\n",
        counts.loadbalancer, scripts::missing_haproxy_script(facts.cluster));
  const Markdown dns = dns::dns_section(facts);
  if (dns.empty() && counts.loadbalancer > 0) text += unplanned_dns_step(5);
  text += dns + firewall_section(facts.cluster);
  return text + "`RUNBOOK.md` says what to do when a host or a zone is lost.\n";
}

}  // namespace

Markdown emit_next_markdown(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  Markdown text = "# " + Markdown::of(facts.cluster.name) + ": what to do next\n\n" + errors_note(report);
  if (facts.cluster.control == model::Control::centralized && !facts.quorum)
    return text +
           "The layout has no manager, so there is no Swarm to make: these files cannot be used yet. Give three zones "
           "`managers = 1` each, and plan again.\n";
  return text + (facts.cluster.control == model::Control::centralized ? centralized(report) : decentralized(report));
}

}  // namespace planner::emit
