// These tests cover OpenTofu's outputs as input for --hosts, and the addresses at which the scripts reach a machine.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/output/scripts/connection.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/unit/output/scripts/fake_swarm.hpp"

namespace planner::test::find_ways_test {
namespace {

using Json = nlohmann::json;

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

const std::string kOn = "SWARMPLAN_ON=" + repository("tests/support/fake_docker/on");
const std::string kSpec =
    "[eu.a]\nnodes = [{ hostname = \"m\", role = \"manager\" }, { hostname = \"w\", role = \"worker\" }]\n";
const std::string kAddressed = R"([eu.a]
nodes = [{ hostname = "m", role = "manager", address = "192.0.2.1", public = "203.0.113.1" },
         { hostname = "w", role = "worker", address = "192.0.2.2" }]
)";
const Json kMachines = {{"m", {{"address", "192.0.2.1"}, {"public", "203.0.113.1"}}},
                        {"w", {{"address", "192.0.2.2"}, {"public", "203.0.113.2"}}}};

std::string bootstrap_of(const std::string& spec) { return cli::test::run({"bootstrap", "-"}, spec).out; }

/// Formats `values` as `tofu output -json` does.
std::string outputs(const Json& values) {
  Json all;
  for (const auto& [name, value] : values.items())
    all[name] = {{"sensitive", false}, {"type", {"object", {{"m", "string"}}}}, {"value", value}};
  return all.dump(2);
}

struct Cloud : FakeSwarm {
  std::string spec = kSpec;

  /// Runs the bootstrap script. The two machines answer only at the addresses 1 and 2 of `network`.
  Run bootstrap(const std::string& hosts, const std::string& network = "203.0.113.", const std::string& more = "") {
    add_engine(network + "1", "m");
    add_engine(network + "2", "w");
    write("hosts", hosts);
    return run(bootstrap_of(spec), "--hosts hosts " + more, kOn);
  }
};

}  // namespace

TEST_CASE("outputs of many shapes give the private address to the Swarm and the public one to ssh") {
  const Json by_kind = {{"private_ips", {{"m", "192.0.2.1"}, {"w", "192.0.2.2"}}},
                        {"public_ips", {{"m", {"203.0.113.1"}}, {"w", {"203.0.113.2"}}}},
                        {"note", "a \"quote\", a { and $(a command)"}};
  const Json listed = Json::parse(R"([
      {"ipv4_address": "203.0.113.1", "ipv6_address": "2001:db8::1", "name": "m", "private_ip": "192.0.2.1"},
      {"ipv4_address": "203.0.113.2", "name": "w", "private_ip": "192.0.2.2", "gateway": "192.0.2.254"}])");
  const std::vector<std::string> shapes = {
      outputs({{"machines", kMachines}}),
      kMachines.dump(),
      outputs(by_kind),
      outputs({{"servers", listed}}),
      outputs({{"machines", kMachines}, {"bastion_instance_type", "t3.micro"}, {"bastion_cidr", "192.0.2.0/24"}}),
      outputs({{"machines", kMachines}, {"jumpstart_host", "a.example"}, {"bastion_image", "debian-12.5"}}),
      std::string("name;cpus;address;public\nm;0,5;192.0.2.1;203.0.113.1\nw;0,5;192.0.2.2;203.0.113.2\n"),
      std::string("name\t\tnote\tip\tpublic\nm\t\ta, b; c\t192.0.2.1\t203.0.113.1\nw\t\t\t192.0.2.2\t203.0.113.2\n"),
      std::string("name\t\taddress\t\tpublic\nm\t192.0.2.1\t203.0.113.1\nw\t192.0.2.2\t203.0.113.2\n"),
      std::string("name,note,private_ip,public-ip\nm,\"#1\",192.0.2.1,203.0.113.1\nw,a;b,192.0.2.2,203.0.113.2\n"),
      std::string("name, address,\tpublic\nm, 192.0.2.1,\t203.0.113.1\nw, 192.0.2.2,\t203.0.113.2\n"),
      std::string("No,Server name,ip,public,a;b\n1,m,192.0.2.1,203.0.113.1,c;d\n2,w,192.0.2.2,203.0.113.2,\n"),
      std::string("NAME  PRIVATE IP  PUBLIC IP\nm  192.0.2.1  203.0.113.1\nw  192.0.2.2 203.0.113.2\nx  0.0.0.0\n"),
      std::string("name ip public note\nm 192.0.2.1 203.0.113.1 a, b\nw,192.0.2.2,203.0.113.2\n"),
      std::string("name,role,address,public\r\n'm,x,192.0.2.1,203.0.113.1\r\nw,x,192.0.2.2,203.0.113.2\r\n")};
  for (const std::string& hosts : test::sample_of(shapes)) {
    Cloud cloud;
    const Run run = cloud.bootstrap(hosts);
    REQUIRE_MESSAGE(run.code == 0, hosts, run.output);
    CHECK(cloud.calls("--advertise-addr 192.0.2.1") == 1);
    CHECK(cloud.calls("--advertise-addr 192.0.2.2") == 1);
    CHECK(cloud.of_node("w", "labels/zone") == "eu.a");
  }
}

