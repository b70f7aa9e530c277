// These tests check the plan for a rehearsal of the user's own application, and the changes that it makes to the
// services that Docker has read.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/commands/drills/archive_faults.hpp"
#include "planner/commands/drills/drill_choice.hpp"
#include "planner/commands/drills/rehearsed_tasks.hpp"
#include "planner/commands/drills/save_commands.hpp"
#include "planner/commands/drills/saved_images.hpp"
#include "planner/commands/drills/service_spec.hpp"
#include "planner/commands/pipeline/rehearse.hpp"
#include "planner/input/live/read_swarm.hpp"

namespace planner::test::application_plan_test {
namespace {

using application::State;
using Names = std::vector<std::string>;

constexpr const char* kZones = "[eu]\na = { managers = 1 }\nb = { managers = 1 }\nc = { managers = 1 }\n";
constexpr const char* kShop = R"yaml(services:
  web:
    image: shop/web:${TAG:-1}
    ports: ["8080:80"]
    environment: [DB_HOST=db]
    secrets: [key]
    volumes: ["./conf:/conf:ro", "/mnt/pool/media:/media", "media:/more"]
    deploy:
      replicas: 2
      labels: ["traefik.http.routers.web.rule=Host(`shop.example`) && PathPrefix(`/`)"]
  db:
    image: postgres
    volumes: ["db:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.labels.zone == eu.c]}}
secrets:
  key: {external: true, name: key_v2}
volumes:
  db:
  media: {driver_opts: {type: nfs, o: addr=nas.example, device: ":/media"}}
)yaml";

/// Plans a rehearsal. If `layout` is empty, the stack file is the only input.
pipeline::PlannedRehearsal planned(const std::string& layout, const std::string& stack,
                                   const pipeline::ApplicationQuestion& application_question = {}) {
  pipeline::RehearsalQuestion question;
  question.application = application_question;
  model::InputFiles inputs;
  inputs.stacks = {{"deploy/shop.yml", stack}};
  inputs.places.shared = {"/mnt/pool"};
  pipeline::PlannedRehearsal result =
      pipeline::plan_rehearsal(layout, layout.empty() ? "deploy/shop.yml" : "shop.toml", question, inputs);
  REQUIRE(result.valid);
  return result;
}

Names titles(const drills::RehearsalPlan& plan) {
  Names all;
  for (const drills::Drill& drill : plan.drills) all.push_back(drill.title);
  return all;
}

std::string error_of(const pipeline::ApplicationQuestion& application_question) {
  const pipeline::PlannedRehearsal result = planned(kZones, kShop, application_question);
  REQUIRE(result.errors.size() == 1);
  return result.errors.front().what;
}

Json spec_with(const std::string& name, const std::string& mounts) {
  return {{"Name", name}, {"TaskTemplate", {{"ContainerSpec", {{"Image", "a:1"}, {"Mounts", Json::parse(mounts)}}}}}};
}

const Json& mounts_in(const Json& spec) { return spec.at("TaskTemplate").at("ContainerSpec").at("Mounts"); }

}  // namespace

TEST_CASE("the plan has the user's file as it is, its images and its external objects") {
  const drills::RehearsedApplication shop = *planned(kZones, kShop).plan.application;
  REQUIRE(shop.deployments.size() == 1);
  CHECK(shop.deployments[0].stack == "shop");
  CHECK(shop.deployments[0].folder == "deploy/");
  CHECK(shop.deployments[0].files[0].text == kShop);
  CHECK(shop.deployments[0].files[0].for_old_client.find("version: \"3.9\"") != std::string::npos);
  CHECK(drills::commands_to_save(shop.images, "my images.tar") ==
        "docker save -o 'my images.tar' postgres:latest shop/web:1");
  REQUIRE(shop.externals.size() == 1);
  CHECK(shop.externals[0].name == "key_v2");
  CHECK(shop.copied == Names{"deploy/conf"});
}

TEST_CASE("each candidate has the prediction of simulate") {
  const drills::RehearsalPlan plan = planned(kZones, kShop).plan;
  REQUIRE(titles(plan) == Names{"eu.a fails", "eu.b fails", "eu.c fails"});
  CHECK(plan.drills[0].application->promised());
  CHECK(plan.drills[2].application->state == State::stops);
}

TEST_CASE("a zone that takes the quorum with it is tried node by node") {
  const std::string zones = "[eu]\na = { managers = 2 }\nc = { managers = 1, workers = 1 }\n";
  CHECK(titles(planned(zones, kShop).plan) == Names{"eu.c fails", "eu-a-manager-1 fails", "eu-a-manager-2 fails"});
}

TEST_CASE("the next drill takes most of the services that none has hit") {
  const drills::RehearsalPlan plan = planned(kZones, kShop).plan;
  const auto with_tasks = [&](const std::vector<std::pair<std::size_t, int>>& services_and_engines) {
    live::Swarm swarm;
    for (const drills::RehearsedEngine& engine : plan.engines) {
      swarm.nodes.emplace_back().id = engine.name;
      swarm.nodes.back().hostname = engine.name;
    }
    for (const drills::ApplicationService& service : plan.application->services)
      swarm.services.emplace_back().name = service.deployed;
    for (const auto& [service, engine] : services_and_engines)
      swarm.services[service].tasks.push_back(
          {.node = plan.engines[drills::EngineIndex(engine)].name, .state = "running", .desired = "running"});
    return swarm;
  };
  const live::Swarm first = with_tasks({{1, 0}, {1, 2}, {0, 2}});
  CHECK(drills::next_drill(plan, first, {0, 1}) == 2);
  CHECK(drills::next_drill(plan, first, {1}) == 0);
  CHECK(drills::next_drill(plan, with_tasks({{1, 0}}), {0}) == std::nullopt);
  CHECK(drills::bunched_services(plan, first, with_tasks({{1, 2}, {1, 2}, {0, 1}})) == std::vector<std::size_t>{1});
  CHECK(drills::bunched_services(plan, first, with_tasks({{1, 1}, {1, 2}, {0, 1}})).empty());
}

TEST_CASE("a stack file alone gets the nodes that the report assumes") {
  const drills::RehearsalPlan plan =
      planned("", "services:\n  db: {image: redis, deploy: {placement: {constraints: [engine.labels.disk == ssd]}}}\n")
          .plan;
  CHECK(plan.engines.size() == 8);
  CHECK(plan.engines.front().engine_labels == Names{"disk=ssd"});
  CHECK(plan.application->services.front().deployed == "shop_db");
}

TEST_CASE("labels that a list of nodes does not show are given to as many nodes as the report assumes") {
  const std::string nodes =
      "ID                          HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS\n"
      "aaaaaaaaaaaaaaaaaaaaaaaaa   m1         Ready     Active         Leader\n"
      "bbbbbbbbbbbbbbbbbbbbbbbbb   w1         Ready     Active\n"
      "ccccccccccccccccccccccccc   w2         Down      Active\n";
  const char* stack =
      "services:\n  db: {image: redis, deploy: {placement: {constraints: [node.labels.db == yes, node.role == "
      "worker]}}}";
  const drills::RehearsalPlan plan = planned(nodes, stack).plan;
  Names labelled;
  for (const drills::RehearsedEngine& engine : plan.engines)
    if (engine.assumed_labels == Names{"db=yes"}) labelled.push_back(engine.name);
  CHECK(labelled == Names{"w1", "w2"});
  CHECK(plan.engines.size() == 3);
}

TEST_CASE("the probe is completed from the stack") {
  const auto probe = [](const char* written) { return *planned(kZones, kShop, {written}).plan.application->probe; };
  CHECK(probe("8080/health?full=1").path == "/health?full=1");
  CHECK(probe("8080").path == "/");
  CHECK(probe("8080").host == "shop.example");
  CHECK(probe("api.example:8080/").host == "api.example");
  CHECK(probe("http://api.example:8080/x").port == 8080);
  CHECK(probe("https://api.example:8080/x").is_https);
  CHECK_FALSE(probe("8080").is_https);
}

TEST_CASE("a wrong question names its cause") {
  CHECK(error_of({"80/"}) == "no service publishes the port 80; the stack publishes 8080");
  CHECK(error_of({"/health"}).starts_with("write PORT/PATH"));
  CHECK(error_of({"8080/a\r\nHost: b"}).starts_with("write PORT/PATH"));
  CHECK(error_of({"https://shop.example/"}).starts_with("no service publishes the port 443"));
  CHECK(error_of({.update = {"api"}}) == "the stack has no such service; it has db and web");
  CHECK(error_of({.secrets = {"key=file"}}) == "the stack has no external secret of this name; it has key_v2");
}

TEST_CASE("images are compared by their full names, and a digest needs a tag") {
  const std::string digest = "@sha256:" + std::string(64, 'a');
  const std::vector<drills::WantedImage> wanted{drills::wanted_image("redis"), drills::wanted_image("a/b:1" + digest),
                                                drills::wanted_image("c" + digest)};
  const auto images_of = [](const std::string& manifest) {
    return drills::saved_images([&](const std::string& path) { return path == "manifest.json" ? manifest : "{}"; });
  };
  const auto images = images_of(
      R"([{"RepoTags": ["docker.io/library/redis:latest", "a/b:1"], "Layers": []}, {"RepoTags": null, "Layers": []}])");
  REQUIRE(images);
  const auto refusal = drills::judge_archives({{{"a.tar", *images}}, wanted, {}, {"i.tar"}}).refusal;
  REQUIRE(refusal);
  CHECK(refusal->commands == "docker tag 'c" + digest + "' c:aaaaaaaaaaaa\ndocker save -o i.tar c:aaaaaaaaaaaa");
  CHECK_FALSE(images_of(R"({"name": "an app"})"));
}

TEST_CASE("no mount leads to what a node has from the real machine") {
  const drills::RehearsedApplication shop = *planned(kZones, kShop).plan.application;
  for (const char* source :
       {"/", "/usr/share", "/srv/../dev/sda", "//proc", "/var/run", "/var/lib/docker/../../../sys"}) {
    CAPTURE(source);
    std::vector<Json> specs{spec_with("shop_db", Json::array({{{"Type", "bind"}, {"Source", source}}}).dump())};
    drills::SpecChanger(shop, 2).change(specs);
    CHECK(mounts_in(specs[0])[0]["Source"].get<std::string>().starts_with("/.rehearsal/node/"));
  }
  std::vector<Json> specs{spec_with("shop_db", R"([{"Type": "volume", "Source": "disk", "VolumeOptions":
      {"DriverConfig": {"Name": "local", "Options": {"type": "ext4", "device": "/dev/sdb"}}}}])")};
  drills::SpecChanger(shop, 2).change(specs);
  CHECK(specs[0].dump().find("/dev/sdb") == std::string::npos);
}

