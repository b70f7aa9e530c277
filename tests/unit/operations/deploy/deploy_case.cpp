#include "tests/unit/operations/deploy/deploy_case.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "planner/input/stackfile/read_stack.hpp"
#include "planner/operations/deploy/change_list.hpp"
#include "planner/operations/deploy/sending.hpp"

namespace planner::deploy::test {
namespace {

/// The fraction orders the events of one second.
std::string timestamp(int seconds, int fraction = 0) {
  return fmt::format("2026-03-01T{:02}:{:02}:{:02}.{:06}Z", seconds / 3600, seconds / 60 % 60, seconds % 60, fraction);
}

Body values_of(const std::map<std::string, Body>& by_name) {
  Body list = Body::array();
  for (const auto& [name, value] : by_name) list.push_back(value);
  return list;
}

/// Returns the stack file from which the client would make these services, with their images, mounts and ports.
stackfile::StackFile file_of(const std::vector<Service>& services) {
  Body file;
  for (const Service& service : services) {
    const std::string prefix = service.stack() + "_";
    const Body& container = service.body["TaskTemplate"]["ContainerSpec"];
    Body& written = file["services"][service.name().substr(prefix.size())];
    written["image"] = container["Image"];
    for (const Body& mount : container.value("Mounts", Body())) {
      std::string source = mount["Source"];
      if (source.starts_with(prefix)) source.erase(0, prefix.size());
      if (mount["Type"] == "volume") file["volumes"][source] = Body::object();
      written["volumes"].push_back(
          fmt::format("{}:{}{}", source, mount.value("Target", ""), mount.value("ReadOnly", false) ? ":ro" : ""));
    }
    for (const Body& port : service.body["EndpointSpec"].value("Ports", Body()))
      written["ports"].push_back(
          fmt::format("{0}:{0}/{1}", port.value("TargetPort", 0), port.value("Protocol", "tcp")));
  }
  return stackfile::read_stack_file(file.dump(), "stack.yml").stack.value();
}

}  // namespace

std::string built(const std::string& image, int build) {
  return image + "@sha256:" + std::string(64, static_cast<char>('0' + build));
}

Recorded object(const std::string& kind, const std::string& name, const Body& more) {
  Body body{{"Name", name}, {"Labels", {{"com.docker.stack.namespace", "shop"}}}};
  body.update(kind == "network" ? Body{{"Driver", "overlay"}} : Body{{"Data", "b25l"}});
  body.merge_patch(more);
  return {kind, body.dump()};
}

DeployCase::DeployCase() {
  for (const int number : {1, 2, 3}) {
    const std::string name = fmt::format("n{}", number);
    Body& json = nodes[name] = Body::parse(R"({
        "Spec": {"Role": "manager", "Availability": "active", "Labels": {"region": "fra"}},
        "Description": {"Platform": {"Architecture": "x86_64", "OS": "linux"}},
        "Status": {"State": "ready"}, "ManagerStatus": {"Reachability": "reachable"}})");
    json["ID"] = "id-" + name;
    json["Description"]["Hostname"] = name;
    json["Spec"]["Labels"]["zone"] = number == 2 ? "fra.b" : "fra.a";
    json["Status"]["Addr"] = fmt::format("10.0.0.{}", number);
  }
}

Body& DeployCase::store(const Service& service, bool adds_digest) {
  Body spec = as_stored(service.body);
  Body& image = spec["TaskTemplate"]["ContainerSpec"]["Image"];
  if (adds_digest) {
    if (image.get<std::string>() != Has{"@"}) image = built(image);
    spec["TaskTemplate"]["Placement"]["Platforms"] = Body::array({{{"Architecture", "amd64"}, {"OS", "linux"}}});
  }
  Body& json = services.try_emplace(service.name(), Body::object()).first->second;
  if (json.contains("Spec")) json["PreviousSpec"] = json["Spec"];
  json.erase("UpdateStatus");
  json["ID"] = "id-" + service.name();
  json["Version"]["Index"] = ++serial_;
  json["UpdatedAt"] = timestamp(clock, serial_);
  json["Endpoint"]["Ports"] = spec["EndpointSpec"].value("Ports", Body::array());
  json["Spec"] = std::move(spec);
  return json;
}

