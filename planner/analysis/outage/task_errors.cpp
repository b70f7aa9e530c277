// The marks are Docker's words. Those on "no suitable node" come from swarmkit, manager/scheduler/filter.go, and the
// others from the engine.
#include "planner/analysis/outage/task_errors.hpp"

#include <algorithm>

namespace planner::outage {
namespace {

/// The first row that matches counts. The scheduler names each filter that has excluded a node, so the filters that
/// exclude the few suitable nodes come before the constraints, which exclude most nodes on purpose.
constexpr TaskError kTaskErrors[] = {
    {.marks = {"max replica"},
     .meaning = "each node that may run it already has as many replicas as its limit allows",
     .fix = "run fewer replicas, allow more on each node with --replicas-max-per-node, or add a node",
     .moves = true},
    {.marks = {"host-mode p"},
     .meaning = "it publishes a port in host mode, and another task has that port on each node that may run it",
     .fix = "run fewer replicas, publish another port, or add a node",
     .moves = true},
    {.marks = {"unsupported platform", "node (unsupported", "no matching manifest", "exec format error"},
     .meaning = "the image is not built for the architecture or the operating system of the node",
     .fix = "build the image for the platform that `docker node inspect --pretty NODE` shows, and deploy it again",
     .of_image = true},
    {.marks = {"missing plug"},
     .meaning = "the nodes lack a volume, network or log plugin that it needs",
     .fix = "install and enable that plugin on the nodes that should run it",
     .moves = true},
    {.marks = {"insufficient resources", "node (insufficien"},
     .meaning = "no node that may run it has as much unreserved memory or CPU as it reserves",
     .fix = "reserve less with `docker service update --reserve-memory` or `--reserve-cpu`, or add a node",
     .moves = true},
    {.marks = {"scheduling constraints", "node (scheduling", "no longer meets constraints"},
     .meaning = "no available node meets its constraints",
     .fix = "correct the constraint, or give a node the label that it asks for",
     .command = "docker node update --label-add {label} NODE",
     .moves = true,
     .of_nodes = true},
    {.marks = {"cannot fulfill requested CSI"},
     .meaning = "its cluster volume is missing, is in use, or is out of reach of the nodes",
     .fix = "look up the state of the volume",
     .command = "docker volume ls --cluster"},
    {.marks = {"not available for new tasks"},
     .meaning = "the nodes are down, drained or paused",
     .fix = "start a node, or make one active",
     .command = "docker node update --availability active NODE",
     .moves = true,
     .of_nodes = true},
    {.marks = {"no suitable node"},
     .meaning = "no available node meets its constraints, reservations and ports",
     .fix = "read which of them the nodes fail",
     .command = "docker service ps --no-trunc {service}"},
    {.marks = {"no space left on device"},
     .meaning = "the disk of the node is full",
     .fix = "free space on that node, but delete no volume; `docker system df` there shows what uses it"},
    // From Docker 29.7 on, the task has the registry's own error in place of "No such image".
    {.marks = {"toomanyrequests"},
     .meaning = "the registry limits the pulls of the node",
     .fix = "wait, or let the nodes pull with a login",
     .command = "docker service update --with-registry-auth {service}",
     .of_image = true,
     .of_pull = true},
    {.marks = {"No such image", "pull access denied", "manifest unknown", "failed to resolve reference", "unauthorized",
               "no basic auth credentials", "denied: requested access", "http*/v2/"},
     .meaning = "the node cannot pull the image: its tag or digest is gone, or the registry or the login fails",
     .fix = "check the name of the image, run `docker login`, and let Swarm look up the tag again",
     .command = "docker service update --with-registry-auth --image {image} {service}",
     .of_image = true,
     .of_pull = true},
    {.marks = {"bind source path does not exist"},
     .meaning = "the node lacks the path that it mounts, and Swarm does not create it",
     .fix = "create that path on each node that may run it, or mount the storage that belongs there",
     .moves = true,
     .of_path = true},
    {.marks = {"invalid mount config"},
     .meaning = "the node refuses one of its mounts, most often because the path of a bind mount does not exist there",
     .fix = "create that path on each node that may run it, or correct the mount",
     .moves = true,
     .of_path = true},
    {.marks = {"failed to mount local volume", "error while mounting volume", "failed to populate volume"},
     .meaning = "the node cannot mount the device or the file server of a volume",
     .fix = "check that the server is up and exports the path to this node, and compare the options in `docker volume "
            "inspect` there with the stack file"},
    {.marks = {"port is already allocated", "address already in use"},
     .meaning = "another program on the node listens on a port that it publishes",
     .fix = "stop that program, which `ss -tulpn` on the node names, or publish another port"},
    {.marks = {"executable file not found", "exec: * no such file or directory"},
     .meaning = "the image lacks the program that the command or the entrypoint names",
     .fix = "correct the command or the image, and deploy again"},
    {.marks = {"could not find an available"},
     .meaning = "a network or the address pool has no free address",
     .fix = "remove the services and networks that you do not need, or create the network again with a larger subnet"},
    {.marks = {"user specified IP address is supported only"},
     .meaning = "the node has a local network with the name of one of its networks",
     .fix = "if Compose runs the project there, run `docker compose down`, and deploy again"},
    {.marks = {"Pool overlaps"},
     .meaning = "the subnet of one of its networks overlaps that of another network on the node",
     .fix = "remove the other network from that node, or create one of them again with another subnet"},
    {.marks = {"network * not found"},
     .meaning = "the node does not find one of its networks",
     .fix = "create the network if `docker network ls` on a manager lacks it, and deploy the stack again"},
    {.marks = {"secret * not found", "config * not found", "unable to get secret", "unable to get config"},
     .meaning = "the node did not get one of its secrets or configs",
     .fix = "create it if `docker secret ls` or `docker config ls` lacks it, and deploy the stack again"},
    {.marks = {"unhealthy container", "non-zero exit (*): do…"},
     .meaning = "its health check failed, so Swarm stopped it",
     .fix = "fix what the health check tests, or give a slow start a longer start_period; the log may say which",
     .command = "docker service logs --tail 50 {service}"},
    {.marks = {"non-zero exit (137)"},
     .meaning = "its program was killed, most often for lack of memory",
     .fix = "if `dmesg` on the node shows that, raise the memory limit of the service or free memory on the node"},
    {.marks = {"non-zero exit"},
     .meaning = "its program ended with an error",
     .fix = "fix the error that its log shows",
     .command = "docker service logs --tail 50 {service}"},
};

constexpr TaskError kNotAllocated{
    .marks = {},
    .meaning = "the leader has not allocated addresses for it",
    .fix =
        "look for an overlay network that is full or overlaps another one; the leader's log says which (journalctl "
        "-u docker | grep -i alloc). Other constraints or more nodes do not help"};

constexpr TaskError kForgotten{
    .marks = {},
    .meaning = "the service was updated while it had no node. A node can take it now, but Swarm does not try again",
    .fix = "make Swarm create a new task",
    .command = "docker service update --force {service}"};

bool has_mark(std::string_view error, std::string_view mark) {
  if (mark.empty()) return false;
  const std::size_t star = mark.find('*');
  const std::size_t found = error.find(mark.substr(0, star));
  if (found == std::string_view::npos) return false;
  return star == std::string_view::npos || has_mark(error.substr(found + star), mark.substr(star + 1));
}

}  // namespace

const TaskError* find_task_error(std::string_view error) {
  for (const TaskError& known : kTaskErrors)
    if (std::ranges::any_of(known.marks, [&](std::string_view mark) { return has_mark(error, mark); })) return &known;
  return nullptr;
}

const TaskError& not_allocated() { return kNotAllocated; }

const TaskError& forgotten_task() { return kForgotten; }

bool waits_only_for_a_node(std::string_view error) {
  const TaskError* known = find_task_error(error);
  return known != nullptr && known->of_nodes;
}

std::string quoted_error(std::string_view error) {
  constexpr std::size_t kLongestError = 200;
  if (error.size() <= kLongestError) return "\"" + std::string(error) + "\"";
  std::size_t cut = kLongestError;
  // The cut must not split a UTF-8 character.
  while (cut > 0 && (static_cast<unsigned char>(error[cut]) & 0xC0U) == 0x80U) --cut;
  return "\"" + std::string(error.substr(0, cut)) + "…\"";
}

}  // namespace planner::outage