TEST_CASE("relative paths are copied, and shared storage is one folder for all who mount it") {
  const drills::RehearsedApplication shop = *planned(kZones, kShop).plan.application;
  std::vector<Json> specs{spec_with("shop_web", R"([{"Type": "bind", "Source": "/home/shop/conf", "Target": "/conf"},
                                {"Type": "bind", "Source": "/mnt/pool/media", "Target": "/media"},
                                {"Type": "volume", "Source": "shop_media", "Target": "/more"}])"),
                          spec_with("shop_db", R"([{"Type": "volume", "Source": "shop_media", "Target": "/other"},
                               {"Type": "volume", "Source": "shop_db", "Target": "/var/lib/postgresql/data"}])")};
  drills::SpecChanger changer(shop, 2);
  changer.change(specs);
  CHECK(changer.paths().front().copy_of == "/home/shop/conf");
  CHECK(mounts_in(specs[0])[1]["Source"] == "/.rehearsal/all/mnt/pool/media");
  CHECK(mounts_in(specs[0])[2]["VolumeOptions"]["DriverConfig"]["Options"]["device"] ==
        "/.rehearsal/all/volumes/shop_media");
  CHECK(mounts_in(specs[1])[0]["VolumeOptions"] == mounts_in(specs[0])[2]["VolumeOptions"]);
  CHECK_FALSE(mounts_in(specs[1])[1].contains("VolumeOptions"));
}