TEST_CASE("without a pool in the spec, a new Swarm gets the first one that holds no given address") {
  for (const auto& [vpc, pool] :
       {std::pair("10.0.0.0/16", "172.16.0.0/12"), std::pair("172.31.0.0/16", "192.168.0.0/16")}) {
    Cloud cloud;
    const Run run =
        cloud.bootstrap(outputs({{"ips", {{"m", "10.0.1.1"}, {"w", "10.0.1.2"}}}, {"vpc", vpc}}), "10.0.1.");
    REQUIRE_MESSAGE(run.code == 0, run.output);
    CHECK(cloud.calls("--default-addr-pool") == 1);
    CHECK(cloud.calls(std::string("--default-addr-pool ") + pool) == 1);
    CHECK(has(run.output, std::string("The address pool for overlay networks is ") + pool));
    const Run again = cloud.run(bootstrap_of(kSpec), "--hosts hosts", kOn);
    CHECK_MESSAGE(again.code == 0, again.output);
    CHECK_FALSE(has(again.output, "the Swarm was created with"));
  }
}

TEST_CASE("a Swarm that exists keeps its pool, so a new address in it is refused") {
  Cloud cloud;
  REQUIRE(cloud.bootstrap("m 192.0.2.1\nw 192.0.2.2\n", "192.0.2.").code == 0);
  cloud.write("hosts", outputs({{"ips", {{"m", "192.0.2.1"}, {"w", "192.0.2.2"}}}, {"vpc", "10.1.0.0/16"}}));
  const Run run = cloud.run(bootstrap_of(kSpec), "--hosts hosts", kOn);
  CHECK(run.code == 2);
  CHECK(has(run.output, "address pool 10.0.0.0/8: only a new Swarm can have another pool"));
}

TEST_CASE("what is wrong with the outputs is reported before any machine is asked") {
  const std::string whole = outputs({{"machines", kMachines}});
  for (const auto& [hosts, said] : std::vector<std::pair<std::string, std::string>>{
           {outputs({{"machines", {{"m", kMachines["m"]}}}}), "w is missing in hosts"},
           {outputs({{"machines", kMachines}, {"vpc", "10.1.0.0/16"}}), "the network 10.1.0.0/16 (vpc) overlaps"},
           {outputs({{"machines", kMachines}, {"vpc", "8.0.0.0/6"}}), "overlaps the Swarm's address pool 10.0.0.0/8"},
           {outputs({{"ips", {{"m", "10.0.1.2"}, {"w", "192.0.2.2"}}}}), "m: its address 10.0.1.2 lies in"},
           {outputs({{"a", {{"m", "192.0.2.1"}}}, {"b", {{"m", "192.0.2.9"}}}}), "m has the addresses 192.0.2.1 and"},
           {outputs({{"machines", kMachines}, {"jump_host", "x';id'"}}), "the jump host must be"},
           {outputs({{"machines", kMachines}, {"bastion_ip", "203.0.113.256"}}), "the output bastion_ip: the jump"},
           {outputs({{"machines", kMachines}, {"jump_host", "gate:70000"}}), "the output jump_host: the jump"},
           {R"({"m": {"address": "192.0.2", "public": "203.0.113.1"}})", "192.0.2 is not the address of a machine"},
           {R"({"m": "192.0.2.1", "w": "192.0.2.1"})", "w and m both have the address 192.0.2.1"},
           {"m 192.0.2.1\nw 192.0.2.1\n", "w and m both have the address 192.0.2.1"},
           {"name,ip,public\nm,192.0.2.1,203.0.113.1\nw,192.0.2.1,203.0.113.2\n", "both have the address 192.0.2.1"},
           {"name,ip,public\nm,192.0.2.1,203.0.113.1\nw,192.0.2.2,203.0.113.1\n", "both have the address 203.0.113.1"},
           {"m 192.0.2.1\nw 127.0.1.1\n", "other machines cannot reach it at 127.0.1.1"},
           {"machines = {\n  \"m\" = \"192.0.2.1\"\n}\n", "print it with: tofu output -json"},
           {"m 192.0.2.1\nm 192.0.2.2\n", "m has two rows with different addresses"},
           {"name,cpus,address\nm,0,5,192.0.2.1\n", "5 is not the address of a machine"},
           {"name,address\nm,192.0.2.1 5\n", "192.0.2.1 5 is not the address of a machine"},
           {"name,lan\nm,192.0.2.1\n", "none of the columns \"name lan\" is understood"},
           {whole.substr(0, whole.size() - 9), "its JSON is cut off"},
           {"{}", "it has no address for any machine"}}) {
    Cloud cloud;
    cloud.spec += "[network]\naddress_pool = '10.0.0.0/8'\n";
    const Run run = cloud.bootstrap(hosts);
    INFO(run.output);
    CHECK(run.code == 2);
    CHECK(has(run.output, said));
    CHECK(cloud.read("sent").empty());
  }
}

