"""Simulates the machines of a swarm_model.Swarm: they answer the commands of a script, and describe the Swarm for
swarmplan.

No command is executed. The script reaches them through two pipes, and its `sleep` only lets time pass in the model.
"""
import json
import os
import signal
import subprocess
import tempfile

from swarm_model import id_of

PRELUDE = r"""
model() {
  local code length answer
  [[ $* != *'swarm join '* ]] || read -r answer
  printf '%s\0' "$#" "$@" >&"$ASK"
  read -r -u "$ANSWER" code length && read -r -N "$length" -u "$ANSWER" answer
  if ((code == 0)); then printf %s "$answer"; else printf %s "$answer" >&2; fi
  return "$code"
}
sleep() { model - sleep >/dev/null && SECONDS=$((SECONDS + $1)); }
"""


class Machines:
    def __init__(self, swarm):
        self.swarm, self.migrating = swarm, False
        self.reached_as = {}  # An entry redirects a host name to another machine.
        self.commands = {}  # Each argument of sh -c maps to a function that acts on a node and returns the exit code.
        self.killed = False
        self.unreachable_once = set()  # The connection fails once for each command that ends in one of these words.
        self.before_call = self.after_change = lambda words: None  # The script is killed if after_change returns True.

    def run(self, script, *options):
        """Returns the exit code and the output."""
        (asked, ask), (answer, answering) = os.pipe(), os.pipe()
        with tempfile.NamedTemporaryFile("w") as prelude, tempfile.TemporaryFile("w+") as output:
            prelude.write(PRELUDE)
            prelude.flush()
            variables = {"PATH": os.environ["PATH"], "BASH_ENV": prelude.name, "SWARMPLAN_ON": "model",
                         "ASK": str(ask), "ANSWER": str(answer)}
            with subprocess.Popen(["bash", script, "--timeout", "30", *options], env=variables, stdout=output,
                                  stderr=output, pass_fds=(ask, answer), start_new_session=True) as process:
                os.close(ask)
                os.close(answer)
                try:
                    self.serve(asked, answering)
                finally:
                    if self.killed:
                        os.killpg(process.pid, signal.SIGKILL)
                    os.close(asked)
                    os.close(answering)
            output.seek(0)
            return process.returncode, output.read()

    def serve(self, asked, answering):
        pending, self.killed = b"", True
        while chunk := os.read(asked, 1 << 16):
            pending += chunk
            fields = pending.decode().split("\0")
            if len(fields) < 2 or len(fields) < int(fields[0]) + 2:
                continue
            pending, words, changes = b"", fields[2:-1], len(self.swarm.log)
            self.swarm.tick()
            self.before_call(words)
            code, text = self.answer(fields[1], words)
            if len(self.swarm.log) > changes and self.after_change(self.swarm.log[-1]):
                return
            os.write(answering, f"{code} {len(text) + 1}\n{text}\n".encode())
        self.killed = False

    def answer(self, host, words):
        if words == ["sleep"]:
            return 0, ""
        node = self.swarm.node(self.reached_as.get(host, host))
        if not node.up or words[-1] in self.unreachable_once:
            self.unreachable_once.discard(words[-1])
            return 255, f"ssh: connect to host {host} port 22: Connection timed out"
        if words[0] == "docker":
            return self.docker(node, words[1:])
        if words[0] == "sh":
            return self.shell(node, words[2])
        if words == ["sudo", "-n", "systemctl", "reboot"]:
            self.restart(node, "reboot")
            node.back_at = self.swarm.now + 6
            return 255, ""
        return 0, {"id -u": "1000", "cat /proc/sys/kernel/random/boot_id": f"{node.id}-{node.boots}"}[" ".join(words)]

    def restart(self, node, what):
        self.swarm.log.append(f"{what} {node.name}")
        if node.availability != "drain" or any(t.node is node and t.state == "Running" for t in self.swarm.tasks):
            self.swarm.harm.append(("not drained", node.name))
        self.swarm.by_script(lambda: setattr(node, "up", False))

    def shell(self, node, command):
        if "swarm join" in command:
            self.swarm.log.append("join " + node.name)
            node.member, node.listed, node.availability, node.role = True, True, "drain", "worker"
        elif command.startswith("install "):
            self.restart(node, "install")
            node.engine, node.up = command.split()[1], True
        else:
            self.swarm.log.append(f"{command} {node.name}")
            return self.commands[command](node), "said " + command
        return 0, ""

    def docker(self, node, words):
        swarm, manager = self.swarm, node.member and node.role == "manager"
        if words[0] == "info":
            state = "active" if node.member else "inactive"
            return 0, f"engine|{state}/{str(manager).lower()}|{node.id * node.member}|{node.name}"
        if words[0] == "version":
            return 0, node.engine
        if words == ["swarm", "leave"]:
            swarm.log.append("leave " + node.name)
            swarm.by_script(lambda: setattr(node, "member", False), for_good=True)
            return 0, ""
        if not manager or not swarm.has_quorum():
            return 1, "The swarm does not have a leader." if manager else "This node is not a swarm manager."
        return 0, getattr(self, "_".join(words[:2]).replace("-", "_"))(words[2:]) or ""

    @staticmethod
    def swarm_join_token(_):
        return "TOKEN"

    def node_ls(self, _):
        return "\n".join(f"node|{node.id}|{'Ready' if node.ready else 'Down'}|{node.availability.title()}|"
                         f"{self.swarm.vote(node)}|{node.engine}|{node.name}"
                         for node in self.swarm.nodes if node.listed)

    def node_inspect(self, words):
        if words[-1] == "self":
            return "192.0.2.1:2377"
        if not words[1].startswith("node|"):
            return "\n".join(f"{key}={value}" for key, value in self.swarm.node(words[-1]).labels.items())
        return "\n".join(f"node|{node.id}|" + "".join(f'node.labels.{k}=="{v}"|' for k, v in node.labels.items())
                         for node in map(self.swarm.node, words[2:]))

    def change_node(self, what, name, **values):
        node = self.swarm.node(name)
        self.swarm.log.append(f"{what} {node.name}")
        self.swarm.by_script(lambda: vars(node).update(values), for_good=self.migrating)

    def node_promote(self, words):
        self.change_node("promote", words[-1], role="manager")

    def node_demote(self, words):
        self.change_node("demote", words[-1], role="worker")

    def node_rm(self, words):
        self.change_node("remove", words[-1], listed=False)

    def node_update(self, words):
        node = self.swarm.node(words[-1])
        labels, availability = dict(node.labels), node.availability
        for option, value in zip(words[:-1:2], words[1::2], strict=True):
            if option == "--label-add":
                labels.update([value.split("=", 1)])
            elif option == "--label-rm":
                del labels[value]
            else:
                availability = value
        what = availability if labels == node.labels and words[0] == "--availability" else "label"
        self.change_node(what, node.id, labels=labels, availability=availability)

    def service_ls(self, _):
        return "\n".join(
            f"{id_of(each.name)[:12]}|{'global' if each.replicas is None else 'replicated'}|"
            f"{len(self.swarm.running_on(each))}/"
            f"{len(self.swarm.tasks_of(each)) if each.replicas is None else each.replicas}|{each.name}"
            for each in self.swarm.services)

    def service_inspect(self, _):
        return "\n".join("|".join([
            "service", each.name, each.update, " ".join(map(str, each.policy)), each.labels.get("swarmplan.policy", ""),
            "" if each.replicas is None else f"replicas={each.replicas}", f"max={each.per_node}", *each.constraints,
            *map(":".join, each.mounts)]) for each in self.swarm.services)

    def service_ps(self, _):
        return "\n".join(f"{id_of(task.service.name)}.{task.slot}|{task.node.id if task.node else ''}|"
                         f"{'Running' if task.wanted else 'Shutdown'}|{task.state} 1 second ago"
                         for task in self.swarm.tasks)

    def service_update(self, words):
        service = self.swarm.service(words[-1])
        options = dict(word.split("=", 1) for word in words if "=" in word)
        if "--update-order" in options:
            service.policy = (int(options["--update-parallelism"]), options["--update-order"],
                              options["--update-failure-action"])
            service.labels = {"swarmplan.policy": options["swarmplan.policy"]} if "--label-add" in words else {}
        if "--force" in words:
            service.version, service.update, self.swarm.update_is_blamed = service.version + 1, "updating", True
        self.swarm.log.append(f"{'force' if '--force' in words else 'restore'} {service.name}")