TEST_CASE("paths that begin with the working folder are copied, also behind a volume") {
  const char* stack = R"(services:
  web: {image: a, volumes: ["${PWD}/conf:/conf", "site:/site", "/home/shop/live:/data"]}
volumes:
  site: {driver_opts: {type: none, o: bind, device: "${PWD}/site"}}
)";
  CHECK(planned(kZones, stack, {.working_folder = "/home/shop"}).plan.application->copied ==
        Names{"/home/shop/conf", "/home/shop/site"});
}

TEST_CASE("volumes with the same export are one folder, also for disposable data") {
  const char* stack = R"(services:
  web: {image: a, volumes: ["one:/one", "two:/two"], deploy: {labels: [swarmplan.data=disposable]}}
volumes:
  one: &nfs {driver_opts: {type: nfs, o: addr=nas.example, device: ":/media"}}
  two: *nfs
)";
  const drills::RehearsedApplication shop = *planned(kZones, stack).plan.application;
  const Json options = Json::parse(R"({"DriverConfig": {"Options": {"type": "nfs", "device": ":/media"}}})");
  Json mounts = Json::array();
  for (const std::string name : {"one", "two"})
    mounts.push_back(
        {{"Type", "volume"}, {"Source", "shop_" + name}, {"Target", "/" + name}, {"VolumeOptions", options}});
  std::vector<Json> specs{spec_with("shop_web", mounts.dump())};
  drills::SpecChanger changer(shop, 2);
  changer.change(specs);
  REQUIRE(changer.paths().size() == 2);
  for (const drills::NodePath& path : changer.paths()) CHECK(path.path == "/.rehearsal/all/exports/nas.example/media");
  CHECK_FALSE(shop.services.front().may_hold_writes);
}