TEST_CASE("an address of --hosts is one that a machine can have") {
  const std::string script = bootstrap_of(kSpec);
  const auto is_refused = [&](const std::string& address) {
    FakeSwarm swarm;
    swarm.write("hosts", "m " + address + " 0.0.0.0\n");
    return has(swarm.run(script, "--dry-run --hosts hosts", kOn).output, "expected NAME ADDRESS");
  };
  for (const std::string good :
       {"192.0.2.255", "2001:DB8::1", "2001:db8:0:0:0:0:0:1", "::ffff:192.0.2.1", "2001:db8::"})
    CHECK_MESSAGE(!is_refused(good), good);
  for (const std::string bad : {"5", "cafe", "192.0.2", "192.0.2.256", "192.0.02.1", "192.0.2.1.", "192.0.2.1:22",
                                "0.0.0.0", "224.0.0.1", "::", "2001:db8:1", "2001::db8::1", "1:2:3:4::5:6:7:8"})
    CHECK_MESSAGE(is_refused(bad), bad);
}

TEST_CASE("a column of addresses that is not understood is named") {
  Cloud cloud;
  const Run run = cloud.bootstrap("name,address,wan\nm,192.0.2.1,203.0.113.1\nw,192.0.2.2,203.0.113.2\n", "192.0.2.");
  CHECK(run.code == 0);
  CHECK(has(run.output, "the column \"wan\" is ignored"));
}

TEST_CASE("through a jump host, or on request, ssh goes to the private addresses") {
  for (const char* option : {"--jump me@gate:2222", "--private"})
    CHECK(Cloud().bootstrap(outputs({{"machines", kMachines}}), "192.0.2.", option).code == 0);
  CHECK(Cloud().bootstrap(outputs({{"machines", kMachines}, {"jump_host", "203.0.113.9"}}), "192.0.2.").code == 0);
}

TEST_CASE("the error of a jump host is named, although a shared connection discards it") {
  // Like OpenSSH, this client shows the errors of its proxy only without ControlPersist.
  const std::string ssh = R"(#!/bin/sh
case $* in
  -V) echo OpenSSH_9.2p1 && exit ;;
  '-G -F'*) echo controlpath unset && exit ;;
  -G*) exit ;;
  *ControlPersist*) ;;
  *) cat error >&2 ;;
esac
printf '%s\r\n' 'kex_exchange_identification: Connection closed by remote host' \
  'Connection closed by UNKNOWN port 65535' >&2
exit 255
)";
  for (const auto& [error, hint] :
       std::map<std::string, std::string>{{"Host key verification failed.", "--trust-new-hosts"},
                                          {"me@gate: Permission denied (publickey).", "--user NAME"},
                                          {"ssh: connect to host gate port 22: Connection refused", ""}}) {
    const cli::test::TemporaryFolder programs;
    std::filesystem::permissions(programs.write("ssh", ssh), std::filesystem::perms::owner_all);
    const FakeSwarm swarm;
    swarm.write("error", "a banner\n" + error + "\r\n");
    const Run run =
        swarm.run(bootstrap_of(kAddressed), "--jump me@gate", "PATH=" + programs.path.string() + ":\"$PATH\"");
    CHECK(run.code == 1);
    CHECK_MESSAGE(has(run.output, "the jump host me@gate failed on the way to m: " + error + "\n"), run.output);
    CHECK(has(run.output, hint));
  }
}