Body& DeployCase::add_task(const std::string& service, const std::string& state, const std::string& node, int slot) {
  const std::string now = timestamp(clock, ++serial_);
  const Body& spec = stored(service)["Spec"];
  Body task{{"ID", fmt::format("task-{}", serial_)},
            {"ServiceID", "id-" + service},
            {"CreatedAt", now},
            {"UpdatedAt", now},
            {"Spec", spec["TaskTemplate"]}};
  if (!node.empty()) task["NodeID"] = "id-" + node;
  if (!spec["Mode"].contains("Global")) task["Slot"] = slot;
  const bool has_ended = state == "complete" || state == "failed" || state == "rejected" || state == "shutdown";
  task["DesiredState"] = has_ended ? "shutdown" : state == "ready" ? "ready" : "running";
  task["Status"]["State"] = state;
  if (state == "failed") task["Status"]["Err"] = "task: non-zero exit (1)";
  if (state == "pending") task["Status"]["Err"] = "no suitable node (scheduling constraints not satisfied on 3 nodes)";
  return tasks.emplace_back(std::move(task));
}

void DeployCase::start(const Service& service, const Names& hosts, bool adds_digest) {
  store(service, adds_digest);
  end_tasks(service.name(), "shutdown");
  int slot = 0;
  for (const std::string& host : hosts) add_task(service.name(), "running", host, ++slot);
}

void DeployCase::end_tasks(const std::string& service, const std::string& state) {
  for (Body& task : tasks) {
    if (task["ServiceID"] != "id-" + service || task["DesiredState"] == "shutdown") continue;
    task["DesiredState"] = "shutdown";
    task["UpdatedAt"] = timestamp(clock);
    task["Status"] = {{"State", state}, {"Err", state == "failed" ? "task: non-zero exit (1)" : ""}};
  }
}

void DeployCase::remove(const std::string& service) {
  services.erase(service);
  tasks.remove_if([&](const Body& task) { return task["ServiceID"] == "id-" + service; });
}

void DeployCase::create(const Recorded& object) {
  Body spec = Body::parse(object.body);
  const std::string id = "id-" + spec.value("Name", "");
  if (object.kind == "secret") spec.erase("Data");
  if (object.kind == "network") spec.update({{"Id", id}, {"Scope", "swarm"}});
  objects[object.kind].push_back(
      object.kind == "network" ? spec : Body{{"ID", id}, {"Version", {{"Index", ++serial_}}}, {"Spec", spec}});
}

void DeployCase::set_update(const std::string& service, const std::string& state) {
  stored(service)["UpdateStatus"] = {{"State", state}, {"Message", "the message of Swarm"}};
}

live::SwarmAnswers DeployCase::answers() const {
  Body info{{"Name", "n1"}, {"SystemTime", timestamp(clock)}};
  info["Swarm"]["Cluster"]["ID"] = "this-swarm";
  return {info.dump(),
          values_of(nodes).dump(),
          values_of(services).dump(),
          Body(tasks).dump(),
          objects.at("network").dump(),
          objects.at("secret").dump(),
          objects.at("config").dump(),
          {},
          api_version};
}

Swarm DeployCase::read() const { return live::read_swarm(answers()).value(); }

RequestedStack& DeployCase::ask(const std::vector<Service>& wanted, const std::vector<Recorded>& own_objects) {
  const std::string name = wanted.front().stack();
  auto stack = std::ranges::find(request.stacks, name, &RequestedStack::name);
  if (stack == request.stacks.end()) stack = request.stacks.emplace(stack);
  *stack = {.name = name, .file = name + ".yml", .written = file_of(wanted)};
  std::vector<Recorded> requests = own_objects;
  for (const Service& service : wanted) requests.push_back({"service", service.body.dump()});
  add_recorded(*stack, requests);
  return *stack;
}