TEST_CASE("an image keeps its own time zone in place of an empty file") {
  const drills::RehearsedApplication shop = *planned(kZones, kShop).plan.application;
  std::vector<Json> specs{spec_with("shop_db", R"([
      {"Type": "bind", "Source": "/etc/localtime", "Target": "/etc/localtime"},
      {"Type": "bind", "Source": "/usr/share/zoneinfo/CET", "Target": "/etc/localtime"}])")};
  drills::SpecChanger changer(shop, 2);
  changer.change(specs);
  CHECK(mounts_in(specs[0]).empty());
  CHECK(changer.notes() == Names{"These settings came from the images, and not from the nodes: /etc/localtime."});
}

TEST_CASE("two keys with one external name are one secret") {
  const char* stack = R"(services:
  web: {image: a, secrets: [one, two]}
secrets:
  one: {external: true, name: password}
  two: {external: true, name: password}
)";
  CHECK(planned(kZones, stack).plan.application->externals.size() == 1);
}

TEST_CASE("only on the network of the host may any port answer") {
  const std::string stack = "services:\n  web: {image: a, networks: [ghost]}\nnetworks:\n  ghost: ";
  CHECK(planned(kZones, stack + "{external: true}", {"80/"}).errors.size() == 1);
  CHECK(planned(kZones, stack + "{external: true, name: host}", {"80/"}).errors.empty());
}

TEST_CASE("a rehearsal that breaks off between two drills says so in every format") {
  const drills::RehearsalPlan candidates = planned(kZones, kShop).plan;
  drills::RehearsalSeen seen;
  seen.started = 30;
  seen.chosen = {2};
  seen.drills.emplace_back().application = {.without_task = {"db"}};
  seen.never_up = "no task of db keeps running.\ndb on c1: failed\n";
  const auto printed = [&](const char* format) {
    return pipeline::print_rehearsal(pipeline::plan_as_run(candidates, seen), seen, format, 120);
  };
  CHECK(printed("junit").find("<failure message=\"no task of db keeps running.\">") != std::string::npos);
  CHECK(printed("junit").find("<system-out>The application stopped") != std::string::npos);
  CHECK(Json::parse(printed("json")).at("never_up") == seen.never_up);
  const std::string text = printed("text");
  CHECK(text.find("The application stopped, because db had no task.") <
        text.find("DID NOT COME UP FOR THE NEXT DRILL"));
  CHECK(text.find("db on c1: failed") != std::string::npos);
}

TEST_CASE("no container can set the clock of the machine") {
  const drills::RehearsedApplication shop = *planned(kZones, kShop).plan.application;
  std::vector<Json> specs{spec_with("shop_db", "[]")};
  Json& container = specs[0]["TaskTemplate"]["ContainerSpec"];
  container["CapabilityAdd"] = {"ALL", "CAP_SYS_TIME"};
  drills::SpecChanger(shop, 2).change(specs);
  CHECK(container["CapabilityAdd"] == Json::array({"ALL"}));
  CHECK(container["CapabilityDrop"].front() == "CAP_SYS_TIME");
}

TEST_CASE("a job that waits for its next run is not missing, but a server that has exited is") {
  const auto without_task = [](const std::string& image, const std::string& first_state) {
    const drills::RehearsalPlan plan = planned(kZones, "services:\n  db: {image: " + image + "}\n").plan;
    const std::string tasks = R"([
        {"ID": "b", "CreatedAt": "2026-03-01T10:00:00.2Z", "ServiceID": "s", "Slot": 1, "DesiredState": "ready", "Status": {"State": "ready"}},
        {"ID": "a", "CreatedAt": "2026-03-01T10:00:00.1Z", "ServiceID": "s", "Slot": 1, "DesiredState": "shutdown", "Status": {"State": ")" +
                              first_state + R"("}}])";

    const auto swarm = live::read_swarm({.services = R"([{"ID": "s", "Spec": {"Name": "shop_db"}}])", .tasks = tasks});
    CHECK(drills::FailuresSince(plan, swarm.value()).first_attempts(swarm.value(), false).empty());
    return !drills::without_task(plan, swarm.value(), {}).empty();
  };
  CHECK_FALSE(without_task("cleaner", "complete"));
  CHECK(without_task("cleaner", "failed"));
  CHECK(without_task("postgres", "complete"));
  CHECK_FALSE(without_task("redis, command: sh /seed.sh", "complete"));
}

TEST_CASE("a path with templates exists for each slot") {
  const drills::NodePath path{.path = "/srv/{{.Node.Hostname}}/{{ .Task.Slot }}", .slots = 2};
  CHECK(drills::paths_on_node(path, "w1") == Names{"/srv/w1/1", "/srv/w1/2"});
}

}  // namespace planner::test::application_plan_test