TEST_CASE("one address behind two jump hosts has two sockets, and a repeated call keeps its socket") {
  // This client prints the path of its socket. As before OpenSSH 9.6, %C would be the same for both aliases.
  const cli::test::TemporaryFolder programs, shared;
  const std::string ssh = programs.write("ssh", R"(#!/bin/sh
case $* in
  -V) echo OpenSSH_9.2p1 ;;
  '-G -F'*) printf '%s\n' 'hostname 192.0.2.1' "proxyjump gate-$4" 'controlpath unset' ;;
  -G*) ;;
  *) echo "$4" ;;
esac
)");
  const std::string wrapper = FakeSwarm().run(scripts::connection_functions().text() + "\nprint_ssh_wrapper").output;
  for (const std::string& program : {ssh, shared.write("ssh", wrapper)})
    std::filesystem::permissions(program, std::filesystem::perms::owner_all);
  const auto socket_of = [&](const std::string& call) {
    return FakeSwarm()
        .run("ssh " + call, "", "PATH=" + shared.path.string() + ":" + programs.path.string() + ":\"$PATH\"")
        .output;
  };
  const std::string first = socket_of("a dial-stdio");
  CHECK(has(first, "ControlPath="));
  CHECK(socket_of("b dial-stdio") != first);
  CHECK(socket_of("a dial-stdio") == first);
  CHECK(socket_of("a true") == first);
}

TEST_CASE("ssh goes to a public address of the spec, and to the other one if that does not answer") {
  for (const std::string answers : {"203.0.113.1", "192.0.2.1"}) {
    FakeSwarm swarm;
    swarm.add_engine(answers, "m");
    swarm.add_engine("192.0.2.2", "w");
    swarm.write("away", answers == "192.0.2.1" ? "203.0.113.1\n" : "192.0.2.1\n");
    const Run run = swarm.run(bootstrap_of(kAddressed));
    CHECK_MESSAGE(run.code == 0, run.output);
  }
}

TEST_CASE("a public address that nodes share, or that a moved machine had, is not used") {
  FakeSwarm swarm;
  swarm.add_engine("192.0.2.1", "m");
  swarm.add_engine("192.0.2.2", "w");
  std::string shared = kAddressed;
  shared.insert(shared.rfind(" }"), ", public = \"203.0.113.1\"");
  CHECK(swarm.run(bootstrap_of(shared), "--dry-run", kOn).code == 0);
  swarm.add_engine("192.0.2.9", "m");
  swarm.write("hosts", "m 192.0.2.9\n");
  CHECK(swarm.run(bootstrap_of(kAddressed), "--dry-run --hosts hosts", kOn).code == 0);
  CHECK_FALSE(has(swarm.read("sent"), "203.0.113.1"));
}

TEST_CASE("--dry-run says what it has understood of the outputs") {
  const std::string spec = "[eu.a]\nnodes = [{ hostname = \"m\", role = \"manager\", address = \"192.168.0.1\" }]\n";
  for (const auto& [hosts, said] : std::vector<std::pair<std::string, std::string>>{
           {R"({"ips": {"m": "203.0.113.1"}})", "192.168.0.1, and ssh goes to 203.0.113.1\n"},
           {R"({"m_private_ip": "192.168.0.2/24", "floating_ip_m": "203.0.113.1"})",
            "192.168.0.2, and ssh goes to 203.0.113.1\n"},
           {R"({"m": [["127.0.0.1"], ["192.168.0.2"], ["172.17.0.1"]]})", "192.168.0.2, and ssh goes to 192.168.0.2\n"},
           {R"({"m": {"private_ip": "192.168.0.2", "netmask": "255.255.255.0"}, "bastion_ip": "203.0.113.9"})",
            "192.168.0.2, and ssh goes to 192.168.0.2 through 203.0.113.9\n"}}) {
    FakeSwarm swarm;
    swarm.write("hosts", hosts);
    const Run run = swarm.run(bootstrap_of(spec), "--dry-run --hosts hosts", kOn);
    INFO(run.output);
    CHECK(has(run.output, "m has the address " + said));
  }
}

TEST_CASE("firewall.sh refuses machines that do not have the addresses in its rules") {
  const cli::test::TemporaryFolder folder;
  REQUIRE(cli::test::run({"plan", "-", "-o", folder.file("plan")}, kAddressed).code == 0);
  FakeSwarm swarm;
  swarm.write("hosts", outputs({{"ips", {{"m", "192.0.2.1"}, {"w", "192.0.2.9"}}}}));
  const Run run = swarm.run(read_file(folder.file("plan/firewall.sh")), "--dry-run --hosts hosts", kOn);
  CHECK(run.code == 2);
  CHECK(has(run.output, "w has the address 192.0.2.9, and the plan has 192.0.2.2"));
  CHECK(swarm.read("sent").empty());
}

}  // namespace planner::test::find_ways_test