LookupAnswer DeployCase::answer_to(const Lookup& lookup) const {
  const auto& [path, given_login] = lookup;
  const std::size_t begin = path.find('/', 1) + 1;
  const std::string image = path.substr(begin, path.rfind("/json") - begin);
  if (path.starts_with("/images/")) return {images_on_engine.contains(image), "{}"};
  if (is_registry_down) return {false, "connection refused"};
  if (given_login == wrong_login || (private_images.contains(image) && given_login != valid_login))
    return {false, "unauthorized: authentication required"};
  if (absent_images.contains(image)) return {false, "manifest unknown"};
  const std::string exact = image == Has{"@"} ? image : built(image, builds.contains(image) ? builds.at(image) : 1);
  Body answer = Body::parse(R"({"Platforms": [{"architecture": "amd64", "os": "linux"}]})");
  answer["Descriptor"]["digest"] = exact.substr(exact.find('@') + 1);
  return {true, answer.dump()};
}

const Changes& DeployCase::plan() {
  swarm = read();
  lookups = anonymous_lookups(request, swarm);
  for (auto& [lookup, answer] : lookups) answer = answer_to(lookup);
  request.logins.clear();
  for (const std::string& image : images_for_logins(request, swarm, lookups)) add_login(request, image, login);
  for (const auto& [lookup, unanswered] : lookups_with_logins(request, swarm, lookups))
    lookups[lookup] = answer_to(lookup);
  changes_ = plan_deploy(request, swarm, lookups);
  return changes_;
}

const ServiceChange& DeployCase::change(const std::string& name) {
  const ServiceChange* found = nullptr;
  for (const StackChanges& stack : plan().stacks)
    for (const ServiceChange& service : stack.services)
      if (service.name() == name) found = &service;
  REQUIRE(found != nullptr);
  return *found;
}

std::string DeployCase::actions() {
  constexpr std::array kWords{"log in", "create", "update", "remove", "run"};
  Names lines;
  for (const StackChanges& stack : plan().stacks)
    for (const ServiceChange& each : stack.services)
      if (each.is_sent())
        lines.push_back(fmt::format("{} {}{}{}{}", kWords.at(static_cast<std::size_t>(each.action)), each.name(),
                                    each.restarts && each.action != Action::run ? ", restarts" : "",
                                    each.settings.empty() ? "" : ": ", fmt::join(each.settings, ", ")));
  return fmt::format("{}", fmt::join(lines, "\n"));
}

std::string DeployCase::list() { return list_of_changes(plan()); }
std::string DeployCase::refusals() { return list_of_problems(plan().refusals); }
std::string DeployCase::unconfirmed() { return list_of_problems(plan().unconfirmed); }
std::string DeployCase::notes() { return fmt::format("{}", fmt::join(plan().notes, "\n")); }

std::string DeployCase::way_out() {
  if (plan().refusals.empty()) return "not refused";
  std::set<std::string> offered;
  for (const Problem& problem : changes_.refusals)
    if (!problem.allow.empty()) offered.insert(problem.allow.front());
  const std::set<std::string> before = request.allowed;
  request.allowed.insert(offered.begin(), offered.end());
  const bool passes = plan().refusals.empty();
  request.allowed = before;
  return passes ? fmt::format("{}", fmt::join(offered, " ")) : "refused";
}

Body DeployCase::sent(const std::string& name) {
  const ServiceChange& service = change(name);
  ObjectIds ids;
  for (const ObjectKey& key : objects_in(*service.target.json)) ids[key] = "id-" + key.second;
  return Body::parse(body_of_service(service, ids));
}

}  // namespace planner::deploy::test