def task_template(service):
    mounts = [{"Type": kind, "Source": "data" if kind == "volume" else "/srv/data", "Target": target}
              for kind, target in service.mounts]
    return {"ContainerSpec": {"Image": service.image, "Args": service.arguments, "Mounts": mounts},
            "RestartPolicy": {"Condition": "none" if service.restarts == 0 else "any",
                              "MaxAttempts": service.restarts or 0},
            "Placement": {"Constraints": service.constraints, "MaxReplicas": service.per_node,
                          "Preferences": [{"Spread": {"SpreadDescriptor": "node.labels.zone"}}] * service.spread}}


def dump_of(swarm):
    objects = []
    for node in (each for each in swarm.nodes if each.listed):
        objects.append({"ID": node.id, "Status": {"State": "ready" if node.ready else "down"},
                        "Spec": {"Labels": node.labels, "Role": node.role, "Availability": node.availability},
                        "Description": {"Hostname": node.name, "Engine": {"EngineVersion": node.engine}}})
        if vote := swarm.vote(node):
            objects[-1]["ManagerStatus"] = {"Leader": vote == "Leader",
                                            "Reachability": "unreachable" if vote == "Unreachable" else "reachable"}
    for service in swarm.services:
        objects.append({"ID": id_of(service.name), "Spec": {
            "Name": service.name, "Labels": {"com.docker.stack.namespace": "shop", **service.labels},
            "TaskTemplate": task_template(service),
            "Mode": {"Global": {}} if service.replicas is None else {"Replicated": {"Replicas": service.replicas}},
            "UpdateConfig": dict(zip(("Parallelism", "Order", "FailureAction"), service.policy, strict=True))}})
        objects += [{"ID": id_of(f"{service.name}{number}"), "ServiceID": id_of(service.name), "NodeID": task.node.id,
                     "Spec": task_template(service), "Slot": task.slot, "DesiredState": "running",
                     "Status": {"State": task.state.lower()}}
                    for number, task in enumerate(swarm.tasks_of(service)) if task.node]
    return json.dumps(objects)


