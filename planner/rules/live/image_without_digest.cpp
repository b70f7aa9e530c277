// Services of a running Swarm whose nodes each looked up the image by themselves.
#include <fmt/format.h>

#include <map>
#include <set>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::image_without_digest {
namespace {

constexpr text::SourceFile bad[] = {{"swarm.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" } },
  { "ID": "n2", "Description": { "Hostname": "fra-2" } },
  { "ID": "s1", "Spec": { "Name": "shop_api", "Mode": { "Replicated": { "Replicas": 2 } },
      "TaskTemplate": { "ContainerSpec": { "Image": "shop/api:3" } } } },
  { "ID": "t1", "ServiceID": "s1", "NodeID": "n1", "DesiredState": "running", "Status": { "State": "running" } },
  { "ID": "t2", "ServiceID": "s1", "NodeID": "n2", "DesiredState": "running", "Status": { "State": "running" } }
]
)"}};

constexpr text::SourceFile good[] = {{"swarm.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" } },
  { "ID": "n2", "Description": { "Hostname": "fra-2" } },
  { "ID": "s1", "Spec": { "Name": "shop_api", "Mode": { "Replicated": { "Replicas": 2 } }, "TaskTemplate": { "ContainerSpec":
      { "Image": "shop/api:3@sha256:7d1e3a3e9f5b0a4c2d6f8e1b3c5a7d9f0e2b4c6d8f1a3b5c7d9e0f2a4b6c8d0e" } } } },
  { "ID": "t1", "ServiceID": "s1", "NodeID": "n1", "DesiredState": "running", "Status": { "State": "running" } },
  { "ID": "t2", "ServiceID": "s1", "NodeID": "n2", "DesiredState": "running", "Status": { "State": "running" } }
]
)"}};

std::vector<text::Finding> check(const live::Dump& dump) {
  std::map<std::string_view, std::set<std::string_view>> nodes;  // by service
  for (const live::DumpedTask& task : dump.tasks)
    if (task.desired == "running" && !task.node.empty()) nodes[task.service].insert(task.node);
  std::vector<text::Finding> findings;
  for (const live::DumpedService& service : dump.services) {
    const auto count = static_cast<int>(nodes[service.id].size());
    if (count < 2 || service.image.empty() || service.image.find('@') != std::string::npos) continue;
    findings.push_back(
        {.severity = text::Severity::info,
         .message = fmt::format("{}: {} has no digest, and its tasks run on {}: each node has what it found "
                                "under this name, and they may differ",
                                service.name, text::shortened(service.image), text::counted(count, "node")),
         .where = service.where,
         .place = service.name,
         .help = "docker service update --image IMAGE SERVICE looks the digest up, if a registry has it"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "image-without-digest",
    .severity = text::Severity::info,
    .summary = "the nodes of a service may run different images of one name",
    .why =
        "The docker client asks the registry for the digest of an image, so that all nodes run the same one. If "
        "the registry does not answer, or the client does not ask, the nodes get the name alone. When its tag moves "
        "between two starts, the service runs two versions. A dump does not say which image a node has.\n"
        "Source: https://docs.docker.com/engine/swarm/services/#specify-the-image-version-the-service-should-use",
    .fix = "Update the service while the registry answers, or name the image with its digest.",
    .automatic = by_hand::kRunning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::image_without_digest