def node_list_of(swarm):
    rows = [("ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION")]
    rows += [(node.id, node.name, "Ready" if node.ready else "Down", node.availability.title(), swarm.vote(node),
              node.engine) for node in swarm.nodes if node.listed]
    return "".join("".join(cell.ljust(30) for cell in row).rstrip() + "\n" for row in rows)


def stack_of(swarm):
    """Returns a stack file with the services of the stack shop. The text is JSON, which is valid YAML."""
    services = {}
    for each in (service for service in swarm.services if service.name.startswith("shop_")):
        template = task_template(each)
        deploy = {"mode": "global"} if each.replicas is None else {"replicas": each.replicas}
        deploy["placement"] = {"constraints": each.constraints, "max_replicas_per_node": each.per_node,
                               "preferences": [{"spread": "node.labels.zone"}] * each.spread}
        deploy["update_config"] = dict(zip(("parallelism", "order", "failure_action"), each.policy, strict=True))
        if each.restarts is not None:
            deploy["restart_policy"] = {"max_attempts": each.restarts} if each.restarts else {"condition": "none"}
        services[each.name[5:]] = {"image": each.image, "command": each.arguments or ["serve"], "deploy": deploy,
                                   "volumes": [f"{mount['Source']}:{mount['Target']}"
                                               for mount in template["ContainerSpec"]["Mounts"]]}
    return json.dumps({"version": "3.8", "services": services, "volumes": {"data": {}}}, indent=1)


def spec_of(nodes, more="", name="shop"):
    text = f'[cluster]\nname = "{name}"\nengine = "28.5.1"\n{more}'
    for node in nodes:
        labels = ", ".join(f'{key} = "{value}"' for key, value in node.labels.items() if key not in ("zone", "role"))
        text += (f'[[eu.{node.name[0]}.nodes]]\nhostname = "{node.name}"\nrole = "{node.role}"\n'
                 f'availability = "{node.availability}"\nlabels = {{ {labels} }}\n')
    return text
